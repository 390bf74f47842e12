using Scuttlegen.Undo;

namespace SiteCheck;

/// <summary>Says which action reverses a tick, a severity or typing. An undo keeps what a colleague has changed since.</summary>
public static class SiteUndo
{
    public static UndoStack<Site> For(SiteStore store) => new UndoStack<Site>(store)
        .For<ItemTicked>((action, step) => step.TryRestore(site => site.Find(action.Inspection)!.Checklist[action.Item].IsDone, out var was)
            ? action with { IsDone = was }
            : null)
        .For<FindingRated>((action, step) => step.TryRestore(site => site.Find(action).Severity, out var was)
            ? action with { Seen = action.Chosen, Chosen = was }
            : null)
        .For<NotesEdited>((action, step) => step.Invert(site => site.Find(action).Notes, action.Edit) is { } edit
            ? action with { Edit = edit }
            : null);

    // The stack reverses only edits that count, and nothing removes a finding.
    private static Finding Find(this Site site, IFindingEdit action) => site.Find(action.Inspection, action.Finding)!;
}
