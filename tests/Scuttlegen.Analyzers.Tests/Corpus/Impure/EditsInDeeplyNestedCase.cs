// SCUT4014: the case with two edits is not nested directly in its union.
using Scuttlegen.Crdt;

public abstract record Change
{
    private Change() { }

    public sealed record None : Change;

    public static class OfText
    {
        public sealed record Pair(ReplicatedText.Edit First, ReplicatedText.Edit Second) : Change;
    }
}

public sealed record Note(ReplicatedText Text)
{
    public static Note Initial { get; } = new(ReplicatedText.Empty);
}

[GossipAction] public sealed partial record Changed(Change Change);

[GossipStore(typeof(Note), HasAuthority = true)]
public sealed partial class NoteStore
{
    [Reducer]
    public static Note Apply(Note note, Changed action, ReplayContext context) =>
        action.Change is Change.OfText.Pair pair ? new(note.Text.Apply(pair.First, Dot.From(context))) : note; // here
}
