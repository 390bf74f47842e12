using Scuttlegen;

namespace ReleaseProgram;

/// <summary>
/// Two peers sign nothing and are cut off from each other for a while. So there are late updates, and a guard whose verdict they change.
/// There is also an action of a newer version. The frozen logs have one more update, whose reducer throws.
/// </summary>
public static class PlainLog
{
    public static async Task WriteAsync(string path)
    {
        var (clock, network) = (new Clock(), new InMemoryNetwork());
        await using var transport = network.Connect();
        await using var ann = await BoardStore.OpenAsync(o => Options(o, clock).UseSqlite(path).UseTransport(transport));
        await using var ben = await BoardStore.OpenAsync(o => Options(o, clock).UseTransport(network.Connect()));
        ann.Dispatch(new CardAdded("Paint the fence", Priority.High));
        clock.Advance();
        await ann.DispatchAsync(new TagAdded("garden"));
        await MeetAsync(ann, ben, 2);

        // Apart, both take the last seat, and Ben removes a tag that Ann adds again.
        transport.Disconnect();
        clock.Advance();
        ann.Dispatch(new SeatTaken("Ann"));
        ann.Dispatch(new SeatTaken("Cleo"));
        ann.Dispatch(new TagAdded("garden"));
        ann.Dispatch(board => new CardFinished(board.Cards[0].Id));
        ann.Dispatch(board => new NotesEdited(board.Notes.PrepareInsert(0, "Buy white paint.")));
        clock.Advance();
        ben.Dispatch(new SeatTaken("Ben"));
        ben.Dispatch(board => new TagRemoved(board.Tags.Observe("garden")));
        ben.Dispatch(new VotesCast(3));
        ben.Dispatch(new VotesCast(-5));
        ben.Dispatch(board => new NotesEdited(board.Notes.PrepareInsert(0, "Two brushes! ")));
        ben.Dispatch(new DocumentChanged("Plan", "spring"));
        transport.Reconnect();
        await MeetAsync(ann, ben, 13);

        await using (var newer = await NewerBoardStore.OpenAsync(o => Options(o, clock).UseTransport(network.Connect())))
        {
            clock.Advance();
            await newer.DispatchAsync(new Sketched("A tree"));
            await MeetAsync(ann, ben, 14);
        }

        ann.Dispatch(new Selected("nothing of this is stored"));
        ann.Dispatch(new CardAdded("Last card"));
        await ann.FlushAsync();
        await MeetAsync(ann, ben, 15);
    }

    /// <summary>Waits until both hold so many updates, but for local ones, and the same state.</summary>
    public static async Task MeetAsync(BoardStore one, BoardStore other, int updates)
    {
        await Waiting.UntilAsync(
            () => Count(one) == updates && Count(other) == updates && one.ComputeStateHash() == other.ComputeStateHash(),
            () => $"{updates} updates and one state at both peers, which have {Count(one)} and {Count(other)}");

        static int Count(BoardStore store) => store.History.Count(static update => update.Action is not Selected);
    }

    private static StoreOptions Options(StoreOptions options, Clock clock) =>
        Log.Quick(Log.Unsigned(options with { TimeProvider = clock }));
}

/// <summary>What the board's next version could be: a kind that this one does not know.</summary>
[GossipAction("board.sketched")]
public sealed partial record Sketched(string What);

public sealed record NewerBoard(string Sketch)
{
    public static NewerBoard Initial { get; } = new("");
}

public static class NewerBoardReducers
{
    [Reducer]
    public static NewerBoard Sketch(NewerBoard state, Sketched action) => state with { Sketch = action.What };
}

[GossipStore(typeof(NewerBoard), Name = "board", OrdersByClock = false)]
public sealed partial class NewerBoardStore;
