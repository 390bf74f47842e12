using Microsoft.Extensions.Logging;

namespace Scuttlegen.Sync;

/// <summary>Says once what a long wait for the first sync waits for.</summary>
internal sealed class FirstSyncNotice(Func<SyncStatus> readStatus, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private bool _isLogged;

    /// <summary>Begins to measure a wait. Dispose the result when the wait ends.</summary>
    public IDisposable? Begin() => _isLogged || readStatus().HasSynced ? null : time.CreateTimer(Check, null, Patience, Patience);

    // A long download is no problem, and the other phases have messages of their own.
    private void Check(object? state)
    {
        if (readStatus() is { HasSynced: false, Phase: SyncPhase.Offline } status && !Interlocked.Exchange(ref _isLogged, true))
            logger.FirstSyncAwaited(status.Detail);
    }
}
