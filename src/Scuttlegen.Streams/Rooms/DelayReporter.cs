using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Tells the application why an opening waits: each change once, in order, and under no lock of the caller.</summary>
internal sealed class DelayReporter(IProgress<(SyncCause Cause, string Detail)>? delays, ILogger logger)
{
    private readonly Lock _gate = new();
    private readonly CallbackContext _context = CallbackContext.Capture();
    private (SyncCause Cause, string Detail)? _last;
    private Task _reported = Task.CompletedTask;
    private bool _isLogged;

    /// <summary>The room, if it cannot open without the host. Its first delay is logged, unless the application listens.</summary>
    public string? NewRoom { get; init; }

    public void Report(SyncCause cause, string detail)
    {
        lock (_gate)
        {
            if (delays is null && NewRoom is not null && !_isLogged) logger.FirstOpeningWaits(NewRoom, detail);
            _isLogged = true;

            // A failing host also closes connections. Its own reason says more than that.
            if (delays is null || _last == (cause, detail) || (cause == SyncCause.None && _last is (not SyncCause.None, _))) return;
            _last = (cause, detail);
            _reported = ReportAfterAsync(_reported, cause, detail);
        }
    }

    private async Task ReportAfterAsync(Task previous, SyncCause cause, string detail)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            _context.Run(delays!.Report, (cause, detail));
        }
        catch (Exception failure)
        {
            logger.HandlerThrew(failure);
        }
    }
}
