using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Cuts the log from time to time, as <see cref="StoreOptions.Cuts"/> says.</summary>
internal sealed class CutSchedule<TState> : IStoreService
{
    // How long to wait before the first check whether a cut is due, and between later checks. The first wait gives the store time to hear
    // of the cuts that other peers made while it was closed.
    private static readonly TimeSpan FirstCheck = TimeSpan.FromMinutes(1), CheckInterval = TimeSpan.FromMinutes(10);

    private readonly ITimer _timer;
    private int _isCutting;

    public CutSchedule(StoreDriver<TState> driver, CutOptions options, ILogger logger) => _timer = driver.Options.TimeProvider.CreateTimer(
        _ =>
        {
            if (Interlocked.Exchange(ref _isCutting, 1) == 0) _ = Task.Run(() => CutIfDueAsync(driver, options, logger));
        },
        null,
        FirstCheck,
        CheckInterval);

    public ValueTask DisposeAsync() => _timer.DisposeAsync();

    private async Task CutIfDueAsync(StoreDriver<TState> driver, CutOptions options, ILogger logger)
    {
        try
        {
            // Cut if there is no cut yet, or if the last one is at least options.Every old. Also cut if its age is negative: the clock of
            // the peer that made it was ahead, so the real age is unknown.
            var since = driver.WallClock - driver.Access.Read(static replica => replica.Cuts.Current?.Chain.Record.WallClock ?? 0);
            if (since >= options.Every.TotalMilliseconds || since < 0) await driver.CutAsync(options, default).ConfigureAwait(false);
        }
        catch (CutRefusedException refused)
        {
            logger.CutRefused(refused.Message);
        }
        catch (Exception) when (!driver.IsUsable)
        {
            // Ignore the failure, because the store is closing or has stopped. A cut that is due is made after the next opening.
        }
        catch (Exception exception)
        {
            logger.CutFailed(exception, CheckInterval);
        }
        finally
        {
            Volatile.Write(ref _isCutting, 0);
        }
    }
}
