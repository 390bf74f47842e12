using Scuttlegen.Sync;

namespace Scuttlegen.Monitoring;

/// <summary>The effect of a <see cref="StoreProblem"/> on a health check.</summary>
public enum ProblemSeverity
{
    /// <summary>The store is made for this situation, such as being offline. It stays healthy.</summary>
    Notice,

    /// <summary>The store goes on working, but somebody should look at it.</summary>
    Degraded,

    /// <summary>The store should not serve requests.</summary>
    Unhealthy,
}

/// <summary>One item of <see cref="StoreHealth.Problems"/>.</summary>
public sealed record StoreProblem
{
    internal StoreProblem(StoreCondition condition, string message, SyncCause? cause = null)
    {
        (Condition, Message) = (condition, message);
        Cause = cause ?? Rule.Cause;
    }

    /// <summary>The kind of problem, as in the metric <c>scuttlegen.store.problem.count</c>. Later versions may add names.</summary>
    public string Name => Rule.Name;

    /// <summary>The effect of the problem on a health check.</summary>
    public ProblemSeverity Severity => Rule.Severity;

    /// <summary>Says what is wrong. Its wording may change, so do not parse it.</summary>
    public string Message { get; }

    internal StoreCondition Condition { get; }

    internal SyncCause Cause { get; }

    internal ConditionRule Rule => ConditionRule.Of(Condition);
}

/// <summary>A list that is compared by its items, so that two readings of an unchanged <see cref="StoreHealth"/> are equal.</summary>
internal readonly struct ProblemList(StoreProblem[]? items) : IEquatable<ProblemList>
{
    public StoreProblem[] Items => items ?? [];

    public bool Equals(ProblemList other) => Items.SequenceEqual(other.Items);

    public override bool Equals(object? obj) => obj is ProblemList other && Equals(other);

    public override int GetHashCode() => Items.Length;
}
