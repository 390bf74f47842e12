using System.Buffers.Binary;
using System.Collections;

namespace Scuttlegen.Crdt.Tests.Costs;

/// <summary>One operation of a workload: its number, its author's number, and its key.</summary>
internal readonly record struct Step(int Number, int Author, int Key)
{
    public Source Source => SourceOf(Author);

    public Dot Dot => new(Source, (ulong)Number + 1, 0);

    public Stamp Stamp => new((ulong)Number + 1, Source);

    public static Source SourceOf(int author)
    {
        Span<byte> bytes = stackalloc byte[Source.Size];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, unchecked((uint)(author + 1) * 2654435761));
        return new Source(bytes);
    }
}

/// <summary>
/// Each type under the patterns that applications have. An operation changes a value as a reducer does, reads it, and merges the delta
/// into another replica. All of that is stated to take logarithmic time at most. At the end, whole values are merged, enumerated and
/// erased, which is stated to take that much for each operation.
/// </summary>
internal static class Workloads
{
    public const int Small = 500, Large = 10 * Small;

    private static readonly Dictionary<string, Func<Action<int>>> All = [];

    private static readonly (string Name, Func<int, Step> At)[] Patterns =
    [
        ("many keys", static i => new(i, i % 3, i)),
        ("one hot key", static i => new(i, i % 3, 0)),
        ("many sources", static i => new(i, i, i)),
        ("one hot key of many sources that return", static i => new(i, i % 2 == 0 ? i : i / 4 * 2, 0)),
    ];

    private static readonly (string Name, Func<int, int> Of)[] Places =
    [
        ("top", static _ => 0),
        ("second place", static count => Math.Min(1, count)),
        ("middle", static count => count / 2),
        ("place before the last", static count => Math.Max(0, count - 1)),
        ("end", static count => count),
    ];

    static Workloads()
    {
        AddCountersAndRegisters();
        AddSetsAndMaps();
        foreach (var (place, of) in Places)
        {
            AddSequence(
                $"list at the {place}",
                ReplicatedList<int>.Empty,
                (v, s) => v.Apply(v.PrepareInsert(of(v.Count), s.Key), s.Dot, s.Stamp),
                v => v[v.IndexOf(v.AnchorAt(of(v.Count - 1)))]);
            AddSequence(
                $"list with churn at the {place}",
                ReplicatedList<int>.Empty,
                (v, s) => v.Count < 9 ? v.Insert(of(v.Count), s.Key, s.Dot) : v.Remove(3, 2),
                static v => v.Sum());
            AddSequence(
                $"list with moves to the {place}",
                ReplicatedList<int>.Empty,
                (v, s) => v.Count < 9 ? v.Insert(0, s.Key, s.Dot) : v.Move(s.Number % 7, of(8), s.Dot, s.Stamp),
                static v => v.Sum());
            AddSequence(
                $"text at the {place}",
                ReplicatedText.Empty,
                (v, s) => v.Apply(v.PrepareInsert(of(v.Length), "ab"), s.Dot),
                v => v.Substring(v.IndexOf(v.AnchorAt(of(v.Length - 1))), 1));
            AddSequence(
                $"text with churn at the {place}",
                ReplicatedText.Empty,
                (v, s) => v.Length < 9 ? v.Insert(0, "abc", s.Dot) : v.Replace(of(v.Length - 2), 2, "ab", s.Dot),
                static v => (v.ToString(), v.Substring(0, v.Length), v.PrepareDelete(0, v.Length)));
            All[$"marks at the {place}"] = () => Format(of);
        }
    }

    public static IEnumerable<string> Names => All.Keys;

    public static Action<int> Prepare(string name) => All[name]();

    private static void AddCountersAndRegisters()
    {
        Add(GCounter.Empty, static v => v.Value, static (v, s) => v.Increment(s.Source));
        Add(PNCounter.Empty, static v => v.Value, static (v, s) => v.Increment(s.Source), static (v, s) => v.Decrement(s.Source));
        Add(
            ResettableCounter.Empty,
            static v => v.Value,
            static (v, s) => v.Increment(s.Source),
            static (v, s) => v.Reset(ResettableCounter.Empty.Increment(s.Source).Value.Observe()));
        Add(
            BoundedCounter.Empty,
            static v => v.RightsOf(Step.SourceOf(0)),
            static (v, s) => v.Increment(s.Source),
            static (v, s) => v.Transfer(s.Source, Step.SourceOf(s.Key), 1));
        Add(LWWRegister<int>.Empty, static v => v.Value, static (v, s) => v.Set(s.Key, s.Stamp));
        Add(MaxRegister<int>.Empty, static v => v.Value, static (v, s) => v.Raise(s.Key));
        Add(MinRegister<int>.Empty, static v => v.Value, static (v, s) => v.Lower(-s.Key));
        Add(MVRegister<int>.Empty, static v => v.Count, static (v, s) => v.Set(s.Key, s.Dot), static (v, _) => v.Clear(v.Observe()));
        Add(OneWayFlag.Empty, static v => v.IsEnabled, static (v, _) => v.Enable());
        Add(EWFlag.Empty, static v => v.IsEnabled, static (v, s) => v.Enable(s.Dot), static (v, _) => v.Disable());
        Add(DWFlag.Empty, static v => v.IsEnabled, static (v, s) => v.Disable(s.Dot), static (v, s) => v.Enable(s.Dot));
    }

    private static void AddSetsAndMaps()
    {
        Add(GSet<int>.Empty, static v => v.Contains(0), static (v, s) => v.Add(s.Key));
        Add(TwoPhaseSet<int>.Empty, static v => v.Contains(0), static (v, s) => v.Add(s.Key), static (v, s) => v.Remove(s.Key));
        Add(ORSet<int>.Empty, static v => v.Contains(0), static (v, s) => v.Add(s.Key, s.Dot), static (v, s) => v.Remove(s.Key));
        Add(RWSet<int>.Empty, static v => v.Contains(0), static (v, s) => v.Add(s.Key, s.Dot), static (v, s) => v.Remove(s.Key, s.Dot));
        Add(
            LWWMap<int, int>.Empty,
            static v => v.ContainsKey(0),
            static (v, s) => v.Set(s.Key, s.Number, s.Stamp),
            static (v, s) => v.Remove(s.Key, s.Stamp with { Time = s.Stamp.Time + 1 }));
        Add(PNCounterMap<int>.Empty, static v => v[0], static (v, s) => v.Increment(s.Key, s.Source));
        Add(
            ORMultiMap<int, int>.Empty,
            static v => v.Contains(0, 0),
            static (v, s) => v.Add(0, s.Key, s.Dot),
            static (v, s) => v.Remove(0, s.Key));
        Add(
            ORMap<int, EWFlag>.Empty,
            static v => v.ContainsKey(0),
            static (v, s) => v.Update(s.Key, flag => flag.Enable(s.Dot)),
            static (v, s) => v.Remove(s.Key));
        Add(
            ORMap<int, ORMap<int, ResettableCounter>>.Empty,
            static v => v.ContainsKey(0),
            static (v, s) => v.Update(0, inner => inner.Update(s.Key, counter => counter.Increment(s.Source))));
        Add(
            ReplicatedTree<int>.Empty,
            static v => v.ChildrenOf(TreeNodeId.Root).Count,
            static (v, s) => v.Create(TreeNodeId.Root, s.Key, s.Dot, s.Stamp),
            static (v, s) => v.Remove(v.ChildrenOf(TreeNodeId.Root).First(), s.Stamp, n: 1));
    }

    private static void Add<T, TDelta>(
        T empty, Func<T, object> read, Func<T, Step, Mutation<T, TDelta>> add, Func<T, Step, Mutation<T, TDelta>>? remove = null)
        where T : IDeltaCrdt<T, TDelta>
        where TDelta : ICrdt<TDelta>
    {
        foreach (var (pattern, at) in Patterns)
        {
            All[$"{typeof(T)}, {pattern}"] = () => Run(empty, read, at, branches: 1, add);
            if (remove is not null) All[$"{typeof(T)}, {pattern}, churn"] = () => Run(empty, read, at, branches: 1, add, remove);
        }

        All[$"{typeof(T)}, offline branches"] = () => Run(empty, read, Patterns[0].At, branches: 3, add);
    }

    private static void AddSequence<T, TDelta>(string name, T empty, Func<T, Step, Mutation<T, TDelta>> edit, Func<T, object> read)
        where T : IDeltaCrdt<T, TDelta>
        where TDelta : ICrdt<TDelta>
    {
        All[$"{name}, many sources"] = () => Run(empty, read, Patterns[2].At, branches: 1, edit);
        All[$"{name}, offline branches"] = () => Run(empty, read, Patterns[0].At, branches: 3, edit);

        // At each of two sites, two authors edit at the same time, and then see each other's edit.
        All[$"{name}, offline sites"] = () =>
        {
            var (sites, all) = (new[] { empty, empty }, empty);
            return number =>
            {
                var site = number % 2;
                var (one, other) = (edit(sites[site], new(number, site, 0)), edit(sites[site], new(number, site + 2, 0)));
                (sites[site], all) = (one.Value.MergeDelta(other.Delta), all.MergeDelta(one.Delta).MergeDelta(other.Delta));
            };
        };
    }

    private static Action<int> Run<T, TDelta>(
        T empty, Func<T, object> read, Func<int, Step> at, int branches, params Func<T, Step, Mutation<T, TDelta>>[] changes)
        where T : IDeltaCrdt<T, TDelta>
        where TDelta : ICrdt<TDelta>
    {
        var (values, all) = (Enumerable.Repeat(empty, branches).ToArray(), empty);
        return number =>
        {
            foreach (var change in changes)
            {
                (values[number % branches], var delta) = change(values[number % branches], at(number));
                read(all = all.MergeDelta(delta));
            }

            if (number + 1 is Small or Large) UseWhole(values.Aggregate(static (one, other) => one.Merge(other)).Merge(all));
        };
    }

    private static void UseWhole(object value)
    {
        _ = (value as IEnumerable)?.Cast<object>().Count();
        value.GetType().GetProperty("Count")?.GetValue(value);
        if (value.GetType().GetMethod("EraseHidden") is { } erase) erase.Invoke(value, new object?[erase.GetParameters().Length]);
    }

    private static Action<int> Format(Func<int, int> place)
    {
        var (text, marks) = (ReplicatedText.Empty, TextMarks.Empty);
        return number =>
        {
            var (step, index) = (new Step(number, number, 0), place(text.Length));
            foreach (var edit in marks.PrepareEdits(text, [new(index, 0, "ab")], [new(index, 1, "link", $"{number}")]))
                (text, marks) = (text.Apply(edit.Edit, step.Dot), marks.Apply(edit.Marks, step.Dot, step.Stamp));
            if (number + 1 is Small or Large) marks.Merge(marks.EraseHidden(text)).ToHtml(text);
        };
    }
}
