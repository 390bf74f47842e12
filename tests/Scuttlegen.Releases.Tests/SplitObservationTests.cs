using System.Text.Json;
using ReleaseProgram;
using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace Scuttlegen.Releases.Tests;

/// <summary>The parts of an observation fit into actions, and have the effect of the whole.</summary>
public sealed class SplitObservationTests
{
    private const int Sources = 10_000;

    [Fact]
    public void Sets_flags_and_counters_of_many_sources_are_cleared()
    {
        var set = Fill(ORSet<int>.Empty, static (value, dot, _) => value.Add(0, dot));
        Assert.Empty(Apply(set, "Remove", set.Observe(0), set.Observe(0).Split()));
        var flag = Fill(EWFlag.Empty, static (value, dot, _) => value.Enable(dot));
        Assert.False(Apply(flag, "Disable", flag.Observe(), flag.Observe().Split()).IsEnabled);
        var counter = Fill(ResettableCounter.Empty, static (value, dot, number) => value.Add(dot.Source, number - 100));
        Assert.Equal(0, Apply(counter, "Reset", counter.Observe(), counter.Observe().Split()).Value);
        var votes = Fill(PNCounterMap<int>.Empty, static (value, dot, _) => value.Increment(0, dot.Source));
        Assert.Empty(Apply(votes, "Remove", votes.Observe(0), votes.Observe(0).Split()));
    }

    [Theory]
    [InlineData(2000, 1)]
    [InlineData(2000, 2000)]
    [InlineData(1, 2000)]
    public void A_key_of_a_nested_map_is_removed(int sources, int keys)
    {
        Remove<ORSet<int>, ORSet<int>.Delta>(static (set, dot) => set.Add((int)dot.Sequence % 3, dot));
        Remove<EWFlag, EWFlag>(static (flag, dot) => flag.Enable(dot));
        Remove<ResettableCounter, ResettableCounter>(static (counter, dot) => counter.Decrement(dot.Source));
        if (keys > 1) Remove<MVRegister<int>, MVRegister<int>>(static (register, dot) => register.Set(1, dot));

        void Remove<T, TDelta>(Func<T, Dot, Mutation<T, TDelta>> change)
            where T : INestedCrdt<T>
            where TDelta : ICrdt<TDelta>, INestedDelta<T>
        {
            var map = Fill(
                ORMap<int, ORMap<int, T>>.Empty,
                (outer, dot, number) => outer.Update(0, inner => inner.Update(number % keys, value => change(value, dot))),
                count: 2000,
                sources);
            Assert.Empty(Apply(map, "Remove", map.Observe(0), map.Observe(0).Split()));
        }
    }

    [Fact]
    public void An_empty_observation_has_one_part_so_that_its_action_is_still_dispatched()
    {
        Assert.True(Assert.Single(MVRegister<int>.Empty.Observe().Split()).IsEmpty);
        Assert.True(Assert.Single(ResettableCounter.Empty.Observe().Split()).IsEmpty);
        Assert.True(Assert.Single(ORMultiMap<int, int>.Empty.Observe(0).Split()).IsEmpty);
    }

    private static T Fill<T>(T empty, Func<T, Dot, int, T> change, int count = Sources, int sources = Sources) =>
        Enumerable.Range(0, count).Aggregate(
            empty, (value, number) => change(value, new Dot(new Source(default, (ulong)(number % sources)), (ulong)number + 1, 0), number));

    private static T Apply<T, TPart>(T value, string method, TPart whole, IReadOnlyList<TPart> parts)
        where T : ICborCodec<T>
        where TPart : ICborCodec<TPart>
    {
        Assert.InRange(parts.Count, 2, 300);
        Assert.All(parts, static part => Assert.InRange(CrdtBytes.Write(part, isCompact: false).Length, 1, 16 * 1024));
        var result = Call(value, whole);
        Assert.Equal(ToJson(result), ToJson(parts.Reverse().Cast<object>().Aggregate((object)value, Call)));
        return (T)result;

        object Call(object target, object part) =>
            ((dynamic)target.GetType().GetMethod(method, [part.GetType()])!.Invoke(target, [part])!).Value;

        static string ToJson(object any) => JsonSerializer.Serialize(any, any.GetType(), Sample.WholeJson);
    }
}
