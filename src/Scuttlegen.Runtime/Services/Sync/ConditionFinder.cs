using Scuttlegen.Hosting;
using Scuttlegen.Monitoring;

namespace Scuttlegen.Sync;

/// <summary>Finds the conditions that have no property in <see cref="StoreHealth"/>. Needs the lock.</summary>
internal sealed class ConditionFinder<TState>
{
    // The health has properties for the first four. A partial snapshot has all that this build can show; it only must not be cut again.
    private const StateGaps NotFoundHere = StateGaps.Halted | StateGaps.LostSnapshot | StateGaps.UnreadableSnapshot | StateGaps.NoBeginning
        | StateGaps.PartialSnapshot;

    private readonly Replica<TState> _replica;
    private readonly Contact<TState> _contact;
    private readonly IPendingSource _pending;
    private readonly MuteWatch? _muting;
    private readonly ClockRepair<TState>? _repair;
    private readonly List<StoreProblem> _found = [];

    public ConditionFinder(Replica<TState> replica, Contact<TState> contact, IPendingSource pending)
    {
        (_replica, _contact, _pending) = (replica, contact, pending);
        var (feeds, _, _, _, gossip) = replica.Parts;
        var canBeMuted = replica.Table is { OrdersByClock: true, HasAuthority: false };
        Refused = new RefusedFeeds<TState>(replica.Context, replica.Table, replica.Parts, replica.NeedsUpdatesOf)
        {
            AnnouncesTimeLimit = canBeMuted || replica.Table.IsKeeper,
        };
        var marks = canBeMuted ? new HeldMarks(feeds, gossip, replica.Self.Peer, contact.Counts) : null;
        _muting = marks is null ? null : new MuteWatch(feeds, marks, source => replica.Table.RoleIn(State, source.Peer) != AccessRole.None);
        _repair = canBeMuted ? new ClockRepair<TState>(replica, ArchiveTime) : null;
        Modules = [Refused, marks, _muting, _repair];
    }

    public Gossip.Module?[] Modules { get; }

    public RefusedFeeds<TState> Refused { get; }

    // A prediction must not set a phase.
    private TState State => _replica.Order is null ? _replica.State : _replica.ConfirmedState;

    /// <param name="disconnection">Why the transport is not connected, if it is not.</param>
    public ProblemList Find(TransportDisconnected? disconnection)
    {
        _found.Clear();
        if (_replica.Eraser.Report.Problem is { } kept) Add(StoreCondition.EvidenceKept, kept);

        // A keeper reads no update and knows no role, so it cannot tell a writer from a stranger.
        if (_replica.Table.IsKeeper) return new ProblemList([.. _found]);
        FindInAccess(disconnection);
        FindInState();
        FindInRefusals();
        FindOnServer();
        FindInOwnUpdates();
        FindMissingRole();
        return new ProblemList([.. _found]);
    }

    private DateTimeOffset? ArchiveTime() => Refused.Archiver is { Answers: true } archiver ? archiver.Content.Time : null;

    private void Add(StoreCondition condition, string message, SyncCause? cause = null) => _found.Add(new(condition, message, cause));

    /// <summary>Without roles, a peer cannot tell whether the room is encrypted, or only the updates of a stranger.</summary>
    private void AddMissingKey(StoreCondition condition, string message)
    {
        const string Warning = " Without a room key, this peer's own updates are stored and sent as plain text. Open it with UseRoomKey.";
        Add(condition, _replica.PlainText.AllowsPlainText ? message + Warning : message);
    }

    private void FindInAccess(TransportDisconnected? disconnection)
    {
        if (disconnection?.Refusal == ConnectionRefusal.Forbidden) Add(StoreCondition.Forbidden, disconnection.Reason);
        if (disconnection?.Refusal == ConnectionRefusal.Unauthenticated) Add(StoreCondition.Unauthenticated, disconnection.Reason);
        if (_replica.Table.IsRevokedIn(State, _replica.Self.Peer)) Add(StoreCondition.Revoked, "This key's role was taken away.");
        if (_replica.Context.Options.Genesis is null || !_replica.Table.LacksOwnerIn(State)) return;
        Add(
            StoreCondition.NoOwner,
            "The state's AccessControl has no owner, so nobody may write. A reducer or migration has replaced it, for example by "
            + "returning the initial state. Let that code keep it, as in 'Initial with { Access = state.Access }'.");
    }

    /// <summary>A reader is legitimate, so a missing role is a problem only after an attempt to write.</summary>
    private void FindMissingRole()
    {
        if (_replica.Table.RoleIn(State, _replica.Self.Peer) >= _replica.LackedRole) return;

        // An authority judges an update later, and may grant the role at the first contact.
        if (_replica.Order is not null && !_contact.HasCaughtUpOnce) return;
        if (_found.Exists(static problem => problem.Name == "access")) return;
        Add(StoreCondition.NoRole, $"This peer has tried to write, but may not. Let an owner grant {_replica.Self.Peer} the role Writer.");
    }

    /// <summary>Finds why the state lacks updates that this peer has received.</summary>
    private void FindInState()
    {
        var need = _replica.FindNeedOfUpgrade();
        if (need is { MinimumVersion: null }) Add(StoreCondition.UnreadableUpdates, need.Message);
        if (need is null && _replica.Order is null && FindUnknownKind() is { } kind)
            Add(StoreCondition.LaterWriter, UnknownKind.DescribeWriterOf(kind));
        var gaps = _replica.Completeness.FindGaps(ignored: NotFoundHere);
        if (gaps.HasFlag(StateGaps.LockedSnapshot))
            AddMissingKey(StoreCondition.LockedSnapshot, "The log's snapshot is encrypted with a room key that this peer does not hold.");
        if (gaps.HasFlag(StateGaps.LockedConfirmations))
            AddMissingKey(StoreCondition.LockedConfirmations, "Confirmations are encrypted with a room key that this peer lacks.");
        if (_replica.Parts.Timeline.Decoder.Locked.Count == 0) return;
        foreach (var (source, key) in _replica.Parts.Timeline.Decoder.Locked.Sources)
        {
            if (!_replica.MayWrite(_replica.Parts.Feeds[source].Source)) continue;
            AddMissingKey(StoreCondition.LockedUpdates, $"Updates are encrypted with the room key {key}, which this peer does not hold.");
            return;
        }
    }

    /// <summary>Finds why this peer does not take updates that others have.</summary>
    private void FindInRefusals()
    {
        var isAuthority = _replica.Authority is not null;
        if (Refused.Find(RefusalKind.OverQuota) is { } over)
        {
            var condition = isAuthority ? StoreCondition.DeviceOverQuota : StoreCondition.WriterOverQuota;
            Add(condition, $"This peer lacks updates of the writer {over.Source:S}, because {over.Why}.");
        }

        if (Refused.Archiver?.Backlog.FindProblem() is { } untaken)
            Add(isAuthority ? StoreCondition.ArchiveFails : StoreCondition.ArchiveNotTaken, untaken);
        else if (Refused.Archiver?.Backlog.FindDoubtfulGap() is { } gap)
            Add(isAuthority ? StoreCondition.ArchiveFails : StoreCondition.ArchiveHasLaterEntry, gap);

        // The authority's state is right without a device's updates, and the device says why they wait.
        if (isAuthority) return;
        if (Refused.Find(RefusalKind.TooNew) is { } newer)
            Add(StoreCondition.LaterWriter, $"This peer lacks updates of the writer {newer.Source:S}, which need a later Scuttlegen.");
        if (Refused.Find(RefusalKind.TooFarAhead) is { } ahead) AddTooFarAhead(ahead);
    }

    private void AddTooFarAhead(LastingRefusal ahead)
    {
        var lack = $"This peer lacks updates of the writer {ahead.Source:S}, whose times are too far ahead.";

        // Only a peer that holds the updates can restamp them, and an archive would offer them for ever.
        var entry = Refused.Archiver?.Backlog.Find(ahead.Source) is { } read ? $"entry {read.Entry.Position}" : "the first refused one";
        var orElse = Refused.Archiver is not null
            ? " If that writer has lost its storage, give these updates up: "
                + $"delete the archive's entries of the feed {ahead.Source}, from {entry} on."
            : "";
        if (!_replica.Parts.Feeds.OrdersByClock)
            Add(StoreCondition.WriterMuted, $"{lack} Compare its build and MaxClockLead with this one's.{orElse}");
        else if (IsAloneInRefusing(ahead))
            Add(StoreCondition.ClockBehind, $"{lack} Check the date of this device, and of that one.{orElse}");
        else Add(StoreCondition.WriterMuted, $"{lack} Correct its date.{orElse}");
    }

    private void FindOnServer()
    {
        if (HasTrouble(HostTroubles.MirrorFails)) Add(StoreCondition.MirrorFails, "The server cannot refresh rows from its database.");
        var cause = _replica.Conditions.OfServer?.Cause ?? SyncCause.None;
        if (cause == SyncCause.None) return;
        var message = cause switch
        {
            SyncCause.RoomFull => "The room has reached the size that its server allows.",
            SyncCause.ServerPaused => "The server is paused, and may lack updates.",
            SyncCause.MirrorFailure => "The server cannot read the rows of a table from its database.",
            _ => "The server cannot decide now.",
        };
        Add(cause == SyncCause.RoomFull ? StoreCondition.RoomFull : StoreCondition.ServerStalled, message, cause);
    }

    /// <summary>Finds why this peer's updates are not taken or not decided.</summary>
    private void FindInOwnUpdates()
    {
        if (_contact.IsReached && _muting?.IsMuted == true && !_repair!.IsClearedByArchive)
        {
            var remedy = _repair.Obstacle ?? "Correct this device's date. If it is right, and this lasts, call Sync.RestampAsync.";
            Add(StoreCondition.Muted, $"Other peers do not take this peer's updates, because one is dated far ahead. {remedy}");
        }

        if (_pending.Count == 0) return;
        var server = _replica.Conditions.OfServer;
        if (IsReadOnly()) Add(StoreCondition.ReadOnly, "This user may now only read, so the host does not take the pending updates.");
        if (_replica.Parts.Feeds.OrdersByClock
            && _replica.Restamper.OwnFeedsAfter(server?.TimeLimit ?? _replica.Parts.Feeds.LatestAcceptedTime).Any())
            Add(StoreCondition.StampsAhead, "Pending updates are dated far ahead of the other side's clock. Check the date.");
        if (server?.Throttled.Contains(_replica.Self.Peer) == true)
            Add(StoreCondition.Throttled, "This device or its user writes faster than the server allows. Updates wait for their turn.");
        if (_pending is not AwaitedVerdicts<TState> verdicts) return;
        if (verdicts.IsLate && HasTrouble(HostTroubles.DecisionFails))
            Add(StoreCondition.DecisionFails, "A decision fails on the server, and pending updates wait for it.");
        if (!verdicts.IsOverdue) return;
        var overdue = _contact.Proof?.IsAnswered == true
            ? "The authority answers, but has not decided this peer's updates for 30 seconds."
            : "This peer's updates have had no verdict for 30 seconds. The authority is away or paused, or cannot read them.";
        Add(StoreCondition.NoVerdict, overdue);
    }

    /// <summary>Finds a writer's unknown kind that only decoding shows, because the header of its batch did not.</summary>
    private string? FindUnknownKind()
    {
        foreach (var (source, (time, kind)) in _replica.Parts.Timeline.Decoder.Reports.LastUnknown)
        {
            var isInLog = _replica.Parts.Feeds.TryGet(source, out var feed) && time > (feed.Covered?.Time ?? 0) && time <= feed.LastTime;
            if (isInLog && _replica.MayWrite(source)) return kind;
        }

        return null;
    }

    /// <summary>Whether this peer still refuses a time, and no other peer does the same.</summary>
    private bool IsAloneInRefusing(LastingRefusal refusal)
    {
        var (feeds, _, _, _, gossip) = _replica.Parts;
        var context = _replica.Context;
        return feeds.TimeKeeper is null
            && feeds.IsTooFarAhead(refusal.Time, feeds.LastTime)
            && context.Members.All.All(member => !_contact.Counts(member.Source) || gossip.HasNews(member.DigestHash ?? 0, context.Now));
    }

    private bool HasTrouble(HostTroubles trouble) => (_replica.Conditions.OfServer?.Troubles & trouble) == trouble;

    /// <summary>Whether updates wait in vain, because a host takes none from a reader.</summary>
    private bool IsReadOnly() => _contact.IsProved && !_replica.MayWrite(_replica.Self)
        && _replica.Context.Members.All.Any(static member => member.Asks is not null);
}
