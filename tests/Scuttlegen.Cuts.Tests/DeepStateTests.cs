using Scuttlegen.Wire;

namespace Scuttlegen.Cuts.Tests;

/// <summary>Readers limit how deep values are nested. A refusal for that reason names the limit.</summary>
public sealed class DeepStateTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    // The second state exhausts the stack while it is written.
    [Theory]
    [InlineData(WireLimits.MaxDepth + 1)]
    [InlineData(1_000_000)]
    public async Task A_state_that_is_too_deep_is_neither_cut_nor_exported(int levels)
    {
        await using var store = await QuoteStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new QuotesNested(levels));
        CutRefusedException[] refusals =
        [
            await Assert.ThrowsAsync<CutRefusedException>(() => store.CutAsync(Pads.Everything, Cancel).AsTask()),
            await Assert.ThrowsAsync<CutRefusedException>(() => store.ExportStateAsync(Cancel).AsTask()),
        ];
        Assert.All(refusals, refusal => Assert.Contains("deeper than 64 levels", refusal.Message, StringComparison.Ordinal));
        Assert.All(refusals, refusal => Assert.DoesNotContain("codec", refusal.Message, StringComparison.Ordinal));

        store.Dispatch(new QuotesNested(WireLimits.MaxDepth));
        Assert.Equal(2, (await store.CutAsync(Pads.Everything, Cancel))!.Updates);
    }

    [Fact]
    public async Task An_action_that_is_too_deep_is_refused_with_a_way_out()
    {
        await using var store = await QuoteStore.OpenAsync(cancellationToken: Cancel);
        var refusal = Assert.Throws<ActionRefusedException>(() => store.Dispatch(new QuotesReplaced(Quote.Nest(WireLimits.MaxDepth))));
        Assert.Contains("deeper than 64 levels", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("in a collection", refusal.Message, StringComparison.Ordinal);
    }
}

[GossipAction]
public sealed partial record QuotesNested(int Levels);

[GossipAction]
public sealed partial record QuotesReplaced(Quote Quote);

public sealed record Quote(int Level, Quote? Inner)
{
    public static Quote Nest(int levels) =>
        Enumerable.Range(1, levels - 1).Aggregate(new Quote(0, null), (inner, level) => new(level, inner));
}

public sealed record Quotes(Quote? Latest)
{
    public static Quotes Initial { get; } = new(Latest: null);
}

[GossipStore(typeof(Quotes), StateVersion = 1)]
public sealed partial class QuoteStore
{
    // The state itself is the first level.
    [Reducer]
    public static Quotes Nest(Quotes state, QuotesNested action) => new(Quote.Nest(action.Levels - 1));

    [Reducer]
    public static Quotes Replace(Quotes state, QuotesReplaced action) => new(action.Quote);
}
