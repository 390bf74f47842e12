using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

public static class BoardReducers
{
    [Reducer]
    public static ImmutableList<Card> Add(ImmutableList<Card> cards, CardAdded action, ReplayContext context) =>
        cards.Add(new Card(context.NewGuid(), action.Title, action.Priority, context.Timestamp));

    /// <summary>Reduces the whole state: a slice and a member beside it.</summary>
    [Reducer]
    public static Board Finish(Board state, CardFinished action)
    {
        var index = state.Cards.FindIndex(card => card.Id == action.Card);
        if (index < 0 || state.Cards[index].IsFinished) return state;
        return state with
        {
            Cards = state.Cards.SetItem(index, state.Cards[index] with { IsFinished = true }),
            Finished = checked(state.Finished + 1),
        };
    }

    [Reducer]
    public static ORSet<string> Tag(ORSet<string> tags, TagAdded action, ReplayContext context) => tags.Add(action.Tag, Dot.From(context));

    [Reducer]
    public static ORSet<string> Untag(ORSet<string> tags, TagRemoved action) => tags.Remove(action.Removal);

#pragma warning disable SCUT4020 // The frozen logs of this store keep no places.
    [Reducer]
    public static ReplicatedText Edit(ReplicatedText notes, NotesEdited action, ReplayContext context) =>
        notes.Apply(action.Edit, Dot.From(context));
#pragma warning restore SCUT4020

    [Reducer(Commutes = true)]
    public static PNCounter Vote(PNCounter votes, VotesCast action, ReplayContext context) => votes.Add(context.Source, action.Votes);

    [Reducer]
    public static ImmutableList<Seat> Take(ImmutableList<Seat> seats, SeatTaken action) => seats.Add(new Seat(action.Name, action.By));

    [Reducer]
    public static Document Change(Document document, DocumentChanged action, ReplayContext context) => document.With(
        title: document.Title.Set(action.Title, context.Stamp),
        keywords: document.Keywords.Add(action.Keyword, Dot.From(context)),
        changes: document.Changes.Increment(context.Source));

    [Reducer]
    public static ImmutableList<Seat> Fail(ImmutableList<Seat> seats, Failed action) => throw new InvalidOperationException(action.Reason);

    [Reducer]
    public static Selection? Select(Selection? selection, Selected action) => new(action.Card);
}

public static class BoardRules
{
    /// <summary>There are two seats, and each name takes one. A late update may change the verdict.</summary>
    [Guard]
    public static bool IsFree(ImmutableList<Seat> seats, SeatTaken action) =>
        seats.Count < 2 && !seats.Exists(seat => seat.Name == action.Name);

    [Signer]
    public static SeatTaken Sign(SeatTaken action, SignerContext context) => action with { By = context.Source.Peer };

    [Verifier]
    public static bool IsOwn(SeatTaken action, Update update) => action.By == update.Source.Peer;

    /// <summary>Each source votes at most three times.</summary>
    [Verifier]
    public static bool IsWithinQuota(VotesCast action, Update update, FeedPrefix prefix) =>
        action.Votes != 0 && prefix.Count(earlier => earlier is { IsVoid: false, Update.Action: VotesCast }) < 3;

    [Admission]
    public static bool HasText(NotesEdited action, Update update, History<Board> history) => action.Edit.Text.Length < 10_000;
}
