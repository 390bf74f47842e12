using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Crdt;

namespace SiteCheck;

/// <summary>One building site. Each site is a room.</summary>
/// <param name="Access">The users and their devices. The server writes them.</param>
/// <param name="Inspections">The oldest comes first.</param>
public sealed record Site(AccessControl Access, ImmutableList<Inspection> Inspections)
{
    public static Site Initial { get; } = new(AccessControl.Initial, []);

    public Inspection? Find(Guid inspection) => Inspections.FirstOrDefault(other => other.Id == inspection);

    public Finding? Find(Guid inspection, Guid finding) => Find(inspection)?.Findings.FirstOrDefault(other => other.Id == finding);
}

/// <summary>One visit to a site. It gets its report number from the server, after it was closed.</summary>
public sealed record Inspection(
    Guid Id, string Title, ImmutableList<Check> Checklist, ImmutableList<Finding> Findings, bool IsClosed = false, int? Report = null);

public sealed record Check(string Text, bool IsDone = false);

public sealed record Finding(
    Guid Id, string Title, string Author, ReplicatedText Notes, Severity Severity = Severity.Minor, string? Assignee = null)
{
    public ImmutableList<Photo> Photos { get; init; } = [];
}

public sealed record Photo(string Name, Attachment File);

public enum Severity
{
    Minor,
    Major,
    Critical,
}

/// <summary>A finding in the office's table, which spans all sites.</summary>
public sealed record FindingRow(string Room, Guid Inspection, Guid Id, string Title, string Notes, Severity Severity, string? Assignee)
{
    public static IEnumerable<FindingRow> Of(string room, Site site) =>
        from inspection in site.Inspections
        from finding in inspection.Findings
        select new FindingRow(room, inspection.Id, finding.Id, finding.Title, finding.Notes.ToString(), finding.Severity, finding.Assignee);
}

[GossipStore(typeof(Site), Name = "site", StateVersion = 1, HasAuthority = true)]
public sealed partial class SiteStore;
