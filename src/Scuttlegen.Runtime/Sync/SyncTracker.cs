using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Hosting;
using Scuttlegen.Storage;

namespace Scuttlegen.Sync;

/// <summary>Joins the modules of the sync status, chooses the phase, and keeps the status across restarts. Needs the lock.</summary>
internal sealed class SyncTracker<TState> : Module
{
    // The least times between two writes of the record. The short one applies if the application uses the status, and more than the last
    // contact has changed. If it does not use the status, the last contact alone is written only at closing.
    private static readonly TimeSpan ShortPause = TimeSpan.FromSeconds(1), LongPause = TimeSpan.FromMinutes(1);

    private const string UndecidedDetail = "The authority answers, but has not decided this peer's updates for 30 seconds.";

    private readonly Replica<TState> _replica;
    private readonly IKeyValueStorage? _storage;
    private readonly ILogger _logger;
    private readonly SideWriter _writer;
    private readonly IPendingSource _pending;

    // Only in a store without an authority.
    private readonly HeldMarks? _marks;
    private readonly RefusalSearch<TState>? _refusals;
    private bool _isActive, _hasSynced;
    private SyncStatus? _status;

    // What the record in the side store says, or will say soon.
    private (Source Source, bool HasSynced, long Marks, ulong? Progress, DateTimeOffset? LastContact) _written;
    private TimeSpan _writtenAt;

    /// <summary>Creates the modules for a replica that has loaded its log.</summary>
    /// <param name="replica">The peer.</param>
    /// <param name="storage">The side store; <see langword="null"/> to keep the status in memory.</param>
    /// <param name="reachesOtherDevices">Whether the store has a transport that reaches other devices.</param>
    /// <param name="logger">Gets a message if the status cannot be stored or read.</param>
    public SyncTracker(Replica<TState> replica, IKeyValueStorage? storage, bool reachesOtherDevices, ILogger logger)
    {
        // Nobody can read the status of a keeper.
        (_replica, _storage, _logger) = (replica, replica.Table.IsKeeper ? null : storage, logger);
        CanSync = reachesOtherDevices || IsAuthority;
        _writer = new SideWriter(replica.Context, _storage, logger);
        Contact = new Contact<TState>(replica, reachesOtherDevices);
        Rejections = new Rejections<TState>(replica, _writer);
        var modules = new List<Module>();
        if (replica.Order is { } order)
        {
            Verdicts = new AwaitedVerdicts<TState>(replica, order, Rejections);
            _pending = Verdicts;
            Contact.Proof = new AuthorityProof<TState>(replica, order, Contact);
            modules.AddRange([Verdicts, Verdicts.Reasons, Contact.Proof]);
            if (replica.Authority is { } authority) modules.Add(ServeReasons(authority.Confirmer, Verdicts.Reasons));
            else Contact.NeedsAnswer = true;
        }
        else
        {
            _marks = new HeldMarks(replica.Parts.Feeds, replica.Parts.Gossip, replica.Self.Peer, Contact.Counts);
            _refusals = new RefusalSearch<TState>(replica, Rejections, logger);
            var unheld = new UnheldUpdates<TState>(replica, _marks);
            _pending = unheld;
            modules.AddRange([_marks, _refusals, unheld]);
        }

        // The writer comes last, so that it starts on the values of the others in the same turn.
        Modules = [.. modules, Contact, this, _writer];
    }

    /// <summary>All modules of the sync status, in the order in which they have to be called.</summary>
    public Module[] Modules { get; }

    /// <summary><see langword="null"/> if the store has no authority.</summary>
    public AwaitedVerdicts<TState>? Verdicts { get; }

    /// <summary>Whether this peer is the authority. It needs no other side to be up to date.</summary>
    public bool IsAuthority => _replica.Authority is not null;

    public Contact<TState> Contact { get; }

    public Rejections<TState> Rejections { get; }

    /// <summary>Returns the number of pending files, and why the host refuses one.</summary>
    public Func<(int Count, string? Refusal)>? CountFiles { get; set; }

    /// <summary>If the storage has never synced, the rejections of other sources up to this time count as dismissed.</summary>
    public DateTimeOffset? DismissesBefore { get; init; }

    /// <summary>Whether the store can ever be up to date.</summary>
    public bool CanSync { get; }

    /// <summary>Whether the state includes all received updates. The authority has also decided all that it can.</summary>
    public bool IsApplied => Contact.IsApplied && (!IsAuthority || _replica.Order is { IsShown: true, Pending.Ready.Count: 0 });

    /// <summary>When the record has to be written.</summary>
    public override TimeSpan Deadline
    {
        get
        {
            var now = Unwritten;
            if (now == _written) return TimeSpan.MaxValue;
            if (_replica.Context.IsClosing || (now.Source, now.HasSynced) != (_written.Source, _written.HasSynced)) return TimeSpan.Zero;
            if ((now.Marks, now.Progress) != (_written.Marks, _written.Progress)) return _writtenAt + (_isActive ? ShortPause : LongPause);
            return _isActive ? _writtenAt + LongPause : TimeSpan.MaxValue;
        }
    }

    private bool IsProved => IsAuthority || Contact.Proof?.IsProved != false;

    // A prediction must not set a phase.
    private TState State => Verdicts is null ? _replica.State : _replica.ConfirmedState;

    private (Source Source, bool HasSynced, long Marks, ulong? Progress, DateTimeOffset? LastContact) Unwritten =>
        (_replica.Self, _hasSynced, _marks?.Changes ?? 0, _refusals?.Progress, Contact.LastContact);

    /// <summary>Reads what earlier sessions have stored. What cannot be read is logged and left out.</summary>
    /// <param name="stored">The source that the storage named when it was opened.</param>
    /// <param name="copied">The position of a <see cref="LogCopy"/> with which the storage has begun, if any. It counts as a sync.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public async ValueTask LoadAsync(Source stored, ulong? copied, CancellationToken cancellationToken)
    {
        if (_storage is not null)
        {
            IReadOnlyList<string> keys = [];
            await TryAsync(
                Rejections.Prefix,
                async prefix => keys = await _storage.ListKeysAsync(prefix, cancellationToken).ConfigureAwait(false)).ConfigureAwait(false);
            foreach (var key in keys) await TryReadAsync(key, value => Rejections.Load(key, value)).ConfigureAwait(false);
            await TryReadAsync(SyncRecord.KeyOf(stored), value => Resume(SyncRecord.Read(value))).ConfigureAwait(false);
            if (!_hasSynced && _storage is ISharedStorage)
                await TryAsync(SyncRecord.Prefix, ResumeFromOtherTabAsync).ConfigureAwait(false);
            if (!_hasSynced && DismissesBefore is { } opened)
                Rejections.WasDismissed = update => update.Timestamp <= opened && update.Source != stored && update.Source != _replica.Self;
        }

        _written = Unwritten with { Source = stored };
        _hasSynced |= (_replica.Order?.Shown.End.Position ?? 0) >= copied && FindObstacle() is null && FindNeedOfUpgrade(_replica) is null;

        // Through keepers, only the first sync has to rest on an answer.
        Contact.NeedsAnswer &= !_hasSynced;

        async Task ResumeFromOtherTabAsync(string prefix)
        {
            var values = await ((ISharedStorage)_storage).ReadValuesAsync(prefix, cancellationToken).ConfigureAwait(false);
            var synced = values.Values.Select(static value => SyncRecord.Read(value)).Where(static record => record.HasSynced);
            if (synced.MaxBy(static record => record.LastContact) is { } last) Resume(last with { Progress = null });
        }

        Task TryReadAsync(string key, Action<byte[]> use) => TryAsync(key, async _ =>
        {
            if (await _storage.ReadValueAsync(key, cancellationToken).ConfigureAwait(false) is { } value) use(value);
        });

        async Task TryAsync(string key, Func<string, Task> read)
        {
            try
            {
                await read(key).ConfigureAwait(false);
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                _logger.StatusNotRead(key, exception.Message);
            }
        }
    }

    /// <summary>Lists the pending updates that the state leaves out until they are decided (<see cref="Predictions"/>).</summary>
    public HashSet<(int Source, ulong Sequence)> ListUnpredicted()
    {
        if (_replica.Parts.Timeline.PendingCount == 0) return [];
        var history = _replica.GetHistory();
        var pending = Enumerable.Range(history.ConfirmedCount, history.Count - history.ConfirmedCount).Select(i => history.EntryAt(i));
        return [.. pending.Where(Predictions.IsSkipped).Select(static entry => (entry.Source, entry.Sequence))];
    }

    /// <summary>Notes that the application uses the status.</summary>
    public void Activate()
    {
        _isActive = true;
        _refusals?.Begin();
    }

    public void NoteArchive(Archiver archiver)
    {
        Contact.NoteArchive(archiver.Answers, archiver.IsRead);
        if (archiver.Answers) _marks?.NoteArchive(archiver.EndOf);
        Update();
    }

    public override void KeysAdded()
    {
        foreach (var (key, value) in Rejections.TakeLocked())
        {
            try
            {
                Rejections.Load(key, value);
            }
            catch (Wire.WireFormatException damaged)
            {
                _logger.StatusNotRead(key, damaged.Message);
            }
        }
    }

    public override void TurnStored(TimeSpan now)
    {
        Update();
        Contact.AskIfNeeded();
        if (now < Deadline) return;
        var former = _written.Source;
        (_written, _writtenAt) = (Unwritten, now);
        var marks = (_marks?.Own ?? []).Select(static own => own.Mark).Where(static mark => mark.Sequence > 0);
        var record = new SyncRecord(_hasSynced, Contact.LastContact, _refusals?.Progress, [.. marks.TakeLast(SyncRecord.MaxMarks)]);
        _writer.Put(SyncRecord.KeyOf(_replica.Self), record.ToBytes());
        if (former != _replica.Self) _writer.Put(SyncRecord.KeyOf(former), null);
    }

    /// <param name="health">The store's health.</param>
    /// <param name="isOpen">Whether the store has neither stopped nor begun to close.</param>
    public SyncStatus GetStatus(StoreHealth health, bool isOpen)
    {
        Update();
        var stall = FindObstacle() ?? FindDelay(health);
        var (phase, detail) = ChoosePhase(health, isOpen, stall);
        var (files, refusal) = CountFiles?.Invoke() ?? default;
        var (pending, rejected) = isOpen && Verdicts is not null ? Verdicts.ListForUser() : (_pending.GetPending(), Rejections.Listed);
        var status = new SyncStatus(phase, detail, _hasSynced, Contact.LastContact, pending, rejected)
        {
            Cause = (phase, health.Disconnection?.Refusal) switch
            {
                (SyncPhase.Stalled, _) => stall!.Cause,
                (SyncPhase.Offline, ConnectionRefusal.ServerFull) => SyncCause.ServerFull,
                (SyncPhase.Offline, ConnectionRefusal.ServerFailure) => SyncCause.ServerFailure,
                (SyncPhase.CatchingUp, _) when stall?.Cause == SyncCause.Throttled => SyncCause.Throttled,
                (SyncPhase.UpToDate, _) when HasTrouble(HostTroubles.MirrorFails) => SyncCause.MirrorFailure,
                (SyncPhase.UpToDate, _) => _replica.Conditions.OfServer?.Cause ?? SyncCause.None,
                _ => SyncCause.None,
            },
            PendingFiles = files,
            Progress = phase == SyncPhase.CatchingUp && _replica.Snapshots.Download is { } fetch ? Math.Round(fetch.Progress, 2) : null,
            FileRefusal = refusal,
        };
        return _status = status.IsLike(_status) && status.LastContact == _status!.LastContact ? _status : status;
    }

    private ReasonServer ServeReasons(Confirmer<TState> confirmer, ReasonClient<TState> own)
    {
        var server = new ReasonServer(_replica.Context, _storage)
        {
            TakeOwn = own.Take,
            Failed = (key, failure) => _logger.StatusNotRead(key, failure.Message),
        };
        confirmer.Writing += server.Add;
        return server;
    }

    private void Resume(SyncRecord record)
    {
        (_hasSynced, Contact.LastContact) = (record.HasSynced, record.LastContact);
        _marks?.Load(record.Marks);
        if (record.Progress is { } progress) _refusals?.Resume(progress);
    }

    private void Update()
    {
        if (Contact.Proof?.IsAnswered == true) Contact.NeedsAnswer = false;
        var hasCaughtUp = Contact.Update();
        Contact.Proof?.Update();
        hasCaughtUp &= Contact.Proof?.WasProved != false;
        if (!_hasSynced && (_replica.Authority is { } authority ? !authority.Pause.HoldsBack : hasCaughtUp))
        {
            _hasSynced = FindNeedOfUpgrade(_replica) is null
                && FindObstacle() is null
                && _replica.Conditions.LastOfServer?.Cause != SyncCause.ServerPaused;

            // Only this session can tell which rejections are older than the storage.
            if (_hasSynced && Rejections.WasDismissed is not null) Verdicts?.CompareAgain();
        }

        Verdicts?.Update(Contact.IsReached || IsAuthority);
    }

    private (SyncPhase Phase, string Detail) ChoosePhase(StoreHealth health, bool isOpen, Stall? stall)
    {
        var disconnection = health.Disconnection;
        if (disconnection?.Refusal == ConnectionRefusal.Forbidden) return (SyncPhase.LockedOut, disconnection.Reason);
        if (_replica.Table.IsRevokedIn(State, _replica.Self.Peer)) return (SyncPhase.LockedOut, "This key's role was taken away.");
        if (disconnection?.Refusal == ConnectionRefusal.Unauthenticated) return (SyncPhase.SignedOut, disconnection.Reason);
        if (FindNeedOfUpgrade(_replica) is { } need) return (SyncPhase.UpgradeRequired, need);
        if (!isOpen) return (SyncPhase.Offline, health.Fault?.Message ?? "The store is closed.");
        if (!CanSync) return (SyncPhase.Offline, "The store has no transport that reaches other devices.");
        var silence = Verdicts is null ? "No peer with another key answers." : "Neither the authority nor a peer that hears it answers.";
        if (!Contact.IsReached && !IsAuthority) return (SyncPhase.Offline, disconnection?.Reason ?? silence);

        // Behind a snapshot that this peer cannot read, catching up would never end.
        if (Contact.IsCatchingUp && !IsAuthority && _replica.Cuts is { Unreadable: null, IsLocked: false })
            return (SyncPhase.CatchingUp, "This peer is fetching or applying the updates of others.");
        if (Verdicts?.Reasons.IsFetching == true) return (SyncPhase.CatchingUp, "This peer is fetching the reasons for rejections.");
        if (stall is not null) return (SyncPhase.Stalled, stall.Detail);
        if (!IsProved) return (SyncPhase.CatchingUp, "This peer is waiting for the authority's answer, or for the updates that it names.");
        return (SyncPhase.UpToDate, IsAuthority ? "This peer is the authority." : "This peer has all that the other side last reported.");
    }

    /// <summary>Says why this build is too old. Only owners and writers can cause that, or anybody could show it on all screens.</summary>
    public static string? FindNeedOfUpgrade(Replica<TState> replica)
    {
        if (replica.AddTo(new StoreHealth()).UpgradeNeeded is { MinimumVersion: not null } required) return required.Reason;
        if (replica.Cuts.Unreadable?.Upgrade is { } snapshot) return snapshot.Message;
        if (replica.Order is { } order) return order.Shown.Unreadable?.Reason;
        var unknown = replica.Parts.Intake.UnknownKinds;
        return unknown.FirstOrDefault(used => replica.Table.MayWriteIn(replica.State, used.Source.Peer)).Kind is { } kind
            ? $"A writer has used the kind '{kind}', which this version of the application does not know."
            : null;
    }

    /// <summary>Says why the state lacks updates that this peer has received.</summary>
    private Stall? FindObstacle()
    {
        var (feeds, _, _, timeline, _) = _replica.Parts;
        if (timeline.Halt is { } halt) return new(SyncCause.Halted, $"The history is halted: {UnappliedCause.Describe(halt)}");
        if (_replica.Cuts.Unreadable is { } cut)
            return new(_replica.Cuts.IsLocked ? SyncCause.MissingRoomKey : SyncCause.MissingSnapshot, cut.Event.Message);
        if (_replica.Cuts.IsLocked)
            return new(SyncCause.MissingRoomKey, "The snapshot of the log is encrypted with a room key that this peer does not hold.");
        if (_replica.Order?.HasLockedConfirmations == true)
            return new(SyncCause.MissingRoomKey, "Confirmations are encrypted with a room key that this peer lacks.");
        if (_replica.Completeness.LostCut?.Event is { } missing) return new(SyncCause.MissingSnapshot, missing.Message);
        foreach (var (source, key) in timeline.Decoder.Locked.Sources)
        {
            if (MayWrite(feeds[source].Source))
                return new(SyncCause.MissingRoomKey, $"Updates are encrypted with the room key {key}, which this peer does not hold.");
        }

        return IsClockBehind() ? new(SyncCause.Clock, "Updates of others are far ahead of this device's clock. Check its date.") : null;
    }

    /// <summary>Whether this peer refuses the times of updates, and no other peer does the same.</summary>
    private bool IsClockBehind()
    {
        var (feeds, _, _, _, gossip) = _replica.Parts;
        var context = _replica.Context;
        return _replica.Table.OrdersByClock
            && feeds.TimeKeeper is null
            && feeds.SourcesTooFarAhead.Any(MayWrite)
            && context.Members.All.All(member => !Contact.Counts(member.Source) || gossip.HasNews(member.DigestHash ?? 0, context.Now));
    }

    /// <summary>Whether pending updates have stamps that the other side does not accept yet.</summary>
    private bool AreStampsAhead() =>
        _replica.Table.OrdersByClock
        && _pending.GetPending().Count > 0
        && _replica.OwnFeedsAfter(_replica.Conditions.OfServer?.TimeLimit ?? _replica.Parts.Feeds.LatestAcceptedTime).Any();

    /// <summary>Says why new updates are not decided.</summary>
    private Stall? FindDelay(StoreHealth health) =>
        health.AuthorityPause is { } pause ? new(SyncCause.ServerPaused, pause.Message)
        : _replica.Conditions.OfServer?.Cause is { } cause and not (SyncCause.None or SyncCause.RoomFull)
            ? new(cause, Describe(cause))
        : IsReadOnly() ? new(SyncCause.ReadOnly, "This user may now only read, so the host does not take the pending updates.")
        : AreStampsAhead() ? new(SyncCause.Clock, "Pending updates are dated far ahead of the other side's clock. Check the date.")
        : _replica.Conditions.OfServer?.Throttled.Contains(_replica.Self.Peer) == true && _pending.GetPending().Count > 0
            ? new(SyncCause.Throttled, "This device or its user has written faster than the server allows. Updates wait for their turn.")
        : Verdicts?.IsLate == true && HasTrouble(HostTroubles.DecisionFails)
            ? new(SyncCause.DecisionFailure, "A decision fails on the server, and pending updates wait for it.")
        : Verdicts?.IsOverdue == true
            ? new(SyncCause.NoVerdict, Contact.Proof!.IsAnswered ? UndecidedDetail : AwaitedVerdicts<TState>.OverdueDetail)
        : null;

    private static string Describe(SyncCause ofServer) => ofServer switch
    {
        SyncCause.ServerPaused => "The server is paused, and may lack updates.",
        SyncCause.MirrorFailure => "The server cannot read the rows of a table from its database.",
        _ => "The server cannot decide now.",
    };

    private bool HasTrouble(HostTroubles trouble) => (_replica.Conditions.OfServer?.Troubles & trouble) == trouble;

    /// <summary>Whether updates wait in vain, because a host takes none from a reader.</summary>
    private bool IsReadOnly() => _pending.GetPending().Count > 0 && IsProved && !MayWrite(_replica.Self)
        && _replica.Context.Members.All.Any(static member => member.Asks is not null);

    private bool MayWrite(Source source) => _replica.Table.MayWriteIn(State, source.Peer);

    private sealed record Stall(SyncCause Cause, string Detail);
}
