using System.Collections.Immutable;
using System.Diagnostics;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>One open room: its store, its version, and its work.</summary>
internal sealed class HostedRoom<TState> : IAsyncDisposable
{
    private readonly HostParts<TState> _host;
    private readonly ListedRoom _listed;
    private readonly FinalLog<TState> _log;
    private readonly RoomWork<TState> _work;
    private readonly List<IRoomWork> _all;
    private readonly Action<string> _changed;
    private readonly CancellationTokenSource _stop = new();
    private Task[] _loops = [];
    private ImmutableList<PeerId> _returning = [];
    private (PoisonUpdateRejected? Update, long At) _poison;
    private readonly Lock _versionGate = new();
    private volatile byte[] _version;

    // The number of updates that the version stands for.
    private long _updates;

    private HostedRoom(
        HostParts<TState> host,
        ListedRoom listed,
        RoomWork<TState> work,
        RoomMembers<TState> members,
        List<Backlog> earlier,
        Action<string> changed)
    {
        _host = host;
        _listed = listed;
        _log = work.Log;
        _work = work;
        _all = [members, .. work.All];
        _changed = changed;
        _version = listed.Version;
        Members = members;
        Progress = new RoomProgress<TState>(host, listed, _log, FindBacklogs, FindProblem, earlier);
    }

    public string Name => _listed.Name;

    public Genesis Genesis => _listed.Genesis;

    public byte[] Version => _version;

    public required Store<TState> Store { get; init; }

    public required RoomTransport Transport { get; init; }

    public required RoomLimits<TState> Limits { get; init; }

    public RoomMembers<TState> Members { get; }

    public RoomProgress<TState> Progress { get; }

    /// <summary>Completes with the cause if the room has failed and must be closed.</summary>
    public Task<Task> Failed => Task.WhenAny(_loops);

    /// <inheritdoc cref="IRoomWork.State"/>
    public WorkState State => _all.Max(static work => work.State);

    /// <summary>Whether all work is done, and the version of the last update is announced.</summary>
    public bool IsDone => IsWorkDone && Volatile.Read(ref _updates) == _log.End.Updates;

    /// <summary>Whether no update or effect can still need a file that the state does not name.</summary>
    public bool IsQuiet => _work.Consumers.Runner.AreEffectsDone && !_work.IsInDoubt && Store.Health.AuthorityPause is null;

    /// <summary>Whether a later version of the application has accepted an update that this one cannot read.</summary>
    public bool NeedsLaterVersion => _log.IsTooOld;

    private bool IsWorkDone => _all.TrueForAll(static work => work.IsDone);

    /// <param name="host">The host.</param>
    /// <param name="name">A room that exists.</param>
    /// <param name="changed">Gets the name after each write.</param>
    /// <param name="cause">The trace of the caller that needs the room, if any.</param>
    /// <param name="failed">How the last opening here has failed, if it has.</param>
    /// <param name="beforeWork">The room's work waits for it. The caller has to observe its failure.</param>
    /// <param name="stop">Gives up reading and folding the log.</param>
    public static async Task<HostedRoom<TState>> OpenAsync(
        HostParts<TState> host,
        string name,
        Action<string> changed,
        ActivityContext? cause,
        RoomFailure? failed,
        Func<HostedRoom<TState>, Task>? beforeWork,
        CancellationToken stop)
    {
        var listed = await host.Rooms.BeginOpeningAsync(name).ConfigureAwait(false);
        if (host.Settings.HasOwner && listed.Genesis.Owner != host.Key)
            throw new InvalidOperationException($"The room '{name}' belongs to the key {listed.Genesis.Owner}. Give the host that key.");
        var earlier = await host.Backlogs.FindAsync(name).ConfigureAwait(false);
        var watched = host.Decisions is null && host.DecidedKinds.Known.Lacking.IsEmpty
            ? null
            : await host.DutyList.FindAsync(name).ConfigureAwait(false);
        var gate = new MemberGate(host.Time, HostParts<TState>.RecheckInterval);
        var transport = new RoomTransport();
        var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var limits = new RoomLimits<TState>(host);
        RoomWork<TState>? work = null;
        var store = limits.Store = await host.Settings.Open(Configure, stop).ConfigureAwait(false);
        if (work is null)
        {
            await store.DisposeAsync().ConfigureAwait(false);
            throw new InvalidOperationException("The function that AddRooms got has opened a store without the options of the host.");
        }

        var room = new HostedRoom<TState>(host, listed, work, new RoomMembers<TState>(host, name, gate, store, work.Log), earlier, changed)
        {
            Store = store,
            Transport = transport,
            Limits = limits,
        };
        try
        {
            if (failed is not null) work.Consumers.Runner.Backdate(failed.WaitingSince);
            await room.StartAsync(lost.Task, beforeWork).ConfigureAwait(false);
            return room;
        }
        catch
        {
            await room.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        StoreOptions Configure(StoreOptions options) => host.Configure(options with { Room = name }).UseTransport(_ => transport) with
        {
            Room = name,
            Genesis = host.Settings.HasOwner ? listed.Genesis : null,
            NeedsNoOwner = true,
            StorageFactory = _ => host.Database.CreateLog(listed, cause => lost.TrySetException(cause)),
            Hosting = new StoreHosting<TState>(log => work = new RoomWork<TState>(host, listed, log, watched?.DecidedEnd ?? 0, earlier))
            {
                Limits = limits,
                OpenedFor = cause,
                FindCause = () => work?.FindStall() ?? limits.FindCause(),
                FindTroubles = () => work?.Troubles ?? HostTroubles.None,
                IsFilled = () => work?.Mirrors?.IsFilled != false,
                MayConfirm = gate.MayConfirm,
                SendsOnlyConfirmations = host.Settings.HasAuthority,
                Checkpoints = host.Settings.Checkpoints,
                WasInterrupted = listed.WasInterrupted,
                KnownUpdates = listed.Updates,
                Effects = [.. host.Settings.Effects.Select(static effect => effect.Name)],
                UnfinishedEffects = [.. earlier.Select(EffectConsumer<TState>.NameIn).OfType<string>()],
            },
        };
    }

    public async Task<LogCut?> CutAsync(CutOptions? options, CancellationToken cancellationToken)
    {
        // The comparison needs the updates and their copies in the database, which an erasure deletes.
        var erases = options?.Remember == TimeSpan.Zero;
        if (erases && _work.Missed is { } unproven) await unproven.CompareOnceAsync(cancellationToken).ConfigureAwait(false);
        foreach (var table in erases ? _work.OwnEdits : []) await table.EraseAsync(cancellationToken).ConfigureAwait(false);
        var cut = await _work.Consumers.Runner.CutAsync(options ?? new CutOptions(), cancellationToken).ConfigureAwait(false);
        if (cut is not null) ChangeVersion();
        if (cut is not null && _work.Missed is { HasCompared: true } missed)
            await missed.StoreAsync(cancellationToken).ConfigureAwait(false);

        // The application's database has copies of the decided updates.
        if (erases && _host.Decisions?.Tables is { } tables)
            await tables.EraseAsync(DutyList.IdOf(Name, Genesis.Nonce.Span), _log.End.Updates, cancellationToken).ConfigureAwait(false);
        if (_work.Pruner is { } pruner) await pruner.FollowAsync(cancellationToken).ConfigureAwait(false);
        if (erases) await Progress.EraseCausesAsync().ConfigureAwait(false);
        return cut;
    }

    /// <summary>Lets the version stand for all updates.</summary>
    /// <inheritdoc cref="FinalLog{TState}.PeekStateAsync" path="/param"/>
    public async Task RenewVersionAsync(long known, CancellationToken cancellationToken)
    {
        var updates = (await _log.PeekStateAsync(known, cancellationToken).ConfigureAwait(false)).Position.Updates;
        lock (_versionGate)
        {
            // A slow caller may have an older number than the loop has seen.
            if (updates == _updates || (known < 0 && updates < _updates)) return;
            ChangeVersion();
            Volatile.Write(ref _updates, updates);
        }
    }

    public async Task<UnappliedCause?> DispatchAsync(IGossipAction[] actions, byte[]? alias, CancellationToken cancellationToken)
    {
        FinalLog<TState>.KeepSequences();
        if (!_log.HasAuthority)
        {
            // The first check also answers for a halted room, and spares a refused action its asynchronous signer.
            if (!Store.CanDispatch(actions, out var refusal)) return refusal;
            return await _log.TryDispatchAsync(actions, alias, cancellationToken).ConfigureAwait(false);
        }

        var stamp = await _log.DispatchAsync(actions, alias, cancellationToken).ConfigureAwait(false);
        return await Store.Sync.WhenConfirmedAsync(stamp, cancellationToken).ConfigureAwait(false);
    }

    public async Task<TState> ReadAsync(CancellationToken cancellationToken) =>
        (await _log.PeekStateAsync(known: -1, cancellationToken).ConfigureAwait(false)).State;

    /// <summary>Copies the log for a device that the room has admitted, unless it needs gossip.</summary>
    public async Task<RoomCopy> CopyAsync(PeerId key, CancellationToken cancellationToken)
    {
        var version = Version;
        if (_log.HasAuthority && !_host.Settings.AccessIn(await ReadAsync(cancellationToken).ConfigureAwait(false)).IsDevice(key))
            return RoomCopy.None(Name);

        // The device compares this version with the one that it follows, and the copy has at least its updates.
        if (_host.Database.StoresVersions) version = await _host.Database.FindVersionAsync(Name).ConfigureAwait(false) ?? [];
        return await DeviceWork.CopyAsync(_log, key, RoomCopy.MaxLogBytes, cancellationToken).ConfigureAwait(false) is { } log
            ? new RoomCopy(Name, Genesis.Bytes.ToArray(), version, log)
            : RoomCopy.None(Name);
    }

    /// <summary>Says how many of its verdicts from before the last restore the room has, and which of some updates it accepted.</summary>
    public async Task<(long Decided, bool[] AreAccepted)> FindVerdictsAsync(Stamp[] stamps, CancellationToken cancellationToken)
    {
        await ReadAsync(cancellationToken).ConfigureAwait(false);
        var (decided, areAccepted) = DeviceWork.FindVerdicts(_log, stamps);
        var resumedAt = await ResumePoint.FindAsync(_log.Values, _host.Restores.LastId, cancellationToken).ConfigureAwait(false);
        return (resumedAt ?? decided, areAccepted);
    }

    /// <inheritdoc cref="RoomHistory{TState}.ReadPageAsync"/>
    public async Task<(byte[] Page, byte[]? Next)> ReadHistoryAsync(byte[]? bookmark, CancellationToken cancellationToken)
    {
        // Wait for the verdicts that devices have had.
        await ReadAsync(cancellationToken).ConfigureAwait(false);
        return await Task.Run(() => _log.History.ReadPageAsync(bookmark, cancellationToken), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Finds the files that the room needs.</summary>
    /// <returns>The files; <see langword="null"/> if the host cannot read everything, or an update or an effect may need others.</returns>
    public async Task<IReadOnlySet<Attachment>?> FindFilesAsync(CancellationToken cancellationToken)
    {
        if (!IsQuiet) return null;
        var files = await _log.FindFilesAsync(cancellationToken).ConfigureAwait(false);
        return IsQuiet ? files : null;
    }

    /// <summary>Lets the authority and the projections go on, although the room may have lost updates.</summary>
    public async Task ResumeAsync(CancellationToken cancellationToken)
    {
        try
        {
            var restore = Store.Health.AuthorityPause is null ? 0 : _host.Restores.LastId;
            await ResumePoint.NoteAsync(_log.Values, restore, Store.Sync.DecidedCount, cancellationToken).ConfigureAwait(false);
            await Members.RecoverDeletionsAsync().ConfigureAwait(false);
            await Members.ApplyRemovalsAsync(cancellationToken).ConfigureAwait(false);
            if (_log.HasAuthority) await Store.Sync.ResumeAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (InvalidOperationException refusal) when (IsRefusal(refusal))
        {
            // The operator has agreed to what is there now, and not to what a later opening may find.
            await _host.Rooms.WithdrawConsentAsync(_listed).ConfigureAwait(false);
            throw;
        }

        _work.Consumers.Resume();
        await _host.Rooms.NoteResumedAsync(_listed).ConfigureAwait(false);
    }

    /// <summary>Whether a device is returning what a backup lacks.</summary>
    public bool IsReturning(PeerId key) => Volatile.Read(ref _returning).Contains(key);

    /// <summary>Fetches all that a device in the room holds, even a reader. Completes when that is durable.</summary>
    public async Task FetchAllAsync(Source device, CancellationToken cancellationToken)
    {
        ImmutableInterlocked.Update(ref _returning, keys => keys.Add(device.Peer));
        try
        {
            await _log.FetchAllAsync(device, cancellationToken).ConfigureAwait(false);
            await Members.RecoverDeletionsAsync().ConfigureAwait(false);
        }
        finally
        {
            ImmutableInterlocked.Update(ref _returning, keys => keys.Remove(device.Peer));
        }
    }

    /// <inheritdoc cref="MirrorConsumer{TState}.WhenFilledAsync"/>
    public Task WhenFilledAsync(CancellationToken cancellationToken) =>
        _work.Mirrors?.WhenFilledAsync(Store.State, cancellationToken) ?? Task.CompletedTask;

    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        if (_work.Mirrors is not { } mirrors) throw new IOException($"The instance of the room '{Name}' runs a build without mirrors.");
        var refreshed = mirrors.RefreshAsync(cancellationToken);
        if (_work.IsStalled || await Task.WhenAny([refreshed, .. _loops]).ConfigureAwait(false) != refreshed)
            throw new IOException($"The room '{Name}' has closed, or waits for the application's database.");
        await refreshed.ConfigureAwait(false);
    }

    public void Retry() => _all.ForEach(static work => work.Retry());

    public async Task<bool> SkipAsync(string key)
    {
        var isSkipped = false;
        foreach (var work in _all) isSkipped = isSkipped || await work.SkipAsync(key, _stop.Token).ConfigureAwait(false);

        // The operator may be looking through another instance.
        await Progress.StoreAsync(backlog => backlog.Key != key && _host.IsStuck(backlog)).ConfigureAwait(false);
        return isSkipped;
    }

    public async ValueTask DisposeAsync()
    {
        // The failure that closes a room is logged already.
        var hadFailed = Array.Exists(_loops, static loop => loop.IsFaulted);
        await _stop.CancelAsync().ConfigureAwait(false);
        var ended = Task.WhenAll(_loops);
        await ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!hadFailed && ended.Exception?.InnerException is { } failure) _host.Logger.RoomNotClosed(failure, Name);
        await Store.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();

        // After a failure, the room keeps the version and the mark that it got when it began to open.
        if (_loops.Length == 0 || ended.IsFaulted || Store.Health.Fault is not null) return;
        await Progress.StoreAsync(static _ => true).ConfigureAwait(false);

        // It also keeps the mark if the next opening has to look for an unlogged decision.
        await _work.NoteClosedAsync(Store).ConfigureAwait(false);
        if (_work.IsInDoubt) return;
        var updates = _log.End.Updates;
        var version = updates == _updates && !_log.HasUnshown ? _version : RoomList.NewVersion();
        await _host.Rooms.NoteClosedAsync(_listed, version, _log.HasAuthority ? updates : 0, IsWorkDone).ConfigureAwait(false);
    }

    /// <summary>Whether resuming cannot end the pause. After any other failure, the room opens again soon, and resumes then.</summary>
    private static bool IsRefusal(InvalidOperationException failure) => failure is not (ObjectDisposedException or StoreFaultedException);

    private async Task StartAsync(Task lost, Func<HostedRoom<TState>, Task>? beforeWork)
    {
        var stop = _stop.Token;
        _updates = (await _log.PeekStateAsync(known: -1, stop).ConfigureAwait(false)).Position.Updates;
        try
        {
            if (_listed.Resumes) await ResumeAsync(stop).ConfigureAwait(false);
        }
        catch (InvalidOperationException refusal) when (IsRefusal(refusal))
        {
            // The room still opens, and its health says why it is paused.
            _host.Logger.RoomNotResumed(refusal, Name);
        }

        await Members.ApplyRemovalsAsync(stop).ConfigureAwait(false);
        if (beforeWork is not null) await beforeWork(this).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _loops = [lost.WaitAsync(stop), FollowUpdatesAsync(stop), Progress.RunAsync(stop), .. _all.Select(work => work.RunAsync(stop))];
    }

    private async Task FollowUpdatesAsync(CancellationToken stop)
    {
        while (true) await RenewVersionAsync(Volatile.Read(ref _updates), stop).ConfigureAwait(false);
    }

    private void ChangeVersion()
    {
        _version = RoomList.NewVersion();
        _changed(Name);
    }

    private IEnumerable<Backlog> FindBacklogs() => _all.SelectMany(static work => work.FindBacklogs());

    private string? FindProblem()
    {
        var health = Store.Health;

        // The first three are faults of single devices. The others are reported below or as backlogs, by the host's own rules.
        var problem = health.Problems.FirstOrDefault(static each =>
            each.Name is not ("divergence" or "clock" or "disconnection" or "key" or "server" or "compaction" or "poison"));
        return problem?.Message
            ?? _log.KeyProblem
            ?? (health.StoringFor >= _host.Options.StuckAfter ? "A write to its log does not end." : null)
            ?? (_host.Settings.Projections.Count > 0 ? _log.Obstacle : null)
            ?? _log.CheckpointProblem
            ?? health.CutFailure
            ?? Limits.Problem
            ?? DescribeIfRecent(health.PoisonUpdate);
    }

    /// <summary>The room works on after such an update, so the health names it only for a while, and not after closing.</summary>
    private string? DescribeIfRecent(PoisonUpdateRejected? poison)
    {
        if (poison != _poison.Update) _poison = (poison, _host.Time.GetTimestamp());
        return !_stop.IsCancellationRequested && _host.Time.GetElapsedTime(_poison.At) < _host.Options.StuckAfter ? poison?.Message : null;
    }
}
