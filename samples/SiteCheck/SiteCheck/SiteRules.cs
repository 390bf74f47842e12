using Scuttlegen;
using Scuttlegen.Sync;

namespace SiteCheck;

/// <summary>Says when each action is allowed. Devices predict with these guards, and the server decides with them.</summary>
public static class SiteRules
{
    public const string Inspector = "Inspector";

    [Guard]
    public static IReason? IsOpen(Site site, IInspectionEdit action) => site.Inspections.Find(action.Inspection) switch
    {
        null => new InspectionIsMissing(),
        { IsClosed: true } => new InspectionIsClosed(),
        _ => null,
    };

    [Guard]
    public static IReason? HasFinding(Site site, IFindingEdit action) =>
        site.Findings.Find(action.Finding)?.Inspection == action.Inspection ? null : new FindingIsMissing();

    [Guard]
    public static bool IsNew(Site site, InspectionStarted action) => site.Inspections.Find(action.Inspection) is null;

    [Guard]
    public static bool IsNew(Site site, FindingAdded action) => site.Findings.Find(action.Finding) is null;

    [Guard]
    public static bool HasItem(Site site, ItemTicked action) =>
        action.Item >= 0 && action.Item < site.Inspections.Find(action.Inspection)?.Checklist.Count;

    /// <summary>Each accepted assignment sends a mail. So if two devices make the same one, only the first counts.</summary>
    [Guard]
    public static IReason? ChangesAssignee(Site site, FindingAssigned action) =>
        site.Findings.Find(action.Finding)?.Assignee == action.Assignee ? new AlreadyAssigned(action.Assignee) : null;

    /// <summary>The effect that gives the number may run twice.</summary>
    [Guard]
    public static bool IsFirstNumber(Site site, ReportNumbered action) =>
        site.Inspections.Find(action.Inspection) is { IsClosed: true, Report: null };
}
