using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Crdt;
using Scuttlegen.Sync;

namespace ReleaseProgram;

[GossipAction("site.found")]
public sealed partial record Found(string Text);

[GossipAction("site.photoAttached")]
public sealed partial record PhotoAttached(Attachment Photo);

[GossipAction("site.reportEdited")]
public sealed partial record ReportEdited(ReplicatedText.Edit Edit, TextMarks.Edit? Marks);

/// <summary>From now on, the host rejects findings and edits with this text.</summary>
[GossipAction("site.textBanned")]
public sealed partial record TextBanned(string Text);

[Presence("site.position")]
public sealed partial record SitePosition(string Place);

/// <summary>The state of a room on a host.</summary>
public sealed record Site(
    AccessControl Access,
    ImmutableList<string> Findings,
    ImmutableList<Attachment> Photos,
    ReplicatedText Report,
    TextMarks Marks,
    string? BannedText)
{
    public const string PlainRoom = "harbour";
    public const string EncryptedRoom = "mill";

    public static Site Initial { get; } = new(AccessControl.Initial, [], [], ReplicatedText.Empty, TextMarks.Empty, null);

    public static ImmutableArray<string> Rooms { get; } = [PlainRoom, EncryptedRoom];
}

[GossipStore(typeof(Site), Name = "site", StateVersion = 1, HasAuthority = true)]
public sealed partial class SiteStore
{
    [Guard]
    public static bool MayAdd(Site site, Found action) => action.Text != site.BannedText;

    [Guard]
    public static bool MayEdit(Site site, ReportEdited action) => action.Edit.Text != site.BannedText;

    [Reducer]
    public static Site Add(Site site, Found action) => site with { Findings = site.Findings.Add(action.Text) };

    [Reducer]
    public static Site Attach(Site site, PhotoAttached action) => site with { Photos = site.Photos.Add(action.Photo) };

    [Reducer]
    public static Site Ban(Site site, TextBanned action) => site with { BannedText = action.Text };

    [Reducer]
    public static Site Edit(Site site, ReportEdited action, ReplayContext context) => site with
    {
        Report = site.Report.Apply(action.Edit, Dot.From(context)),
        Marks = site.Marks.Apply(action.Marks, Dot.From(context), context.Stamp),
    };
}
