using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Takes unsent work from one connected device, and gives it to the application. Its session makes one call at a time.</summary>
internal sealed class SessionHandIn<TState>(
    HostParts<TState> host, IRoomRouter<TState> router, Session<TState> session, SignedInUser user, CancellationToken stop)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private List<byte> _bytes = [];
    private string? _room;

    public async Task HandleAsync(RoomMessage part)
    {
        if (part.Room != _room) (_room, _bytes) = (part.Room, []);
        if (_bytes.Count <= RoomMessage.MaxHandInBytes) _bytes.AddRange(part.Content.Span);
        if (!part.Content.IsEmpty) return;
        var bytes = _bytes.ToArray();
        (_room, _bytes) = (null, []);
        var isTaken = false;
        try
        {
            isTaken = await TryTakeAsync(part.Room, bytes).ConfigureAwait(false);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // The application's code may throw anything. The device keeps the work, and tries again.
            host.Logger.WorkNotHandedIn(failure, part.Room, session.Remote);
        }

        session.Send(RoomMessageType.HandIn, part.Room, new[] { Convert.ToByte(isTaken) });
    }

    private async Task<bool> TryTakeAsync(string room, byte[] bytes)
    {
        if (host.Settings.TakeWork is not { } take || bytes.Length > RoomMessage.MaxHandInBytes) return false;
        if (!await IsFormerMemberAsync(room, bytes).ConfigureAwait(false)) return false;
        if (!host.HandIns.TryCount(user.Person, bytes.Length)) throw new IOException("The user has handed in too much within an hour.");
        var updates = DeviceWork.Read(host.Settings.CreateTable(), bytes.AsSpan(Genesis.NonceSize));
        if (updates.Exists(update => update.Source.Peer != session.Key)) return false;

        // The device may not have heard of some verdicts.
        var (_, areAccepted) = await router.FindVerdictsAsync(room, [.. updates.Select(static each => each.Stamp)], stop)
            .ConfigureAwait(false);
        var unapplied = updates.Where((_, index) => !areAccepted[index]).ToList();
        if (unapplied is []) return true;
        using var timeout = new CancellationTokenSource(Patience, host.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        var (id, token) = (host.Users.IdOf(user.Presented)!, either.Token);
        await host.Scopes.RunAsync(
            room,
            id,
            services => take(new() { Room = room, UserId = id, Updates = [.. unapplied], Services = services, CancellationToken = token }))
            .WaitAsync(token).ConfigureAwait(false);
        return true;
    }

    private async Task<bool> IsFormerMemberAsync(string room, byte[] bytes)
    {
        var person = (await host.Devices.FindAsync(session.Key).ConfigureAwait(false)) is (var owner, IsRemoved: false) ? owner : default;
        return (await host.Devices.RoomsOfAsync(person).ConfigureAwait(false)).Contains(room)
            && await host.Rooms.FindGenesisAsync(room).ConfigureAwait(false) is { } genesis
            && bytes.AsSpan().StartsWith(genesis.Nonce.Span)
            && (await host.AuthorizeAsync(user, room, stop).ConfigureAwait(false)).Access is null;
    }
}
