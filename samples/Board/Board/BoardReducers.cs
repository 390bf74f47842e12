using Scuttlegen;
using Scuttlegen.Crdt;

namespace Board;

/// <summary>
/// What each action does. Every peer runs these methods on the same updates in the same order. An action on a card that does not exist
/// does nothing: its author may have had no right to add it.
/// </summary>
public static class BoardReducers
{
    public const int MaxNameLength = 40;
    private const int MaxPeople = 500;

    /// <summary>Anybody can introduce themselves, under any number of keys. So this must have a limit.</summary>
    [Guard]
    public static bool HasRoom(BoardState state, Introduced action, ReplayContext context) =>
        action.Name.Length is > 0 and <= MaxNameLength && (state.People.Count < MaxPeople || state.People.ContainsKey(context.Source.Peer));

    [Reducer]
    public static BoardState Apply(BoardState state, Introduced action, ReplayContext context) =>
        state with { People = state.People.SetItem(context.Source.Peer, action.Name) };

    [Reducer]
    public static BoardState Apply(BoardState state, ColumnAdded action, ReplayContext context) => state with
    {
        Columns = state.Columns.SetItem(action.Column, new Column(action.Column, ReplicatedText.Empty.ReplaceAll(action.Title, context))),
        ColumnOrder = state.ColumnOrder.Apply(action.Place, context),
    };

    /// <summary>Also gives a title to a column that is shown only because it has cards (<see cref="BoardState.VisibleColumns"/>).</summary>
    [Reducer]
    public static BoardState Apply(BoardState state, ColumnTitleEdited action, ReplayContext context)
    {
        var column = state.ColumnOf(action.Column);
        return state.With(column with { Title = column.Title.Apply(action.Edit, context) });
    }

    [Reducer]
    public static BoardState Apply(BoardState state, ColumnMoved action, ReplayContext context) =>
        state with { ColumnOrder = state.ColumnOrder.Apply(action.Place, context) };

    [Reducer]
    public static BoardState Apply(BoardState state, ColumnRemoved action) =>
        state.Columns.TryGetValue(action.Column, out var column) ? state.With(column with { IsRemoved = true }) : state;

    [Reducer]
    public static BoardState Apply(BoardState state, ColumnRestored action) =>
        state.Columns.TryGetValue(action.Column, out var column) ? state.With(column with { IsRemoved = false }) : state;

    [Reducer]
    public static BoardState Apply(BoardState state, CardAdded action, ReplayContext context) => state with
    {
        Cards = state.Cards.SetItem(action.Card, new Card(
            action.Card, action.Column, ReplicatedText.Empty.ReplaceAll(action.Title, context),
            ReplicatedText.Empty, TextMarks.Empty, ORSet<PeerId>.Empty, ORSet<PeerId>.Empty, [])),
        CardOrder = state.CardOrder.Apply(action.Place, context),
    };

    [Reducer]
    public static BoardState Apply(BoardState state, CardMoved action, ReplayContext context)
    {
        // The place counts even without the card: later cards may have been put beside it.
        state = state with { CardOrder = state.CardOrder.Apply(action.Place, context) };
        return state.Cards.TryGetValue(action.Card, out var card) ? state.With(card with { Column = action.Column }) : state;
    }

    [Reducer]
    public static BoardState Apply(BoardState state, CardRemoved action, ReplayContext context) =>
        state.Cards.TryGetValue(action.Card, out var card) ? state.With(card with { RemovedBy = context.Source.Peer }) : state;

    [Reducer]
    public static BoardState Apply(BoardState state, CardRestored action) =>
        state.Cards.TryGetValue(action.Card, out var card) ? state.With(card with { RemovedBy = null }) : state;

    [Reducer]
    public static BoardState Apply(BoardState state, CardTitleEdited action, ReplayContext context) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with { Title = card.Title.Apply(action.Edit, context) })
            : state;

    [Reducer]
    public static BoardState Apply(BoardState state, DescriptionEdited action, ReplayContext context) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with
            {
                Description = card.Description.Apply(action.Edit, context),
                Marks = card.Marks.Apply(action.Marks, context),
            })
            : state;

    [Reducer]
    public static BoardState Apply(BoardState state, VoteGiven action, ReplayContext context) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with { Votes = card.Votes.Add(context.Source.Peer, context) })
            : state;

    /// <summary>People withdraw only votes of their own.</summary>
    [Guard]
    public static bool IsOwn(BoardState state, VoteWithdrawn action, ReplayContext context) => action.Vote.Element == context.Source.Peer;

    [Reducer]
    public static BoardState Apply(BoardState state, VoteWithdrawn action) =>
        state.Cards.TryGetValue(action.Card, out var card) ? state.With(card with { Votes = card.Votes.Remove(action.Vote) }) : state;

    [Reducer]
    public static BoardState Apply(BoardState state, Assigned action, ReplayContext context) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with { Assignees = card.Assignees.Add(action.Person, context) })
            : state;

    [Reducer]
    public static BoardState Apply(BoardState state, Unassigned action) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with { Assignees = card.Assignees.Remove(action.Person) })
            : state;

    [Reducer]
    public static BoardState Apply(BoardState state, PictureAdded action) =>
        state.Cards.TryGetValue(action.Card, out var card) && !card.Pictures.Any(other => other.File == action.Picture.File)
            ? state.With(card with { Pictures = card.Pictures.Add(action.Picture) })
            : state;

    [Reducer]
    public static BoardState Apply(BoardState state, PictureRemoved action) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with { Pictures = card.Pictures.RemoveAll(other => other.File == action.Picture.File) })
            : state;

#pragma warning disable SCUT4010 // The later rename counts, whatever its author had seen. Stored boards rely on that.
    [Reducer]
    public static BoardState Apply(BoardState state, ColumnRenamed action, ReplayContext context)
    {
        var column = state.ColumnOf(action.Column);
        return state.With(column with { Title = column.Title.ReplaceAll(action.Title, context) });
    }

    [Reducer]
    public static BoardState Apply(BoardState state, CardRenamed action, ReplayContext context) =>
        state.Cards.TryGetValue(action.Card, out var card)
            ? state.With(card with { Title = card.Title.ReplaceAll(action.Title, context) })
            : state;
#pragma warning restore SCUT4010

    private static BoardState With(this BoardState state, Card card) => state with { Cards = state.Cards.SetItem(card.Id, card) };

    private static BoardState With(this BoardState state, Column column) =>
        state with { Columns = state.Columns.SetItem(column.Id, column) };

    private static ReplicatedText ReplaceAll(this ReplicatedText text, string replacement, ReplayContext context) =>
        text.Replace(0, text.Length, replacement, context);
}
