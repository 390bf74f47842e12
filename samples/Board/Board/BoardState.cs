using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Crdt;

namespace Board;

/// <summary>What all people on a board see.</summary>
/// <param name="Access">Who may write. This property is all it takes: its type brings actions, reducers and guards along.</param>
/// <param name="People">The names of all who introduced themselves, also of those who may not write.</param>
/// <param name="ColumnOrder">All columns, from left to right.</param>
/// <param name="Columns">The columns by their ids.</param>
/// <param name="CardOrder">The cards of all columns in one list. So a card that two people move at once is still in one place.</param>
/// <param name="Cards">The cards by their ids, also the removed ones.</param>
public sealed record BoardState(
    AccessControl Access,
    ImmutableSortedDictionary<PeerId, string> People,
    ReplicatedList<Guid> ColumnOrder,
    ImmutableSortedDictionary<Guid, Column> Columns,
    ReplicatedList<Guid> CardOrder,
    ImmutableSortedDictionary<Guid, Card> Cards)
{
    public static BoardState Initial { get; } = new(
        AccessControl.Initial,
        ImmutableSortedDictionary<PeerId, string>.Empty,
        ReplicatedList<Guid>.Empty,
        ImmutableSortedDictionary<Guid, Column>.Empty,
        ReplicatedList<Guid>.Empty,
        ImmutableSortedDictionary<Guid, Card>.Empty);

    /// <summary>
    /// The columns to show. Every column with a card is among them, so that each card can be seen. A removed column comes back if somebody
    /// who had not heard of the removal put a card there. A column is untitled if it has not arrived yet, or if its author had no right to
    /// add it.
    /// </summary>
    public IReadOnlyList<Column> VisibleColumns
    {
        get
        {
            var used = Cards.Values.Where(card => !card.IsRemoved).Select(card => card.Column).ToHashSet();
            var missing = used.Where(id => !Columns.ContainsKey(id)).ToDictionary(id => id, ColumnOf);
            return [.. InOrder(ColumnOrder, Columns.AddRange(missing)).Where(column => !column.IsRemoved || used.Contains(column.Id))];
        }
    }

    public IReadOnlyList<Card> CardsIn(Guid column) =>
        [.. InOrder(CardOrder, Cards).Where(card => card.Column == column && !card.IsRemoved)];

    /// <summary>Finds a column. One that is missing has no title.</summary>
    public Column ColumnOf(Guid id) => Columns.GetValueOrDefault(id) ?? new Column(id, ReplicatedText.Empty);

    /// <summary>What a person is called who may not have said so.</summary>
    public string NameOf(PeerId person) => People.GetValueOrDefault(person, "Somebody");

    /// <summary>
    /// Items without a place come last: their place was beside an item whose author turned out to have no right to add it.
    /// </summary>
    private static IEnumerable<T> InOrder<T>(ReplicatedList<Guid> order, ImmutableSortedDictionary<Guid, T> items) =>
        order.Concat(items.Keys).Distinct().Where(items.ContainsKey).Select(id => items[id]);
}

public interface IItem
{
    Guid Id { get; }

    ReplicatedText Title { get; }
}

public sealed record Column(Guid Id, ReplicatedText Title, bool IsRemoved = false) : IItem;

/// <summary>A card. Where two people may change the same thing at once, a type that merges keeps both changes.</summary>
public sealed record Card(
    Guid Id, Guid Column, ReplicatedText Title, ReplicatedText Description, TextMarks Marks, ORSet<PeerId> Votes,
    ORSet<PeerId> Assignees, ImmutableList<CardPicture> Pictures, PeerId? RemovedBy = null) : IItem
{
    /// <summary>A removed card keeps its place and its contents, so that it can be restored.</summary>
    public bool IsRemoved => RemovedBy is not null;
}

/// <summary>A picture on a card, with the name that its file had.</summary>
public sealed record CardPicture(Attachment File, string Name, Attachment? Thumbnail = null)
{
    public const int MaxBytes = 10 * 1024 * 1024;
}
