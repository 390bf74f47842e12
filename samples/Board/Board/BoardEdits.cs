using Scuttlegen;
using Scuttlegen.Crdt;

namespace Board;

/// <summary>
/// Makes the actions that say where something goes. What "third from above" means depends on the board that a person sees. So the action is
/// made from that board, and names the neighbours instead: <c>store.Dispatch(state => state.MoveCard(card, column, index: 2))</c>.
/// </summary>
public static class BoardEdits
{
    /// <summary>Adds a column on the right.</summary>
    public static ColumnAdded AddColumn(this BoardState state, string title)
    {
        var id = Guid.NewGuid();
        return new ColumnAdded(id, title, state.ColumnOrder.PreparePlace(id, before: null));
    }

    /// <summary>Moves a column, so that it is at <paramref name="index"/> of the visible ones.</summary>
    public static ColumnMoved MoveColumn(this BoardState state, Guid column, int index) =>
        new(state.ColumnOrder.PreparePlace(column, state.VisibleColumns.Where(other => other.Id != column).ElementAtOrDefault(index)?.Id));

    /// <summary>Adds a card at the end of a column.</summary>
    public static CardAdded AddCard(this BoardState state, Guid column, string title)
    {
        var id = Guid.NewGuid();
        return new CardAdded(id, column, title, state.CardOrder.PreparePlace(id, before: null));
    }

    /// <summary>Moves a card, so that it is at <paramref name="index"/> of a column.</summary>
    public static CardMoved MoveCard(this BoardState state, Guid card, Guid column, int index)
    {
        var before = state.CardsIn(column).Where(other => other.Id != card).ElementAtOrDefault(index);
        return new CardMoved(card, column, state.CardOrder.PreparePlace(card, before?.Id));
    }

    /// <returns>The item's place, from 0 on; the number of items if it is not among them.</returns>
    public static int IndexOf(this IEnumerable<IItem> items, Guid id) => items.TakeWhile(item => item.Id != id).Count();

    /// <summary>The title to show. People may have deleted all of it.</summary>
    public static string Caption(this IItem item) => item.Title.ToString().Trim() is { Length: > 0 } title ? title : "Untitled";

    /// <summary>Puts an item, which may be in the list already, before another one, or else at the end.</summary>
    private static ReplicatedList<Guid>.Edit PreparePlace(this ReplicatedList<Guid> list, Guid item, Guid? before)
    {
        var from = list.TakeWhile(other => other != item).Count();
        var to = list.TakeWhile(other => other != before).Count();
        if (from == list.Count) return list.PrepareInsert(to, item);
        return list.PrepareMove(from, from < to ? to - 1 : to);
    }
}
