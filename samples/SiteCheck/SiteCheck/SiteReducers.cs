using Scuttlegen;
using Scuttlegen.Crdt;

namespace SiteCheck;

/// <summary>What each action does, if <see cref="SiteRules"/> allows it.</summary>
public static class SiteReducers
{
    [Reducer]
    public static Site Apply(Site site, InspectionStarted action) => site with
    {
        Inspections = site.Inspections.Add(
            new(action.Inspection, site.Inspections.Count, action.Title, [.. action.Checklist.Select(text => new Check(text))])),
    };

    [Reducer]
    public static Site Apply(Site site, ItemTicked action) => site.Change(action.Inspection, inspection => inspection with
    {
        Checklist = inspection.Checklist.SetItem(action.Item, inspection.Checklist[action.Item] with { IsDone = action.IsDone }),
    });

    [Reducer]
    public static Site Apply(Site site, FindingAdded action, ReplayContext context) => site with
    {
        Findings = site.Findings.Add(new(
            action.Finding, action.Inspection, site.Findings.ByInspection(action.Inspection).Count, action.Title,
            site.Access.PersonOf(context).Name, ReplicatedText.Empty, Severity.Minor, Assignee: null)),
    };

    [Reducer]
    public static Site Apply(Site site, NotesEdited action, ReplayContext context) =>
        site.Change(action, finding => finding with { Notes = finding.Notes.Apply(action.Edit, context) });

    [Reducer]
    public static Site Apply(Site site, PhotoAttached action) =>
        site.Change(action, finding => finding with { Photos = finding.Photos.Add(action.Photo) });

    /// <summary>Only somebody who has seen a severity can lower it. So in a clash the higher one wins.</summary>
    [Reducer]
    public static Site Apply(Site site, FindingRated action) => site.Change(action, finding =>
        finding.Severity == action.Seen || action.Chosen > finding.Severity ? finding with { Severity = action.Chosen } : finding);

    [Reducer]
    public static Site Apply(Site site, FindingAssigned action) =>
        site.Change(action, finding => finding with { Assignee = action.Assignee });

    [Reducer]
    public static Site Apply(Site site, InspectionClosed action) =>
        site.Change(action.Inspection, inspection => inspection with { IsClosed = true });

    [Reducer]
    public static Site Apply(Site site, ReportNumbered action) =>
        site.Change(action.Inspection, inspection => inspection with { Report = action.Number });

    private static Site Change(this Site site, Guid id, Func<Inspection, Inspection> change) =>
        site with { Inspections = site.Inspections.Update(id, change) };

    private static Site Change(this Site site, IFindingEdit action, Func<Finding, Finding> change) =>
        site with { Findings = site.Findings.Update(action.Finding, change) };
}
