using System.Collections.Concurrent;
using System.Threading.Channels;
using Scuttlegen.People;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps the persons and devices in a room's state equal to what the application says. The updates of a key stay pending until the state
/// is right for that key. So it does not matter whether they come from the device itself or from a teammate.
/// </summary>
/// <param name="host">The host.</param>
/// <param name="room">The room's name.</param>
/// <param name="wake">Lets the authority look at the pending updates again.</param>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class RoomMembers<TState>(HostParts<TState> host, string room, Action wake)
#pragma warning restore CA1001
{
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<PeerId, Check> _checks = [];
    private readonly Channel<PeerId> _unchecked = Channel.CreateUnbounded<PeerId>();

    // One change at a time, so that an older answer never overwrites a newer one.
    private readonly SemaphoreSlim _turn = new(1);

    // The keys whose updates wait for a check, each with the time since when.
    private readonly ConcurrentDictionary<PeerId, long> _waiting = [];

    /// <summary>Says that updates have waited too long for a check, if they have.</summary>
    public string? Problem => _waiting.Any(key => host.Time.GetElapsedTime(key.Value) >= host.Options.StuckAfter)
        ? "Updates wait for their verdicts, because Authorize fails or does not return."
        : null;

    /// <summary>Whether the room has an authority. Set it before the first check.</summary>
    public bool IsAuthority { get; set; }

    /// <summary>Whether the state was right for a key a short time ago. If not, begins to check it.</summary>
    public bool MayConfirm(PeerId key)
    {
        if (!_checks.TryGetValue(key, out var check) || check.HasExpired(host.Time))
        {
            var next = new Check();
            if (check is null ? _checks.TryAdd(key, next) : _checks.TryUpdate(key, next, check)) _unchecked.Writer.TryWrite(key);
            return false;
        }

        return check.HasPassed;
    }

    /// <summary>Checks the keys that <see cref="MayConfirm"/> asks for, until it is stopped.</summary>
    public async Task RunAsync(Store<TState> store, CancellationToken stop)
    {
        await foreach (var key in _unchecked.Reader.ReadAllAsync(stop).ConfigureAwait(false))
        {
            try
            {
                _waiting.TryAdd(key, host.Time.GetTimestamp());
                await UpdateAsync(store, key, known: null, stop).ConfigureAwait(false);
                _waiting.TryRemove(key, out _);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                // Authorize is the application's code, and may throw anything.
                host.Logger.AccessNotChecked(failure, room);
                await Task.Delay(RetryAfter, host.Time, stop).ConfigureAwait(false);
                _unchecked.Writer.TryWrite(key);
            }
        }
    }

    /// <summary>Makes the state right for a key. Completes when the changes are durable.</summary>
    /// <param name="store">The room's store.</param>
    /// <param name="key">The key.</param>
    /// <param name="known">An answer about the key's user that the caller has already.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>What the key may do, and a task that completes when the changes are decided.</returns>
    public async Task<(RoomAccess? Access, Task Decided)> UpdateAsync(
        Store<TState> store, PeerId key, Decision? known, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var (access, actions) = await FindChangesAsync(store, key, known, cancellationToken).ConfigureAwait(false);
            var check = _checks[key] = new Check();
            try
            {
                foreach (var action in actions) await store.DispatchAsync([action], CancellationToken.None).ConfigureAwait(false);
            }
            catch
            {
                _checks.TryRemove(key, out _);
                throw;
            }

            return (access, PassAsync(store, check));
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<(RoomAccess? Access, List<IGossipAction> Actions)> FindChangesAsync(
        Store<TState> store, PeerId key, Decision? known, CancellationToken cancellationToken)
    {
        // A key that has never connected has no role, so the guards reject its updates.
        if (await host.Devices.FindAsync(key).ConfigureAwait(false) is not var (person, isRemoved)) return (null, []);

        // After a restore, the room may know of a removal that the list of devices has lost.
        if (host.Settings.AccessIn(store.State).IsRemoved(key)) return (null, []);
        if (isRemoved) return (null, [new DeviceRemoved(key)]);
        if (known?.Rechecks != host.Rechecks)
        {
            var user = known?.User ?? await host.Devices.UserOfAsync(person).ConfigureAwait(false);
            known = await host.AuthorizeAsync(user, room, cancellationToken).ConfigureAwait(false);
        }

        var state = host.Settings.AccessIn(store.State);
        if (known.Access is not { } access) return (null, state.RoleOf(person) == AccessRole.None ? [] : [new AccessRevoked(person)]);
        await host.Devices.AddMemberAsync(person, room).ConfigureAwait(false);
        var (described, actions) = (new Person(person, access.Name, access.Roles), new List<IGossipAction>());
        if (state.PersonOf(person) != described) actions.Add(new PersonSet(described));
        if (state.RoleOf(person) != access.Role) actions.Add(new AccessGranted(person, access.Role));
        if (!state.IsDevice(key)) actions.Add(new DeviceAdded(key, person));
        return (access, actions);
    }

    /// <summary>Lets the key's updates through once the host's own are decided. Never fails.</summary>
    private async Task PassAsync(Store<TState> store, Check check)
    {
        // Only an authority has pending updates to wait for. The wait ends with an exception if the room closes first.
        if (IsAuthority && store.Sync.Status.Pending is [.., var last])
        {
            Task verdict = store.Sync.WhenConfirmedAsync(last.Stamp);
            await verdict.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!verdict.IsCompletedSuccessfully) return;
        }

        check.Pass(host.Time);
        wake();
    }

    private sealed class Check
    {
        private const long Never = long.MinValue;
        private long _passedAt = Never;

        public bool HasPassed => Volatile.Read(ref _passedAt) != Never;

        public bool HasExpired(TimeProvider time) =>
            HasPassed && time.GetElapsedTime(Volatile.Read(ref _passedAt)) > HostParts<TState>.RecheckInterval;

        public void Pass(TimeProvider time) => Volatile.Write(ref _passedAt, time.GetTimestamp());
    }
}
