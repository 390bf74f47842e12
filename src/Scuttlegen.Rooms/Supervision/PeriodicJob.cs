namespace Scuttlegen.Rooms;

/// <summary>Work that the <see cref="Supervisor"/> repeats.</summary>
/// <param name="Title">Names the work at the beginning of a sentence.</param>
/// <param name="Interval">How often it runs. Two runs never overlap.</param>
/// <param name="RunAsync">One run. Its token is cancelled at the time limit, and at the end.</param>
/// <param name="LogFailure">Logs a failure under the job's own id.</param>
internal sealed record PeriodicJob(string Title, TimeSpan Interval, Func<CancellationToken, Task> RunAsync, Action<Exception> LogFailure)
{
    /// <summary>
    /// How long a run may take. A job that visits all rooms has no limit, or it might never reach the last ones. Each room then has one.
    /// </summary>
    public TimeSpan? Limit { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Whether only one instance of a cluster runs it.</summary>
    public bool IsForLeader { get; init; }

    /// <summary>Whether the first run begins without an interval before it.</summary>
    public bool StartsAtOnce { get; init; }

    /// <summary>
    /// Says whether a run may do anything. A job of each open room needs it. One thread asks all such jobs, so it must never wait.
    /// </summary>
    public Func<bool>? HasWork { get; init; }

    /// <summary>Gets the duration of a run, and returns the least time until the next one.</summary>
    public Func<TimeSpan, TimeSpan>? RestAfter { get; init; }
}

/// <summary>Work that the <see cref="Supervisor"/> starts separately for each of some rooms.</summary>
/// <param name="RunAsync">The work of one room. Its token is cancelled at the time limit.</param>
/// <param name="LogFailure">Logs a failure, with the room.</param>
internal sealed record RoomJob(Func<string, CancellationToken, Task> RunAsync, Action<Exception, string> LogFailure)
{
    /// <summary>After this time, the work goes on by itself, and that of the next room begins.</summary>
    public required TimeSpan Patience { get; init; }

    /// <summary>How long the work of one room may take.</summary>
    public TimeSpan Limit { get; init; } = TimeSpan.FromMinutes(30);
}
