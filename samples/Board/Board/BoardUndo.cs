using Scuttlegen.Undo;

namespace Board;

/// <summary>What reverses each action. The stack asks at the time of the undo, so what others have done since is kept.</summary>
public static class BoardUndo
{
    public static UndoStack<BoardState> Create(BoardStore store) => new UndoStack<BoardState>(store)
        .For<ColumnAdded>((a, _) => new ColumnRemoved(a.Column))
        .For<ColumnRemoved>((a, _) => new ColumnRestored(a.Column))
        .For<ColumnRestored>((a, _) => new ColumnRemoved(a.Column))
        .For<ColumnMoved>((a, step) => step.Invert(s => s.ColumnOrder, a.Place) is { } place ? new ColumnMoved(place) : null)
        .For<ColumnTitleEdited>((a, step) => step.Invert(s => s.Columns[a.Column].Title, a.Edit) is { } e ? a with { Edit = e } : null)
        .For<CardAdded>((a, _) => new CardRemoved(a.Card))
        .For<CardRemoved>((a, _) => new CardRestored(a.Card))
        .For<CardRestored>((a, _) => new CardRemoved(a.Card))
        .For<CardMoved>(MoveBack)
        .For<CardTitleEdited>((a, step) => step.Invert(s => s.Cards[a.Card].Title, a.Edit) is { } e ? a with { Edit = e } : null)
        .For<DescriptionEdited>((a, step) =>
            step.Invert(s => s.Cards[a.Card].Description, s => s.Cards[a.Card].Marks, a.Edit, a.Marks) is var (edit, marks)
                ? new DescriptionEdited(a.Card, edit, marks)
                : null)
        .For<VoteGiven>((a, step) =>
            step.Invert(s => s.Cards[a.Card].Votes, step.Stamp.Source.Peer) is { } vote ? new VoteWithdrawn(a.Card, vote) : null)
        .For<VoteWithdrawn>((a, _) => new VoteGiven(a.Card))
        .For<Assigned>((a, step) =>
            step.Invert(s => s.Cards[a.Card].Assignees, a.Person) is { } person ? new Unassigned(a.Card, person) : null)
        .For<Unassigned>((a, _) => new Assigned(a.Card, a.Person.Element))
        .For<PictureAdded>((a, step) =>
            step.Before.Cards[a.Card].Pictures.Any(other => other.File == a.Picture.File) ? null : new PictureRemoved(a.Card, a.Picture))
        .For<PictureRemoved>((a, _) => new PictureAdded(a.Card, a.Picture));

    /// <summary>A card stays where it is if somebody has moved it since.</summary>
    private static CardMoved? MoveBack(CardMoved moved, UndoStep<BoardState> step)
    {
        if (step.Now.Cards.GetValueOrDefault(moved.Card)?.Column != moved.Column) return null;

        // A card can change its column, and keep its place in the list of all cards.
        var place = moved.Place.IsEmpty ? moved.Place : step.Invert(s => s.CardOrder, moved.Place);
        return place is null ? null : new CardMoved(moved.Card, step.Before.Cards[moved.Card].Column, place);
    }
}
