using System.Runtime.InteropServices.JavaScript;

namespace Scuttlegen;

/// <summary>Interrupts long work in a browser, whose only thread also draws the page. Does nothing on other platforms.</summary>
internal sealed class BrowserPauses(TimeProvider time)
{
    // If this time were longer, the page would respond too slowly. If it were much shorter, the pauses would cost too much time: each takes
    // some 4 ms.
    private static readonly TimeSpan MaxTimeWithoutPause = TimeSpan.FromMilliseconds(12);

    // A hidden tab draws nothing, and its timers fire only once a second. A user who returns to it may have to wait this long.
    private static readonly TimeSpan MaxTimeWhileHidden = TimeSpan.FromSeconds(2);

    private long _began = time.GetTimestamp();
    private TimeSpan _allowed = MaxTimeWithoutPause;

    /// <summary>Pauses if the work has gone on for too long. Call this method between two steps of the work.</summary>
    public ValueTask PauseIfDueAsync() =>
        Blocking.IsPossible || time.GetElapsedTime(_began) < _allowed ? ValueTask.CompletedTask : PauseAsync();

    private static bool IsHidden()
    {
        if (!OperatingSystem.IsBrowser()) return false;

        // A worker has no document. The object is not disposed, because others in the page may have got the same one.
        return JSHost.GlobalThis.GetPropertyAsJSObject("document")?.GetPropertyAsBoolean("hidden") == true;
    }

    private async ValueTask PauseAsync()
    {
        if (_allowed < MaxTimeWhileHidden && IsHidden())
        {
            _allowed = MaxTimeWhileHidden;
            return;
        }

        // The browser can draw the page only while this thread is idle, so wait for a timer.
        await Task.Delay(TimeSpan.FromMilliseconds(1), time, CancellationToken.None).ConfigureAwait(false);
        _began = time.GetTimestamp();
        _allowed = MaxTimeWithoutPause;
    }
}
