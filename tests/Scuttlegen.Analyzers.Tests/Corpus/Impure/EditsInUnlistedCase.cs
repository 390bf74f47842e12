// SCUT4014: the union does not list the case with two edits.
using Scuttlegen.Crdt;

[GossipUnion(typeof(None), typeof(OfText.Pair))]
public abstract record Change
{
    public sealed record None : Change;

    public abstract record OfText : Change
    {
        public sealed record Pair(ReplicatedText.Edit First) : OfText;
    }

    public sealed record Unlisted(ReplicatedText.Edit First, ReplicatedText.Edit Second) : Change;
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
