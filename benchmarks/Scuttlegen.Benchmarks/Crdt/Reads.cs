using System.Diagnostics;
using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace Scuttlegen.Benchmarks.Crdt;

/// <summary>
/// The reads of each CRDT that grows, with records: the first one, and one right after each change, as a view does it. Registers, flags
/// and counters do not grow with their values.
/// </summary>
internal static class Reads
{
    private const int Changes = 9;

    private static readonly Source Me = Replicas.Ours(1)[0];

    public static void Run()
    {
        // The first pass only warms up.
        Measure(1_000, TextWriter.Null);
        Console.WriteLine("| type | elements | read | first | after a change |");
        Console.WriteLine("| --- | ---: | --- | ---: | ---: |");
        Measure(1_000, Console.Out);
        Measure(100_000, Console.Out);
    }

    private static void Measure(int count, TextWriter output)
    {
        var random = new Random(1);
        var cards = Enumerable.Range(0, count + Changes).Select(index => NewCard(index, random)).ToArray();
        var (one, node) = (cards[count / 2], new TreeNodeId(DotOf(count / 2)));

        Table<GSet<Card>, Card>((set, i) => set.Add(cards[i]), ("Contains", set => set.Contains(one)));
        Table<TwoPhaseSet<Card>, Card>(
            (set, i) => i % 10 == 9 ? set.Remove(cards[i - 1]) : set.Add(cards[i]),
            ("Contains", set => set.Contains(one)), ("IsRemoved", set => set.IsRemoved(one)));
        Table<ORSet<Card>, Card>(
            (set, i) => set.Add(cards[i], DotOf(i)), ("Contains", set => set.Contains(one)), ("Observe", set => set.Observe(one)));
        Table<RWSet<Card>, Card>(
            (set, i) => i % 10 == 9 ? set.Remove(cards[i - 1], DotOf(i)) : set.Add(cards[i], DotOf(i)),
            ("Contains", set => set.Contains(one)), ("Observe", set => set.Observe(one)));
        Table<LWWMap<Card, int>, KeyValuePair<Card, int>>(
            (map, i) => map.Set(cards[i], i, StampOf(i)), ("[key]", map => map[one]), ("LatestStamp", static map => map.LatestStamp));
        Table<ORMap<Card, EWFlag>, KeyValuePair<Card, EWFlag>>(
            (map, i) => map.Update(cards[i], flag => flag.Enable(DotOf(i))),
            ("[key]", map => map[one]), ("Observe", map => map.Observe(one)));
        Table<ORMultiMap<Card, int>, KeyValuePair<Card, ORSet<int>>>(
            (map, i) => map.Add(cards[i], i, DotOf(i)), ("[key]", map => map[one]), ("Observe", map => map.Observe(one)));
        Table<PNCounterMap<Card>, KeyValuePair<Card, Int128>>(
            (map, i) => map.Increment(cards[i], Me), ("[key]", map => map[one]), ("Observe", map => map.Observe(one)));
        Table<ReplicatedList<Card>, Card>(
            (list, i) => list.Insert(i / 2, cards[i], DotOf(i)), ("[index]", list => list[count / 2]),
            ("AnchorAt, IndexOf", list => list.IndexOf(list.AnchorAt(count / 2))),
            ("PrepareRemove", list => list.PrepareRemove(count / 2)));
        Table<ReplicatedTree<Card>, TreeNode<Card>>(
            (tree, i) => tree.Create(i < 10 ? TreeNodeId.Root : new(DotOf(i / 10)), cards[i], DotOf(i), StampOf(i)),
            ("[node]", tree => tree[node]), ("ChildrenOf", static tree => tree.ChildrenOf(TreeNodeId.Root).Count),
            ("IsBelow", tree => tree.IsBelow(node, TreeNodeId.Root)));

        void Table<TCrdt, TItem>(Func<TCrdt, int, TCrdt> change, params (string Name, Func<TCrdt, object> Read)[] own)
            where TCrdt : ICrdt<TCrdt>, ICborCodec<TCrdt>, IReadOnlyCollection<TItem>
        {
            var filled = Enumerable.Range(0, count).Aggregate(TCrdt.Empty, change);
            (string Name, Func<TCrdt, object> Read)[] reads =
            [
                ("foreach", static crdt => crdt.Sum(static _ => 1)), ("Count", static crdt => crdt.Count),
                ("Any", static crdt => crdt.Any()),
                ("ToString", static crdt => crdt.ToString()!), ("to bytes", static crdt => Bytes.Ours(crdt)), .. own,
            ];
            foreach (var (name, read) in reads)
            {
                var first = Time(() => read(filled));
                var crdt = filled;
                var later = Enumerable.Range(count, Changes).Select(i => crdt = change(crdt, i)).Select(now => Time(() => read(now)));
                var median = later.Order().ElementAt(Changes / 2);
                var type = typeof(TCrdt).Name.Split('`')[0];
                var times = $"{Contest.Time(first)} | {Contest.Time(median)}";
                output.WriteLine(FormattableString.Invariant($"| {type} | {count:N0} | {name} | {times} |"));
            }
        }
    }

    private static double Time(Func<object> read)
    {
        var start = Stopwatch.GetTimestamp();
        GC.KeepAlive(read());
        return Stopwatch.GetElapsedTime(start).TotalNanoseconds;
    }

    private static Dot DotOf(int index) => new(Me, (ulong)index + 1, 0);

    private static Stamp StampOf(int index) => new((ulong)index + 1, Me);

    private static Card NewCard(int index, Random random) => new(
        new Guid(random.Next(), 0, 0, BitConverter.GetBytes(random.NextInt64())),
        FormattableString.Invariant($"A title of the usual length {index}"), DateTimeOffset.UnixEpoch, 1.5m);

    internal sealed record Card(Guid Id, string Title, DateTimeOffset Due, decimal Hours);
}
