// SCUT1008: if keys or priorities are equal, the order of the set decides
using System.Collections.Frozen;
using System.Collections.Immutable;

public sealed record Desk(ImmutableHashSet<string> Names, ImmutableDictionary<string, string> Map, string Next);
public sealed record Done(string Text);

public static class DeskReducers
{
    [Reducer]
    public static Desk ByInitial(Desk desk, Done action) =>
        desk with { Map = desk.Map.SetItems(desk.Names.Select(name => KeyValuePair.Create(name[..1], name))) }; // here

    [Reducer]
    public static Desk Invert(Desk desk, Done action) =>
        desk with { Map = desk.Map.SetItems(from pair in desk.Map select new KeyValuePair<string, string>(pair.Value, pair.Key)) }; // here

    [Reducer]
    public static Desk Listed(Desk desk, Done action)
    {
        var pairs = desk.Names.Select(name => KeyValuePair.Create(action.Text, name)).ToList(); // here
        return desk with { Map = desk.Map.SetItems(pairs) };
    }

    [Reducer]
    public static Desk InHelper(Desk desk, Done action) =>
        desk with { Map = Index(desk.Map, desk.Names) }; // here

    [Reducer]
    public static Desk Frozen(Desk desk, Done action) =>
        desk with { Next = desk.Names.Select(name => KeyValuePair.Create(name.Length, name)).ToFrozenDictionary()[3] }; // here

    [Reducer]
    public static Desk Shortest(Desk desk, Done action) =>
        desk with { Next = new PriorityQueue<string, int>(desk.Names.Select(name => (name, name.Length))).Dequeue() }; // here

    [Reducer]
    public static Desk OneByOne(Desk desk, Done action)
    {
        var queue = new PriorityQueue<string, int>();
        foreach (var name in desk.Names)
            queue.Enqueue(name, name.Length); // here
        return desk with { Next = queue.Peek() };
    }

    [Reducer]
    public static Desk AtOnce(Desk desk, Done action)
    {
        var queue = new PriorityQueue<string, int>();
        queue.EnqueueRange(desk.Names, 1); // here
        return desk with { Next = queue.Peek() };
    }

    [Deterministic]
    public static object BySum(ImmutableDictionary<int, int> map) =>
        map.SetItems(map.Select(pair => { var sum = pair.Key + pair.Value; return KeyValuePair.Create(sum, pair.Key); })); // here

    [Deterministic]
    public static string OfPairs(ImmutableHashSet<(string, int)> jobs) => new PriorityQueue<string, int>(jobs).Peek(); // here

    private static ImmutableDictionary<string, string> Index(ImmutableDictionary<string, string> map, IEnumerable<string> names) =>
        map.SetItems(names.Select(name => KeyValuePair.Create(name[..1], name)));
}
