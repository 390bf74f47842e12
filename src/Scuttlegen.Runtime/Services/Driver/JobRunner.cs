using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen;

/// <summary>Runs a store's jobs on the thread pool, catches their exceptions, and cancels them when the store closes or stops.</summary>
/// <param name="storage">Gives jobs the stored log.</param>
/// <param name="time">The clock.</param>
/// <param name="ended">Called when a job has ended.</param>
/// <param name="abandoned">Cancelled when closing has taken too long. Only this cancels jobs that write to the storage.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer, and callers use its token after the store has closed.")]
internal sealed class JobRunner(LogStorage storage, TimeProvider time, Action ended, CancellationToken abandoned) : IJobRunner
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _closing = new();
    private readonly Dictionary<Job, Task> _running = [];
    private List<JobResult> _results = [];

    /// <summary>Cancelled when the store closes or stops.</summary>
    public CancellationToken Closing => _closing.Token;

    /// <summary>Whether a job is running, or its result was not taken yet.</summary>
    public bool IsBusy
    {
        get
        {
            lock (_gate) return _running.Count + _results.Count > 0;
        }
    }

    public void Start(Job job)
    {
        var token = job.WritesToStorage ? abandoned : Closing;
        if (token.IsCancellationRequested) return;
        lock (_gate) _running.Add(job, Task.Run(() => RunAsync(job, token), CancellationToken.None));
    }

    public IReadOnlyList<JobResult> TakeResults()
    {
        lock (_gate) return _results.Count == 0 ? [] : Interlocked.Exchange(ref _results, []);
    }

    /// <summary>Completes when the running jobs have ended, or only those that write to the storage. Never fails.</summary>
    public Task WhenEndedAsync(bool onlyWriters = false)
    {
        lock (_gate) return Task.WhenAll([.. _running.Where(job => job.Key.WritesToStorage || !onlyWriters).Select(job => job.Value)]);
    }

    /// <summary>Cancels the jobs. That runs code of the application, so it happens on another thread.</summary>
    public Task CancelAsync() => _closing.CancelAsync();

    private async Task RunAsync(Job job, CancellationToken token)
    {
        var began = time.GetTimestamp();
        Exception? failure = null;
        try
        {
            await job.RunAsync(new Context(storage, new BrowserPauses(time), token)).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            failure = exception;
        }

        lock (_gate)
        {
            // Nobody needs the result of a cancelled job.
            _running.Remove(job);
            if (!token.IsCancellationRequested) _results.Add(new JobResult(job, time.GetElapsedTime(began), failure));
        }

        ended();
    }

    private sealed class Context(LogStorage storage, BrowserPauses pauses, CancellationToken token) : IJobContext
    {
        public CancellationToken CancellationToken => token;

        public ValueTask PauseAsync() => token.IsCancellationRequested ? ValueTask.FromCanceled(token) : pauses.PauseIfDueAsync();

        public ValueTask<List<StoredBatch>> ReadLogAsync(Func<StoredBatch, bool> filter) => storage.ReadAsync(filter, token);
    }
}
