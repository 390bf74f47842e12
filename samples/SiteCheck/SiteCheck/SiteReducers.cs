using Scuttlegen;
using Scuttlegen.Crdt;

namespace SiteCheck;

/// <summary>What each action does, if <see cref="SiteRules"/> allows it.</summary>
public static class SiteReducers
{
    [Reducer]
    public static Site Apply(Site site, InspectionStarted action) => site with
    {
        Inspections = site.Inspections.Add(new(action.Inspection, action.Title, [.. action.Checklist.Select(text => new Check(text))], [])),
    };

    [Reducer]
    public static Site Apply(Site site, ItemTicked action) => site.Change(action.Inspection, inspection => inspection with
    {
        Checklist = inspection.Checklist.SetItem(action.Item, inspection.Checklist[action.Item] with { IsDone = action.IsDone }),
    });

    [Reducer]
    public static Site Apply(Site site, FindingAdded action, ReplayContext context)
    {
        var finding = new Finding(action.Finding, action.Title, site.Access.PersonOf(context).Name, ReplicatedText.Empty);
        return site.Change(action.Inspection, inspection => inspection with { Findings = inspection.Findings.Add(finding) });
    }

    [Reducer]
    public static Site Apply(Site site, NotesEdited action, ReplayContext context)
    {
        var dot = Dot.From(context);
        return site.Change(action.Inspection, action.Finding, finding => finding with { Notes = finding.Notes.Apply(action.Edit, dot) });
    }

    [Reducer]
    public static Site Apply(Site site, PhotoAttached action) =>
        site.Change(action.Inspection, action.Finding, finding => finding with { Photos = finding.Photos.Add(action.Photo) });

    /// <summary>Only somebody who has seen a severity can lower it. So in a clash the higher one wins.</summary>
    [Reducer]
    public static Site Apply(Site site, FindingRated action) => site.Change(action.Inspection, action.Finding, finding =>
        finding.Severity == action.Seen || action.Chosen > finding.Severity ? finding with { Severity = action.Chosen } : finding);

    [Reducer]
    public static Site Apply(Site site, FindingAssigned action) =>
        site.Change(action.Inspection, action.Finding, finding => finding with { Assignee = action.Assignee });

    [Reducer]
    public static Site Apply(Site site, InspectionClosed action) =>
        site.Change(action.Inspection, inspection => inspection with { IsClosed = true });

    [Reducer]
    public static Site Apply(Site site, ReportNumbered action) =>
        site.Change(action.Inspection, inspection => inspection with { Report = action.Number });

    private static Site Change(this Site site, Guid id, Func<Inspection, Inspection> change) =>
        site with { Inspections = [.. site.Inspections.Select(inspection => inspection.Id == id ? change(inspection) : inspection)] };

    private static Site Change(this Site site, Guid inspection, Guid id, Func<Finding, Finding> change) => site.Change(
        inspection, old => old with { Findings = [.. old.Findings.Select(finding => finding.Id == id ? change(finding) : finding)] });
}
