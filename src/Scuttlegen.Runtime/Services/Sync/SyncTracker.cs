using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Monitoring;
using Scuttlegen.Storage;

namespace Scuttlegen.Sync;

/// <summary>Joins the modules of the sync status, chooses the phase, and keeps the status across restarts. Needs the lock.</summary>
internal sealed class SyncTracker<TState> : Module
{
    // The least times between two writes of the record. The short one applies if the application uses the status, and more than the last
    // contact has changed. If it does not use the status, the last contact alone is written only at closing.
    private static readonly TimeSpan ShortPause = TimeSpan.FromSeconds(1), LongPause = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(500);

    // A longer backlog of earlier runs is not broadcast. Peers pull it at their own pace.
    private const ulong MostResent = 1000;

    private readonly Replica<TState> _replica;
    private readonly IKeyValueStorage? _storage;
    private readonly ILogger _logger;
    private readonly SideWriter _writer;
    private readonly IPendingSource _pending;
    private readonly ConditionFinder<TState> _finder;
    private readonly ProblemLog _log;
    private readonly SyncAges _ages;
    private (TimeSpan At, long Marks) _sampled = (-SampleInterval, 0);

    // Only in a store without an authority.
    private readonly HeldMarks? _marks;
    private readonly RefusalSearch<TState>? _refusals;
    private bool _isActive, _hasSynced;
    private SyncStatus? _status;
    private Archiver? _archiver;

    // What the record in the side store says, or will say soon.
    private (Source Source, bool HasSynced, long Marks, ulong? Progress, DateTimeOffset? LastContact, ulong? UnsentAfter) _written;
    private DateTimeOffset? _writtenRestore;
    private bool _writtenThrown;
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
            _marks = new HeldMarks(
                replica.Parts.Feeds, replica.Parts.Gossip, replica.Self.Peer, peer => !Contact.RequiresArchive && Contact.Counts(peer));
            _refusals = new RefusalSearch<TState>(replica, Rejections, logger);
            var unheld = new UnheldUpdates<TState>(replica, _marks);
            _pending = unheld;
            var review = new CutReview<TState>(replica.Context, replica.Parts, replica.Cuts, Rejections, _refusals, logger);
            replica.Cuts.Review = review.CreateJob;
            modules.AddRange([_marks, _refusals, unheld, review]);
        }

        var mayBeTab = OperatingSystem.IsBrowser() || storage is ISharedStorage || !reachesOtherDevices;
        if (!mayBeTab && replica.Context.Options.Hosting is null) modules.Add(new SameKeyNotice(Contact.IsTakenForTab, logger));

        _finder = new ConditionFinder<TState>(replica, Contact, _pending);
        _log = new ProblemLog(logger);
        _ages = new SyncAges(replica.Context.Options.TimeProvider);
        ReadHealth = () => replica.AddTo(new StoreHealth());

        // The writer comes last, so that it starts on the values of the others in the same turn.
        Modules = [.. modules, .. _finder.Modules, Contact, this, _writer];
    }

    /// <summary>All modules of the sync status, in the order in which they have to be called.</summary>
    public Module?[] Modules { get; }

    /// <summary><see langword="null"/> if the store has no authority.</summary>
    public AwaitedVerdicts<TState>? Verdicts { get; }

    /// <summary>Whether this peer is the authority. It needs no other side to be up to date.</summary>
    public bool IsAuthority => _replica.Authority is not null;

    public Contact<TState> Contact { get; }

    public Rejections<TState> Rejections { get; }

    /// <summary>Returns the store's health. A driver knows more than the replica, such as why the transport is down.</summary>
    public Func<StoreHealth> ReadHealth { get; set; }

    /// <inheritdoc cref="StoreSync.TimeSinceSync"/>
    public TimeSpan TimeSinceSync => IsAuthority && _replica.HasNoTransport ? TimeSpan.Zero : _ages.SinceSync;

    /// <inheritdoc cref="StoreSync.TimeSinceRestore"/>
    public TimeSpan? TimeSinceRestore => _ages.SinceRestore;

    /// <summary>Returns the number of pending files, and why the host refuses one.</summary>
    public Func<(int Count, string? Refusal)>? CountFiles { get; set; }

    /// <summary>If the storage has never synced, the rejections of other sources up to this time count as dismissed.</summary>
    public DateTimeOffset? DismissesBefore { get; init; }

    /// <summary>Whether the store has opened with an empty log that it has not created.</summary>
    public bool BeganEmpty { get; init; }

    /// <summary>Whether the store was told where to get its data: from an archive, or from a peer that it dials.</summary>
    public bool HasOrigin { get; set; }

    /// <summary>Whether the state may be empty only because the first sync is still to come.</summary>
    public bool AwaitsFirstSync => BeganEmpty && HasOrigin && !_hasSynced;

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
            if (_ages.RestoredAt != _writtenRestore || HasThrown != _writtenThrown) return TimeSpan.Zero;
            if (now == _written) return TimeSpan.MaxValue;
            if (_replica.Context.IsClosing || (now.Source, now.HasSynced) != (_written.Source, _written.HasSynced)) return TimeSpan.Zero;
            if ((now.Marks, now.Progress) != (_written.Marks, _written.Progress)) return _writtenAt + (_isActive ? ShortPause : LongPause);

            // After a crash, only the contact distinguishes half of a first sync from the log of a release without a status.
            if (_isActive && !_hasSynced && _written.LastContact is null && _replica.UpdateCount > 0) return _writtenAt + ShortPause;
            return _isActive ? _writtenAt + LongPause : TimeSpan.MaxValue;
        }
    }

    private (Source Source, bool HasSynced, long Marks, ulong? Progress, DateTimeOffset? LastContact, ulong? UnsentAfter) Unwritten =>
        (_replica.Self, _hasSynced, _marks?.Changes ?? 0, _refusals?.Progress, Contact.LastContact, UnsentAfter);

    private bool HasThrown => _refusals?.HasThrown == true;

    // An authority asks for the updates that it lacks, and its devices wait for their verdicts.
    private ulong? UnsentAfter => _marks is not null && CanSync ? _replica.Parts.Own.UnsentAfter : null;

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
        _writtenRestore = _ages.RestoredAt;
        _hasSynced |= (_replica.Order?.Shown.End.Position ?? 0) >= copied && !LacksData();

        // Through keepers, only the first sync has to rest on an answer.
        Contact.NeedsAnswer &= !_hasSynced;

        async Task ResumeFromOtherTabAsync(string prefix)
        {
            var values = await ((ISharedStorage)_storage).ReadValuesAsync(prefix, cancellationToken).ConfigureAwait(false);
            var synced = values.Values.Select(static value => SyncRecord.Read(value)).Where(static record => record.HasSynced);
            if (synced.MaxBy(static record => record.LastContact) is { } last)
                Resume(last with { Progress = null, UnsentAfter = null });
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

    /// <summary>Notes that the storage is a copy or a restored backup, so that its last sync says nothing about its state.</summary>
    public void NoteRestore()
    {
        if (CanSync) _ages.BeginRestore();
    }

    /// <summary>Notes that the application uses the status.</summary>
    public void Activate()
    {
        _isActive = true;
        _refusals?.Begin();
    }

    /// <summary>Notes that the store has an archive. Call it before the first turn.</summary>
    public void AddArchive()
    {
        HasOrigin = true;

        // A keeper cannot tell whether its store has an authority.
        Contact.RequiresArchive = _replica.Context.Options.SyncRequiresArchive ?? (Verdicts is null && !_replica.Table.IsKeeper);
        if (Contact.RequiresArchive) _marks!.ForgetPeers();
    }

    public void NoteArchive(Archiver archiver)
    {
        _archiver = archiver;
        _finder.Refused.Archiver = archiver;
        Contact.NoteArchive(archiver.IsReached, archiver.IsRead, archiver.Backlog);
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
        // The archive may have answered before a turn had noted the connection.
        if (_archiver is { IsReached: true } && !Contact.ArchiveAnswers && _replica.Context.IsConnected) NoteArchive(_archiver);
        if (_replica.Context.Options.SyncsWithSameKey) _marks?.NoteReceived(_replica.Self);
        Update();
        Contact.AskIfNeeded();
        _log.NoteLostWrite(_replica.Parts.Timeline.LostWrite);
        if (now - _sampled.At >= SampleInterval || _replica.Context.IsClosing) Sample();
        if (now < Deadline) return;
        var former = _written.Source;
        (_written, _writtenRestore, _writtenThrown, _writtenAt) = (Unwritten, _ages.RestoredAt, HasThrown, now);
        var marks = (_marks?.Own ?? []).Select(static own => own.Mark).Where(static mark => mark.Sequence > 0);
        var record = new SyncRecord(_hasSynced, Contact.LastContact, _refusals?.Progress, [.. marks.TakeLast(SyncRecord.MaxMarks)]);
        record = record with { LastSync = _ages.LastSync, UnsentAfter = UnsentAfter, RestoredAt = _ages.RestoredAt, HasThrown = HasThrown };
        _writer.Put(SyncRecord.KeyOf(_replica.Self), record.ToBytes());
        if (former != _replica.Self) _writer.Put(SyncRecord.KeyOf(former), null);
    }

    public override StoreHealth AddTo(StoreHealth health) => health with { Found = _finder.Find(health.Disconnection) };

    /// <summary>The figures for metrics. Unlike a status, they keep no part of the log.</summary>
    /// <inheritdoc cref="GetStatus" path="/param"/>
    public SyncReading Measure(bool isOpen)
    {
        var health = ReadHealth();
        var areRejectionsKnown = _isActive || _refusals is not { IsOn: false };
        return new(ChoosePhase(health.ListConditions(), health, isOpen).Phase, _pending.Count, _ages.SinceContact, TimeSinceSync)
        {
            Rejected = areRejectionsKnown ? Rejections.Listed.Length : null,
        };
    }

    /// <param name="isOpen">Whether the store has neither stopped nor begun to close.</param>
    public SyncStatus GetStatus(bool isOpen)
    {
        Update();
        var health = ReadHealth();
        var conditions = health.ListConditions();
        var (phase, cause, detail) = ChoosePhase(conditions, health, isOpen);
        var (files, refusal) = CountFiles?.Invoke() ?? default;
        var (pending, rejected) = isOpen && Verdicts is not null ? Verdicts.ListForUser() : (_pending.GetPending(), Rejections.Listed);
        var status = new SyncStatus(phase, detail, _hasSynced, Contact.LastContact, pending, rejected)
        {
            Cause = cause,
            EndsWaits = ChoosePhase(conditions.FindAll(HoldsWaits), health, isOpen).Phase == SyncPhase.UpToDate,
            InDoubt = Rejections.InDoubt,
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
        _ages.Resume(record);
        _marks?.Load(record.Marks);
        _refusals?.HasThrown = record.HasThrown;
        _writtenThrown = record.HasThrown && _refusals is not null;
        if (record.Progress is { } progress) _refusals?.Resume(progress);

        // A short run may end before any peer has asked for the updates of earlier runs, and its own updates would wait behind that gap.
        var own = _replica.Parts.Own;
        if (CanSync && record.UnsentAfter is { } sent && sent < own.Feed.LastSequence && own.Feed.LastSequence - sent <= MostResent)
            own.UnsentAfter = sent;
    }

    private void Update()
    {
        _replica.Context.AssertLocked();
        if (Contact.Proof?.IsAnswered == true) Contact.NeedsAnswer = false;
        var hasCaughtUp = Contact.Update();
        Contact.Proof?.Update();
        hasCaughtUp &= Contact.Proof?.WasProved != false;
        if (_replica.Authority is { } authority) hasCaughtUp = !authority.Pause.HoldsBack;
        if (hasCaughtUp && _ages.RestoredAt is not null && !LacksData()) _ages.EndRestore();
        if (hasCaughtUp && !_hasSynced)
        {
            _hasSynced = !LacksData() && _replica.Conditions.LastOfServer?.Cause != SyncCause.ServerPaused;

            // Only this session can tell which rejections are older than the storage.
            if (_hasSynced && Rejections.WasDismissed is not null) Verdicts?.CompareAgain();
        }

        Verdicts?.Update(Contact.IsReached || IsAuthority);
    }

    private bool LacksData() => _replica.AddTo(new StoreHealth()).ListConditions().Exists(static each => each.Rule.LacksData);

    private static bool HoldsWaits(StoreProblem problem) => problem.Rule.HoldsWaits;

    /// <summary>Logs the conditions, and notes whether this peer is in sync: up to date, while its pending updates advance.</summary>
    private void Sample()
    {
        var health = ReadHealth();
        _log.Note(health);

        // One writer's wrong clock must not take all other peers out of service. Of only two peers, either may have the wrong one.
        var conditions = health.ListConditions();
        conditions.RemoveAll(each =>
            each.Condition == StoreCondition.WriterMuted || (each.Condition == StoreCondition.ClockBehind && _replica.Members.Count < 2));

        // The time since the last sync can make a store unhealthy. A condition that waits ignore must not do that.
        conditions.RemoveAll(static each => !HoldsWaits(each));
        var advances = _marks is null || _marks.Changes != _sampled.Marks || _pending.Count == 0;
        _ages.Note(Contact.LastContact, advances && ChoosePhase(conditions, health, isOpen: true).Phase == SyncPhase.UpToDate);
        _sampled = (_replica.Context.Now, _marks?.Changes ?? 0);
    }

    private (SyncPhase Phase, SyncCause Cause, string Detail) ChoosePhase(List<StoreProblem> conditions, StoreHealth health, bool isOpen)
    {
        var (phase, detail) = ChooseByContact(conditions, health, isOpen);
        var first = FindEarliestPhase(conditions);
        if (first?.Rule.Phase is { } given && given < phase) return (given, first.Cause, first.Message);
        if (phase == SyncPhase.UpToDate && !Contact.IsProved)
            (phase, detail) = (SyncPhase.CatchingUp, "This peer is waiting for the authority's answer, or for the updates that it names.");
        var cause = (phase, health.Disconnection?.Refusal) switch
        {
            (SyncPhase.Offline, ConnectionRefusal.ServerFull) => SyncCause.ServerFull,
            (SyncPhase.Offline, ConnectionRefusal.ServerFailure) => SyncCause.ServerFailure,
            (SyncPhase.CatchingUp, _) when first?.Cause == SyncCause.Throttled => SyncCause.Throttled,
            (SyncPhase.UpToDate, _) => first?.Cause ?? SyncCause.None,
            _ => SyncCause.None,
        };
        return (phase, cause, detail);
    }

    /// <summary>Returns the first of the conditions that give the earliest phase, if any gives one.</summary>
    private static StoreProblem? FindEarliestPhase(List<StoreProblem> conditions)
    {
        StoreProblem? first = null;
        foreach (var condition in conditions)
        {
            if (condition.Rule.Phase is not { } phase) continue;
            if (first is null || phase < first.Rule.Phase) first = condition;
        }

        return first;
    }

    /// <summary>The phase that applies unless a condition gives an earlier one.</summary>
    private (SyncPhase Phase, string Detail) ChooseByContact(List<StoreProblem> conditions, StoreHealth health, bool isOpen)
    {
        if (!isOpen) return (SyncPhase.Offline, health.Fault?.Message ?? "The store is closed.");
        if (!CanSync) return (SyncPhase.Offline, "The store has no transport that reaches other devices.");
        var disconnection = health.Disconnection;
        var silence = Contact.RequiresArchive ? "The archive does not answer."
            : Verdicts is null ? "No peer with another key answers."
            : "Neither the authority nor a peer that hears it answers.";
        if (!Contact.IsReached && !IsAuthority) return (SyncPhase.Offline, disconnection?.Reason ?? silence);

        // Behind a snapshot that this peer cannot read, catching up would never end.
        var canEnd = !conditions.Exists(static it => it.Condition is StoreCondition.LockedSnapshot or StoreCondition.UnreadableSnapshot);
        if (Contact.IsCatchingUp && !IsAuthority && canEnd)
            return (SyncPhase.CatchingUp, "This peer is fetching or applying the updates of others.");
        if (Verdicts?.Reasons.IsFetching == true) return (SyncPhase.CatchingUp, "This peer is fetching the reasons for rejections.");
        return (SyncPhase.UpToDate, IsAuthority ? "This peer is the authority." : "This peer has all that the other side last reported.");
    }
}
