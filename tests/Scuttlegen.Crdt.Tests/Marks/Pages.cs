using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Undo;

namespace Scuttlegen.Crdt.Tests;

public sealed record Page(ReplicatedText Text, TextMarks? Marks = null, bool IsLocked = false)
{
    public static Page Initial { get; } = new(ReplicatedText.Empty);
}

[GossipAction]
public sealed partial record PageEdited(ReplicatedText.Edit Edit, TextMarks.Edit? Marks = null);

[GossipAction]
public sealed partial record PageLocked(bool IsLocked);

/// <summary>Brings the work of a writer outside the store.</summary>
[GossipAction]
public sealed partial record PageMerged(ReplicatedText Text, TextMarks Marks);

public static class PageRules
{
    [Guard]
    public static bool IsOpen(Page state, PageEdited action) => !state.IsLocked;

    [Reducer]
    public static Page Apply(Page state, PageLocked action) => state with { IsLocked = action.IsLocked };

    [Reducer]
    [SuppressMessage("Scuttlegen.State", "SCUT4019", Justification = "The tests need edits that a guard refuses.")]
    public static Page Apply(Page state, PageEdited action, ReplayContext context) => new(
        state.Text.Apply(action.Edit, Dot.From(context)),
        (state.Marks ?? TextMarks.Empty).Apply(action.Marks, Dot.From(context), context.Stamp));

    [Reducer]
    public static Page Apply(Page state, PageMerged action) =>
        new(state.Text.Merge(action.Text), (state.Marks ?? TextMarks.Empty).Merge(action.Marks));
}

[GossipStore(typeof(Page), StateVersion = 1)]
public sealed partial class PageStore;

[GossipStore(typeof(Page), StateVersion = 1, HasAuthority = true)]
public sealed partial class ConfirmedPageStore;

internal static class Pages
{
    public static string Show(this Page page) => Writer.Show(page.Marks ?? TextMarks.Empty, page.Text);

    public static PageEdited[] Edit(this Page page, TextChange[] changes, params TextFormat[] formats) =>
    [
        .. (page.Marks ?? TextMarks.Empty).PrepareEdits(page.Text, changes, formats)
            .Select(static pair => new PageEdited(pair.Edit, pair.Marks)),
    ];

    public static UndoStack<Page> NewStack(this Store<Page> store) => new UndoStack<Page>(store).For<PageEdited>(static (action, step) =>
        step.Invert(static s => s.Text, static s => s.Marks, action.Edit, action.Marks) is var (edit, marks)
            ? new PageEdited(edit, marks)
            : null);
}
