namespace Scuttlegen;

/// <summary>Wakes a store's loop when its next turn is due.</summary>
/// <param name="time">The store's clock.</param>
/// <param name="access">Wakes the loop.</param>
/// <param name="isHosted">Whether the store may be one of thousands in its process.</param>
internal sealed class TurnTimer(TimeProvider time, ReplicaAccess access, bool isHosted) : IAsyncDisposable
{
    // Waking a thread costs about as much as an idle turn. So the long waits of all rooms end together, at multiples of this time.
    private const int GridMilliseconds = 50, LongWait = 5 * GridMilliseconds;

    private readonly ITimer _timer = access.CreateTurnTimer();

    // A test that advances its own clock expects a turn exactly at its deadline.
    private readonly bool _usesGrid = isHosted && time == TimeProvider.System && !OperatingSystem.IsBrowser();

    public void Schedule(TimeSpan due, TimeSpan now)
    {
        if (due == TimeSpan.MaxValue) return;

        // Timers ignore fractions of a millisecond. If the wait were rounded down, turns would follow one another without pause until the
        // deadline.
        var wait = (long)Math.Clamp(Math.Ceiling((due - now).TotalMilliseconds), 0, int.MaxValue);
        if (_usesGrid && wait >= LongWait)
            wait += GridMilliseconds - (((long)time.GetElapsedTime(0).TotalMilliseconds + wait) % GridMilliseconds);
        _timer.Change(TimeSpan.FromMilliseconds(wait), Timeout.InfiniteTimeSpan);
    }

    public ValueTask DisposeAsync() => _timer.DisposeAsync();
}
