using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>The steps of closing that wait for the network.</summary>
internal static class Leaving
{
    // Closing no longer waits for members that have fetched nothing for so long.
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Lets the turns go on while a link with unsent updates is <paramref name="connecting"/>, and while members fetch what they lack.
    /// Leaves half of the time limit for the rest of closing.
    /// </summary>
    public static async Task ServeMembersAsync<TState>(
        StoreDriver<TState> driver, TurnSequence<TState> turns, ITransportLink? connecting, CancellationToken abandoned)
    {
        // Use the system's clock, because a test's fake clock does not advance while the store is disposed.
        var timeout = driver.Options.CloseTimeout;
        using var limit = new CancellationTokenSource(timeout == Timeout.InfiniteTimeSpan ? timeout : timeout / 2);
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, abandoned);
        var attempt = connecting?.WaitForFirstAttemptAsync(isClosing: true, silence.Token) ?? Task.CompletedTask;
        await attempt.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        (long, TimeSpan?)? last = null;
        var awaited = new Awaited("other peers to fetch its last updates") { LastsUntilClosed = true };
        await driver.Access.WhenAsync(awaited, AreServed, silence.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        bool AreServed()
        {
            if (turns.FarewellProgress is not { } progress) return true;
            if (progress != last) silence.CancelAfter(LongestSilence);
            last = progress;
            return false;
        }
    }

    /// <summary>
    /// Waits until the transport has sent its frames. If the transport only reports that no peer is connected, this is not treated as an
    /// error, and is logged only if some updates were not sent. It is normal when a server without clients closes.
    /// </summary>
    public static async Task FlushAsync(ITransportLink link, Func<bool> hasUnsent, ILogger logger, CancellationToken timeout)
    {
        // A store that has nothing to send does not wait for its first connection.
        if (link.IsConnecting && !hasUnsent()) return;
        try
        {
            await link.FlushAsync(timeout).ConfigureAwait(false);
        }
        catch (TransportUnavailableException exception) when (!exception.IsFailure)
        {
            if (hasUnsent()) logger.ClosedUnsent(exception.Message);
        }
    }
}
