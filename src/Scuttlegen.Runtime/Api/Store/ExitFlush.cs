using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Flushes a store that is still open when the process ends.</summary>
/// <param name="driver">The store.</param>
/// <param name="afterFlush">Checks what the flush has left.</param>
/// <param name="logger">Gets a message if the flush fails.</param>
internal sealed class ExitFlush<TState>(StoreDriver<TState> driver, Action afterFlush, ILogger logger) : IStoreService, IFlushedAtExit
{
    // In real time, because a test's fake clock does not advance now.
    public Task<bool> WaitForStorageAsync() => driver.LastUpdates.WaitUntilDurableAsync(TimeProvider.System);

    public async Task FlushAtExitAsync()
    {
        await ClosingStep.RunAsync(FlushUnlessStoppedAsync, logger, CancellationToken.None).ConfigureAwait(false);
        afterFlush();
    }

    public void ReportUnflushed() => logger.NotFlushedAtExit();

    public ValueTask DisposeAsync()
    {
        ProcessEnd.Forget(this);
        return default;
    }

    private async ValueTask FlushUnlessStoppedAsync()
    {
        if (driver.Access.Read(static replica => replica.WrittenCount == 0) || driver.GetHealth().Fault is not null) return;
        if (!driver.IsUsable)
        {
            // The program has begun to dispose the store, and has not waited for that.
            await driver.DisposeAsync().ConfigureAwait(false);
            return;
        }

        await driver.WhenHandedOverAsync().ConfigureAwait(false);
        if (driver.Access.Read(static replica => replica.Context.IsConnected))
            await driver.FlushAsync(CancellationToken.None).ConfigureAwait(false);
    }
}
