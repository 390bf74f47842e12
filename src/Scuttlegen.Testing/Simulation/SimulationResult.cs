using System.Collections.Immutable;

namespace Scuttlegen.Testing;

/// <summary>What has happened in the simulated networks. Print it to see whether they tried what you care about.</summary>
public sealed class SimulationResult
{
    internal SimulationResult()
    {
    }

    /// <summary>The number of networks.</summary>
    public int Networks { get; internal init; }

    /// <summary>The number of updates in their histories.</summary>
    public long Updates { get; internal init; }

    /// <summary>How many updates changed nothing, by cause: for example, a guard refused them.</summary>
    /// <remarks>This includes actions that were refused at once, and so were not logged.</remarks>
    public ImmutableSortedDictionary<string, long> Unapplied { get; internal init; } = Counts.Empty;

    /// <summary>How often each kind of event has happened, such as a crash or a lost frame.</summary>
    public ImmutableSortedDictionary<string, long> Events { get; internal init; } = Counts.Empty;

    /// <summary>
    /// What <c>Simulate.Upgrade</c> has met in the states and has not compared, in ordinal order: the members that only one version has.
    /// If a function says what the upgrade keeps, the only entry names that function. Empty for other simulations.
    /// </summary>
    public ImmutableArray<string> NotCompared { get; internal init; } = [];

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Networks} networks with {Updates} updates. Updates that changed nothing:{List(Unapplied)}\n"
        + (NotCompared.IsEmpty ? "" : $"Not compared:{string.Concat(NotCompared.Select(static member => "\n  " + member))}\n")
        + $"What happened:{List(Events)}";

    internal SimulationResult WithNotCompared(IEnumerable<string> members) => new()
    {
        Networks = Networks,
        Updates = Updates,
        Unapplied = Unapplied,
        Events = Events,
        NotCompared = [.. members.Order(StringComparer.Ordinal)],
    };

    internal SimulationResult Add(SimulationResult other) => new()
    {
        Networks = Networks + other.Networks,
        Updates = Updates + other.Updates,
        Unapplied = Counts.Add(Unapplied, other.Unapplied),
        Events = Counts.Add(Events, other.Events),
    };

    private static string List(ImmutableSortedDictionary<string, long> counts) =>
        counts.IsEmpty ? " none" : string.Concat(counts.Select(static count => $"\n  {count.Value,8} {count.Key}"));

    /// <summary>Numbers by what they count.</summary>
    internal static class Counts
    {
        public static ImmutableSortedDictionary<string, long> Empty { get; } =
            ImmutableSortedDictionary.Create<string, long>(StringComparer.Ordinal);

        public static ImmutableSortedDictionary<string, long> Add(
            ImmutableSortedDictionary<string, long> counts, IEnumerable<KeyValuePair<string, long>> more)
        {
            var sums = counts.ToBuilder();
            foreach (var (what, count) in more) sums[what] = sums.GetValueOrDefault(what) + count;
            return sums.ToImmutable();
        }
    }
}
