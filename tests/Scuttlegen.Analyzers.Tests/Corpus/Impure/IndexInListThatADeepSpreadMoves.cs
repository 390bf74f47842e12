// SCUT4026: the spreads are in a helper behind another one, and in a property.
using System.Collections.Immutable;

public sealed record Queue(ImmutableArray<string> Urgent, ImmutableArray<string> Others)
{
    public static Queue Initial { get; } = new([], []);

    public ImmutableArray<string> Longer => [.. Others, ""];
}

[GossipAction] public sealed partial record Joined(string Name);
[GossipAction] public sealed partial record Renamed(int Row, string Name);

[GossipStore(typeof(Queue))]
public sealed partial class QueueStore
{
    [Reducer] public static Queue Join(Queue queue, Joined a) => new(Trimmed(queue.Urgent, a.Name), queue.Longer);

    [Reducer]
    public static Queue Rename(Queue queue, Renamed a) => new(
        queue.Urgent.SetItem(a.Row, a.Name), // here
        queue.Others.SetItem(a.Row, a.Name)); // here

    private static ImmutableArray<string> Trimmed(ImmutableArray<string> names, string name) => Before(names, name.Trim());

    private static ImmutableArray<T> Before<T>(ImmutableArray<T> items, T item) => [item, .. items];
}
