namespace Scuttlegen.Rooms;

/// <content>Forgets rooms, and signs out.</content>
public sealed partial class RoomSet<TStore>
{
    /// <summary>Raised on any thread after <see cref="SignOutAsync"/>, in this tab or another one, has disposed the set.</summary>
    public event EventHandler? SignedOut { add => _signedOut.Add(value); remove => _signedOut.Remove(value); }

    /// <summary>
    /// Gets a room's name and store before the device deletes unsent or rejected work. Read it from the store's sync status, state and
    /// attachments. The store is offline, and the room cannot be opened meanwhile. If the function throws, the room stays. Without a
    /// function, a deleted or lost room stays while it has pending work.
    /// </summary>
    public Func<string, TStore, CancellationToken, Task>? SaveUnsentWork { get => _forgetter.Save; set => _forgetter.Save = value; }

    /// <summary>
    /// Whether the device forgets a room when <c>Authorize</c> keeps the user out, and all rooms when the host has removed the device. An
    /// expired sign-in or a failure of the host never counts. Deleted rooms are forgotten in any case. Default <see langword="false"/>.
    /// </summary>
    public bool ForgetsLostRooms { get => _connection.WantsDenials; set => _connection.WantsDenials = value; }

    /// <summary>
    /// Whether <see cref="UnsentWork.Keep"/> and <see cref="UnsentWork.Send"/> keep all rooms if the host does not answer within five
    /// seconds. It may have been restored, and then lacks accepted work that only this device has. Default <see langword="false"/>.
    /// </summary>
    public bool KeepsRoomsOffline { get => _owner?.KeepsRoomsOffline == true || field; set; }

    /// <summary>
    /// Deletes a room from this device, and stops following it. Its leases end in all tabs. A room in the host's list comes back when it
    /// changes, or with the next connection. Works offline.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="unsent">What to do if the room has unsent work.</param>
    /// <param name="cancellationToken">Cancels the call, unless deleting has begun.</param>
    /// <returns>Whether the room is gone. If not, it has unsent work, or a restored host waits for it.</returns>
    /// <exception cref="ArgumentException">No room can have this name, or <paramref name="unsent"/> is not defined.</exception>
    /// <exception cref="IOException">A storage fails.</exception>
    public async Task<bool> ForgetAsync(string room, UnsentWork unsent, CancellationToken cancellationToken = default)
    {
        RoomMessage.CheckName(room);
        Check(unsent);
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _stop.Token);
        if (unsent == UnsentWork.Send) await SendAsync(room, either.Token).ConfigureAwait(false);
        return await MayForgetAsync(unsent).ConfigureAwait(false)
            && await _forgetter.ForgetAsync(room, unsent, either.Token).ConfigureAwait(false);
    }

    /// <summary>
    /// Whether a room of this set, or of a set that shares its connection, has pending updates or files, or rejected updates that are not
    /// dismissed. Ask this before a sign-out. Works offline.
    /// </summary>
    /// <exception cref="IOException">A storage cannot be opened.</exception>
    public async Task<bool> HasUnsentWorkAsync(CancellationToken cancellationToken = default)
    {
        if (_owner is not null) return await _owner.HasUnsentWorkAsync(cancellationToken).ConfigureAwait(false);
        foreach (var set in Sets)
        {
            var rooms = await set.ListAsync(cancellationToken).ConfigureAwait(false);
            if (rooms.Any(static room => room.Pending + room.Rejected > 0)) return true;
        }

        return false;
    }

    /// <summary>
    /// Disposes this set in all tabs, with the sets that share its connection, and deletes their rooms from the device. The device's key
    /// stays. Works offline. End the application's own sign-in afterwards.
    /// </summary>
    /// <param name="unsent">What to do with rooms that have unsent work.</param>
    /// <param name="cancellationToken">Ends the wait for <see cref="UnsentWork.Send"/>. The user is then still signed in.</param>
    /// <returns>Whether all rooms are gone. The user is signed out in either case.</returns>
    /// <exception cref="ArgumentException"><paramref name="unsent"/> is not defined.</exception>
    /// <exception cref="IOException">Rooms stay because a storage or <see cref="SaveUnsentWork"/> has failed.</exception>
    public async Task<bool> SignOutAsync(UnsentWork unsent, CancellationToken cancellationToken = default)
    {
        Check(unsent);
        if (_owner is not null) return await _owner.SignOutAsync(unsent, cancellationToken).ConfigureAwait(false);

        // Connect only to send. The browser may have the cookie of the next user already.
        var sets = Sets;
        foreach (var set in sets)
        {
            await set.StartAsync(connects: unsent == UnsentWork.Send).WaitAsync(cancellationToken).ConfigureAwait(false);
            if (unsent == UnsentWork.Send) await set.SendAllAsync(cancellationToken).ConfigureAwait(false);
        }

        var isEmpty = true;
        List<Exception> failures = [];
        var tabs = _forgetter.Tabs;
        var ending = TrySignOut(() => tabs.InTurnAsync(OtherTabs.AllRooms, CloseTabsAsync, CancellationToken.None));
        await (ending ?? throw new ObjectDisposedException(GetType().Name)).ConfigureAwait(false);
        return failures is [var first, ..]
            ? throw new IOException($"The user is signed out, but rooms stay here: {first.Message}", new AggregateException(failures))
            : isEmpty;

        Task CloseTabsAsync() => tabs.WhileClosedAsync(OtherTabs.AllRooms, ForgetAllAsync, CancellationToken.None);

        async Task ForgetAllAsync()
        {
            foreach (var set in sets) isEmpty &= await set.ForgetAllAsync(unsent, failures, CancellationToken.None).ConfigureAwait(false);
        }
    }

    Task IRoomSet.SendAllAsync(CancellationToken cancellationToken) => SendAsync(OtherTabs.AllRooms, cancellationToken);

    async Task<bool> IRoomSet.ForgetAllAsync(UnsentWork unsent, List<Exception> failures, CancellationToken cancellationToken) =>
        await MayForgetAsync(unsent).ConfigureAwait(false)
        && await _forgetter.ForgetAllAsync(unsent, failures, cancellationToken).ConfigureAwait(false);

    void IRoomSet.RaiseSignedOut() => _signedOut.Raise(this, _logger);

    private static void Check(UnsentWork unsent) =>
        ArgumentOutOfRangeException.ThrowIfGreaterThan((uint)unsent, (uint)UnsentWork.Discard, nameof(unsent));

    private async Task<bool> MayForgetAsync(UnsentWork unsent) =>
        unsent == UnsentWork.Discard || !(await _return.IsOwedAsync().ConfigureAwait(false) ?? KeepsRoomsOffline);

    private async Task SendAsync(string room, CancellationToken cancellationToken)
    {
        await _forgetter.SendAsync(room, cancellationToken).ConfigureAwait(false);
        await _return.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    private Task CloseForTabAsync(string room, Func<Task> answer)
    {
        return room == OtherTabs.AllRooms ? TrySignOut(answer) ?? AnswerWhenStoppedAsync() : _rooms[room].MakeWayAsync(answer);

        // This tab may be signing out too, and waiting for the other one.
        async Task AnswerWhenStoppedAsync()
        {
            await Task.WhenAll(Sets.Select(static set => set.StopAsync())).ConfigureAwait(false);
            await answer().ConfigureAwait(false);
        }
    }

    /// <returns><see langword="null"/> if the set is being disposed already.</returns>
    private Task? TrySignOut(Func<Task> afterStopping)
    {
        var sets = Sets;
        lock (_gate) return _disposing is null ? RaiseAfterAsync(_disposing = CloseAsync(afterStopping)) : null;

        async Task RaiseAfterAsync(Task closing)
        {
            await closing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
            foreach (var set in sets) set.RaiseSignedOut();
            await closing.ConfigureAwait(false);
        }
    }
}
