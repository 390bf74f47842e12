using Scuttlegen.Runtime;

namespace Scuttlegen.Benchmarks.Tills;

[GossipAction]
public sealed partial record Sold(Guid Id, string Article, int Amount)
{
    internal static Sold Numbered(int number) => new(Guid.NewGuid(), $"article {number % 1000}", 1 + (number % 7));
}

[LocalAction]
public sealed record Selected(int Row);

public sealed record Selection(int Row);

public sealed record Till(long Sales, long Pieces, [LocalSlice] Selection Selection)
{
    public static Till Initial { get; } = new(0, 0, new(0));
}

/// <summary>A store whose reducer costs next to nothing, so that the figures are those of the library.</summary>
[GossipStore(typeof(Till))]
public sealed partial class TillStore
{
    [Reducer]
    public static Till Sell(Till till, Sold sold) => till with { Sales = till.Sales + 1, Pieces = till.Pieces + sold.Amount };

    [Reducer]
    public static Selection Select(Selection selection, Selected selected) => new(selected.Row);

    /// <param name="configure">Sets the options.</param>
    /// <param name="rules">Stands for the code of the reducers. A state that was saved with other rules is outdated.</param>
    /// <param name="hasAuthority">Whether the store has an authority.</param>
    internal static async ValueTask<TillStore> OpenSavingAsync(
        Func<StoreOptions, StoreOptions> configure, string rules, bool hasAuthority) =>
        new(await OpenStore<Till>.OpenAsync(new SavingTable(rules, hasAuthority), configure, CancellationToken.None));

    internal async Task WhenSalesAsync(long sales)
    {
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var subscription = Subscribe(till => _ = till.Sales >= sales && arrived.TrySetResult());
        if (State.Sales < sales) await arrived.Task;
    }

#pragma warning disable ScuttlegenGenerated // This table names its own rules, so that states are saved for them.
    private sealed class SavingTable(string rules, bool hasAuthority) : GossipTableCode
    {
        public override string Rules => rules;

        public override bool HasAuthority => hasAuthority;
    }
}
