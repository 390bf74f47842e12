using System.Collections.Concurrent;
using Scuttlegen.Hosting;
using Scuttlegen.People;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps the persons and devices in a room's state equal to what the application says. The updates of a key stay pending until the state
/// is right for that key. So it does not matter whether they come from the device itself or from a teammate.
/// </summary>
/// <remarks>
/// Rights belong to a person, but each device has its own claims. So the person gets all that <c>Authorize</c> gives to the sign-ins that
/// count: those of connections in the room, those of keys whose checks still hold, and the newest one. An old phone then takes nothing
/// from a laptop, and a phone in a drawer keeps no right alive.
/// </remarks>
/// <param name="host">The host.</param>
/// <param name="room">The room's name.</param>
/// <param name="gate">Holds the updates back.</param>
/// <param name="store">The room's store.</param>
/// <param name="log">Its log.</param>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class RoomMembers<TState>(HostParts<TState> host, string room, MemberGate gate, Store<TState> store, FinalLog<TState> log)
    : IRoomWork
#pragma warning restore CA1001
{
    // The limit of a person.
    private const int MaxRoles = 64;

    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<object, (PeerId Key, SignedInUser User, Action Drop)> _seats = [];
    private readonly Failures<PeerId, Exception> _failures = new(host.Time, new Backoff(RetryAfter, RetryAfter));

    // Keys that an operator wants checked again. Ending their pauses would not do: a running check may still fail, and begin a new one.
    private readonly ConcurrentDictionary<PeerId, bool> _retried = [];

    // One change at a time, so that an older answer never overwrites a newer one.
    private readonly SemaphoreSlim _turn = new(1);

    // When the running check of the loop began, in ticks of UTC; 0 if none runs.
    private long _checkingSince;

    public MemberGate Gate => gate;

    // The updates that wait for a check keep the room due.
    public WorkState State => WorkState.Idle;

    public bool IsDone => true;

    /// <summary>Says that updates have waited too long for a check, if they have.</summary>
    public IEnumerable<Backlog> FindBacklogs()
    {
        const string Problem = "Updates wait for their verdicts, because Authorize fails or does not return.";
        DateTimeOffset? running = Volatile.Read(ref _checkingSince) is > 0 and var ticks ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
        var oldest = _failures.All.Select(static each => (DateTimeOffset?)each.Value.Since).Append(running).Min();
        return host.Time.GetUtcNow() - oldest >= host.Options.StuckAfter ? [new("members", oldest!.Value, Problem, HasFailed: true)] : [];
    }

    public void Retry()
    {
        foreach (var (key, _) in _failures.All)
        {
            _retried[key] = true;
            gate.Ask(key);
        }
    }

    public Task<bool> SkipAsync(string key, CancellationToken cancellationToken) => Task.FromResult(false);

    /// <summary>Lets the sign-in of a connection count, until <see cref="RemoveSeat"/>. Two tabs with one key may have two.</summary>
    public void AddSeat(object seat, PeerId key, SignedInUser user, Action drop) => _seats[seat] = (key, user, drop);

    public void RemoveSeat(object seat) => _seats.TryRemove(seat, out _);

    /// <summary>Ends the connections of a person. Those of other instances may still be here, with claims that were replaced.</summary>
    public void DropSeats(PeerId person)
    {
        foreach (var (seat, (_, _, drop)) in _seats.Where(seat => seat.Value.User.Person == person))
        {
            RemoveSeat(seat);
            drop();
        }
    }

    /// <summary>Writes the removed devices and deleted users into the state, where it lacks them.</summary>
    public async Task ApplyRemovalsAsync(CancellationToken cancellationToken)
    {
        foreach (var (key, person, isDeleted) in await host.Devices.RemovedInAsync(room).ConfigureAwait(false))
        {
            if (FindRemovals(host.Settings.AccessIn(store.State), key, person, isDeleted) is not [])
                await UpdateAsync(key, known: null, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Deletes the users whose deletion a device has returned with this room, and the restored database lacks.</summary>
    public async Task RecoverDeletionsAsync()
    {
        if (!host.Settings.HasOwner) return;
        var state = host.Settings.AccessIn(store.State);
        foreach (var (person, described) in state.Persons)
        {
            if (described != new Person(person, "", []) || state.RoleOf(person) != AccessRole.None) continue;
            var devices = await host.Devices.DevicesOfAsync(person).ConfigureAwait(false);
            if (devices.IsEmpty || !devices.All(device => state.IsRemoved(device.Key))) continue;
            await host.Users.DeleteAsync(person, host.Time.GetUtcNow()).ConfigureAwait(false);
            host.Logger.UserDeletedAgain(person, room);
        }
    }

    /// <summary>Asks the application again about some persons, and waits until the changes are decided.</summary>
    public async Task RecheckAsync(IEnumerable<PeerId> persons)
    {
        await ApplyRemovalsAsync(CancellationToken.None).ConfigureAwait(false);
        foreach (var person in persons)
        {
            foreach (var (key, _) in FindCounting(await host.SignIns.OfAsync(person).ConfigureAwait(false)))
                await UpdateAsync(key, known: null, CancellationToken.None).ConfigureAwait(false);
        }

        // A paused room decides nothing, but holds the keys' updates back.
        if (store.Health.AuthorityPause is null) await WaitForVerdictsAsync().ConfigureAwait(false);
    }

    /// <summary>Checks the keys that the gate asks for. A key whose check fails waits by itself.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await foreach (var key in gate.ReadAskedAsync(stop).ConfigureAwait(false))
        {
            var isRetried = _retried.TryRemove(key, out _);
            if (!isRetried && !_failures.IsDue(key)) continue;
            try
            {
                Volatile.Write(ref _checkingSince, host.Time.GetUtcNow().UtcTicks);
                await UpdateAsync(key, known: null, stop).ConfigureAwait(false);
                _failures.Forget(key);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                // Authorize is the application's code, and may throw anything.
                _ = CheckAgainAsync(key, failure);
            }

            Volatile.Write(ref _checkingSince, 0);
        }
    }

    /// <summary>Makes the state right for a key. Completes when the changes are durable.</summary>
    /// <param name="key">The key.</param>
    /// <param name="known">An answer about the key's user that the caller has already.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>What the key may do.</returns>
    public async Task<RoomAccess?> UpdateAsync(PeerId key, Decision? known, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var (access, actions) = await FindChangesAsync(key, known, cancellationToken).ConfigureAwait(false);
            var check = gate.Begin(key);
            try
            {
                await Task.WhenAll(actions.Select(action => store.DispatchAsync([action], CancellationToken.None).AsTask()))
                    .ConfigureAwait(false);
            }
            catch
            {
                gate.Forget(key);
                throw;
            }

            _ = PassAsync(key, check);
            return access;
        }
        finally
        {
            _turn.Release();
        }
    }

    private static List<IGossipAction> FindRemovals(AccessControl state, PeerId key, PeerId person, bool isDeleted)
    {
        List<IGossipAction> actions = state.IsRemoved(key) ? [] : [new DeviceRemoved(key)];
        var blank = new Person(person, "", []);
        if (isDeleted && state.PersonOf(person) != blank) actions.Add(new PersonSet(blank));
        if (isDeleted) actions.AddRange(FindDifferences(state, person, access: null));
        return actions;
    }

    private static List<IGossipAction> FindDifferences(AccessControl state, PeerId person, RoomAccess? access)
    {
        if (access is null) return state.RoleOf(person) == AccessRole.None ? [] : [new AccessRevoked(person)];
        var described = new Person(person, access.Name, access.Roles);
        List<IGossipAction> actions = state.PersonOf(person) == described ? [] : [new PersonSet(described)];
        if (state.RoleOf(person) != access.Role) actions.Add(new AccessGranted(person, access.Role));
        return actions;
    }

    private async Task<(RoomAccess? Access, List<IGossipAction> Actions)> FindChangesAsync(
        PeerId key, Decision? known, CancellationToken cancellationToken)
    {
        // A key that has never connected has no role, so the guards reject its updates.
        if (await host.Devices.FindAsync(key).ConfigureAwait(false) is not var (person, isRemoved)) return (null, []);
        var state = host.Settings.AccessIn(store.State);
        if (isRemoved) return (null, FindRemovals(state, key, person, await host.Users.IsDeletedAsync(person).ConfigureAwait(false)));

        // After a restore, the room may know of a removal that the list of devices has lost.
        if (state.IsRemoved(key)) return (null, []);
        if (known?.Rechecks != host.Rechecks)
        {
            var user = known?.User ?? await host.SignIns.FindAsync(person, key).ConfigureAwait(false);

            // The key was removed a moment ago.
            if (user is null) return (null, [new DeviceRemoved(key)]);
            known = await host.AuthorizeAsync(user, room, cancellationToken).ConfigureAwait(false);
        }

        var actions = FindDifferences(state, person, known.Access);
        if (actions is not [])
            actions = FindDifferences(state, person, await JoinAsync(person, known, cancellationToken).ConfigureAwait(false));
        if (known.Access is null) return (null, actions);
        await host.Devices.AddMemberAsync(person, room).ConfigureAwait(false);
        if (!state.IsDevice(key)) actions.Add(new DeviceAdded(key, person));
        return (known.Access, actions);
    }

    /// <summary>Adds to an answer what the person's other sign-ins may do. The newest one gives the name.</summary>
    private async Task<RoomAccess?> JoinAsync(PeerId person, Decision known, CancellationToken cancellationToken)
    {
        var devices = await host.SignIns.OfAsync(person).ConfigureAwait(false);
        var own = known.User.ClaimsToBytes();
        var counting = FindCounting(devices);
        var stored = from device in devices where counting.Contains(device) || device.Claims.SequenceEqual(own) select device.Claims;
        var seated = from seat in _seats.Values join device in devices on seat.Key equals device.Key select seat.User.ClaimsToBytes();
        var answers = new List<RoomAccess>();
        foreach (var claims in stored.Concat(seated).Append(own).DistinctBy(Convert.ToHexString))
        {
            var decision = claims.SequenceEqual(own)
                ? known
                : await host.AuthorizeAsync(SignedInUser.FromBytes(person, claims), room, cancellationToken).ConfigureAwait(false);
            if (decision.Access is { } access) answers.Add(access);
        }

        if (answers is []) return null;
        var role = answers.Exists(static access => access.Role == AccessRole.Writer) ? AccessRole.Writer : AccessRole.Reader;
        return new RoomAccess(role, answers[0].Name, answers.SelectMany(static access => access.Roles).Distinct().Take(MaxRoles));
    }

    /// <summary>Chooses the devices whose stored sign-ins count, from a list that begins with the newest.</summary>
    private List<(PeerId Key, byte[] Claims)> FindCounting(List<(PeerId Key, byte[] Claims)> devices)
    {
        var state = host.Settings.AccessIn(store.State);
        var seated = _seats.Values.Select(static seat => seat.Key).ToHashSet();
        var newest = devices.Find(device => state.IsDevice(device.Key) || seated.Contains(device.Key)).Key;
        return devices.FindAll(device => device.Key == newest || gate.HasCurrentCheck(device.Key));
    }

    /// <summary>Lets the key's updates through once the changes of membership are decided. Never fails.</summary>
    private async Task PassAsync(PeerId key, MemberGate.Check check)
    {
        try
        {
            if (!await WaitForVerdictsAsync().ConfigureAwait(false)) return;
            log.Change(() => check.Pass(host.Time));
        }
        catch (Exception failure)
        {
            await CheckAgainAsync(key, failure).ConfigureAwait(false);
        }
    }

    /// <returns>Whether the changes of membership were decided before the room closed or failed.</returns>
    private async Task<bool> WaitForVerdictsAsync()
    {
        try
        {
            // Only an authority has pending updates to wait for.
            var pending = log.HasAuthority ? store.Sync.Status.Pending : [];
            if (pending.Where(static update => Members.IsChangedBy(update.Action)).ToList() is [.., var last])
                await store.Sync.WhenConfirmedAsync(last.Stamp).ConfigureAwait(false);
            return true;
        }
        catch (Exception end) when (end is ObjectDisposedException or StoreFaultedException)
        {
            return false;
        }
    }

    /// <summary>Never fails.</summary>
    private async Task CheckAgainAsync(PeerId key, Exception failure)
    {
        host.Logger.AccessNotChecked(failure, room);
        var noted = _failures.Note(key, failure);
        await Task.Delay(noted.Pause, host.Time).ConfigureAwait(false);

        // A later failure has its own timer.
        if (_failures.Find(key) is { } last && !ReferenceEquals(last, noted)) return;
        _failures.EndPause(key);
        gate.Ask(key);
    }
}
