using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Undo;

/// <summary>Undo among connected peers: late updates, rejections, cuts and forks.</summary>
public sealed class UndoTogetherTests
{
    private const byte Ann = 2;

    private readonly Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task A_rejected_withdrawal_is_not_paid_back(bool hasAuthority, bool isCut)
    {
        await using var server = await OpenAsync(Room.Server, hasAuthority);
        await using var ann = await OpenAsync(Ann, hasAuthority);
        var undo = ann.NewStack();
        server.Dispatch([new Paid(10)]);
        await Eventually.Holds(() => ann.State.Balance == 10);

        // The server's withdrawal comes first in both kinds of order.
        _room[Ann].Disconnect();
        server.Dispatch([new Paid(-8)]);
        undo.Type(0, 0, "note");
        undo.Dispatch(new Paid(-7));
        _room[Ann].Reconnect();
        await Eventually.Holds(() => ann.State.Balance == 2);
        if (isCut)
        {
            await Eventually.Holds(() => ann.Sync.Status.Rejected.Length == 1 && server.State.Shown == "note");
            await ann.Sync.Status.Rejected[0].DismissAsync(Cancel);
            await server.CutAsync(Room.Everything, Cancel);
            await Eventually.Holds(() => ann.History.Count == 0);
        }

        Assert.Null(undo.Undo());
        Assert.Equal((2, "", false), (ann.State.Balance, ann.State.Shown, undo.CanUndo));
        Assert.Null(undo.Redo());
        await Eventually.Holds(() => ann.History.LastStamp == server.History.LastStamp);
        Assert.Equal((2, "note"), (server.State.Balance, server.State.Shown));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_undo_and_redo_of_a_pending_update_count_only_if_that_is_accepted(bool isAccepted)
    {
        await using var server = await OpenAsync(Room.Server, hasAuthority: true);
        await using var ann = await OpenAsync(Ann, hasAuthority: true);
        var undo = ann.NewStack();
        server.Dispatch([new Paid(10)]);
        await Eventually.Holds(() => ann.State.Balance == 10);

        _room[Ann].Disconnect();
        await server.DispatchAsync([new Paid(isAccepted ? -1 : -8)], Cancel);
        undo.Dispatch(new Paid(-7));
        Assert.All([undo.Undo(), undo.Redo(), undo.Undo()], Assert.Null);
        Assert.Equal(10, ann.State.Balance);
        _room[Ann].Reconnect();
        await ann.StoreSync.WhenUpToDateAsync(Cancel);

        Assert.Equal((isAccepted ? 9 : 2, false, isAccepted), (ann.State.Balance, undo.CanUndo, undo.CanRedo));
        Assert.Equal(isAccepted ? 0 : 4, ann.Sync.Status.Rejected.Length);
    }

    [Theory]
    [InlineData(100, "note", 100)]
    [InlineData(10, "", 10)]
    public async Task An_action_whose_prediction_is_refused_becomes_a_step_if_it_is_accepted(int funds, string text, int balance)
    {
        await using var server = await OpenAsync(Room.Server, hasAuthority: true);
        await using var ann = await OpenAsync(Ann, hasAuthority: true);
        var undo = ann.NewStack();
        _room[Ann].Disconnect();
        await server.StoreSync.WhenConfirmedAsync(server.Dispatch([new Paid(funds)]), Cancel);
        undo.Type(0, 0, "note");
        undo.Dispatch([new Painted("red"), new Paid(-50)]);
        _room[Ann].Reconnect();
        await ann.StoreSync.WhenUpToDateAsync(Cancel);

        Assert.Null(undo.Undo());
        Assert.Equal((text, balance, "white"), (ann.State.Shown, ann.State.Balance, ann.State.Colour));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Steps_come_back_if_their_undo_or_redo_is_rejected(int steps)
    {
        await using var server = await OpenAsync(Room.Server, hasAuthority: true);
        await using var ann = await OpenAsync(Ann, hasAuthority: true);
        var undo = ann.NewStack();
        undo.Type(0, 0, "The report.");
        undo.Type(11, 0, " Oops");
        undo.Type(4, 9, "");

        await RejectAsync(undo.Undo);
        Assert.Equal(("The ops", true, false), (ann.State.Shown, undo.CanUndo, undo.CanRedo));
        Assert.Equal(["The report. Oops", "The report.", ""], Thrice(undo.Undo));

        await RejectAsync(undo.Redo);
        Assert.Equal(["The report.", "The report. Oops", "The ops"], Thrice(undo.Redo));

        string[] Thrice(Func<UnappliedCause?> reverse) => [.. Enumerable.Range(0, 3).Select(_ => reverse()?.Message ?? ann.State.Shown)];

        async Task RejectAsync(Func<UnappliedCause?> reverse)
        {
            await ann.StoreSync.WhenUpToDateAsync(Cancel);
            _room[Ann].Disconnect();
            await server.DispatchAsync([new Locked(true)], Cancel);
            for (var i = 0; i < steps; i++) Assert.Null(reverse());
            var unlocked = ann.Dispatch([new Locked(false)]);
            _room[Ann].Reconnect();
            await ann.StoreSync.WhenConfirmedAsync(unlocked, Cancel);
        }
    }

    [Fact]
    public async Task A_withdrawal_that_a_late_update_refuses_is_dropped_before_the_sync_status_knows_it()
    {
        await using var bob = await OpenAsync(Room.Server, hasAuthority: false);
        await using var ann = await OpenAsync(Ann, hasAuthority: false);
        var undo = ann.NewStack();
        var undone = new TaskCompletionSource<UnappliedCause?>(TaskCreationOptions.RunContinuationsAsynchronously);
        bob.Dispatch([new Paid(10)]);
        await Eventually.Holds(() => ann.State.Balance == 10);
        _room[Ann].Disconnect();
        bob.Dispatch([new Paid(-8)]);
        ann.Dispatch([new Painted("red")]);
        undo.Dispatch(new Paid(-7));

        using var subscription = ann.Subscribe(_ => undone.TrySetResult(undo.Undo()), Delivery.Immediate);
        _room[Ann].Reconnect();
        Assert.Null(await undone.Task.WaitAsync(Cancel));
        Assert.Equal(2, ann.State.Balance);
    }

    [Fact]
    public async Task An_offline_undo_in_a_closed_record_is_rejected_and_its_redo_is_dropped()
    {
        await using var server = await OpenAsync(Room.Server, hasAuthority: true);
        await using var ann = await OpenAsync(Ann, hasAuthority: true);
        var (undo, canRedo) = (ann.NewStack(), false);
        using var subscription = await Task.Run(() => undo.Subscribe(() => Volatile.Write(ref canRedo, undo.CanRedo)));
        undo.Type(0, 0, "final");
        await Room.ConfirmedAsync(1, server, ann);

        _room[Ann].Disconnect();
        server.Dispatch([new Locked(true)]);
        Assert.Null(undo.Undo());
        await Eventually.Holds(() => Volatile.Read(ref canRedo));
        _room[Ann].Reconnect();
        await Room.ConfirmedAsync(3, server, ann);

        await Eventually.Holds(() => !Volatile.Read(ref canRedo));
        Assert.Single(ann.Sync.Status.Rejected);
        Assert.Null(undo.Redo());
        Assert.Equal(("final", "final", 3), (server.State.Shown, ann.State.Shown, ann.History.Count));
    }

    [Fact]
    public async Task Steps_are_dropped_when_the_source_changes()
    {
        await using var server = await OpenAsync(Room.Server, hasAuthority: false);
        await using var ann = await OpenAsync(Ann, hasAuthority: false);
        var (undo, source) = (ann.NewStack(), ann.Source);
        var copy = new InMemoryFeedStorage(source.Peer);
        await copy.OpenAsync(ann.StoreId, Cancel);
        await copy.RecordAsync(source, [], Cancel);
        await copy.DisposeAsync();
        await using var clone = await DeskStore.OpenAsync(_room.Join(Ann, copy, isAuthority: false, isOffline: true), Cancel);
        undo.Type(0, 0, "Ann");
        clone.NewStack().Type(0, 0, "clone");
        await Eventually.Holds(() => server.State.Shown == "Ann");
        _room[Ann].Reconnect();
        await Eventually.Holds(() => ann.Source != source && ann.State.Shown.Length == "Annclone".Length);

        Assert.False(undo.CanUndo);
        Assert.Null(undo.Undo());
        Assert.Equal("Annclone".Length, ann.State.Shown.Length);
    }

    private async Task<Store<Desk>> OpenAsync(byte number, bool hasAuthority) => hasAuthority
        ? await ConfirmedDeskStore.OpenAsync(_room.Join(number), Cancel)
        : await DeskStore.OpenAsync(_room.Join(number, isAuthority: false), Cancel);
}
