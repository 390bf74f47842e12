using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Testing;

namespace Formatted;

// Each fix in this file keeps the stored data as it is.
public sealed record Labels(List<string> Names)
{
    [Reducer]
    public static Labels Add(Labels labels, Labeled action) => new([.. labels.Names, action.Text]);
}

[GossipAction]
public partial class Labeled
{
    public string Text { get; set; } = "";
}

[GossipAction] public sealed partial record SongAdded(string Song);

public sealed record Playlist(IReadOnlyList<string> Songs, Guid Last)
{
    [Reducer]
    public static Playlist Add(Playlist list, SongAdded action, ReplayContext context) =>
        new(list.Songs.Append(action.Song).ToList(), context["id"].NewGuid());
}

public sealed record Page(LWWRegister<string> Title);

[GossipStore(typeof(Page))]
public sealed partial class PageStore
{
    [Reducer] public static Page Keep(Page state, Approved action) => state;
}

public static class Uses
{
    public static IDisposable Export(TodoStore store) =>
        store.Subscribe(async todos => await File.WriteAllTextAsync("todos.txt", todos.ToString()));

    public static Playlist AddTwice(Playlist list)
    {
        var once = Playlist.Add(list, new SongAdded("a"), ReplayContextFactory.Create());
        return Playlist.Add(once, new SongAdded("b"), ReplayContextFactory.Create());
    }
}
