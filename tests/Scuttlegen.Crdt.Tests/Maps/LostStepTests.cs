using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.Tests;

public sealed record Purses(ORMap<string, PNCounter> Coins);

[GossipAction]
public sealed partial record PursePaid(uint Amount, uint Fee);

[GossipStore(typeof(Purses))]
public sealed partial class PurseStore
{
    // The array hides the first step from the analyzer.
    [Reducer]
    public static Purses Pay(Purses purses, PursePaid action, ReplayContext context) => new(purses.Coins.Update("ann", coins =>
    {
        PNCounter[] paid = [coins.Increment(context, action.Amount)];
        return paid[0].Decrement(context, action.Fee);
    }));
}

/// <summary>An update of a map gives the value that its function has computed, or it is reported.</summary>
public sealed class LostStepTests
{
    private const int Updates = 40;

    private static readonly Source Ann = new(default, 1);

    private delegate Mutation<T, TDelta> Step<T, TDelta>(T value, int number, ReplayContext context, int n)
        where TDelta : ICrdt<TDelta>;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void No_step_is_lost_in_silence_and_no_single_step_is_reported(int seed)
    {
        Check<PNCounter, PNCounter>(seed, static (v, x, c, _) => v.Add(x % 2 == 0 ? x : -x, c));
        Check<ResettableCounter, ResettableCounter>(seed, static (v, x, c, _) => x % 3 == 0 ? v.Reset() : v.Add(x - 50, c));
        Check<GSet<int>, GSet<int>>(seed, static (v, x, _, _) => v.Add(x));
        Check<ORSet<int>, ORSet<int>.Delta>(seed, static (v, x, c, n) => x < 30 ? v.Remove(x % 7) : v.Add(x % 7, c, n));
        Check<RWSet<int>, RWSet<int>.Delta>(seed, static (v, x, c, n) => x < 30 ? v.Remove(x % 7, c, n) : v.Add(x % 7, c, n));
        Check<LWWMap<int, int>, LWWMap<int, int>>(seed, static (v, x, c, _) => x < 30 ? v.Remove(x % 3, c) : v.Set(x % 3, x, c));
        Check<ReplicatedTree<int>, ReplicatedTree<int>>(seed, static (v, x, c, n) => v.Create(TreeNodeId.Root, x, c, n));
        Check<ReplicatedText, ReplicatedText.Delta>(
            seed, static (v, x, c, n) => x < 30 && v.Length > 0 ? v.Delete(x % v.Length, 1) : v.Insert(x % (v.Length + 1), "a", c, n));
        Check<ReplicatedList<int>, ReplicatedList<int>.Delta>(seed, static (v, x, c, n) => v.Insert(x % (v.Count + 1), x, c, n));
        Check<ORMap<int, GCounter>, ORMap<int, GCounter>.Delta>(seed, static (v, x, c, _) => v.Update(x % 3, one => one.Increment(c)));
        Check<Folder, Folder.Delta>(seed, static (v, x, c, _) => x < 50
            ? v.With(name: v.Name.Set($"{x}", c))
            : v.With(children: v.Children.Update($"{x % 3}", child => child.With(name: child.Name.Set($"{x}", c)))));
    }

    [Fact]
    public async Task A_store_refuses_an_action_that_would_lose_a_step_and_takes_the_next()
    {
        await using var store = await PurseStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);

        var refusal = Assert.Throws<ActionRefusedException>(() => store.Dispatch(new PursePaid(100, Fee: 2)));
        store.Dispatch(new PursePaid(0, Fee: 3));

        Assert.Contains("Call 'Update' once for each change", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(-3, store.State.Coins["ann"].Value);
        Assert.Single(store.History);
    }

    private static void Check<T, TDelta>(int seed, Step<T, TDelta> step)
        where T : IDeltaCrdt<T, TDelta>, ICborCodec<T>
        where TDelta : ICrdt<TDelta>
    {
        var (random, map, reports) = (new Random(seed), ORMap<int, T>.Empty, 0);
        for (var sequence = 1UL; sequence <= Updates; sequence++)
        {
            var context = ReplayContexts.Create(default, new Stamp(sequence, Ann), sequence, DateTimeOffset.UnixEpoch, "step");
            var numbers = Enumerable.Range(0, random.Next(1, 4)).Select(_ => random.Next(100)).ToList();
            var changed = step(map[0], numbers[0], context, 0);
            foreach (var (n, number) in numbers.Index().Skip(1)) changed = step(changed.Value, number, context, n);

            ORMap<int, T> next;
            context.IsWriting = true;
            using (RejectedEdits.Offer(context)) next = map.Update(0, _ => changed);
            var outside = Record.Exception(() => map.Update(0, _ => changed));

            var place = $"{typeof(T)}, seed {seed}, update {sequence}";
            Assert.True(context.Mistake is null == next[0].Equals(changed.Value), place);
            Assert.True(context.Mistake is null || numbers.Count > 1, place);
            Assert.True(context.Mistake is null ? outside is null : outside is InvalidOperationException, place);
            Assert.Equal(map[0].MergeDelta(changed.Delta), next[0]);
            (map, reports) = (next, reports + (context.Mistake is null ? 0 : 1));
        }

        Assert.True(reports > 0, $"{typeof(T)} has lost no step with the seed {seed}.");
    }
}
