using Microsoft.Extensions.Logging;

namespace Scuttlegen.AspNetCore;

/// <summary>Says how long a WebSocket may stay open: until the application stops, or until the sign-in of its user ends.</summary>
internal sealed class Admission : IAsyncDisposable
{
    // A timer cannot wait for more than 49 days, but a sign-in can last longer.
    private static readonly TimeSpan LongestWait = TimeSpan.FromDays(1);

    private readonly CancellationTokenSource _end;
    private readonly ITimer? _timer;

    /// <param name="remote">Who has connected.</param>
    /// <param name="expiry">When the sign-in expires; <see langword="null"/> if it does not.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">Where the expiry is logged.</param>
    /// <param name="ends">Cancelled when the application stops, and when the user signs out.</param>
    public Admission(string remote, DateTimeOffset? expiry, TimeProvider time, ILogger logger, ReadOnlySpan<CancellationToken> ends)
    {
        Remote = remote;
        _end = CancellationTokenSource.CreateLinkedTokenSource(ends);
        if (expiry is null) return;
        _timer = time.CreateTimer(_ => EndIfExpired(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        EndIfExpired();

        void EndIfExpired()
        {
            var left = expiry.Value - time.GetUtcNow();
            if (left > TimeSpan.Zero)
            {
                _timer!.Change(left < LongestWait ? left : LongestWait, Timeout.InfiniteTimeSpan);
                return;
            }

            logger.SignInExpired(remote);
            _end.Cancel();
        }
    }

    /// <summary>Who has connected: the address, and before it the name of a user who is signed in.</summary>
    public string Remote { get; }

    /// <summary>Cancelled when the WebSocket has to be closed.</summary>
    public CancellationToken Ended => _end.Token;

    public void End() => _end.Cancel();

    public async ValueTask DisposeAsync()
    {
        // This waits for a call of the timer, which uses _end.
        if (_timer is not null) await _timer.DisposeAsync().ConfigureAwait(false);
        _end.Dispose();
    }
}
