using System.Security.Cryptography;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Stands between a store and a medium, and sends frames in fragments if they are too long for it. Fragments are needed because a batch
/// cannot be made smaller once it is written, and it may have been written offline, or by a peer on another medium. After a fork, the
/// batches up to the next signature may even exceed <see cref="WireLimits.MinFrameBytes"/>. The link always reassembles the fragments that
/// arrive, even if its own medium needs none, because the sender's limit may be lower.
/// </summary>
internal sealed class FragmentingLink : ITransportLink, ITransportReceiver
{
    private readonly StoreId _store;
    private readonly Source _self;
    private readonly ITransportReceiver _receiver;
    private readonly Fragments _fragments = new();

    // Null until the medium is joined.
    private ITransportLink? _link;

    // The number of the frame that was split last. All fragments of a frame carry its number. The numbers begin at random, so that a
    // restarted peer does not repeat those that it used before the restart.
    private uint _split = BitConverter.ToUInt32(RandomNumberGenerator.GetBytes(sizeof(uint)));

    private FragmentingLink(StoreId store, Source self, ITransportReceiver receiver) =>
        (_store, _self, _receiver) = (store, self, receiver);

    /// <summary>The limit of the medium itself. The store keeps within it if it can, because one lost fragment loses a frame.</summary>
    public int MaxFrameBytes => _link!.MaxFrameBytes;

    public bool ReachesEveryPeer => _link!.ReachesEveryPeer;

    public bool IsConnecting => _link!.IsConnecting;

    public Task WaitForFirstAttemptAsync(bool isClosing, CancellationToken cancellationToken = default) =>
        _link!.WaitForFirstAttemptAsync(isClosing, cancellationToken);

    /// <summary>Does the same as <see cref="ITransport.JoinAsync"/>, but puts this link in between.</summary>
    public static async ValueTask<ITransportLink> JoinAsync(
        ITransport transport, StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken)
    {
        // Add no link for a JoinedTransport. It combines several media, and adds a FragmentingLink for each of them itself. So a frame is
        // split only on the media that cannot carry it whole.
        if (transport is JoinedTransport) return await transport.JoinAsync(store, self, receiver, cancellationToken).ConfigureAwait(false);
        var link = new FragmentingLink(store, self, receiver);
        link._link = await transport.JoinAsync(store, self, link, cancellationToken).ConfigureAwait(false);
        return link;
    }

    public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
        Split(frame) is { } fragments
            ? SendAllAsync(peer: null, fragments, cancellationToken)
            : _link!.BroadcastAsync(frame, cancellationToken);

    public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
        Split(frame) is { } fragments ? SendAllAsync(peer, fragments, cancellationToken) : _link!.SendAsync(peer, frame, cancellationToken);

    public void OnReconciled(Source peer) => _link!.OnReconciled(peer);

    public ValueTask FlushAsync(CancellationToken cancellationToken = default) => _link!.FlushAsync(cancellationToken);

    public ValueTask DisposeAsync() => _link!.DisposeAsync();

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        if (FragmentMessage.TryReadFrame(frame) is not var (sender, fragment)) _receiver.OnFrame(frame);
        else if (_fragments.Add(sender, fragment) is { } whole) _receiver.OnFrame(whole);
    }

    public void OnConnected() => _receiver.OnConnected();

    public void OnDisconnected(string reason) => _receiver.OnDisconnected(reason);

    string? ITransportReceiver.Room => _receiver.Room;

    public void OnAlone(string reason) => _receiver.OnAlone(reason);

    public void OnRefused(ConnectionRefusal refusal, string reason) => _receiver.OnRefused(refusal, reason);

    public void OnNeighbourLost(Source peer) => _receiver.OnNeighbourLost(peer);

    public void OnDirectFramesRefused(string? reason) => _receiver.OnDirectFramesRefused(reason);

    public void OnFramesLost(string reason) => _receiver.OnFramesLost(reason);

    /// <summary>
    /// Splits a frame that is too long for the medium into fragments. Returns <see langword="null"/> if the frame is to be passed on whole:
    /// it fits the medium, it is too long even for fragments, or the medium's limit is too low for fragments.
    /// </summary>
    private List<byte[]>? Split(ReadOnlyMemory<byte> frame)
    {
        var limit = MaxFrameBytes;
        if (frame.Length <= limit || frame.Length > Fragments.MaxFrameBytes) return null;
        if (limit < WireLimits.MinFragmentedFrameBytes) return null;
        return Split(frame, size: limit - FragmentMessage.Overhead);
    }

    private List<byte[]> Split(ReadOnlyMemory<byte> frame, int size)
    {
        var (number, count) = (Interlocked.Increment(ref _split), (frame.Length + size - 1) / size);
        var fragments = Enumerable.Range(0, count).Select(index => new FragmentMessage(number, index, count, Piece(index)));
        return [.. fragments.Select(fragment => fragment.ToFrame(_store, _self))];

        ReadOnlyMemory<byte> Piece(int index) => frame[(index * size)..Math.Min(frame.Length, (index + 1) * size)];
    }

    private async ValueTask SendAllAsync(Source? peer, List<byte[]> frames, CancellationToken cancellationToken)
    {
        foreach (var frame in frames)
        {
            if (peer is { } one) await _link!.SendAsync(one, frame, cancellationToken).ConfigureAwait(false);
            else await _link!.BroadcastAsync(frame, cancellationToken).ConfigureAwait(false);
        }
    }
}
