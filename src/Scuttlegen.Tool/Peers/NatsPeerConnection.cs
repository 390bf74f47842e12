using System.Diagnostics;
using Scuttlegen.Streams;

namespace Scuttlegen.Tool.Peers;

/// <summary>Decides when an exchange with a peer on NATS is complete, or has failed.</summary>
internal sealed class NatsPeerConnection(NatsPeer peer) : IPeerConnection
{
    private readonly OnePeerTransport _transport = new(peer);

    // A peer broadcasts only its own updates, so the store asks often for the others.
    public StoreOptions Configure(StoreOptions options) => options.UseTransport(_transport) with
    {
        Gossip = new GossipOptions { ReconcileInterval = TimeSpan.FromMilliseconds(500), PeerTimeout = TimeSpan.FromMinutes(10) },
    };

    public async Task SynchroniseAsync(
        IGossipStore store, StreamDirection direction, Action<double> report, CancellationToken cancellationToken)
    {
        if (direction == StreamDirection.Both) await store.FlushAsync(cancellationToken).ConfigureAwait(false);
        _transport.Offers = direction == StreamDirection.Both;
        var (stalled, progress, lastRound, refused) = (Stopwatch.StartNew(), 0L, 1, 0L);
        while (stalled.Elapsed < peer.Patience)
        {
            await Task.Delay(20, cancellationToken).ConfigureAwait(false);
            var (round, now) = (_transport.Rounds, store.Statistics);

            // Refused batches leave the copy incomplete. So wait for the end of that round, and for a whole one without refusals.
            if (now.FramesRefused != refused) (lastRound, refused) = (_transport.Rounds + 2, now.FramesRefused);
            if (_transport.Offers ? _transport.WasPulled : round >= lastRound) return;
            if (now.UpdatesMissing > 0) report((double)now.Updates / (now.Updates + now.UpdatesMissing));
            var arrived = now.Updates + _transport.SnapshotParts;
            if (arrived != progress) (stalled, progress) = (Stopwatch.StartNew(), arrived);
        }

        throw new IOException(store.Statistics.FramesRefused > 0
            ? $"The peer at {peer.Address} sends updates that cannot be used. Check --unsigned and --max-clock-lead."
            : DescribeSilence());
    }

    /// <summary>Reports each time that the peer stops answering, until <paramref name="end"/> completes.</summary>
    public async Task WatchAsync(Action<string> note, Task end)
    {
        var (replies, wasSilent) = (0, false);
        while (true)
        {
            using var patience = new CancellationTokenSource(peer.Patience);
            await end.WaitAsync(patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (end.IsCompleted) return;
            var isSilent = replies == _transport.Replies;
            if (isSilent && !wasSilent) note(DescribeSilence());
            (replies, wasSilent) = (_transport.Replies, isSilent);
        }
    }

    public ValueTask DisposeAsync() => _transport.DisposeAsync();

    private string DescribeSilence() => $"The peer at {peer.Address} has not answered for {peer.Patience.TotalSeconds} s. "
        + (_transport.Problem ?? "Look at its log messages and its NATS permissions.");
}
