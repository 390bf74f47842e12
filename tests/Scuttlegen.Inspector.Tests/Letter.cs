using Scuttlegen.Crdt;

namespace Scuttlegen.Inspector.Tests;

/// <summary>A rich text.</summary>
public sealed record Letter(ReplicatedText Text, TextMarks Marks)
{
    public static Letter Initial { get; } = new(ReplicatedText.Empty, TextMarks.Empty);
}

[GossipAction]
public sealed partial record LetterEdited(ReplicatedText.Edit Edit, TextMarks.Edit? Marks);

[GossipAction]
public sealed partial record LetterCleaned;

[GossipStore(typeof(Letter))]
public sealed partial class LetterStore
{
    [Reducer]
    public static Letter Apply(Letter letter, LetterEdited action, ReplayContext context) =>
        new(letter.Text.Apply(action.Edit, Dot.From(context)), letter.Marks.Apply(action.Marks, Dot.From(context), context.Stamp));

    [Reducer]
    public static Letter Apply(Letter letter, LetterCleaned action) => letter with { Marks = letter.Marks.EraseHidden(letter.Text) };

    public void Edit(TextChange[] changes, params TextFormat[] formats)
    {
        foreach (var (edit, marks) in State.Marks.PrepareEdits(State.Text, changes, formats)) Dispatch(new LetterEdited(edit, marks));
    }
}
