// Several versions of one application, which share a store.
#pragma warning disable IDE0130
using System.Collections.Immutable;

namespace Scuttlegen.Cuts.Tests.First
{
    public sealed record Label(string Name);

    [GossipAction("card.added")]
    public sealed partial record CardAdded(string Text, ImmutableList<Label> Labels);

    public sealed record Card(string Text);

    public sealed record Board(AccessControl Access, ImmutableList<Card> Cards)
    {
        public static Board Initial { get; } = new(AccessControl.Initial, []);
    }

    [GossipStore(typeof(Board), StateVersion = 1, OrdersByClock = true)]
    public sealed partial class BoardStore
    {
        [Reducer]
        public static Board Add(Board state, CardAdded action) => state with { Cards = state.Cards.Add(new Card(action.Text)) };
    }
}

// Appends members to an action, to a record in an action, and to the state. Its version stays 1.
namespace Scuttlegen.Cuts.Tests.Appended
{
    public sealed record Label(string Name, string? Colour = null);

    [GossipAction("card.added")]
    public sealed partial record CardAdded(string Text, ImmutableList<Label> Labels, string? Note = null);

    public sealed record Card(string Text, string? Note = null);

    public sealed record Board(AccessControl Access, ImmutableList<Card> Cards)
    {
        public static Board Initial { get; } = new(AccessControl.Initial, []);
    }

    [GossipStore(typeof(Board), StateVersion = 1, OrdersByClock = true)]
    public sealed partial class BoardStore
    {
        [Reducer]
        public static Board Add(Board state, CardAdded action) =>
            state with { Cards = state.Cards.Add(new Card(action.Text, action.Note)) };
    }
}

// Appends a member only to the record in the action, and is at version 2.
namespace Scuttlegen.Cuts.Tests.Second
{
    [GossipAction("card.added")]
    public sealed partial record CardAdded(string Text, ImmutableList<Appended.Label> Labels);

    public sealed record Board(AccessControl Access, ImmutableList<First.Card> Cards)
    {
        public static Board Initial { get; } = new(AccessControl.Initial, []);
    }

    /// <summary>The same actions and reducers at version 1.</summary>
    [GossipStore(typeof(Board), Name = "BoardStore", StateVersion = 1)]
    public sealed partial class LabelStore;

    [GossipStore(typeof(Board), StateVersion = 1, Version = 2)]
    public sealed partial class BoardStore;

    /// <summary>The same at version 3.</summary>
    [GossipStore(typeof(Board), Name = "BoardStore", StateVersion = 1, Version = 3)]
    public sealed partial class LaterStore;

    internal static class BoardReducers
    {
        [Reducer]
        public static Board Add(Board state, CardAdded action) => state with { Cards = state.Cards.Add(new First.Card(action.Text)) };
    }
}

// Has another layout of the state, and is at version 3.
namespace Scuttlegen.Cuts.Tests.Third
{
    [GossipAction("card.added")]
    public sealed partial record CardAdded(string Text, ImmutableList<First.Label> Labels);

    public sealed record Board(AccessControl Access, int Count)
    {
        public static Board Initial { get; } = new(AccessControl.Initial, 0);
    }

    [GossipStore(typeof(Board), StateVersion = 2, Version = 3)]
    public sealed partial class BoardStore
    {
        [Reducer]
        public static Board Add(Board state, CardAdded action) => state with { Count = state.Count + 1 };

        [StateMigration(From = 1)]
        private static Board CountCards(First.Board old) => new(old.Access, old.Cards.Count);
    }
}
