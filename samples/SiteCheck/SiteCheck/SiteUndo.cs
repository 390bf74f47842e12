using Scuttlegen.Undo;

namespace SiteCheck;

/// <summary>Says which action reverses a tick, a severity or typing. An undo keeps what a colleague has changed since.</summary>
public static class SiteUndo
{
    public static UndoStack<Site> For(SiteStore store) => new UndoStack<Site>(store)
        .For<ItemTicked>((action, step) => step.TryRestore(site => site.Inspections[action.Inspection].Checklist[action.Item], out var was)
            ? action with { IsDone = was.IsDone }
            : null)
        .For<FindingRated>((action, step) => step.TryRestore(site => site.Findings[action.Finding].Severity, out var was)
            ? action with { Seen = action.Chosen, Chosen = was }
            : null)
        .For<NotesEdited>((action, step) => step.Invert(site => site.Findings[action.Finding].Notes, action.Edit) is { } edit
            ? action with { Edit = edit }
            : null);
}
