using System.Collections.Immutable;
using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms.Tests;

[GossipAction("found")]
public sealed partial record Found(string Text);

[GossipAction("dropped")]
public sealed partial record Dropped(string Text);

[GossipAction("closed")]
public sealed partial record Closed;

[GossipAction("numbered")]
public sealed partial record Numbered(string Text, long Number);

[GossipAction("attached")]
public sealed partial record Attached(Attachment Photo);

[GossipAction("detached")]
public sealed partial record Detached(Attachment Photo);

/// <param name="Text">Identifies the finding.</param>
/// <param name="By">The name of the person who has found it.</param>
/// <param name="Number">Its number within the room.</param>
/// <param name="Report">Its number in the whole company; 0 until an effect has given it one.</param>
public sealed record Finding(string Text, string By, int Number, long Report);

public sealed record Site(AccessControl Access, ImmutableList<Finding> Findings, bool IsClosed)
{
    public ImmutableList<Attachment> Photos { get; init; } = [];

    public static Site Initial { get; } = new(AccessControl.Initial, [], IsClosed: false);

    public override string ToString() => string.Join(", ", Findings.Select(static finding => $"{finding.Text} by {finding.By}"));
}

public static class SiteRules
{
    [Guard]
    public static bool IsOpen(Site site, Found action) => !site.IsClosed;

    [Guard]
    public static bool IsByInspector(Site site, Closed action, ReplayContext context) =>
        site.Access.PersonOf(context).IsInRole("Inspector");

    [Guard]
    public static bool HasNoNumber(Site site, Numbered action) =>
        site.Findings.Exists(found => found.Text == action.Text && found.Report == 0);

    [Reducer]
    public static Site Add(Site site, Found action, ReplayContext context) =>
        site with { Findings = site.Findings.Add(new(action.Text, site.Access.PersonOf(context).Name, site.Findings.Count + 1, 0)) };

    [Guard]
    public static bool IsSurvived(Site site, Dropped action) => KilledHost.Survives(action.Text);

    [Reducer]
    public static Site Drop(Site site, Dropped action) =>
        site with { Findings = site.Findings.RemoveAll(found => found.Text == action.Text) };

    [Guard]
    public static bool TakesPhotos(Site site, Attached action) => !site.IsClosed;

    [Reducer]
    public static Site Attach(Site site, Attached action) => site with { Photos = site.Photos.Add(action.Photo) };

    [Reducer]
    public static Site Detach(Site site, Detached action) => site with { Photos = site.Photos.Remove(action.Photo) };

    [Reducer]
    public static Site Close(Site site, Closed action) => site with { IsClosed = true };

    [Reducer]
    public static Site Number(Site site, Numbered action) => site with
    {
        Findings = site.Findings.ConvertAll(found => found.Text == action.Text ? found with { Report = action.Number } : found),
    };
}

[GossipStore(typeof(Site), Name = "site", StateVersion = 1, HasAuthority = true)]
public sealed partial class SiteStore;

/// <summary>The same application, before it had an authority.</summary>
[GossipStore(typeof(Site), Name = "site", StateVersion = 1, OrdersByClock = true)]
public sealed partial class PlainSiteStore;

[GossipAction("painted")]
public sealed partial record Painted;

public sealed record LaterSite(AccessControl Access, int Changes)
{
    public static LaterSite Initial { get; } = new(AccessControl.Initial, 0);
}

/// <summary>A later version of the application, with an action that <see cref="SiteStore"/> does not know.</summary>
[GossipStore(typeof(LaterSite), Name = "site", StateVersion = 1, HasAuthority = true)]
public sealed partial class LaterSiteStore
{
    [Reducer]
    public static LaterSite Add(LaterSite site, Found action) => site with { Changes = unchecked(site.Changes + 1) };

    [Reducer]
    public static LaterSite Paint(LaterSite site, Painted action) => site with { Changes = unchecked(site.Changes + 1) };
}
