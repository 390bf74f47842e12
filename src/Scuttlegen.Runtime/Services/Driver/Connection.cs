using Microsoft.Extensions.Logging;
using Scuttlegen.Monitoring;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>A store's link to its transport. It puts what the transport delivers into the inbox.</summary>
/// <param name="transport">The transport; <see langword="null"/> if the store has none.</param>
/// <param name="store">The store and room.</param>
/// <param name="inbox">Receives frames and reports.</param>
/// <param name="logger">Gets a message if a link cannot be joined or left.</param>
internal sealed class Connection(ITransport? transport, StoreId store, Inbox inbox, ILogger logger) : ITransportReceiver
{
    private volatile ITransportLink? _link;
    private volatile bool _isDeaf;
    private Source _joinedAs;

    // The transport's last refusal since it was connected; 0 if there was none.
    private volatile ConnectionRefusal _refusal;
    private volatile string _refusedBecause = "";

    // The event that has reported the present refusal of direct frames.
    private DirectFramesRefused? _directRefusalRaised;

    /// <summary>Raised when the transport has connected, or has lost its connection.</summary>
    public event Action<bool>? Changed;

    public required string Room { get; init; }

    public ITransport? Transport => transport;

    public ITransportLink? Link => _link;

    /// <summary>Completes when all links that this peer used under its former sources are disposed.</summary>
    public Task LeavingFormerLinks { get; private set; } = Task.CompletedTask;

    /// <summary>Takes what has arrived, for a turn.</summary>
    public TurnInput TakeInput(int mostBytes)
    {
        var input = inbox.Take(mostBytes);
        return input with { Link = _link is { } link ? (link.MaxFrameBytes, link.ReachesEveryPeer) : null };
    }

    /// <summary>Returns an event if the refusal of direct frames has begun or ended since the last turn.</summary>
    public DirectFramesRefused? TakeDirectRefusal()
    {
        var (reason, raised) = (inbox.DirectRefusal, _directRefusalRaised);
        if (reason is null == raised is null) return null;
        _directRefusalRaised = reason is null ? null : new DirectFramesRefused(reason);
        return _directRefusalRaised ?? raised! with { HasEnded = true };
    }

    public static void ThrowIfTooNarrow(ITransportLink link)
    {
        if (link.MaxFrameBytes >= WireLimits.MinFragmentedFrameBytes) return;
        throw new TransportUnavailableException(
            $"The transport carries frames of at most {link.MaxFrameBytes} bytes, but peers need "
            + $"{WireLimits.MinFragmentedFrameBytes} to exchange updates. Raise the medium's limit (for NATS: max_payload).");
    }

    /// <summary>Ignores frames from now on, because no turn will take them.</summary>
    public void StopReceiving() => _isDeaf = true;

    public async ValueTask JoinAsync(Source self, CancellationToken cancellationToken)
    {
        if (transport is not null)
            _link = await FragmentingLink.JoinAsync(transport, store, self, this, cancellationToken).ConfigureAwait(false);
        _joinedAs = self;
    }

    /// <summary>
    /// Joins the transport again if this peer has a new source, so that other peers can send frames to that source. If joining fails, the
    /// next turn tries again. Until then, broadcasts still work through the old link.
    /// </summary>
    public async ValueTask FollowSourceAsync(Source self, CancellationToken abandoned)
    {
        if (self == _joinedAs || _link is not { } oldLink) return;
        try
        {
            await JoinAsync(self, abandoned).ConfigureAwait(false);

            // If closing the store has timed out, the closing code no longer waits for this turn, and may not dispose the new link.
            if (abandoned.IsCancellationRequested) await _link.DisposeAsync().ConfigureAwait(false);
            var leaving = ClosingStep.RunAsync(oldLink.DisposeAsync, logger, CancellationToken.None);
            LeavingFormerLinks = Task.WhenAll(LeavingFormerLinks, leaving);

            // The old link can no longer report the end of a refusal.
            inbox.DirectRefusal = null;
        }
        catch (Exception exception)
        {
            logger.RejoiningFailed(exception, self);
        }
    }

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        if (_isDeaf) return;
        if (!inbox.TryAdd(frame))
        {
            inbox.Lost(
                "The store received frames faster than it could process them, and dropped some. "
                + "It asks other peers for the updates in them.");
        }
    }

    public void OnConnected()
    {
        _refusal = 0;
        Report(new TransportConnected(), isConnected: true);
    }

    public void OnDisconnected(string reason) => Report(Disconnected(reason), isConnected: false);

    string? ITransportReceiver.Room => Room;

    public void OnAlone(string reason) => Report(Disconnected(reason) with { IsFailure = false }, isConnected: null);

    public void OnRefused(ConnectionRefusal refusal, string reason)
    {
        _refusedBecause = reason;
        _refusal = refusal;
        OnDisconnected(reason);
    }

    // As a frame, the news cannot overtake the peer's last records in the inbox, which would refute it.
    public void OnNeighbourLost(Source peer) => OnFrame(new Suspicion(peer).ToFrame(store, peer));

    public void OnDirectFramesRefused(string? reason) => inbox.DirectRefusal = reason;

    public void OnFramesLost(string reason) => inbox.Lost(reason);

    // A lock-out outlasts a later outage, and so does its reason.
    private TransportDisconnected Disconnected(string reason) => _refusal is not 0 and var last
        ? new(last == ConnectionRefusal.Forbidden ? _refusedBecause : reason) { Refusal = last }
        : new(reason);

    private void Report(StoreEvent change, bool? isConnected)
    {
        // The services come first, so that the turn for this report also checks their waits.
        if (isConnected is { } known) Changed?.Invoke(known);
        inbox.ConnectionChanged(change);
    }
}
