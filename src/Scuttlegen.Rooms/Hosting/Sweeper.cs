namespace Scuttlegen.Rooms;

/// <summary>Closes idle rooms, and opens those with unfinished work: after a crash, a removed device, or a changed consumer.</summary>
internal sealed class Sweeper<TState>(HostParts<TState> host, OpenRooms<TState> rooms, IRoomRouter<TState> router)
{
    private const int MostRoomsAtOnce = 32;

    // A room that is still due after it was swept has work that fails or waits. It is left alone for a while.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1), Rest = TimeSpan.FromMinutes(5);

    private readonly Dictionary<string, (DueRoom Room, long At)> _swept = [];
    private string _last = "", _lastRetried = "";
    private volatile WaitingRoom? _waiting;

    /// <summary>The next room that waits to be opened, if any, and since when rooms have had to wait.</summary>
    public WaitingRoom? Waiting => _waiting;

    private int Capacity => Math.Min(MostRoomsAtOnce, host.Options.MaxOpenRooms - rooms.Count);

    /// <summary>Runs until it is stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(Interval, host.Time);
        do
        {
            try
            {
                rooms.CloseIdle();
                await SweepAsync(stop).ConfigureAwait(false);
                await RetryFailedAsync(stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                host.Logger.SweepFailed(failure);
            }
        }
        while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false));
    }

    private async Task SweepAsync(CancellationToken stop)
    {
        foreach (var (name, (_, at)) in _swept)
        {
            if (host.Time.GetElapsedTime(at) >= Rest) _swept.Remove(name);
        }

        // All open rooms are due, so read far enough to get past them.
        var limit = rooms.Count + _swept.Count + MostRoomsAtOnce + 1;
        var others = await router.FindOtherInstancesAsync(stop).ConfigureAwait(false);
        var due = (await host.Rooms.FindDueAsync(_last, limit, others).ConfigureAwait(false))
            .Where(room => !rooms.Contains(room.Name) && !IsResting(room))
            .ToList();
        var chosen = due.Take(Capacity).ToList();
        _waiting = due.Count == 0 ? null : new WaitingRoom(due[0].Name, _waiting?.Since ?? host.Time.GetUtcNow());

        // A full host keeps its place in the list, or the last rooms might never get their turn.
        _last = due.Count == 0 ? "" : chosen.LastOrDefault()?.Name ?? _last;
        foreach (var room in chosen)
        {
            // A room that fails to open is logged and listed where it opens.
            var opening = router.WakeAsync(room.Name, stop);
            await opening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (opening.IsCompletedSuccessfully) _swept[room.Name] = (room, host.Time.GetTimestamp());
        }

        if (chosen.Count == due.Count) _waiting = null;
    }

    /// <summary>A room that has failed here need not be due: another instance may have taken it over, finished it or deleted it.</summary>
    private async Task RetryFailedAsync(CancellationToken stop)
    {
        var next = rooms.ListRetryable()
            .OrderBy(name => string.CompareOrdinal(name, _lastRetried) <= 0)
            .ThenBy(static name => name, StringComparer.Ordinal);
        foreach (var name in next.Take(Capacity).ToList())
        {
            // A room that fails again stays listed.
            var opening = router.WakeAsync(_lastRetried = name, stop);
            await opening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (opening.IsCompletedSuccessfully || !await rooms.ExistsAsync(name).ConfigureAwait(false)) rooms.ForgetFailure(name);
        }
    }

    /// <summary>A room need not rest if it has finished its work since the sweep and has new work, or if it was resumed since.</summary>
    private bool IsResting(DueRoom room) =>
        _swept.GetValueOrDefault(room.Name).Room is { } swept && room.Due > swept.Due && room.Resumes == swept.Resumes && !room.IsAbandoned;

    internal sealed record WaitingRoom(string Room, DateTimeOffset Since);
}
