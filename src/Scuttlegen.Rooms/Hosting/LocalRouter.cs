using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>Works with the rooms and connections of this instance.</summary>
internal sealed class LocalRouter<TState>(HostParts<TState> host, OpenRooms<TState> rooms, Sessions<TState> sessions) : IRoomRouter<TState>
{
    public bool IsLeader => true;

    public Task RunAsync(CancellationToken stop) => Task.CompletedTask;

    public Task<string[]> FindOtherInstancesAsync(CancellationToken cancellationToken) => Task.FromResult<string[]>([]);

    public async Task<ISeat?> EnterAsync(
        string room, PeerId? key, Decision decision, ITransport connection, Action dropped, CancellationToken cancellationToken)
    {
        var use = await rooms.UseAsync(room, isVisit: true, cancellationToken).ConfigureAwait(false);
        Seat? seat = null;
        try
        {
            if (key is not null) use.Room.Members.AddSeat(use, key.Value, decision.User, dropped);
            if (await AdmitAsync(use.Room, key, decision, cancellationToken).ConfigureAwait(false) is not { } role) return null;
            var visitor = await use.Room.Transport.AddAsync(connection, key, role == AccessRole.Writer, dropped).ConfigureAwait(false);
            if (key is { } device) visitor.IsReturning = () => use.Room.IsReturning(device);
            return seat = new Seat(use, visitor, key);
        }
        finally
        {
            if (seat is null)
            {
                use.Room.Members.RemoveSeat(use);
                use.Dispose();
            }
        }
    }

    public Task<TState> ReadAsync(string room, CancellationToken cancellationToken) =>
        VisitAsync(room, open => open.ReadAsync(cancellationToken), cancellationToken);

    public Task<UnappliedCause?> DispatchAsync(string room, IGossipAction[] actions, byte[]? alias, CancellationToken cancellationToken) =>
        VisitAsync(room, open => open.DispatchAsync(actions, alias, cancellationToken), cancellationToken);

    public Task<(byte[] Page, byte[]? Next)> ReadHistoryAsync(string room, byte[]? bookmark, CancellationToken cancellationToken) =>
        VisitAsync(room, open => open.ReadHistoryAsync(bookmark, cancellationToken), cancellationToken);

    public Task<LogCut?> CutAsync(string room, CutOptions? options, CancellationToken cancellationToken) =>
        VisitAsync(room, open => open.CutAsync(options, cancellationToken), cancellationToken);

    public async Task<(IReadOnlySet<Attachment>? Files, bool IsQuiet)> FindFilesAsync(string room, CancellationToken cancellationToken)
    {
        using var use = await rooms.UseAsync(room, isVisit: false, cancellationToken).ConfigureAwait(false);
        return (await use.Room.FindFilesAsync(cancellationToken).ConfigureAwait(false), use.Room.IsQuiet);
    }

    public async Task WakeAsync(string room, CancellationToken cancellationToken) =>
        (await rooms.UseAsync(room, isVisit: false, cancellationToken).ConfigureAwait(false)).Dispose();

    public async Task FetchAllAsync(string room, Source device, CancellationToken cancellationToken)
    {
        using var use = await rooms.UseAsync(room, isVisit: false, cancellationToken).ConfigureAwait(false);
        await use.Room.FetchAllAsync(device, cancellationToken).ConfigureAwait(false);
    }

    public Task<(long Decided, bool[] AreAccepted)> FindVerdictsAsync(string room, Stamp[] stamps, CancellationToken cancellationToken) =>
        VisitAsync(room, open => open.FindVerdictsAsync(stamps, cancellationToken), cancellationToken);

    public Task<RoomCopy> CopyAsync(string room, PeerId key, Decision decision, CancellationToken cancellationToken) => VisitAsync(
        room,
        async open =>
        {
            // This sign-in has to count as the person's newest, although the state may not know its key yet.
            var seat = new object();
            open.Members.AddSeat(seat, key, decision.User, drop: static () => { });
            try
            {
                return await AdmitAsync(open, key, decision, cancellationToken).ConfigureAwait(false) is null
                    ? RoomCopy.None(room)
                    : await open.CopyAsync(key, cancellationToken).ConfigureAwait(false);
            }
            finally
            {
                open.Members.RemoveSeat(seat);
            }
        },
        cancellationToken);

    public async Task RefreshAsync(string room, CancellationToken cancellationToken)
    {
        using var use = await rooms.UseAsync(room, isVisit: false, cancellationToken).ConfigureAwait(false);
        await use.Room.RefreshAsync(cancellationToken).ConfigureAwait(false);
    }

    public async Task RetryAsync(string room, CancellationToken cancellationToken)
    {
        rooms.EndPause(room);
        using var use = await rooms.UseAsync(room, isVisit: false, cancellationToken).ConfigureAwait(false);
        use.Room.Retry();
    }

    public async Task<bool> SkipAsync(string room, string key, CancellationToken cancellationToken)
    {
        // A room that opens tries its failed work at once, so skip before that.
        Task<bool>? skipping = null;
        using var use = await rooms.UseAsync(room, isVisit: false, opened => skipping = opened.SkipAsync(key), cancellationToken)
            .ConfigureAwait(false);
        return await (skipping ?? use.Room.SkipAsync(key)).ConfigureAwait(false);
    }

    public Task RemoveDeviceAsync(PeerId person, PeerId key)
    {
        var leaving = sessions.Of(person).Where(session => session.Key == key).Select(static session => session.EndAsync());
        return Task.WhenAll([.. leaving, UpdateOpenRoomsAsync(person, asked: [])]);
    }

    public async Task RecheckAsync(PeerId person)
    {
        host.NoteRecheck();
        await Task.WhenAll(sessions.Of(person).Select(static session => session.EndAsync())).ConfigureAwait(false);
        await UpdateOpenRoomsAsync(person, asked: [person]).ConfigureAwait(false);
    }

    public async Task RecheckRoomAsync(string room)
    {
        host.NoteRecheck();
        await Task.WhenAll(sessions.List().Select(session => session.RecheckAsync(room))).ConfigureAwait(false);
        if (!rooms.Contains(room)) return;
        using var use = await rooms.UseAsync(room, isVisit: false, CancellationToken.None).ConfigureAwait(false);
        var store = use.Room.Store;
        if (!host.Settings.HasOwner) use.Room.Transport.DropAll();
        else await use.Room.Members.RecheckAsync(host.Settings.AccessIn(store.State).Persons.Keys).ConfigureAwait(false);
    }

    public Task ResumeAsync(CancellationToken cancellationToken) => Task.WhenAll(rooms.Names().Select(async name =>
    {
        using var use = await rooms.UseAsync(name, isVisit: false, cancellationToken).ConfigureAwait(false);
        await use.Room.ResumeAsync(cancellationToken).ConfigureAwait(false);
    }));

    public Task<bool> HasTicketAsync(PeerId person, string ticket) =>
        Task.FromResult(sessions.Of(person).Exists(session => session.HasTicket(ticket)));

    public async Task NoteErasedAsync(string room, bool isDeleted)
    {
        if (isDeleted) await rooms.DropAsync(room).ConfigureAwait(false);
        foreach (var session in sessions.List()) session.Watches.Review(room);
    }

    /// <summary>Makes the room ready for a device's sync. Returns its role; <see langword="null"/> if it may not enter.</summary>
    private static async Task<AccessRole?> AdmitAsync(
        HostedRoom<TState> room, PeerId? key, Decision decision, CancellationToken cancellationToken)
    {
        if (await FindRoleAsync(room, key, decision, cancellationToken).ConfigureAwait(false) is not { } role) return null;
        await room.WhenFilledAsync(cancellationToken).ConfigureAwait(false);

        // A new member changes the room. The device is about to get that, and need not sync again for it.
        await room.RenewVersionAsync(known: -1, cancellationToken).ConfigureAwait(false);
        return role;
    }

    private static async Task<AccessRole?> FindRoleAsync(
        HostedRoom<TState> room, PeerId? key, Decision decision, CancellationToken cancellationToken) => key is { } device
        ? (await room.Members.UpdateAsync(device, decision, cancellationToken).ConfigureAwait(false))?.Role
        : decision.Access?.Role;

    /// <summary>Callers never see a room's store. If that stops, they get the same exception as for a room that cannot open.</summary>
    private async Task<T> VisitAsync<T>(string room, Func<HostedRoom<TState>, Task<T>> work, CancellationToken cancellationToken)
    {
        try
        {
            using var use = await rooms.UseAsync(room, isVisit: true, cancellationToken).ConfigureAwait(false);
            return await work(use.Room).ConfigureAwait(false);
        }
        catch (StoreFaultedException fault)
        {
            throw new IOException($"The room '{room}' has failed: {fault.InnerException?.Message}", fault);
        }
        catch (ObjectDisposedException closed) when (!rooms.IsStopped)
        {
            throw new IOException($"The room '{room}' has failed or moved during the call.", closed);
        }
    }

    /// <summary>A closed room checks each key before it confirms anything of it, so only the open ones need to be told.</summary>
    private async Task UpdateOpenRoomsAsync(PeerId person, PeerId[] asked)
    {
        var entered = await host.Devices.RoomsOfAsync(person).ConfigureAwait(false);
        await Task.WhenAll(entered.Where(rooms.Contains).Select(async name =>
        {
            using var use = await rooms.UseAsync(name, isVisit: false, CancellationToken.None).ConfigureAwait(false);
            Array.ForEach(asked, use.Room.Members.DropSeats);
            await use.Room.Members.RecheckAsync(asked).ConfigureAwait(false);
        })).ConfigureAwait(false);
    }

    private sealed class Seat(OpenRooms<TState>.Use use, RoomTransport.Visitor visitor, PeerId? key) : ISeat
    {
        public Genesis Genesis => use.Room.Genesis;

        public async Task<bool> UpdateAsync(Decision decision, CancellationToken cancellationToken)
        {
            var role = await FindRoleAsync(use.Room, key, decision, cancellationToken).ConfigureAwait(false);
            visitor.MayWrite = role == AccessRole.Writer;
            return role is not null;
        }

        public async ValueTask DisposeAsync()
        {
            use.Room.Members.RemoveSeat(use);
            using (use) await visitor.DisposeAsync().ConfigureAwait(false);
        }
    }
}
