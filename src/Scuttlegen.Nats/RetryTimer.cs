using System.Threading.Channels;

namespace Scuttlegen.Nats;

/// <summary>
/// Times the retries of connections, subscriptions and publications, with exponential backoff and jitter. A server does not announce that
/// it or a permission is back, so only a new attempt shows that. The pauses are in real time, because the network is real.
/// </summary>
internal sealed class RetryTimer(Backoff backoff)
{
    private readonly Channel<bool> _failed = Channel.CreateBounded<bool>(1);
    private TimeSpan _pause;

    /// <summary>Asks for a retry, from any thread. All failures until that retry share it.</summary>
    public void NoteFailure() => _failed.Writer.TryWrite(true);

    /// <summary>Makes the next pause the shortest one.</summary>
    public void Reset() => _pause = TimeSpan.Zero;

    /// <summary>Call this after each attempt. It waits for a failure, and then pauses: longer, if that attempt has failed too.</summary>
    public async Task WhenDueAsync(CancellationToken stop)
    {
        if (_failed.Reader.Count == 0) Reset();
        await _failed.Reader.WaitToReadAsync(stop).ConfigureAwait(false);
        _pause = backoff.After(_pause);
        await Task.Delay(_pause * (0.5 + (Random.Shared.NextDouble() / 2)), stop).ConfigureAwait(false);
        _failed.Reader.TryRead(out _);
    }
}
