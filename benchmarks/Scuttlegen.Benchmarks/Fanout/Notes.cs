using Scuttlegen.Crdt;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>One key stroke, and the time of the stopwatch when it was typed.</summary>
[GossipAction]
public sealed partial record KeyTyped(ReplicatedText.Edit Edit, long At);

public sealed record TypedNote(ReplicatedText Text, long At)
{
    public static TypedNote Initial { get; } = new(ReplicatedText.Empty, 0);
}

public sealed record HostedNote(AccessControl Access, ReplicatedText Text, long At)
{
    public static HostedNote Initial { get; } = new(AccessControl.Initial, ReplicatedText.Empty, 0);
}

[GossipStore(typeof(TypedNote))]
public sealed partial class TypedNoteStore
{
    [Reducer]
    public static TypedNote Type(TypedNote note, KeyTyped key, ReplayContext context) =>
        new(note.Text.Apply(key.Edit, Dot.From(context)), key.At);
}

[GossipStore(typeof(HostedNote), StateVersion = 1, HasAuthority = true)]
public sealed partial class HostedNoteStore
{
    [Reducer]
    public static HostedNote Type(HostedNote note, KeyTyped key, ReplayContext context) =>
        note with { Text = note.Text.Apply(key.Edit, Dot.From(context)), At = key.At };
}
