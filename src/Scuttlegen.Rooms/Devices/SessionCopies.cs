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

    private async Task<RoomCopy> CopyAsync(string room)
    {
        try
        {
            // Any other name gets the same answer, so it tells nothing about the room.
            if (!session.Watches.HasSentVersion(room)) return RoomCopy.None(room);
            var decision = await host.AuthorizeAsync(user, room, stop).ConfigureAwait(false);
            if (decision.Access is null) return RoomCopy.None(room);
            var copy = await router.CopyAsync(room, session.Key, decision, stop).ConfigureAwait(false);
            if (copy.Log is not []) await session.Watches.NoteEnteredAsync(room, Genesis.FromBytes(copy.Genesis)).ConfigureAwait(false);
            return copy;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // Authorize is the application's code, and may throw anything. The device then opens the room, and is told why that fails.
            host.Logger.RoomNotEntered(failure, room, session.Remote);
            return RoomCopy.None(room);
        }
    }
}
