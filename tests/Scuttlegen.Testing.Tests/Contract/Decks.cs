using Scuttlegen.Crdt;

namespace Scuttlegen.Testing.Tests.Contract;

#pragma warning disable SCUT3023 // These stores stand for three builds of one program.

public sealed record Card(string Name);

[GossipAction("deck.added")]
public sealed partial record CardAdded(string Name);

[GossipAction("deck.removed")]
public sealed partial record CardRemoved(ORSet<Card>.Removal Removal);

public sealed record Deck(ORSet<Card> Cards)
{
    public static Deck Initial { get; } = new(ORSet<Card>.Empty);
}

[GossipStore(typeof(Deck), Name = "deck")]
public sealed partial class DeckStore
{
    [Reducer]
    public static Deck Add(Deck deck, CardAdded action, ReplayContext context) => new(deck.Cards.Add(new(action.Name), Dot.From(context)));

    [Reducer]
    public static Deck Remove(Deck deck, CardRemoved action) => new(deck.Cards.Remove(action.Removal));
}

public sealed record GrownCard(string Name, int Priority = 0);

[GossipAction("deck.removed")]
public sealed partial record GrownCardRemoved(ORSet<GrownCard>.Removal Removal);

public sealed record GrownDeck(ORSet<GrownCard> Cards)
{
    public static GrownDeck Initial { get; } = new(ORSet<GrownCard>.Empty);
}

/// <summary>Makes the change that SCUT3036 reports.</summary>
[GossipStore(typeof(GrownDeck), Name = "deck")]
public sealed partial class GrownDeckStore
{
    [Reducer]
    public static GrownDeck Add(GrownDeck deck, CardAdded action, ReplayContext context) =>
        new(deck.Cards.Add(new(action.Name, Priority: 5), Dot.From(context)));

    [Reducer]
    public static GrownDeck Remove(GrownDeck deck, GrownCardRemoved action) => new(deck.Cards.Remove(action.Removal));
}

public sealed record RankedDeck(ORSet<Card> Cards, LWWMap<string, int> Priorities)
{
    public static RankedDeck Initial { get; } = new(ORSet<Card>.Empty, LWWMap<string, int>.Empty);
}

/// <summary>Follows the advice of SCUT3036.</summary>
[GossipStore(typeof(RankedDeck), Name = "deck")]
public sealed partial class RankedDeckStore
{
    [Reducer]
    public static RankedDeck Add(RankedDeck deck, CardAdded action, ReplayContext context) =>
        new(deck.Cards.Add(new(action.Name), Dot.From(context)), deck.Priorities.Set(action.Name, 5, context));

    [Reducer]
    public static RankedDeck Remove(RankedDeck deck, CardRemoved action) => deck with { Cards = deck.Cards.Remove(action.Removal) };
}
