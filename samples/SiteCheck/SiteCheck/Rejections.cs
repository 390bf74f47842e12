using Scuttlegen;
using Scuttlegen.Sync;

namespace SiteCheck;

[Reason]
public sealed partial record InspectionIsClosed;

[Reason]
public sealed partial record InspectionIsMissing;

[Reason]
public sealed partial record FindingIsMissing;

[Reason]
public sealed partial record AlreadyAssigned(string Assignee);

/// <summary>Tells an author what was not accepted, and why. The page and the terminal use the same words.</summary>
public static class Rejections
{
    public static string Describe(Site site, RejectedUpdate rejected) =>
        $"Not accepted: {Describe(site, rejected.Update.Action)}. {Explain(rejected.Cause)}";

    public static string Explain(UnappliedCause cause)
    {
        if (cause.As<InspectionIsClosed>() is not null) return "The inspection was already closed.";
        if (cause.As<InspectionIsMissing>() is not null) return "The inspection itself was not accepted.";
        if (cause.As<FindingIsMissing>() is not null) return "The finding itself was not accepted.";
        if (cause.As<AlreadyAssigned>() is { } assigned) return $"It was already assigned to {assigned.Assignee}.";
        return cause.DecidedBy?.EndsWith(".DispatchedBy", StringComparison.Ordinal) == true
            ? "Your role does not allow that."
            : "This change is not possible.";
    }

    private static string Describe(Site site, object? action) => action switch
    {
        InspectionStarted started => $"starting the inspection \"{started.Title}\"",
        ItemTicked tick => $"{(tick.IsDone ? "ticking" : "unticking")} {ItemOf(site, tick)} in {InspectionOf(site, tick)}",
        FindingAdded added => $"the finding \"{added.Title}\" in {InspectionOf(site, added)}",
        NotesEdited edited => $"your notes on {FindingOf(site, edited)}",
        PhotoAttached attached => $"the photo \"{attached.Photo.Name}\" of {FindingOf(site, attached)}",
        FindingRated rated => $"rating {FindingOf(site, rated)} as {rated.Chosen}",
        FindingAssigned assigned => $"assigning {FindingOf(site, assigned)} to {assigned.Assignee}",
        InspectionClosed closed => $"closing {InspectionOf(site, closed)}",
        _ => "a change",
    };

    private static string ItemOf(Site site, ItemTicked tick) =>
        site.Inspections.Find(tick.Inspection)?.Checklist.ElementAtOrDefault(tick.Item) is { } item ? $"\"{item.Text}\"" : "an item";

    private static string InspectionOf(Site site, IInspectionEdit edit) =>
        site.Inspections.Find(edit.Inspection) is { } inspection ? $"\"{inspection.Title}\"" : "a new inspection";

    private static string FindingOf(Site site, IFindingEdit edit) =>
        site.Findings.Find(edit.Finding) is { } finding ? $"\"{finding.Title}\"" : "a new finding";
}
