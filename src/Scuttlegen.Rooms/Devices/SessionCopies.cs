using System.Text;

namespace Scuttlegen.Rooms;

/// <summary>Sends one connection whole logs of small rooms that it follows. Its session makes one call at a time.</summary>
internal sealed class SessionCopies<TState>(
    HostParts<TState> host, IRoomRouter<TState> router, Session<TState> session, SignedInUser user, CancellationToken stop)
{
    // An unfinished message is lost whole if the connection breaks.
    private const int FullMessageBytes = 64 * 1024, RoomsAtOnce = 8;

    public async Task SendAsync(RoomMessage request)
    {
        var names = Encoding.ASCII.GetString(request.Content.Span).Split(' ').Where(RoomMessage.IsName).Distinct().Take(RoomCopy.MaxNames);
        List<RoomCopy> copies = [];
        foreach (var some in names.Chunk(RoomsAtOnce))
        {
            foreach (var copy in await Task.WhenAll(some.Select(CopyAsync)).ConfigureAwait(false))
            {
                copies.Add(copy);
                if (copies.Sum(static each => each.Log.Length) >= FullMessageBytes) Flush();
            }
        }

        if (copies is not []) Flush();

        void Flush()
        {
            session.Send(RoomMessageType.Copies, "", RoomCopy.Write(copies));
            copies.Clear();
        }
    }

    /// <summary>The device enters the room for a moment, so that the state lets it write offline.</summary>
    private async Task<RoomCopy> CopyAsync(string room)
    {
        try
        {
            // Any other name gets the same answer, so it tells nothing about the room.
            if (!session.Watches.HasSentVersion(room)) return RoomCopy.None(room);
            var decision = await host.AuthorizeAsync(user, room, stop).ConfigureAwait(false);
            if (decision.Access is null) return RoomCopy.None(room);

            // This network has no other peer, so entering the room starts no gossip with the device.
            var nowhere = new InMemoryNetwork().Connect();
            await using var closing = nowhere.ConfigureAwait(false);
            var seat = await router.EnterAsync(room, session.Key, decision, nowhere, static () => { }, stop).ConfigureAwait(false);
            if (seat is null) return RoomCopy.None(room);
            await using var leaving = seat.ConfigureAwait(false);
            if (await router.CopyAsync(room, session.Key, stop).ConfigureAwait(false) is not (var version, { } log))
                return RoomCopy.None(room);
            await session.Watches.NoteEnteredAsync(room, seat.Genesis).ConfigureAwait(false);
            return new RoomCopy(room, seat.Genesis.Bytes.ToArray(), version, log);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // Authorize is the application's code, and may throw anything. The device then opens the room, and is told why that fails.
            host.Logger.RoomNotEntered(failure, room, session.Remote);
            return RoomCopy.None(room);
        }
    }
}
