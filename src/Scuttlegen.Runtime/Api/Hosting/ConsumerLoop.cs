namespace Scuttlegen.Hosting;

/// <summary>Runs the work of one consumer, one piece at a time. It retries failures for ever, and knows what is unfinished.</summary>
/// <param name="consumer">The consumer.</param>
/// <param name="access">The store, whose waits hear of each failure.</param>
/// <param name="time">The clock.</param>
/// <param name="earlier">What an earlier opening has left unfinished. It is reported until the consumer makes progress.</param>
internal sealed class ConsumerLoop(Consumer consumer, ReplicaAccess access, TimeProvider time, Backlog? earlier)
{
    private static readonly TimeSpan LongCall = TimeSpan.FromSeconds(30);

    private readonly Failures<string, Exception> _failures = new(time, new Backoff(TimeSpan.FromSeconds(1), consumer.LongestPause));
    private readonly string _id = consumer.Id;
    private Backlog? _known = earlier;
    private volatile Attempt? _running;

    // Completes when the pause after the present attempt has to end.
    private volatile TaskCompletionSource _hurry = new();

    public Consumer Consumer => consumer;

    /// <summary>Whether work is running that has not failed in this opening.</summary>
    public bool IsBusy => _running is not null && Failure is null;

    /// <summary>How long the present attempt has been running; zero if there is none.</summary>
    public TimeSpan RunningFor => _running is { } running ? time.GetElapsedTime(running.Began) : TimeSpan.Zero;

    /// <summary>Why the last attempt of this opening has failed; <see langword="null"/> if it has not.</summary>
    public Exception? Failure => _failures.Find(_id)?.Why;

    /// <summary>What is unfinished; <see langword="null"/> if nothing is.</summary>
    public Backlog? FindBacklog()
    {
        var known = Volatile.Read(ref _known);
        if (consumer.BehindSince is not { } since)
        {
            Interlocked.CompareExchange(ref _known, null, known);
            return null;
        }

        if (known?.Since < since) since = known.Since;
        if (known is { HasFailed: true }) return known with { Since = since };
        var problem = RunningFor >= LongCall ? $"{consumer.Title} is behind: a call has not returned." : $"{consumer.Title} is behind.";
        return new Backlog(consumer.Id, since, problem, HasFailed: false) { Key = _running?.Key ?? known?.Key };
    }

    /// <summary>Lets unfinished work count as waiting since an earlier time, until there is progress. Call it before running.</summary>
    public void Backdate(DateTimeOffset since)
    {
        if (FindBacklog() is { } backlog && since < backlog.Since) _known = backlog with { Since = since };
    }

    /// <summary>Ends the pause after a failure. Gives up a call that has run for some time, and begins it again.</summary>
    public void Retry(TimeSpan patience)
    {
        consumer.Retry();
        _hurry.TrySetResult();
        if (_running is { } running && time.GetElapsedTime(running.Began) >= patience) running.GiveUp.TrySetResult();
    }

    /// <summary>Stops trying some work that the consumer no longer offers.</summary>
    public void Drop(string key)
    {
        if (Volatile.Read(ref _known) is { } known && known.Key == key) Interlocked.CompareExchange(ref _known, null, known);
        _hurry.TrySetResult();
        if (_running is { } running && running.Key == key) running.GiveUp.TrySetResult();
    }

    public async Task RunAsync(CancellationToken stop)
    {
        // Reading the log takes time, and the caller is opening a room.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        for (string? lastKey = null; ;)
        {
            var hurry = _hurry = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            var work = await consumer.NextAsync(stop).ConfigureAwait(false);
            stop.ThrowIfCancellationRequested();

            // Work that failed may have been skipped.
            if (lastKey is not null && work.Key != lastKey) NoteProgress();
            lastKey = work.Key;
            if (await TryAsync(work, stop).ConfigureAwait(false) is not { } failure) continue;
            var since = FindBacklog()?.Since ?? time.GetUtcNow();
            var pause = _failures.Note(_id, failure).Pause;
            var problem = consumer.Report(failure, pause);
            var failed = new Backlog(consumer.Id, since, problem, HasFailed: true) { Key = work.Key, Cause = Backlog.Describe(failure) };
            access.Announce(() => Volatile.Write(ref _known, failed));
            using var pausing = CancellationTokenSource.CreateLinkedTokenSource(stop);
            var paused = Task.WhenAny(hurry.Task, Task.Delay(pause, time, pausing.Token));
            await consumer.PauseAsync(failure, paused, pausing.Token).ConfigureAwait(false);
            await pausing.CancelAsync().ConfigureAwait(false);
        }
    }

    private void NoteProgress()
    {
        _failures.Forget(_id);
        Volatile.Write(ref _known, null);
    }

    /// <returns>The failure; <see langword="null"/> if the work is done or was given up.</returns>
    private async Task<Exception?> TryAsync(Work work, CancellationToken stop)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var attempt = _running = new Attempt(work.Key, time.GetTimestamp());
        try
        {
            var running = work.RunAsync(ending.Token);
            if (await Task.WhenAny(running, attempt.GiveUp.Task).ConfigureAwait(false) != running)
                await ending.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await running.ConfigureAwait(false);
            NoteProgress();
            return null;
        }
        catch (Exception failure)
        {
            // Libraries report a cancelled call in different ways.
            return ending.IsCancellationRequested ? null : failure;
        }
        finally
        {
            _running = null;
        }
    }

    private sealed record Attempt(string? Key, long Began)
    {
        public TaskCompletionSource GiveUp { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
