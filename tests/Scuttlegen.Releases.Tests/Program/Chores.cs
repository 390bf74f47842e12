using System.Collections.Immutable;
using Scuttlegen;

namespace ReleaseProgram;

[GossipAction("chore.added")]
public sealed partial record ChoreAdded(string Title, int Minutes = 15);

public sealed record Chore(string Title, int Minutes = 15);

/// <summary>The version after <see cref="OlderApplication.Chores"/>: it has appended members with defaults.</summary>
public sealed record Chores(ImmutableList<Chore> Items)
{
    public static Chores Initial { get; } = new([]);
}

public static class ChoreReducers
{
    [Reducer]
    public static Chores Add(Chores state, ChoreAdded action) => new(state.Items.Add(new Chore(action.Title, action.Minutes)));
}

[GossipStore(typeof(Chores), Name = "chores", StateVersion = 1, OrdersByClock = false)]
public sealed partial class ChoreStore;
