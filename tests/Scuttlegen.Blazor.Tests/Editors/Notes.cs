using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Blazor.Tests.Editors;

[GossipAction("notes.edited")]
public sealed partial record Edited(ReplicatedText.Edit Edit, TextMarks.Edit? Marks = null);

[GossipAction("notes.titled")]
public sealed partial record Titled(ReplicatedText.Edit Edit);

[GossipAction("notes.closed")]
public sealed partial record Closed(bool IsClosed);

public sealed record Notes(ReplicatedText Text, ReplicatedText Title, bool IsClosed, TextMarks Marks)
{
    public static Notes Initial { get; } = new(ReplicatedText.Empty, ReplicatedText.Empty, IsClosed: false, TextMarks.Empty);
}

internal static class NotesRules
{
    [Guard]
    public static bool IsOpen(Notes notes, Edited action) => !notes.IsClosed;

    [Reducer]
    [SuppressMessage("Scuttlegen.State", "SCUT4019", Justification = "The tests need edits that a guard refuses.")]
    public static Notes Edit(Notes notes, Edited action, ReplayContext context) => notes with
    {
        Text = notes.Text.Apply(action.Edit, Dot.From(context)),
        Marks = notes.Marks.Apply(action.Marks, Dot.From(context), context.Stamp),
    };

    [Reducer]
    public static Notes Title(Notes notes, Titled action, ReplayContext context) =>
        notes with { Title = notes.Title.Apply(action.Edit, Dot.From(context)) };

    [Reducer]
    public static Notes Close(Notes notes, Closed action) => notes with { IsClosed = action.IsClosed };
}

[GossipStore(typeof(Notes))]
public sealed partial class NotesStore
{
    public UndoStack<Notes> NewStack() => new UndoStack<Notes>(this).For<Edited>(static (action, step) =>
        step.Invert(static notes => notes.Text, static notes => notes.Marks, action.Edit, action.Marks) is var (edit, marks)
            ? new Edited(edit, marks)
            : null);

    public void Format(params TextFormat[] formats)
    {
        foreach (var (edit, marks) in State.Marks.PrepareEdits(State.Text, [], formats)) Dispatch(new Edited(edit, marks));
    }

    public void Insert(int index, string text)
    {
        foreach (var edit in State.Text.PrepareEdits([new TextChange(index, 0, text)])) Dispatch(new Edited(edit));
    }
}
