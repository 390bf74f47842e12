using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Crdt;
using Scuttlegen.Tables;

namespace SiteCheck;

/// <summary>One building site. Each site is a room. The server writes its users and their devices into <c>Access</c>.</summary>
public sealed record Site(AccessControl Access, Table<Guid, Inspection> Inspections, Table<Guid, Finding> Findings);

/// <summary>One visit to a site. It gets its report number from the server, after it was closed.</summary>
[Row, SortedBy(nameof(Position))]
public sealed partial record Inspection(
    Guid Id, int Position, string Title, ImmutableList<Check> Checklist, bool IsClosed = false, int? Report = null);

public sealed record Check(string Text, bool IsDone = false);

[Row, SortedBy(nameof(Inspection), nameof(Position))]
public sealed partial record Finding(
    Guid Id, Guid Inspection, int Position, string Title, string Author, ReplicatedText Notes, Severity Severity, string? Assignee)
{
    public ImmutableList<Photo> Photos { get; init; } = [];
}

public sealed record Photo(string Name, Attachment File, Attachment? Thumbnail = null);

public enum Severity
{
    Minor,
    Major,
    Critical,
}

/// <summary>A finding in the office's table, which spans all sites.</summary>
public sealed record FindingRow(string Room, Guid Inspection, Guid Id, string Title, string Notes, Severity Severity, string? Assignee)
{
    public static FindingRow Of(string room, Finding finding) =>
        new(room, finding.Inspection, finding.Id, finding.Title, finding.Notes.ToString(), finding.Severity, finding.Assignee);
}

[GossipStore(typeof(Site), Name = "site", StateVersion = 2, HasAuthority = true, RequireRights = true)]
public sealed partial class SiteStore;
