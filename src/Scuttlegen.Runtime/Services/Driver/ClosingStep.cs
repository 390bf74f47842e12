using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Releases one part of a store. A failure is only logged, because the other parts still have to be released.</summary>
internal static class ClosingStep
{
    /// <summary>Runs a step, and waits for it until <paramref name="timeout"/> is cancelled.</summary>
    /// <returns>Whether the step has succeeded.</returns>
    public static async Task<bool> RunAsync(Func<ValueTask> step, ILogger logger, CancellationToken timeout)
    {
        try
        {
            await step().AsTask().WaitAsync(timeout).ConfigureAwait(false);
            return true;
        }
        catch (Exception exception)
        {
            // Stored updates can still reach other peers after the next opening.
            var isLate = exception is OperationCanceledException && timeout.IsCancellationRequested;
            logger.ClosingFailed(isLate ? $"A step did not end within {nameof(StoreOptions.CloseTimeout)}." : exception.Message);
            return false;
        }
    }
}
