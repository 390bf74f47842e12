using System.Collections.Immutable;
using Scuttlegen.Crdt;

namespace Scuttlegen.Inspector.Tests;

/// <summary>A board of cards, whose actions name things by ids and carry edits of CRDTs.</summary>
public sealed record Wall(
    ImmutableSortedDictionary<PeerId, string> People,
    ImmutableList<Column> Columns,
    ReplicatedList<Guid> CardOrder,
    ImmutableSortedDictionary<Guid, Card> Cards)
{
    public static Wall Initial { get; } =
        new(ImmutableSortedDictionary<PeerId, string>.Empty, [], ReplicatedList<Guid>.Empty, ImmutableSortedDictionary<Guid, Card>.Empty);

    public Guid this[string title] =>
        Columns.Find(column => column.Title == title)?.Id ?? Cards.Values.First(card => card.Title == title).Id;
}

public sealed record Column(Guid Id, string Title);

public sealed record Card(Guid Id, Guid Column, string Title, ReplicatedText Description, ORSet<PeerId> Votes, LWWRegister<Season> Due);

[GossipAction]
public sealed partial record Introduced(string Name);

[GossipAction]
public sealed partial record ColumnAdded(Guid Column, string Title);

[GossipAction]
public sealed partial record CardAdded(Guid Card, Guid Column, string Title, ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record CardMoved(Guid Card, Guid Column, ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record CardRemoved(Guid Card, ReplicatedList<Guid>.Edit Place);

[GossipAction]
public sealed partial record Described(Guid Card, ReplicatedText.Edit Edit);

[GossipAction]
public sealed partial record DescribedShort(Guid Card, ReplicatedText.ShortEdit Edit);

[GossipAction]
public sealed partial record Voted(Guid Card, Season Due);

[GossipAction]
public sealed partial record VoteWithdrawn(Guid Card, ORSet<PeerId>.Removal Vote);

[GossipStore(typeof(Wall), OrdersByClock = false)]
public sealed partial class WallStore
{
    [Reducer]
    public static Wall Apply(Wall wall, Introduced action, ReplayContext context) =>
        wall with { People = wall.People.SetItem(context.Source.Peer, action.Name) };

    [Reducer]
    public static Wall Apply(Wall wall, ColumnAdded action) => wall with { Columns = wall.Columns.Add(new(action.Column, action.Title)) };

    [Reducer]
    public static Wall Apply(Wall wall, CardAdded action, ReplayContext context) => Put(
        Order(wall, action.Place, context),
        new Card(action.Card, action.Column, action.Title, ReplicatedText.Empty, ORSet<PeerId>.Empty, LWWRegister<Season>.Empty));

    [Reducer]
    public static Wall Apply(Wall wall, CardMoved action, ReplayContext context) =>
        Put(Order(wall, action.Place, context), wall.Cards[action.Card] with { Column = action.Column });

    [Reducer]
    public static Wall Apply(Wall wall, CardRemoved action, ReplayContext context) =>
        Order(wall, action.Place, context) with { Cards = wall.Cards.Remove(action.Card) };

    [Guard]
    public static bool IsPolite(Wall wall, Described action) => action.Edit.Text != "#";

    [Reducer]
    public static Wall Apply(Wall wall, Described action, ReplayContext context) =>
        Put(wall, wall.Cards[action.Card] with { Description = wall.Cards[action.Card].Description.Apply(action.Edit, Dot.From(context)) });

    [Reducer]
    public static Wall Apply(Wall wall, DescribedShort action) => wall;

    [Reducer]
    public static Wall Apply(Wall wall, Voted action, ReplayContext context) => Put(wall, wall.Cards[action.Card] with
    {
        Votes = wall.Cards[action.Card].Votes.Add(context.Source.Peer, Dot.From(context)),
        Due = wall.Cards[action.Card].Due.Set(action.Due, context.Stamp),
    });

    [Reducer]
    public static Wall Apply(Wall wall, VoteWithdrawn action) =>
        Put(wall, wall.Cards[action.Card] with { Votes = wall.Cards[action.Card].Votes.Remove(action.Vote) });

    /// <summary>Opens a store in which Ann has made three columns and some cards.</summary>
    public static async Task<WallStore> OpenWithAsync(string[] cards, Func<StoreOptions, StoreOptions>? configure = null)
    {
        var store = await OpenAsync(configure ?? (static options => options), TestContext.Current.CancellationToken);
        store.Dispatch(new Introduced("Ann"));
        foreach (var title in new[] { "To do", "Doing", "Done" }) store.Dispatch(new ColumnAdded(Guid.NewGuid(), title));
        foreach (var title in cards)
        {
            var id = Guid.NewGuid();
            store.Dispatch(wall => new CardAdded(id, wall["To do"], title, wall.CardOrder.PrepareInsert(wall.CardOrder.Count, id)));
        }

        return store;
    }

    /// <summary>Types at the end of a card's description, one update for each key. <c>\b</c> deletes.</summary>
    public void Type(string card, string keys)
    {
        var id = State[card];
        foreach (var key in keys)
        {
            var text = State.Cards[id].Description;
            var edit = key == '\b' ? text.PrepareDelete(text.Length - 1, 1) : text.PrepareInsert(text.Length, $"{key}");
            this.DispatchUnchecked(new Described(id, edit));
        }
    }

    private static Wall Put(Wall wall, Card card) => wall with { Cards = wall.Cards.SetItem(card.Id, card) };

    private static Wall Order(Wall wall, ReplicatedList<Guid>.Edit edit, ReplayContext context) =>
        wall with { CardOrder = wall.CardOrder.Apply(edit, Dot.From(context), context.Stamp) };
}
