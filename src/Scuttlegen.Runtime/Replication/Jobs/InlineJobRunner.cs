namespace Scuttlegen;

/// <summary>Runs each job to its end at once, on the calling thread. In virtual time, the job takes no time.</summary>
/// <param name="log">Returns the stored batches.</param>
internal sealed class InlineJobRunner(Func<IEnumerable<StoredBatch>> log) : IJobRunner, IJobContext
{
    private List<JobResult> _results = [];

    public bool HasResults => _results.Count > 0;

    CancellationToken IJobContext.CancellationToken => CancellationToken.None;

    public void Start(Job job) => _results.Add(Run(job));

    public IReadOnlyList<JobResult> TakeResults() => HasResults ? Interlocked.Exchange(ref _results, []) : [];

    /// <summary>Runs a job, and returns its result instead of keeping it.</summary>
    public JobResult Run(Job job)
    {
        try
        {
            job.RunAsync(this).AsTask().GetAwaiter().GetResult();
            return new JobResult(job, TimeSpan.Zero, Failure: null);
        }
        catch (Exception exception)
        {
            return new JobResult(job, TimeSpan.Zero, exception);
        }
    }

    ValueTask IJobContext.PauseAsync() => ValueTask.CompletedTask;

    ValueTask<List<StoredBatch>> IJobContext.ReadLogAsync(Func<StoredBatch, bool> filter) => new([.. log().Where(filter)]);
}
