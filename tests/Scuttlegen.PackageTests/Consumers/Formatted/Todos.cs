using System.Collections.Immutable;
using Scuttlegen;

namespace Formatted;

public sealed record Item(int Id, string Title, bool Done);

public sealed record Todos(ImmutableList<Item> Items, int NextId, Labels Labels)
{
    public static Todos Initial { get; } = new([], 1, new([]));
}

[GossipAction] public sealed partial record Added(string Title);
[GossipAction] public sealed partial record Finished(int Id);
[GossipAction] public sealed partial record Deleted(int Id);

[GossipStore(typeof(Todos))]
public sealed partial class TodoStore
{
    // With random ids, the stored 'Finished' and 'Deleted' would miss their items.
    [Reducer]
    public static Todos Add(Todos todos, Added action) =>
        todos with { Items = todos.Items.Add(new Item(todos.NextId, action.Title, false)), NextId = todos.NextId + 1 };

    [Reducer]
    public static Todos Finish(Todos todos, Finished action) =>
        todos with { Items = todos.Items.ConvertAll(item => item.Id == action.Id ? item with { Done = true } : item) };

    [Reducer]
    public static Todos Delete(Todos todos, Deleted action) => todos with { Items = todos.Items.RemoveAll(item => item.Id == action.Id) };

    // As a guard, this would refuse the stored 'Finished'.
    public static bool CanFinish(Todos todos, Finished action) => action.Id < 2;
}
