using System.Collections.Concurrent;

namespace Scuttlegen.Rooms;

/// <summary>Closes idle rooms, and opens those with unfinished work: after a crash, a removed device, or a changed consumer.</summary>
internal sealed class Sweeper<TState>(HostParts<TState> host, OpenRooms<TState> rooms, IRoomRouter<TState> router)
{
    private const int MostRoomsAtOnce = 32;

    // A room that is still due after it was swept has work that fails or waits. It is left alone for a while.
    private static readonly TimeSpan Rest = TimeSpan.FromMinutes(5);

    private readonly ConcurrentDictionary<string, (DueRoom Room, long At)> _swept = [];
    private string _last = "", _lastRetried = "";
    private volatile WaitingRoom? _waiting;

    /// <summary>The next room that waits to be opened, if any, and since when rooms have had to wait.</summary>
    public WaitingRoom? Waiting => _waiting;

    private int Capacity => Math.Min(MostRoomsAtOnce, host.Options.MaxOpenRooms - rooms.Count);

    public Task CloseIdleAsync(CancellationToken stop)
    {
        rooms.CloseIdle();
        return Task.CompletedTask;
    }

    public async Task SweepAsync(CancellationToken stop)
    {
        await OpenDueAsync(stop).ConfigureAwait(false);
        await RetryFailedAsync(stop).ConfigureAwait(false);
    }

    /// <summary>Opens the closed rooms whose schedules are due. One that cannot open now is left to the sweep.</summary>
    public async Task WakeAlarmedAsync(CancellationToken stop)
    {
        var alarmed = await host.DutyList.FindAlarmedAsync(host.Time.GetUtcNow()).WaitAsync(stop).ConfigureAwait(false);
        await WakeAsync(alarmed, WakeOrMarkAsync, host.Logger.DutyNotChecked, stop).ConfigureAwait(false);

        async Task WakeOrMarkAsync(string name, CancellationToken token)
        {
            try
            {
                await router.WakeAsync(name, token).ConfigureAwait(false);
            }
            catch when (!token.IsCancellationRequested)
            {
                await host.DutyList.MarkDueAsync(name).ConfigureAwait(false);
                throw;
            }
        }
    }

    private Task<Task> WakeAsync(
        IEnumerable<string> names, Func<string, CancellationToken, Task> wake, Action<Exception, string> log, CancellationToken stop) =>
        host.Supervisor.StartForEachAsync(names, new RoomJob(wake, log) { Patience = TimeSpan.FromSeconds(1) }, stop);

    private async Task OpenDueAsync(CancellationToken stop)
    {
        foreach (var (name, (_, at)) in _swept)
        {
            if (host.Time.GetElapsedTime(at) >= Rest) _swept.TryRemove(name, out _);
        }

        // All open rooms are due, so read far enough to get past them.
        var limit = rooms.Count + _swept.Count + MostRoomsAtOnce + 1;
        var others = await router.FindOtherInstancesAsync(stop).ConfigureAwait(false);
        var due = (await host.Rooms.FindDueAsync(_last, limit, others).WaitAsync(stop).ConfigureAwait(false))
            .Where(room => !rooms.Contains(room.Name) && !IsResting(room))
            .ToList();
        var chosen = due.Take(Capacity).ToList();
        _waiting = due.Count == 0 ? null : new WaitingRoom(due[0].Name, _waiting?.Since ?? host.Time.GetUtcNow());

        // A full host keeps its place in the list, or the last rooms might never get their turn.
        _last = due.Count == 0 ? "" : chosen.LastOrDefault()?.Name ?? _last;
        await WakeAsync(chosen.Select(static room => room.Name), OpenAsync, host.Logger.RoomNotWoken, stop).ConfigureAwait(false);
        if (chosen.Count == due.Count) _waiting = null;

        async Task OpenAsync(string name, CancellationToken token)
        {
            await router.WakeAsync(name, token).ConfigureAwait(false);
            _swept[name] = (chosen.Find(room => room.Name == name)!, host.Time.GetTimestamp());
        }
    }

    /// <summary>A room that has failed here need not be due: another instance may have taken it over, finished it or deleted it.</summary>
    private async Task RetryFailedAsync(CancellationToken stop)
    {
        var next = rooms.ListRetryable()
            .OrderBy(name => string.CompareOrdinal(name, _lastRetried) <= 0)
            .ThenBy(static name => name, StringComparer.Ordinal)
            .Take(Capacity)
            .ToList();
        _lastRetried = next.LastOrDefault() ?? _lastRetried;
        await WakeAsync(next, OpenAsync, host.Logger.RoomNotWoken, stop).ConfigureAwait(false);

        // A room that fails again stays listed.
        async Task OpenAsync(string name, CancellationToken token)
        {
            if (await rooms.ExistsAsync(name).ConfigureAwait(false)) await router.WakeAsync(name, token).ConfigureAwait(false);
            rooms.ForgetFailure(name);
        }
    }

    /// <summary>A room need not rest if it has finished its work since the sweep and has new work, or if it was resumed since.</summary>
    private bool IsResting(DueRoom room) =>
        _swept.GetValueOrDefault(room.Name).Room is { } swept && room.Due > swept.Due && room.Resumes == swept.Resumes && !room.IsAbandoned;

    internal sealed record WaitingRoom(string Room, DateTimeOffset Since);
}
