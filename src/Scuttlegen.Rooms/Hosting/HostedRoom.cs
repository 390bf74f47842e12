using System.Collections.Immutable;
using System.Diagnostics;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>One open room: its store, its members, and the consumers of what it has decided.</summary>
internal sealed class HostedRoom<TState> : IAsyncDisposable
{
    private readonly HostParts<TState> _host;
    private readonly ListedRoom _listed;
    private readonly FinalLog<TState> _log;
    private readonly RoomMembers<TState> _members;
    private readonly RoomDuties<TState>? _duties;
    private readonly List<ProjectionConsumer<TState>> _projections;
    private readonly ConsumerRunner<TState> _consumers;
    private readonly CancellationTokenSource _stop = new();
    private Task[] _loops = [];
    private ImmutableList<PeerId> _returning = [];
    private (PoisonUpdateRejected? Update, long At) _poison;
    private readonly Lock _versionGate = new();
    private Action<string> _changed = null!;
    private volatile byte[] _version;

    // The number of updates that the version stands for.
    private long _updates;

    private HostedRoom(
        HostParts<TState> host,
        ListedRoom listed,
        FinalLog<TState> log,
        RoomMembers<TState> members,
        RoomDuties<TState>? duties,
        List<Backlog> earlier)
    {
        _host = host;
        _listed = listed;
        _log = log;
        _members = members;
        _duties = duties;
        _version = listed.Version;
        _projections = host.Consumers.CreateProjections(Name, log);
        _consumers = new(log, [.. host.Consumers.CreateEffects(Name, log), .. _projections, .. duties?.Consumers ?? []], earlier);
        Progress = new RoomProgress<TState>(host, listed, log, FindBacklogs, FindProblem, earlier);
    }

    public string Name => _listed.Name;

    public Genesis Genesis => _listed.Genesis;

    public byte[] Version => _version;

    public required Store<TState> Store { get; init; }

    public required RoomTransport Transport { get; init; }

    public required RoomLimits<TState> Limits { get; init; }

    public RoomMembers<TState> Members => _members;

    public RoomProgress<TState> Progress { get; }

    /// <summary>Completes with the cause if the room has failed and must be closed.</summary>
    public Task<Task> Failed => Task.WhenAny(_loops);

    /// <inheritdoc cref="ConsumerRunner{TState}.IsBusy"/>
    public bool IsBusy => _consumers.IsBusy || _duties?.Decider?.IsBusy == true;

    /// <summary>Whether closing would interrupt only calls that are stuck, if any.</summary>
    public bool MayGiveWay => _consumers.HasHungFor(_host.Options.StuckAfter) && _duties?.Decider?.IsBusy != true;

    /// <summary>Whether no update waits for a verdict or for a consumer, and the last one's version is announced.</summary>
    public bool IsDone => IsWorkDone && Volatile.Read(ref _updates) == _log.End.Updates;

    /// <summary>Whether no update or effect waits, and the authority is not paused.</summary>
    public bool IsQuiet => _consumers.AreEffectsDone && _duties?.IsInDoubt != true && Store.Health.AuthorityPause is null;

    /// <summary>Whether a later version of the application has accepted an update that this one cannot read.</summary>
    public bool NeedsLaterVersion => _log.IsTooOld;

    private bool IsWorkDone => _consumers.IsDone && _duties?.IsDone != false;

    /// <param name="host">The host.</param>
    /// <param name="name">A room that exists.</param>
    /// <param name="changed">Gets the name after each write.</param>
    /// <param name="cause">The trace of the caller that needs the room, if any.</param>
    /// <param name="stop">Gives up reading and folding the log.</param>
    public static async Task<HostedRoom<TState>> OpenAsync(
        HostParts<TState> host, string name, Action<string> changed, ActivityContext? cause, CancellationToken stop)
    {
        var listed = await host.Rooms.BeginOpeningAsync(name).ConfigureAwait(false);
        if (host.Settings.HasOwner && listed.Genesis.Owner != host.Key)
            throw new InvalidOperationException($"The room '{name}' belongs to the key {listed.Genesis.Owner}. Give the host that key.");
        var earlier = await host.Backlogs.FindAsync(name).ConfigureAwait(false);
        var watched = host.Duties?.Tables is null ? null : await host.DutyList.FindAsync(name).ConfigureAwait(false);
        FinalLog<TState> log = null!;
        RoomDuties<TState>? duties = null;
        var members = new RoomMembers<TState>(host, name, () => log.Wake());
        var transport = new RoomTransport();
        var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var limits = new RoomLimits<TState>(host);
        var store = limits.Store = await host.Settings.Open(Configure, stop).ConfigureAwait(false);
        var room = new HostedRoom<TState>(host, listed, log, members, duties, earlier)
        {
            Store = store,
            Transport = transport,
            Limits = limits,
        };
        try
        {
            await room.StartAsync(lost.Task, changed).ConfigureAwait(false);
            return room;
        }
        catch
        {
            await room.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        void Attach(FinalLog<TState> opened)
        {
            log = opened;
            if (host.Duties is not null) duties = new RoomDuties<TState>(host, listed, log, watched?.DecidedEnd ?? 0, earlier);
        }

        StoreOptions Configure(StoreOptions options) => host.Configure(options with { Room = name }).UseTransport(_ => transport) with
        {
            Room = name,
            Genesis = host.Settings.HasOwner ? listed.Genesis : null,
            StorageFactory = _ => host.Database.CreateLog(listed, cause => lost.TrySetException(cause)),
            Hosting = new StoreHosting<TState>(Attach)
            {
                Limits = limits,
                OpenedFor = cause,
                FindCause = () => duties?.Decider?.IsStalled == true ? SyncCause.ServerFailure : limits.FindCause(),
                MayConfirm = members.MayConfirm,
                Checkpoints = host.Settings.Checkpoints,
                WasInterrupted = listed.WasInterrupted,
                KnownUpdates = listed.Updates,
                Effects = [.. host.Settings.Effects.Select(static effect => effect.Name)],
            },
        };
    }

    public async Task<LogCut?> CutAsync(CutOptions? options, CancellationToken cancellationToken)
    {
        var cut = await _consumers.CutAsync(options ?? new CutOptions(), cancellationToken).ConfigureAwait(false);
        if (cut is not null) ChangeVersion();
        if (options?.Remember == TimeSpan.Zero && _duties is not null) await _duties.EraseAsync(cancellationToken).ConfigureAwait(false);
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
        if (!_log.HasAuthority && !Store.CanDispatch(actions, out var refusal)) return refusal;
        var stamp = await _log.History.DispatchAsync(actions, alias, cancellationToken).ConfigureAwait(false);
        return _log.HasAuthority ? await Store.Sync.WhenConfirmedAsync(stamp, cancellationToken).ConfigureAwait(false) : null;
    }

    public async Task<TState> ReadAsync(CancellationToken cancellationToken) =>
        (await _log.PeekStateAsync(known: -1, cancellationToken).ConfigureAwait(false)).State;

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
        await _members.RecoverDeletionsAsync(Store).ConfigureAwait(false);
        await _members.ApplyRemovalsAsync(Store, cancellationToken).ConfigureAwait(false);
        if (_log.HasAuthority) await Store.Sync.ResumeAsync(cancellationToken).ConfigureAwait(false);
        _projections.ForEach(static projection => projection.Resume());
        _consumers.Retry(patience: TimeSpan.MaxValue);
        await _host.Rooms.NoteResumedAsync(_listed).ConfigureAwait(false);
    }

    /// <summary>Whether a device may be returning what a backup lacks. One of 0.3.0 does so without being asked.</summary>
    public bool IsReturning(PeerId key) => _host.Restores.AwaitsDevices || Volatile.Read(ref _returning).Contains(key);

    /// <summary>Fetches all that a device in the room holds, even a reader. Completes when that is durable.</summary>
    public async Task FetchAllAsync(Source device, CancellationToken cancellationToken)
    {
        ImmutableInterlocked.Update(ref _returning, keys => keys.Add(device.Peer));
        try
        {
            await _log.FetchAllAsync(device, cancellationToken).ConfigureAwait(false);
            await _members.RecoverDeletionsAsync(Store).ConfigureAwait(false);
        }
        finally
        {
            ImmutableInterlocked.Update(ref _returning, keys => keys.Remove(device.Peer));
        }
    }

    /// <inheritdoc cref="RoomDuties{TState}.WhenFilledAsync"/>
    public Task WhenFilledAsync(CancellationToken cancellationToken) =>
        _duties?.WhenFilledAsync(Store.State, cancellationToken) ?? Task.CompletedTask;

    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        if (_duties?.Mirrors is not { } mirrors) throw new IOException($"The instance of the room '{Name}' runs a build without mirrors.");
        var refreshed = mirrors.RefreshAsync(cancellationToken);
        if (_duties.Decider?.IsStalled == true || await Task.WhenAny([refreshed, .. _loops]).ConfigureAwait(false) != refreshed)
            throw new IOException($"The room '{Name}' has closed, or waits for the application's database.");
        await refreshed.ConfigureAwait(false);
    }

    public void Retry()
    {
        _consumers.Retry(patience: _host.Options.StuckAfter);
        _duties?.Decider?.Retry();
    }

    public async Task<bool> SkipAsync(string key)
    {
        var isSkipped = await _consumers.SkipAsync(key).ConfigureAwait(false)
            || (_duties?.Decider is { } decider && await decider.SkipAsync(key, _stop.Token).ConfigureAwait(false));

        // The operator may be looking through another instance.
        await Progress.StoreAsync(backlog => backlog.Key != key && _host.IsStuck(backlog)).ConfigureAwait(false);
        return isSkipped;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Store.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();

        // After a failure, the room keeps the version and the mark that it got when it began to open.
        if (_loops.Length == 0 || Array.Exists(_loops, static loop => loop.IsFaulted) || Store.Health.Fault is not null) return;
        await Progress.StoreAsync(static _ => true).ConfigureAwait(false);

        // It also keeps the mark if the next opening has to look for an unlogged decision.
        if (_duties is not null) await _duties.NoteClosedAsync(Store.ConfirmedState).ConfigureAwait(false);
        if (_duties?.IsInDoubt == true) return;
        var updates = _log.End.Updates;
        var version = updates == _updates && !_log.HasUnshown ? _version : RoomList.NewVersion();
        await _host.Rooms.NoteClosedAsync(_listed, version, _log.HasAuthority ? updates : 0, IsWorkDone).ConfigureAwait(false);
    }

    private async Task StartAsync(Task lost, Action<string> changed)
    {
        var stop = _stop.Token;
        _changed = changed;
        _members.IsAuthority = _log.HasAuthority;
        _updates = (await _log.PeekStateAsync(known: -1, stop).ConfigureAwait(false)).Position.Updates;

        // If something keeps the authority from resuming, the room still opens, and its health says why.
        if (_listed.Resumes) await ResumeAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _members.ApplyRemovalsAsync(Store, stop).ConfigureAwait(false);
        _loops =
        [
            lost.WaitAsync(stop), FollowUpdatesAsync(stop), _members.RunAsync(Store, stop), _consumers.RunAsync(stop),
            Progress.RunAsync(stop), .. _duties?.Start(stop) ?? [],
        ];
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

    private IEnumerable<Backlog> FindBacklogs() => _consumers.FindBacklogs().Concat(_duties?.Decider?.FindBacklogs() ?? []);

    private string? FindProblem()
    {
        var health = Store.Health;
        return health.Fault?.Message
            ?? health.Halt?.Message
            ?? health.MissingCut?.Message
            ?? health.AuthorityPause?.Message
            ?? health.UpgradeNeeded?.Message
            ?? _log.KeyProblem
            ?? (health.StoringFor >= _host.Options.StuckAfter ? "A write to its log does not end." : null)
            ?? (_projections.Count > 0 ? _log.Obstacle : null)
            ?? _log.CheckpointProblem
            ?? _members.Problem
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
