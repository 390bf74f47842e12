using System.Collections.Immutable;
using Scuttlegen.Attachments;
using Scuttlegen.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>One open room: its store, and the loops that check members, run effects and write projections.</summary>
internal sealed class HostedRoom<TState> : StoreHost<TState>, IAsyncDisposable
{
    private readonly HostParts<TState> _host;
    private readonly ListedRoom _listed;
    private readonly RoomMembers<TState> _members;
    private readonly List<ProjectionLoop<TState>> _projections;
    private readonly Action<string> _changed;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _lost = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task[] _loops = [];
    private volatile byte[] _version;

    // The number of updates in the state that the projections were given last.
    private long _updates = -1;

    private HostedRoom(HostParts<TState> host, ListedRoom listed, Action<string> changed)
    {
        (_host, _listed, _changed, _version) = (host, listed, changed, listed.Version);
        _members = new RoomMembers<TState>(host, Name, Wake);
        _projections = host.Settings.Projections.ConvertAll(added => new ProjectionLoop<TState>(host, Name, added.Create(Name)));
        Effects = [.. host.Settings.Effects.Select(static effect => (effect.Name, effect.Action))];
    }

    public string Name => _listed.Name;

    public Genesis Genesis => _listed.Genesis;

    public byte[] Version => _version;

    public Store<TState> Store { get; private set; } = null!;

    public RoomTransport Transport { get; } = new();

    /// <summary>Completes with the cause if the room has failed and must be closed.</summary>
    public Task<Task> Failed { get; private set; } = null!;

    /// <summary>Whether closing would interrupt work that has not failed.</summary>
    public bool IsBusy => IsEffectRunning || _projections.Exists(static loop => loop is { IsDone: false, Failure: null });

    /// <summary>Whether no update, effect or projection waits.</summary>
    public bool IsDone => IsSettled && Volatile.Read(ref _updates) == DurableUpdates && _projections.TrueForAll(static loop => loop.IsDone);

    /// <summary>Whether no update or effect waits, and the authority is not paused.</summary>
    public bool IsQuiet => IsSettled && Store.Health.AuthorityPause is null;

    /// <summary>Whether a later version of the application has accepted an update that this one cannot read.</summary>
    public bool NeedsLaterVersion => IsTooOld;

    /// <summary>Says why an effect or a projection fails, if one does.</summary>
    public string? Failure =>
        EffectFailure ?? _projections.Select(static loop => loop.Failure).FirstOrDefault(static why => why is not null);

    protected override ImmutableArray<(string Name, Type Action)> Effects { get; }

    protected override long KnownUpdates => _listed.Updates;

    /// <param name="host">The host.</param>
    /// <param name="name">A room that exists.</param>
    /// <param name="changed">Gets the name after each write.</param>
    /// <param name="stop">Gives up reading and folding the log.</param>
    public static async Task<HostedRoom<TState>> OpenAsync(
        HostParts<TState> host, string name, Action<string> changed, CancellationToken stop)
    {
        var listed = await host.Rooms.BeginOpeningAsync(name).ConfigureAwait(false);
        if (host.Settings.HasOwner && listed.Genesis.Owner != host.Key)
            throw new InvalidOperationException($"The room '{name}' belongs to the key {listed.Genesis.Owner}. Give the host that key.");
        var room = new HostedRoom<TState>(host, listed, changed);
        room.Store = await host.Settings.Open(Configure, stop).ConfigureAwait(false);
        try
        {
            await room.StartAsync().ConfigureAwait(false);
            return room;
        }
        catch
        {
            await room.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        StoreOptions Configure(StoreOptions options) =>
            room.Attach(host.Configure(options with { Room = name }).UseTransport(_ => room.Transport) with
            {
                Room = name,
                Genesis = host.Settings.HasOwner ? listed.Genesis : null,
                StorageFactory = _ => host.Database.CreateLog(listed, cause => room._lost.TrySetException(cause)),
            });
    }

    /// <inheritdoc cref="RoomMembers{TState}.UpdateAsync"/>
    public Task<(RoomAccess? Access, Task Decided)> UpdateMemberAsync(PeerId key, Decision? known, CancellationToken cancellationToken) =>
        _members.UpdateAsync(Store, key, known, cancellationToken);

    public Task<LogCut?> CutAsync(CutOptions? options, CancellationToken cancellationToken) =>
        CutAfterEffectsAsync(options ?? new CutOptions(), cancellationToken);

    public async Task<UnappliedCause?> DispatchAsync(IGossipAction action, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(action);
        if (!HasAuthority && !Store.CanDispatch([action], out var refusal)) return refusal;
        var stamp = await Store.DispatchAsync([action], cancellationToken).ConfigureAwait(false);
        return HasAuthority ? await Store.Sync.WhenConfirmedAsync(stamp, cancellationToken).ConfigureAwait(false) : null;
    }

    public async Task<TState> ReadAsync(CancellationToken cancellationToken) =>
        (await ReadDurableAsync(known: -1, cancellationToken).ConfigureAwait(false)).State;

    /// <summary>Finds the files that the room needs.</summary>
    /// <returns>The files; <see langword="null"/> if the host cannot read everything, or an update or an effect may need others.</returns>
    public async Task<IReadOnlySet<Attachment>?> FindFilesAsync(CancellationToken cancellationToken)
    {
        if (!IsQuiet) return null;
        var files = await FindNamedFilesAsync(cancellationToken).ConfigureAwait(false);
        return IsQuiet ? files : null;
    }

    /// <summary>Lets the authority and the projections go on, although the room may have lost updates.</summary>
    public async Task ResumeAsync(CancellationToken cancellationToken)
    {
        if (HasAuthority) await Store.Sync.ResumeAsync(cancellationToken).ConfigureAwait(false);
        _projections.ForEach(static loop => loop.Resume());
        await _host.Rooms.NoteResumedAsync(_listed).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Store.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();

        // After a failure, the room keeps the version and the mark that it got when it began to open.
        if (_loops.Length == 0 || Array.Exists(_loops, static loop => loop.IsFaulted) || Store.Health.Fault is not null) return;
        var updates = DurableUpdates;
        var version = updates == _updates ? _version : RoomList.NewVersion();
        await _host.Rooms.NoteClosedAsync(_listed, version, HasAuthority ? updates : 0, IsDone).ConfigureAwait(false);
    }

    protected override bool MayConfirm(PeerId author) => _members.MayConfirm(author);

    protected override Task RunEffectAsync(int effect, Update action, TState state, string key, CancellationToken cancellationToken) =>
        _host.InScopeAsync(services =>
            _host.Settings.Effects[effect].Handle(new EffectCall<TState>(this, action, state, key, services, cancellationToken)));

    private async Task StartAsync()
    {
        var stop = _stop.Token;
        _members.IsAuthority = HasAuthority;
        Offer(await ReadDurableAsync(known: -1, stop).ConfigureAwait(false));

        // If something keeps the authority from resuming, the room still opens, and its health says why.
        if (_listed.Resumes) await ResumeAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var removed = await _host.Devices.RemovedInAsync(Name).ConfigureAwait(false);
        foreach (var key in removed.Where(key => !_host.Settings.AccessIn(Store.State).IsRemoved(key)))
            await UpdateMemberAsync(key, known: null, stop).ConfigureAwait(false);
        _loops = [_lost.Task.WaitAsync(stop), FollowAsync(stop), _members.RunAsync(Store, stop)];
        _loops = [.. _loops, .. _projections.Select(loop => loop.RunAsync(stop))];
        if (!Effects.IsEmpty) _loops = [.. _loops, RunEffectsAsync(stop)];
        Failed = Task.WhenAny(_loops);
    }

    private async Task FollowAsync(CancellationToken stop)
    {
        while (true)
        {
            var durable = await ReadDurableAsync(_updates, stop).ConfigureAwait(false);
            _version = RoomList.NewVersion();
            _changed(Name);
            Offer(durable);
        }
    }

    private void Offer((TState State, long Updates) durable)
    {
        // After a downgrade, the tables stay as the later version has written them.
        if (!IsTooOld) _projections.ForEach(loop => loop.Offer(durable.State, durable.Updates));
        Volatile.Write(ref _updates, durable.Updates);
    }
}
