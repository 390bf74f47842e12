using System.Buffers.Binary;

namespace Scuttlegen.Rooms;

/// <summary>Takes back the rooms of one connected device after a restore. Its session makes one call at a time.</summary>
internal sealed class SessionReturn<TState>(HostParts<TState> host, IRoomRouter<TState> router, Session<TState> session, long restore)
{
    private const int MostRefused = 1024;

    private readonly SortedSet<string> _refused = new(StringComparer.Ordinal);
    private readonly List<Task> _fetching = [];
    private readonly Dictionary<string, DroppedRoom> _lost = [];
    private ILookup<string, string>? _namesByNonce;
    private int _compared;

    /// <summary>Begins to fetch a room that the device has entered. The session goes on meanwhile.</summary>
    public void Begin(RoomMessage request, Genesis genesis, CancellationToken stop)
    {
        var content = request.Content.Span;
        _fetching.RemoveAll(static fetch => fetch.IsCompleted);
        if (content.Length < Source.Size || !content[Source.Size..].SequenceEqual(genesis.Bytes.Span)) Refuse(request.Room);
        else if (new Source(content[..Source.Size]) is var source && source.Peer == session.Key && _fetching.Count < RoomMessage.MaxOpen)
            _fetching.Add(FetchAsync(request.Room, source, stop));
    }

    /// <summary>Notes a room that the host cannot take, for the operator.</summary>
    public void Refuse(string room)
    {
        if (_refused.Count < MostRefused) _refused.Add(room);
        session.Send(RoomMessageType.Returned, room, new byte[1]);
    }

    /// <summary>Notes the rooms of which the device has deleted more than the host has.</summary>
    public async Task CompareAsync(ReadOnlyMemory<byte> dropped, CancellationToken stop)
    {
        _namesByNonce ??= (await host.Devices.GenesesOfAsync(session.Key).ConfigureAwait(false))
            .ToLookup(static each => Convert.ToHexStringLower(each.Genesis.Nonce.Span), static each => each.Room);
        foreach (var item in dropped.ToArray().Chunk(RoomMessage.DroppedSize))
        {
            if (item.Length < RoomMessage.DroppedSize || ++_compared > MostRefused) return;
            var nonce = item[..Genesis.NonceSize];
            var room = _namesByNonce[Convert.ToHexStringLower(nonce)].FirstOrDefault() is { } name
                ? new DroppedRoom(name, BinaryPrimitives.ReadInt64BigEndian(item.AsSpan(Genesis.NonceSize)))
                : await host.Deletions.HasAsync(nonce).ConfigureAwait(false) ? null : new(Convert.ToHexStringLower(nonce), long.MaxValue);
            if (room is not null && await room.IsLostAsync(router, stop).ConfigureAwait(false)) _lost[room.Room] = room;
        }
    }

    public Task FinishAsync() =>
        host.Restores.NoteReturnedAsync(session.Key, restore, [.. _refused, .. _lost.Values.Select(static room => $"{room}")]);

    /// <summary>Never fails. Without an answer, the device asks again.</summary>
    private async Task FetchAsync(string room, Source source, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(RoomMessage.ReturnTimeout, host.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            await router.FetchAllAsync(room, source, either.Token).ConfigureAwait(false);
            session.Send(RoomMessageType.Returned, room, default);
        }
        catch (Exception failure)
        {
            if (!stop.IsCancellationRequested) host.Logger.RoomNotReturned(failure, room, session.Remote);
        }
    }
}
