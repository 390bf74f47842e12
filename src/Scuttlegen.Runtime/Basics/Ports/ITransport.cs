using System.ComponentModel;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Carries frames between peers over a medium such as a broker. A transport is one connection, which any number of stores and rooms share.
/// Frames may be lost, duplicated and reordered: the gossip protocol repairs this. Stores call a transport from several threads at the same
/// time.
/// </summary>
/// <remarks><c>TransportRules</c> of the package <c>Scuttlegen.Testing</c> checks an implementation.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ITransport : IAsyncDisposable
{
    /// <summary>
    /// Whether the medium reaches only peers on this device, such as the other tabs of a browser. If a store also has a medium that reaches
    /// other devices, it ignores this one when it decides whether it is connected and can be flushed. The value must not change. Default
    /// <see langword="false"/>.
    /// </summary>
    bool StaysOnDevice => false;

    /// <summary>Whether the medium reaches only stores of this process, so that it is no network.</summary>
    internal bool IsInProcess => false;

    /// <summary>Whether the transport was told the address of a peer.</summary>
    internal bool DialsPeer => false;

    /// <summary>
    /// Connects a store to the other peers of that store. Returns immediately, even if the medium cannot be reached. In that case, the
    /// transport keeps trying in the background, with growing pauses. It tells <paramref name="receiver"/> whether it is connected.
    /// </summary>
    /// <param name="store">The store and room. Only frames of the same store may reach <paramref name="receiver"/>.</param>
    /// <param name="self">The address under which others reach this peer.</param>
    /// <param name="receiver">Gets the frames that arrive, and news about the connection.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ObjectDisposedException">The transport was disposed.</exception>
    ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default);
}

/// <summary>
/// The connection of one store to a transport. Disposing the link disconnects the store and stops calls to the receiver. Frames that are
/// sent afterwards are dropped. Sending them may also throw an <see cref="ObjectDisposedException"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ITransportLink : IAsyncDisposable
{
    /// <summary>
    /// The largest frame that the medium carries, in bytes. A longer one is dropped, or refused with an <see cref="ArgumentException"/>.
    /// The value may change when the transport connects again. If it is less than <see cref="Scuttlegen.Wire.WireLimits.MinFrameBytes"/>,
    /// the store raises <see cref="TransportTooNarrow"/>. It then writes smaller batches, and sends longer frames in fragments.
    /// </summary>
    int MaxFrameBytes { get; }

    /// <summary>
    /// Whether <see cref="BroadcastAsync"/> reaches all connected peers of the store, as it does over a broker or a multicast group. If
    /// not, it reaches only neighbours: the peers that are directly connected. Each peer then relays every batch that is new to it, once.
    /// So updates reach all peers, whether these are connected as a line, a star or a mesh. The value must not change. Default
    /// <see langword="true"/>.
    /// </summary>
    bool ReachesEveryPeer => true;

    /// <summary>
    /// Whether the link's first attempt to connect is under way. If it succeeds, it ends only after
    /// <see cref="ITransportReceiver.OnConnected"/> was called. Default <see langword="false"/>.
    /// </summary>
    bool IsConnecting => false;

    /// <summary>
    /// Waits while <see cref="IsConnecting"/> is true, for a limited time. A failed attempt causes no exception. The store calls this
    /// before it flushes, and before it closes with unsent updates. By default, it does not wait.
    /// </summary>
    /// <param name="isClosing">Whether the store closes. Then wait a second at most, and only once for each transport.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    Task WaitForFirstAttemptAsync(bool isClosing, CancellationToken cancellationToken = default) => Task.CompletedTask;

    /// <summary>
    /// Hands a frame to the medium for every other peer of the store. If the medium cannot be reached, the frame is dropped. The call never
    /// waits for a connection, only for room in a bounded buffer. Once the call has completed, the caller may reuse the frame's memory.
    /// </summary>
    ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default);

    /// <summary>Does the same as <see cref="BroadcastAsync"/>, but for one peer only.</summary>
    ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default);

    /// <summary>
    /// The store calls this after it has compared its updates with those of <paramref name="peer"/>, and has stored all that it lacked. The
    /// store does not wait for updates that it cannot accept yet, for example because an <see cref="AdmissionAttribute"/> method delays
    /// them. If a transport opened a connection only to catch up, it may close that connection now. This method must return immediately. By
    /// default, it does nothing.
    /// </summary>
    void OnReconciled(Source peer)
    {
    }

    /// <summary>Completes when every frame that was handed over before has left this process.</summary>
    /// <exception cref="TransportUnavailableException">The medium cannot be reached.</exception>
    ValueTask FlushAsync(CancellationToken cancellationToken = default);
}

/// <summary>
/// Receives frames and news about the connection from a transport. The store implements this. Every method returns immediately, may be
/// called from any thread, and never throws.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ITransportReceiver
{
    /// <summary>
    /// A frame arrived. The store copies the frame before the call returns. If the store's bounded inbox is full, the frame is dropped and
    /// counted (<see cref="StoreStatistics.FramesDropped"/>).
    /// </summary>
    void OnFrame(ReadOnlySpan<byte> frame);

    /// <summary>
    /// The medium can be reached, for the first time or again. If the link reaches only neighbours, the transport calls this for each
    /// neighbour that connects.
    /// </summary>
    void OnConnected();

    /// <summary>The medium cannot be reached, or the connection was lost. The transport keeps trying.</summary>
    /// <param name="reason">A sentence for people: what failed, at which address, and when the transport tries again.</param>
    void OnDisconnected(string reason);

    /// <summary>
    /// No other peer is connected any more, but nothing failed. A transport calls this instead of <see cref="OnDisconnected"/> if it only
    /// waits for others to connect, as a server without visitors does. By default, it calls <see cref="OnDisconnected"/>.
    /// </summary>
    /// <param name="reason">A sentence for people: who is missing.</param>
    void OnAlone(string reason) => OnDisconnected(reason);

    /// <summary>The store's <see cref="StoreOptions.Room"/>, which its id does not show; <see langword="null"/> if it is unknown.</summary>
    internal string? Room => null;

    /// <summary>
    /// The server answers, but does not let this peer in. The transport keeps trying. The store remembers the refusal until
    /// <see cref="OnConnected"/> is called. By default, this method calls <see cref="OnDisconnected"/>.
    /// </summary>
    /// <param name="refusal">Why the server refuses.</param>
    /// <param name="reason">A sentence for people, as for <see cref="OnDisconnected"/>.</param>
    void OnRefused(ConnectionRefusal refusal, string reason) => OnDisconnected(reason);

    /// <summary>
    /// The connection to one neighbour has ended. Its presence then vanishes sooner, unless it can be reached in another way. A transport
    /// need not call this. By default, it does nothing.
    /// </summary>
    void OnNeighbourLost(Source peer)
    {
    }

    /// <summary>The medium carries this peer's broadcasts, but refuses its frames to single peers. By default, it does nothing.</summary>
    /// <param name="reason">A sentence for people; <see langword="null"/> when the problem has ended.</param>
    void OnDirectFramesRefused(string? reason)
    {
    }

    /// <summary>The medium dropped frames for this peer. The store immediately asks other peers for the lost updates.</summary>
    /// <param name="reason">A sentence for people: where and why the frames were lost.</param>
    void OnFramesLost(string reason);
}

/// <summary>The transport's medium cannot be reached at the moment.</summary>
public sealed class TransportUnavailableException : IOException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">What cannot be reached, and what to do.</param>
    /// <param name="innerException">The exception of the medium's client library.</param>
    public TransportUnavailableException(string message, Exception? innerException = null)
        : base(message, innerException)
    {
    }

    /// <summary>
    /// Whether something failed. <see langword="false"/> if the transport only waits for others to connect, and nobody is connected at the
    /// moment. A store that gets such an exception while it closes logs no warning. Default <see langword="true"/>.
    /// </summary>
    public bool IsFailure { get; init; } = true;
}
