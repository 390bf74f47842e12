using Scuttlegen;
using Scuttlegen.Testing;

namespace Board.Tests;

/// <summary>
/// What becomes of changes that people make at the same time: each of them starts from the same board, and then both changes are applied.
/// </summary>
public sealed class BoardTests
{
    private static readonly PeerId Alice = PeerId.NewRandom();
    private static readonly PeerId Bob = PeerId.NewRandom();

    private readonly BoardState _board = BoardState.Initial;
    private readonly Guid _toDo;
    private readonly Guid _done;
    private readonly Card _milk;
    private ulong _time;

    public BoardTests()
    {
        _board = BoardReducers.Apply(_board, _board.AddColumn("To do"), By(Alice));
        _board = BoardReducers.Apply(_board, _board.AddColumn("Done"), By(Alice));
        (_toDo, _done) = (_board.VisibleColumns[0].Id, _board.VisibleColumns[1].Id);
        foreach (var title in (string[])["milk", "bread", "eggs"])
            _board = BoardReducers.Apply(_board, _board.AddCard(_toDo, title), By(Alice));

        _milk = _board.CardsIn(_toDo)[0];
    }

    [Theory]
    [InlineData(0, "milk bread eggs")]
    [InlineData(1, "bread milk eggs")]
    [InlineData(2, "bread eggs milk")]
    [InlineData(int.MaxValue, "bread eggs milk")]
    public void A_card_is_moved_to_an_index_of_its_column(int index, string expected)
    {
        var board = BoardReducers.Apply(_board, _board.MoveCard(_milk.Id, _toDo, index), By(Alice));
        Assert.Equal(expected, Titles(board, _toDo));
    }

    [Fact]
    public void A_card_that_two_people_move_is_where_the_later_move_put_it()
    {
        var board = BoardReducers.Apply(_board, _board.MoveCard(_milk.Id, _done, 0), By(Alice));
        board = BoardReducers.Apply(board, _board.MoveCard(_milk.Id, _toDo, 1), By(Bob));
        Assert.Equal("bread milk eggs", Titles(board, _toDo));
        Assert.Equal("", Titles(board, _done));
    }

    [Fact]
    public void A_description_holds_what_both_people_typed()
    {
        var board = BoardReducers.Apply(_board, new DescriptionEdited(_milk.Id, _milk.Description.PrepareInsert(0, "2 litres")), By(Alice));
        var description = board.Cards[_milk.Id].Description;
        var byAlice = new DescriptionEdited(_milk.Id, Assert.Single(description.PrepareEditsTo("2 litres, cold")));
        var byBob = new DescriptionEdited(_milk.Id, Assert.Single(description.PrepareEditsTo("3 litres")));
        board = BoardReducers.Apply(BoardReducers.Apply(board, byAlice, By(Alice)), byBob, By(Bob));
        Assert.Equal("3 litres, cold", board.Cards[_milk.Id].Description.ToString());
    }

    [Fact]
    public void Renames_in_stored_boards_replace_the_whole_title()
    {
        var board = BoardReducers.Apply(_board, new CardRenamed(_milk.Id, "cream"), By(Alice));
        board = BoardReducers.Apply(board, new CardRenamed(_milk.Id, "butter"), By(Bob));
        board = BoardReducers.Apply(board, new ColumnRenamed(_toDo, "Buy"), By(Bob));
        Assert.Equal("butter bread eggs", Titles(board, _toDo));
        Assert.Equal("Buy", board.ColumnOf(_toDo).Caption());
    }

    [Fact]
    public void A_removed_column_comes_back_with_a_card_that_was_added_meanwhile()
    {
        var removed = BoardReducers.Apply(_board, new ColumnRemoved(_done));
        Assert.Equal(["To do"], removed.VisibleColumns.Select(column => column.Caption()));
        var board = BoardReducers.Apply(removed, _board.AddCard(_done, "cheese"), By(Bob));
        Assert.Equal(["To do", "Done"], board.VisibleColumns.Select(column => column.Caption()));
    }

    [Fact]
    public void A_restored_card_has_its_place_and_what_was_typed_meanwhile()
    {
        var board = BoardReducers.Apply(_board, new CardRemoved(_milk.Id), By(Alice));
        board = BoardReducers.Apply(board, new DescriptionEdited(_milk.Id, _milk.Description.PrepareInsert(0, "2 litres")), By(Bob));
        Assert.Equal("bread eggs", Titles(board, _toDo));

        board = BoardReducers.Apply(board, new CardRestored(_milk.Id));
        Assert.Equal("milk bread eggs", Titles(board, _toDo));
        Assert.Equal("2 litres", board.Cards[_milk.Id].Description.ToString());
    }

    [Fact]
    public void A_card_is_shown_even_if_its_neighbour_does_not_count()
    {
        // Bob had lost the right to write, but alice had not heard of that when she put her card behind his.
        var seenByAlice = BoardReducers.Apply(_board, _board.AddCard(_toDo, "bob's"), By(Bob));
        var board = BoardReducers.Apply(_board, seenByAlice.AddCard(_toDo, "alice's"), By(Alice));
        Assert.Equal("milk bread eggs alice's", Titles(board, _toDo));
    }

    [Fact]
    public void A_card_is_shown_even_if_its_column_does_not_count()
    {
        // Bob had lost the right to write, but alice had not heard of that when she put a card into his column.
        var seenByAlice = BoardReducers.Apply(_board, _board.AddColumn("Bob's"), By(Bob));
        var column = seenByAlice.VisibleColumns[^1].Id;
        var board = BoardReducers.Apply(_board, seenByAlice.AddCard(column, "alice's"), By(Alice));
        Assert.Equal(["To do", "Done", "Untitled"], board.VisibleColumns.Select(shown => shown.Caption()));
        Assert.Equal("alice's", Titles(board, column));

        var title = board.ColumnOf(column).Title.PrepareInsert(0, "Alice's");
        board = BoardReducers.Apply(board, new ColumnTitleEdited(column, title), By(Alice));
        Assert.Equal(["To do", "Done", "Alice's"], board.VisibleColumns.Select(shown => shown.Caption()));
    }

    [Fact]
    public void Each_person_has_one_vote_and_withdraws_no_other()
    {
        var board = BoardReducers.Apply(_board, new VoteGiven(_milk.Id), By(Alice));
        board = BoardReducers.Apply(board, new VoteGiven(_milk.Id), By(Alice));
        board = BoardReducers.Apply(board, new VoteGiven(_milk.Id), By(Bob));
        Assert.Equal(2, board.Cards[_milk.Id].Votes.Count);

        var withdrawal = new VoteWithdrawn(_milk.Id, board.Cards[_milk.Id].Votes.Observe(Alice));
        Assert.False(BoardReducers.IsOwn(board, withdrawal, By(Bob)));
        Assert.True(BoardReducers.IsOwn(board, withdrawal, By(Alice)));
        Assert.Equal([Bob], BoardReducers.Apply(board, withdrawal).Cards[_milk.Id].Votes);
    }

    private static string Titles(BoardState board, Guid column) => string.Join(' ', board.CardsIn(column).Select(card => card.Caption()));

    /// <summary>The context of the next update, which this person writes.</summary>
    private ReplayContext By(PeerId author) =>
        ReplayContextFactory.Create(new TestUpdate { Source = new Source(author, 1), LogicalTime = ++_time, Sequence = _time });
}
