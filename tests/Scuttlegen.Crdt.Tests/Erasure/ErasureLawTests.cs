using CsCheck;
using Scuttlegen.Testing;
using Xunit;
using Counters = Scuttlegen.Crdt.ORMap<int, Scuttlegen.Crdt.ResettableCounter>;
using Nested = Scuttlegen.Crdt.ORMap<int, Scuttlegen.Crdt.ORMap<int, Scuttlegen.Crdt.ResettableCounter>>;
using Registers = Scuttlegen.Crdt.ORMap<int, Scuttlegen.Crdt.LWWRegister<int>>;

namespace Scuttlegen.Crdt.Tests;

/// <summary>All laws hold in histories with erasures, and no erasure changes what a value shows.</summary>
public sealed class ErasureLawTests
{
    private static readonly Gen<int> Keys = Gen.Int[0, 2];
    private static readonly Gen<(int Outer, int Inner)> Paths = Gen.Select(Gen.Int[0, 1], Gen.Int[0, 1]);
    private static readonly LawOptions Options = new() { Iterations = 100 };

    [Fact]
    public void Maps_of_last_writes() => Check(
        Mutator.Of(Keys, static (LWWMap<int, int> map, Author by, int key) => map.Set(key, by.Number, by.NextStamp())),
        Mutator.Of(Keys, static (LWWMap<int, int> map, Author by, int key) => map.Remove(key, by.NextStamp())),
        Mutator.Of(Keys, static (LWWMap<int, int> map, Author by, int key) => map.Set(key, by.Number, EarlyStamp(by))),
        Mutator.Of(Keys, static (LWWMap<int, int> map, Author by, int key) => map.Remove(key, EarlyStamp(by))),
        Mutator.Of(static (LWWMap<int, int> map, Author _) => Unseen(map, map.EraseHidden(), static value => value)));

    [Fact]
    public void Remove_wins_sets() => Check(
        Mutator.Of(Keys, static (RWSet<int> set, Author by, int element) => set.Add(element, by.NextDot())),
        Mutator.Of(Keys, static (RWSet<int> set, Author by, int element) => set.Remove(element, by.NextDot())),
        Mutator.Of(static (RWSet<int> set, Author _) => Unseen(set, set.EraseHidden(), static value => value)));

    [Fact]
    public void Maps_of_counters() => Check(
        Mutator.Of(Keys, static (PNCounterMap<int> map, Author by, int key) => map.Increment(key, by.Source)),
        Mutator.Of(Keys, static (PNCounterMap<int> map, Author by, int key) => map.Remove(by.Recall(map.Observe(key)))),
        Mutator.Of(Keys, static (PNCounterMap<int> map, Author by, int key) => Then(
            map.Increment(key, by.Source), counted => Then(counted.Remove(key), static removed => removed.EraseHidden()))),
        Mutator.Of(static (PNCounterMap<int> map, Author _) => Unseen(map, map.EraseHidden(), static value => value)));

    [Fact]
    public void Maps_of_maps_of_counters() => Check(
        Mutator.Of(Paths, static (Nested map, Author by, (int Outer, int Inner) at) => Count(map, by, at)),
        Mutator.Of(Keys, static (Nested map, Author by, int key) => map.Remove(by.Recall(map.Observe(key)))),
        Mutator.Of(Paths, static (Nested map, Author by, (int Outer, int Inner) at) => Then(
            Count(map, by, at), counted => counted.Update(at.Outer, inner => inner.Remove(at.Inner)))),
        Mutator.Of(Keys, static (Nested map, Author _, int key) => map.Update(key, static (Counters inner) => inner.EraseHidden())),
        Mutator.Of(static (Nested map, Author _) => Unseen(map, map.EraseHidden(), static value =>
            from outer in value from inner in outer.Value select (outer.Key, inner.Key, inner.Value.Value))));

    [Fact]
    public void Maps_of_registers() => Check(
        Mutator.Of(Keys, static (Registers map, Author by, int key) => map.Update(key, held => held.Set(by.Number, by.NextStamp()))),
        Mutator.Of(Keys, static (Registers map, Author by, int key) => map.Update(key, held => held.Set(by.Number, EarlyStamp(by)))),
        Mutator.Of(Keys, static (Registers map, Author by, int key) => map.Remove(by.Recall(map.Observe(key)))),
        Mutator.Of(static (Registers map, Author _) => Unseen(map, map.EraseHidden(), static value => value)));

    [Fact]
    public void Trees() => Check(
        Mutator.Of(Keys, static (ReplicatedTree<int> tree, Author by, int at) =>
            tree.Create(NodeOf(tree, at), 1, by.NextDot(), by.NextStamp())),
        Mutator.Of(Keys, static (ReplicatedTree<int> tree, Author by, int at) =>
            NodeOf(tree, at) is { IsRoot: false } node ? tree.Remove(node, by.NextStamp()) : new(tree, ReplicatedTree<int>.Empty)),
        Mutator.Of(static (ReplicatedTree<int> tree, Author _) => Unseen(tree, tree.EraseHidden(-1), static value => value)));

    [Fact]
    public void Texts() => Check(
        Mutator.Of(static (ReplicatedText text, Author by) => text.Insert(text.Length, "ab", by.NextDot())),
        Mutator.Of(static (ReplicatedText text, Author _) => Unseen(text, text.EraseHidden(), static value => value.ToString())));

    [Fact]
    public void Lists() => Check(
        Mutator.Of(static (ReplicatedList<int> list, Author by) => list.Insert(list.Count, by.Number, by.NextDot())),
        Mutator.Of(static (ReplicatedList<int> list, Author by) =>
            list.Count > 1 ? list.Move(0, list.Count - 1, by.NextDot(), by.NextStamp()) : list.Insert(0, 0, by.NextDot())),
        Mutator.Of(static (ReplicatedList<int> list, Author _) => Unseen(list, list.EraseHidden(), static value => value)));

    private static void Check<T, TDelta>(params Gen<Mutator<T, TDelta>>[] mutators)
        where T : IDeltaCrdt<T, TDelta>
        where TDelta : ICrdt<TDelta> => CrdtLaws.Check(Gen.OneOf(mutators), Options);

    private static Mutation<T, TDelta> Unseen<T, TDelta, TItem>(T before, Mutation<T, TDelta> erasure, Func<T, IEnumerable<TItem>> show)
        where TDelta : ICrdt<TDelta>
    {
        Assert.Equal(show(before).ToList(), show(erasure.Value).ToList());
        return erasure;
    }

    private static Mutation<T, TDelta> Then<T, TDelta>(Mutation<T, TDelta> first, Func<T, Mutation<T, TDelta>> next)
        where TDelta : ICrdt<TDelta>
    {
        var (value, delta) = next(first.Value);
        return new(value, first.Delta.Merge(delta));
    }

    private static Mutation<Nested, Nested.Delta> Count(Nested map, Author by, (int Outer, int Inner) at) =>
        map.Update(at.Outer, inner => inner.Update(at.Inner, counter => counter.Increment(by.Source)));

    /// <summary>The stamp of an update that follows a cut.</summary>
    private static Stamp EarlyStamp(Author by) => new((by.NextStamp().Time / 3) + 1, by.Source);

    private static TreeNodeId NodeOf(ReplicatedTree<int> tree, int index) => tree.Select(static node => node.Id).ElementAtOrDefault(index);
}
