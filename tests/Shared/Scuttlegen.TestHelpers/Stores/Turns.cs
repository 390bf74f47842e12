namespace Scuttlegen.Tests;

/// <summary>Single steps of a turn, for tests that look at a replica between them.</summary>
internal static class Turns
{
    /// <summary>Ends a turn with a storage that never fails. What there is to send and to tell stays in the replica's output.</summary>
    public static void StoreOutput<TState>(this Replica<TState> replica)
    {
        replica.Output.Self = null;
        replica.Output.Proofs.Clear();
        replica.Output.Batches.Clear();
        replica.Stored();
    }

    /// <summary>Returns the jobs that the replica would start now, without running them.</summary>
    public static List<Job> TakeJobs<TState>(this Replica<TState> replica) => Advance(replica, []);

    /// <inheritdoc cref="TakeJobs"/>
    public static List<AdmissionQuestion<TState>> TakeQuestions<TState>(this Replica<TState> replica) =>
        [.. replica.TakeJobs().OfType<AdmissionQuestion<TState>>()];

    /// <summary>Runs a job, and gives its result to the replica.</summary>
    /// <returns>The jobs that follow.</returns>
    public static List<Job> Finish<TState>(this Replica<TState> replica, Job job) =>
        Advance(replica, [new InlineJobRunner(static () => []).Run(job)]);

    /// <summary>Answers in place of the admission.</summary>
    public static void Answer<TState>(this Replica<TState> replica, AdmissionQuestion<TState> question, bool mayEnter, TimeSpan now)
    {
        (replica.Context.Now, question.Answer) = (now, new AdmissionAnswer(mayEnter));
        question.End(failure: null);
    }

    private static List<Job> Advance<TState>(Replica<TState> replica, JobResult[] results)
    {
        var runner = new Collector(results);
        new TurnSequence<TState>(replica, runner, () => replica.Context.Now).AdvanceJobs();
        return runner.Jobs;
    }

    private sealed class Collector(JobResult[] results) : IJobRunner
    {
        public List<Job> Jobs { get; } = [];

        public void Start(Job job) => Jobs.Add(job);

        public IReadOnlyList<JobResult> TakeResults() => results;
    }
}
