namespace Scuttlegen;

/// <summary>
/// Work that takes too long for the store's lock, or has to wait. The core adds it to the <see cref="JobQueue"/>. A runner calls
/// <see cref="RunAsync"/> after the turn is stored. A later turn calls <see cref="End"/>, unless the store has closed or stopped by then.
/// </summary>
internal abstract class Job
{
    /// <summary>
    /// Whether the job writes the application's data to the storage. Closing the store lets such a job finish. So does a cut, which has to
    /// erase what the job writes.
    /// </summary>
    public bool WritesToStorage { get; init; }

    /// <summary>The lane that the job occupies, if any.</summary>
    public JobLane? Lane { get; set; }

    /// <summary>Does the work, on any thread and without the lock. It must not use anything that a turn may change.</summary>
    public abstract ValueTask RunAsync(IJobContext context);

    /// <summary>Uses the result, with the lock. If this method throws, the store stops.</summary>
    /// <param name="failure">The exception that <see cref="RunAsync"/> threw, if any.</param>
    public abstract void End(Exception? failure);
}

/// <summary>A job that computes a value.</summary>
/// <param name="work">Computes the value.</param>
/// <param name="succeeded">Uses the value.</param>
/// <param name="failed">Handles an exception of <paramref name="work"/>. If it is left out, such an exception stops the store.</param>
internal sealed class Job<T>(Func<IJobContext, ValueTask<T>> work, Action<T> succeeded, Action<Exception>? failed = null) : Job
{
    private T? _value;

    public override async ValueTask RunAsync(IJobContext context) => _value = await work(context).ConfigureAwait(false);

    public override void End(Exception? failure)
    {
        if (failure is null) succeeded(_value!);
        else (failed ?? System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw)(failure);
    }
}

/// <summary>How a job has ended, and how long it has run.</summary>
internal readonly record struct JobResult(Job Job, TimeSpan Duration, Exception? Failure);

/// <summary>What a runner offers to a running job.</summary>
internal interface IJobContext
{
    /// <summary>Cancelled when the store no longer needs the result.</summary>
    CancellationToken CancellationToken { get; }

    /// <summary>Call this between two steps of long work. It lets a browser draw the page, and throws if the job is cancelled.</summary>
    ValueTask PauseAsync();

    /// <summary>Reads those of the stored batches that a filter accepts, in the order in which they were stored.</summary>
    ValueTask<List<StoredBatch>> ReadLogAsync(Func<StoredBatch, bool> filter);
}

/// <summary>Runs jobs: on the thread pool in a store, and in virtual time in a simulation.</summary>
internal interface IJobRunner
{
    void Start(Job job);

    /// <summary>Returns the results of the jobs that have ended since the last call.</summary>
    IReadOnlyList<JobResult> TakeResults();
}
