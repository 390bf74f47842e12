using System.Collections.Immutable;
using Scuttlegen;

namespace OlderApplication;

[GossipAction("chore.added")]
public sealed partial record ChoreAdded(string Title);

public sealed record Chore(string Title);

/// <summary>The next version appends a member to the action and to <see cref="Chore"/>, and raises no version.</summary>
public sealed record Chores(ImmutableList<Chore> Items)
{
    public static Chores Initial { get; } = new([]);
}

public static class ChoreReducers
{
    [Reducer]
    public static Chores Add(Chores state, ChoreAdded action) => new(state.Items.Add(new Chore(action.Title)));
}

[GossipStore(typeof(Chores), Name = "chores", StateVersion = 1, OrdersByClock = false)]
public sealed partial class ChoreStore;
