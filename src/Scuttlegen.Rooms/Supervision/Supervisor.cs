using System.Collections.Concurrent;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Runs all periodic work of a host. It limits each run, logs each failure, and knows which jobs keep failing.</summary>
/// <param name="time">The clock of the intervals.</param>
/// <param name="watchdog">The clock of the time limits. It is the real one even if an application's test lets its own clock jump.</param>
/// <param name="roomsAtOnce">For how many rooms a job works at a time, apart from those that take long.</param>
internal sealed class Supervisor(TimeProvider time, TimeProvider watchdog, int roomsAtOnce = 1)
{
    // A job runs again after its interval, so it needs no pause.
    private readonly Failures<PeriodicJob, Exception> _failures = new(time);
    private readonly ConcurrentDictionary<TimeSpan, SharedTimer> _timers = [];

    /// <summary>Describes the jobs that have not succeeded for some time.</summary>
    public IEnumerable<string> FindFailing(TimeSpan duration) =>
        from each in _failures.All.OrderBy(static each => each.Value.Since).DistinctBy(static each => each.Key.Title)
        where time.GetUtcNow() - each.Value.Since >= duration
        select $"{each.Key.Title} fails with {each.Value.Why.GetType().Name}, and is tried again. Since {each.Value.Since:u}.";

    /// <summary>Runs jobs until they are stopped, and then waits for the running ones. No job waits for another.</summary>
    /// <param name="jobs">The jobs.</param>
    /// <param name="stop">Ends them.</param>
    /// <param name="isLeader">Says whether this instance leads now. By default it does.</param>
    public Task RunAsync(IEnumerable<PeriodicJob> jobs, CancellationToken stop, Func<bool>? isLeader = null) =>
        Task.WhenAll(jobs.Select(job => RepeatAsync(job, isLeader, stop)));

    /// <summary>Starts a job for each room. Completes when all have ended, or have run for longer than the job's patience.</summary>
    /// <returns>A task that completes when all have ended. It never fails.</returns>
    public async Task<Task> StartForEachAsync(IEnumerable<string> rooms, RoomJob job, CancellationToken stop)
    {
        var waiting = new ConcurrentQueue<string>(rooms);
        var slow = new ConcurrentQueue<Task>();
        await Task.WhenAll(Enumerable.Range(0, Math.Min(roomsAtOnce, waiting.Count)).Select(_ => TakeRoomsAsync())).ConfigureAwait(false);
        return Task.WhenAll(slow);

        async Task TakeRoomsAsync()
        {
            while (waiting.TryDequeue(out var room))
            {
                // The work may block its thread.
                var running = CleanContext.RunAsync(
                    () => TryAsync(token => job.RunAsync(room, token), job.Limit, failure => job.LogFailure(failure, room), stop));
                await ((Task)running.WaitAsync(job.Patience, time, stop)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stop.ThrowIfCancellationRequested();
                if (!running.IsCompleted) slow.Enqueue(running);
            }
        }
    }

    /// <summary>Runs a job for each room, and waits until all have ended.</summary>
    public async Task RunForEachAsync(IEnumerable<string> rooms, RoomJob job, CancellationToken stop) =>
        await (await StartForEachAsync(rooms, job, stop).ConfigureAwait(false)).WaitAsync(stop).ConfigureAwait(false);

    private async Task RepeatAsync(PeriodicJob job, Func<bool>? isLeader, CancellationToken stop)
    {
        using var shared = job.HasWork is null ? null : _timers.GetOrAdd(job.Interval, interval => new(interval, time)).Add(HasWork);
        using var timer = shared is null ? new PeriodicTimer(job.Interval, time) : null;
        try
        {
            for (var isDue = job.StartsAtOnce; isDue || await WaitAsync().ConfigureAwait(false); isDue = false)
            {
                var began = time.GetTimestamp();
                if (await TryAsync(RunIfInChargeAsync, job.Limit, NoteFailure, stop).ConfigureAwait(false)) _failures.Forget(job);
                stop.ThrowIfCancellationRequested();
                if (job.RestAfter is { } rest) await Task.Delay(rest(time.GetElapsedTime(began)), time, stop).ConfigureAwait(false);
            }
        }
        finally
        {
            _failures.Forget(job);
        }

        ValueTask<bool> WaitAsync() => shared is null ? timer!.WaitForNextTickAsync(stop) : shared.WaitAsync(stop);

        bool HasWork()
        {
            try
            {
                // Only a run ends the report of a failure.
                return _failures.Find(job) is not null || job.HasWork!();
            }
            catch (Exception)
            {
                // The run reads the same data, and reports the failure.
                return true;
            }
        }

        Task RunIfInChargeAsync(CancellationToken token) =>
            job.IsForLeader && isLeader?.Invoke() == false ? Task.CompletedTask : job.RunAsync(token);

        void NoteFailure(Exception failure) => job.LogFailure(_failures.Note(job, failure).Why);
    }

    /// <summary>Runs work to its end. At the time limit, it reports a failure and cancels the work.</summary>
    /// <returns>Whether the work has succeeded.</returns>
    private async Task<bool> TryAsync(Func<CancellationToken, Task> work, TimeSpan? limit, Action<Exception> report, CancellationToken stop)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        try
        {
            var running = work(ending.Token);
            await running.WaitAsync(limit ?? Timeout.InfiniteTimeSpan, watchdog, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!running.IsCompleted)
            {
                report(new TimeoutException($"The work has not ended within {limit!.Value.TotalSeconds} s."));
                await ending.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            await running.ConfigureAwait(false);
            return true;
        }
        catch (Exception failure)
        {
            // Libraries report a cancelled call in different ways. Work that has the outer token may end before the linked one is set.
            if (!ending.IsCancellationRequested && !stop.IsCancellationRequested) report(failure);
            return false;
        }
    }
}
