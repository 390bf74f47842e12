using Scuttlegen.Testing;

namespace Board.Tests;

/// <summary>Many people change a board at once, some of them offline.</summary>
public sealed class SimulationTests
{
    [Fact]
    public void Each_card_is_shown_in_one_place() => Simulate.Store<BoardStore, BoardState>(
        board => board.VisibleColumns.SelectMany(column => board.CardsIn(column.Id)).Select(card => card.Id).Order()
            .SequenceEqual(board.Cards.Values.Where(card => !card.IsRemoved).Select(card => card.Id)),
        DoSomething);

    private static object DoSomething(Random random, BoardState board)
    {
        // The ids are random, too. So they come from the simulation, and not from BoardEdits.
        var id = random.NextGuid();
        if (board.VisibleColumns is not { Count: > 0 } columns || random.Next(8) == 0)
            return new ColumnAdded(id, "new", board.ColumnOrder.PrepareInsert(board.ColumnOrder.Count, id));
        var column = columns[random.Next(columns.Count)].Id;
        if (board.Cards.IsEmpty || random.Next(3) == 0)
            return new CardAdded(id, column, "new", board.CardOrder.PrepareInsert(board.CardOrder.Count, id));
        var card = board.Cards.Keys.ElementAt(random.Next(board.Cards.Count));
        return random.Next(6) switch
        {
            0 => new ColumnRemoved(column),
            1 => new CardRemoved(card),
            2 => new CardRestored(card),
            _ => board.MoveCard(card, column, index: random.Next(4)),
        };
    }
}
