using System.Collections.Concurrent;

namespace Scuttlegen.Rooms;

/// <summary>The rooms of a device that are in memory. A closed room without work stays in the index until somebody asks for it.</summary>
internal sealed class DeviceRooms<TStore>(Func<string, RoomIndex, DeviceRoom<TStore>> create)
    where TStore : class, IGossipStore
{
    private readonly ConcurrentDictionary<string, DeviceRoom<TStore>> _rooms = [];
    private volatile bool _hasAll;

    /// <summary>Set before any room is asked for.</summary>
    public RoomIndex Index { get; set; } = null!;

    /// <summary>Set before the index, if the application keeps summaries.</summary>
    public Summarizer? Summarizer { get; set; }

    public ICollection<DeviceRoom<TStore>> Loaded => _rooms.Values;

    public DeviceRoom<TStore> this[string name] => _rooms.GetOrAdd(name, create, Index);

    /// <summary>Reads records, which other tabs may have changed.</summary>
    /// <param name="all">Whether to read all of them, or only those of loaded rooms and those with pending work.</param>
    public async Task LoadAsync(bool all)
    {
        if (_hasAll && !Index.IsShared) return;
        var readAt = Index.Tick();
        foreach (var (name, record) in await Index.ReadAsync(name => all || _rooms.ContainsKey(name)).ConfigureAwait(false))
            this[name].Note(record, readAt);
        _hasAll |= all;
    }

    /// <summary>Notes in which rooms other tabs may have unsent work, and returns these.</summary>
    /// <param name="alsoOfOpenTabs">Whether tabs count that have not ended. The browser may have frozen them.</param>
    public async Task<List<string>> LoadMarksAsync(bool alsoOfOpenTabs)
    {
        var marks = (await Index.ListMarksAsync().ConfigureAwait(false)).FindAll(mark => mark.HasEnded || alsoOfOpenTabs);
        foreach (var (name, key, hasEnded) in marks) this[name].NoteMark(hasEnded ? key : null);
        return marks.ConvertAll(static mark => mark.Room);
    }
}
