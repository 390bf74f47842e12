using Microsoft.JSInterop;
using Scuttlegen.Undo;

namespace Board.Client;

/// <summary>Moves cards and columns, by drag and drop or by keys. All parts of the page share one.</summary>
public sealed class Mover(BoardStore store, UndoStack<BoardState> undo)
{
    /// <summary>The card that a key has just moved to another column. It gets the focus there.</summary>
    public (Guid Card, Guid Column)? ToFocus { get; set; }

    /// <summary>The card that has just been added. Its column scrolls to it.</summary>
    public Guid? ToReveal { get; set; }

    /// <summary>What a key has done, for people who do not see it.</summary>
    public string Announcement { get; private set; } = "";

    private bool MayWrite => store.State.Access.MayWrite(store.Source.Peer);

    /// <summary>Called by <c>board.js</c>. A card goes before another one, or else to the end of the column.</summary>
    [JSInvokable]
    public void DropCard(Guid card, Guid column, Guid? before)
    {
        var state = store.State;
        var others = state.CardsIn(column).Where(other => other.Id != card).ToList();
        var index = before is { } next ? others.IndexOf(next) : others.Count;
        var staysInPlace = state.CardsIn(column).ElementAtOrDefault(index)?.Id == card;
        if (MayWrite && !staysInPlace) undo.TryDispatch(state.MoveCard(card, column, index));
    }

    /// <summary>Called by <c>board.js</c>. A column takes the place of another one.</summary>
    [JSInvokable]
    public void DropColumn(Guid column, Guid target)
    {
        var state = store.State;
        if (MayWrite && column != target) undo.TryDispatch(state.MoveColumn(column, state.VisibleColumns.IndexOf(target)));
    }

    /// <summary>Moves a card by a number of columns to the right, and by a number of cards downwards.</summary>
    public void Step(Card card, int columns, int cards)
    {
        var state = store.State;
        var column = state.VisibleColumns.ElementAtOrDefault(state.VisibleColumns.IndexOf(card.Column) + columns);
        var index = state.CardsIn(card.Column).IndexOf(card.Id) + cards;
        if (!MayWrite || column is null || index < 0 || (columns == 0 && index >= state.CardsIn(column.Id).Count)) return;
        undo.TryDispatch(state.MoveCard(card.Id, column.Id, index));
        if (columns != 0) ToFocus = (card.Id, column.Id);

        var neighbours = store.State.CardsIn(column.Id);
        Announcement = $"{card.Caption()}: {column.Caption()}, {neighbours.IndexOf(card.Id) + 1} of {neighbours.Count}";
    }

    /// <summary>Moves a column by a number of columns to the right.</summary>
    public void Step(Column column, int columns)
    {
        var state = store.State;
        var index = state.VisibleColumns.IndexOf(column.Id) + columns;
        if (!MayWrite || index < 0 || index >= state.VisibleColumns.Count) return;
        undo.TryDispatch(state.MoveColumn(column.Id, index));
        Announcement = $"{state.ColumnOf(column.Id).Caption()}: column {index + 1} of {state.VisibleColumns.Count}";
    }
}
