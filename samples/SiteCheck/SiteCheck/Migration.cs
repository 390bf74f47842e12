using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace SiteCheck;

/// <content>Reads the snapshots of version 1, which has lists in place of tables.</content>
public sealed partial class SiteStore
{
    [StateMigration(From = 1)]
    internal static Site FromLists(SiteV1 site) => new(
        site.Access,
        [.. site.Inspections.Select((old, i) => new Inspection(old.Id, i, old.Title, old.Checklist, old.IsClosed, old.Report))],
        [
            .. site.Inspections.SelectMany(visit => visit.Findings.Select((old, i) =>
                new Finding(old.Id, visit.Id, i, old.Title, old.Author, old.Notes, old.Severity, old.Assignee) { Photos = old.Photos })),
        ]);
}

internal sealed record SiteV1(AccessControl Access, ImmutableList<InspectionV1> Inspections);

internal sealed record InspectionV1(
    Guid Id, string Title, ImmutableList<Check> Checklist, ImmutableList<FindingV1> Findings, bool IsClosed, int? Report);

internal sealed record FindingV1(
    Guid Id, string Title, string Author, ReplicatedText Notes, Severity Severity, string? Assignee, ImmutableList<Photo> Photos);
