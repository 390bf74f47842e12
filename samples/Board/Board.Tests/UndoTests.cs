using Scuttlegen;
using Scuttlegen.Ed25519;

namespace Board.Tests;

public sealed class UndoTests : IAsyncLifetime
{
    private readonly Ed25519Key _key = Ed25519Key.Create();
    private BoardStore _store = null!;
    private Guid _toDo, _done, _milk, _eggs;

    public async ValueTask InitializeAsync()
    {
        _store = await BoardStore.OpenAsync(o => o.UseEd25519(_key) with { Genesis = Genesis.Create(_key.Peer) });
        foreach (var title in (string[])["To do", "Done"]) _store.Dispatch(board => board.AddColumn(title));
        (_toDo, _done) = (_store.State.VisibleColumns[0].Id, _store.State.VisibleColumns[1].Id);
        foreach (var title in (string[])["milk", "bread", "eggs"]) _store.Dispatch(board => board.AddCard(_toDo, title));
        (_milk, _eggs) = (_store.State.CardsIn(_toDo)[0].Id, _store.State.CardsIn(_toDo)[2].Id);
    }

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        _key.Dispose();
    }

    [Fact]
    public void Each_change_is_undone_and_redone()
    {
        Func<BoardState, IGossipAction>[] changes =
        [
            board => board.AddColumn("Later"),
            board => board.MoveColumn(_done, 0),
            board => new ColumnTitleEdited(_done, board.Columns[_done].Title.PrepareReplace(0, 1, "G")),
            board => new ColumnRemoved(board.VisibleColumns[^1].Id),
            board => board.MoveCard(_eggs, _done, 0),
            board => board.MoveCard(_milk, _toDo, 1),
            board => board.MoveCard(_milk, _done, 1),
            board => board.AddCard(_done, "cheese"),
            board => new CardTitleEdited(_milk, board.Cards[_milk].Title.PrepareInsert(0, "oat ")),
            board => new DescriptionEdited(_milk, board.Cards[_milk].Description.PrepareInsert(0, "2 litres")),
            _ => new VoteGiven(_milk),
            board => new VoteWithdrawn(_milk, board.Cards[_milk].Votes.Observe(_key.Peer)),
            _ => new Assigned(_milk, _key.Peer),
            board => new Unassigned(_milk, board.Cards[_milk].Assignees.Observe(_key.Peer)),
            _ => new PictureAdded(_milk, new CardPicture(default, "cow.jpg")),
            board => new PictureRemoved(_milk, board.Cards[_milk].Pictures[0]),
            _ => new CardRemoved(_milk),
            _ => new CardRestored(_milk),
        ];
        var undo = BoardUndo.Create(_store);
        List<string> boards = [Describe()];
        foreach (var change in changes)
        {
            undo.Dispatch(change);
            boards.Add(Describe());
        }

        // Twice, because the second undo inverts what redo has dispatched.
        for (var round = 0; round < 2; round++)
        {
            foreach (var board in Enumerable.Reverse(boards).Skip(1)) Assert.Equal((null, board), (undo.Undo(), Describe()));
            foreach (var board in boards.Skip(1)) Assert.Equal((null, board), (undo.Redo(), Describe()));
        }
    }

    [Fact]
    public void A_card_that_was_moved_again_is_not_moved_back()
    {
        var undo = BoardUndo.Create(_store);
        _store.Dispatch(board => board.AddColumn("Later"));
        undo.Dispatch(board => board.MoveCard(_eggs, _done, 0));
        _store.Dispatch(board => board.MoveCard(_eggs, board.VisibleColumns[^1].Id, 0));
        var before = Describe();
        undo.Undo();
        Assert.Equal(before, Describe());
    }

    private string Describe() => string.Join('\n', _store.State.VisibleColumns.SelectMany(column => _store.State.CardsIn(column.Id)
        .Select(card => $"{card.Title} {card.Description} {card.Votes.Count} {card.Assignees.Count} {card.Pictures.Count}")
        .Prepend($"{column.Title}:")));
}
