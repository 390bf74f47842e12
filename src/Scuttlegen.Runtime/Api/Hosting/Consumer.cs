namespace Scuttlegen.Hosting;

/// <summary>Turns what a <see cref="FinalLog{TState}"/> yields into work, which a <see cref="ConsumerLoop"/> runs.</summary>
internal abstract class Consumer
{
    /// <summary>Names the consumer among those of its store, also in later openings.</summary>
    public abstract string Id { get; }

    /// <summary>Names the consumer at the beginning of a sentence.</summary>
    public abstract string Title { get; }

    /// <summary>How long the pause after failures may grow.</summary>
    public abstract TimeSpan LongestPause { get; }

    /// <summary>Since when the oldest unfinished work has waited; <see langword="null"/> if all is done.</summary>
    public abstract DateTimeOffset? BehindSince { get; }

    /// <summary>Waits for the oldest unfinished work. After a failure, that is the same work, or newer work that replaces it.</summary>
    public abstract Task<Work> NextAsync(CancellationToken stop);

    /// <summary>Logs a failure.</summary>
    /// <returns>A sentence for the health check. It leaves out the application's messages, which may hold personal data.</returns>
    public abstract string Report(Exception failure, TimeSpan pause);

    /// <summary>Waits after a failure until another attempt is due.</summary>
    public virtual Task PauseAsync(Exception failure, Task pause, CancellationToken cancellationToken) => pause;

    /// <summary>Notes that an operator asks for another attempt.</summary>
    public virtual void Retry()
    {
    }
}

/// <summary>One attempt of a <see cref="Consumer"/>.</summary>
/// <param name="Key">The key under which an operator can skip it, if any.</param>
/// <param name="RunAsync">Does the work. It must end at once when its token is cancelled, even if the application's code does not.</param>
internal sealed record Work(string? Key, Func<CancellationToken, Task> RunAsync);

/// <summary>What a consumer has not done yet.</summary>
/// <param name="Consumer">Its <see cref="Hosting.Consumer.Id"/>.</param>
/// <param name="Since">Since when the oldest of that work has waited.</param>
/// <param name="Problem">A sentence that says what is the matter.</param>
/// <param name="HasFailed">Whether something went wrong. If not, the work only takes its time.</param>
internal sealed record Backlog(string Consumer, DateTimeOffset Since, string Problem, bool HasFailed)
{
    /// <summary>The key under which an operator can skip the work, if any.</summary>
    public string? Key { get; init; }

    /// <summary>The messages of the last exception and of its causes.</summary>
    public string? Cause { get; init; }

    public static string Describe(Exception failure) =>
        failure.InnerException is { } cause ? $"{failure.Message} ---> {Describe(cause)}" : failure.Message;
}
