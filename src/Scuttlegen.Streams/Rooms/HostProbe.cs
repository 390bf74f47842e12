using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>
/// Reads a host's challenge on a connection of its own, and does not answer it. A proof could bind the key to the wrong user, because a
/// browser may have the cookie of the next one already.
/// </summary>
internal sealed class HostProbe : ITransportReceiver
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly TaskCompletionSource<ulong?> _restore = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <returns>The id of the host's last restore, or 0; <see langword="null"/> if it does not answer or does not say.</returns>
    public static async Task<ulong?> AskAsync(StreamTransportOptions options, string kind, PeerId key)
    {
        var probe = new HostProbe();
        var transport = new StreamTransport(options);
        await using var closing = transport.ConfigureAwait(false);
        await transport.JoinAsync(RoomMessage.StoreOf(kind), Source.NewIncarnation(key), probe).ConfigureAwait(false);
        using var timer = options.TimeProvider.CreateTimer(_ => probe._restore.TrySetResult(null), null, Patience, Patience);
        return await probe._restore.Task.ConfigureAwait(false);
    }

    void ITransportReceiver.OnFrame(ReadOnlySpan<byte> frame)
    {
        if (RoomMessage.TryRead(frame) is { Type: RoomMessageType.Challenge } challenge) _restore.TrySetResult(challenge.Number);
    }

    // The host speaks first.
    void ITransportReceiver.OnConnected()
    {
    }

    void ITransportReceiver.OnDisconnected(string reason) => _restore.TrySetResult(null);

    void ITransportReceiver.OnRefused(ConnectionRefusal refusal, string reason) => _restore.TrySetResult(null);

    void ITransportReceiver.OnFramesLost(string reason) => _restore.TrySetResult(null);
}
