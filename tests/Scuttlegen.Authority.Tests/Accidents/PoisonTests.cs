using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

public sealed class PoisonTests
{
    private readonly Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("cycle", "recurses")]
    [InlineData("group", "recurses")]
    [InlineData("length", "memory")]
    public async Task An_update_that_exhausts_everybody_is_not_predicted_and_is_rejected(string accident, string detail)
    {
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server, isOffline: true), Cancel);
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);
        await using var bob = await DriveStore.OpenAsync(_room.Join(3, isOffline: true), Cancel);
        ann.Dispatch(new Moved("x", "y"));
        var poison = accident switch
        {
            "cycle" => bob.Dispatch(new Moved("y", "x")),
            "group" => bob.Dispatch([new Created(), new Moved("y", "x")]),
            _ => bob.Dispatch(new Underlined(int.MaxValue)),
        };
        var next = bob.Dispatch(new Moved("z", "x"));

        _room[3].Reconnect();
        await Eventually.Holds(() => ann.State.Last == "y/x/z" && bob.State.Last == "y/x/z");
        Assert.Equal(poison, Assert.Single(ann.History.Unapplied()).Update.Stamp);
        Assert.Throws<ActionRefusedException>(() => ann.Dispatch(new Moved("y", "z")));

        _room[Room.Server].Reconnect();
        Assert.Contains(detail, (await bob.Sync.WhenConfirmedAsync(poison, Cancel))!.Message, StringComparison.Ordinal);
        Assert.Null(await bob.Sync.WhenConfirmedAsync(next, Cancel));
        Assert.Equal((poison, null, null), (server.Health.PoisonUpdate!.Stamp, server.Health.Halt, bob.Health.Halt));
    }

    [Fact]
    public async Task An_update_that_exhausts_a_verifier_is_rejected()
    {
        await using var server = await Machine.OpenAsync(_room.Join(Room.Server), RunOutOfStack);
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);

        Assert.NotNull(await ann.Sync.WhenConfirmedAsync(ann.Dispatch(new Strained(InVerifier: true)), Cancel));
        Assert.Null(await ann.Sync.WhenConfirmedAsync(ann.Dispatch(new Created()), Cancel));
    }

    [Fact]
    public async Task No_update_is_blamed_for_a_machine_that_is_short_of_memory()
    {
        var (isShort, clock) = (true, new RunningClock());
        await using var server = await Machine.OpenAsync(options => _room.Join(Room.Server)(options) with { TimeProvider = clock }, () =>
        {
            if (!Volatile.Read(ref isShort)) return;
            GC.Collect();
            throw new InsufficientMemoryException();
        });
        server.Driver.Access.Read(static replica => replica.Authority!.Confirmer.Judge.HasMemory = static () => false);
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);

        var stamp = ann.Dispatch(new Strained());
        await Eventually.Holds(() => ann.Sync.Status is { Phase: SyncPhase.Stalled, Cause: SyncCause.ServerFailure });
        Assert.Contains($"{stamp:S}", server.Health.AuthorityPause!.Reason, StringComparison.Ordinal);

        Volatile.Write(ref isShort, false);
        clock.Jump(TimeSpan.FromSeconds(5));
        Assert.Null(await ann.Sync.WhenConfirmedAsync(stamp, Cancel));
        Assert.Null(server.Health.AuthorityPause);
    }

    [Fact]
    public async Task An_authority_that_was_short_of_memory_for_a_confirmed_update_goes_on()
    {
        var storage = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using (var first = await DriveStore.OpenAsync(_room.Join(Room.Server, storage), Cancel))
            await first.Sync.WhenConfirmedAsync(first.Dispatch(new Strained()), Cancel);
        var calls = 0;
        await using var server = await Machine.OpenAsync(
            options => _room.Join(Room.Server, storage)(options) with { TimeProvider = new RunningClock { Speed = 100 } },
            () => _ = ++calls > 2 ? calls : throw new InsufficientMemoryException());

        await Eventually.Holds(() => server.ConfirmedState.Last == "strained");
        Assert.Null(await server.Sync.WhenConfirmedAsync(server.Dispatch(new Created()), Cancel));
        Assert.Equal(3, calls);
        Assert.Null(server.Driver.Access.Read(static replica => replica.Authority!.Confirmer.Probation));
    }

    [Fact]
    public async Task A_device_that_a_confirmed_update_exhausts_goes_on_from_a_later_snapshot()
    {
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await using var phone = await Machine.OpenAsync(_room.Join(2, isOffline: true), RunOutOfStack);
        var own = phone.Dispatch(new Moved("x", "y"));
        var heavy = await server.DispatchAsync(new Strained(), Cancel);
        _room[2].Reconnect();
        await Eventually.Holds(() => phone.Sync.Status.Cause == SyncCause.Halted && server.ConfirmedState.Last == "y/x");
        Assert.Equal(heavy, phone.Health.Halt!.Stamp);
        await Eventually.Holds(() =>
            server.Driver.Access.Read(static replica => replica.Members.All.Any(static member => member.IsHalted)));

        await server.CutAsync(Room.Everything, Cancel);

        await phone.Sync.WhenUpToDateAsync(Cancel);
        Assert.Equal((null, "y/x"), (phone.Health.Halt, phone.ConfirmedState.Last));
        Assert.Null(await phone.Sync.WhenConfirmedAsync(own, Cancel));
        Assert.Null(await phone.Sync.WhenConfirmedAsync(phone.Dispatch(new Created()), Cancel));
    }

    [Theory]
    [InlineData(1, "y/x")]
    [InlineData(2, "")]
    public async Task A_device_that_died_twice_while_opening_does_not_predict_its_stored_updates(int crashes, string predicted)
    {
        var storage = new InMemoryFeedStorage(Room.Peer(2));
        StoreId id;
        await using (var first = await DriveStore.OpenAsync(_room.Join(2, storage), Cancel))
        {
            first.Dispatch(new Moved("x", "y"));
            id = first.Driver.StoreId;
        }

        await storage.OpenAsync(id, Cancel);
        for (var i = 0; i < crashes; i++) await storage.BeginReplayAsync(Cancel);
        await storage.DisposeAsync();

        await using var ann = await DriveStore.OpenAsync(_room.Join(2, storage), Cancel);
        Assert.Equal((predicted, 1), (ann.State.Last, ann.Sync.Status.PendingCount));
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await Eventually.Holds(() => ann.ConfirmedState.Last == "y/x");
    }

    [Fact]
    public async Task A_suspect_is_judged_while_no_other_room_judges()
    {
        var clock = new Microsoft.Extensions.Time.Testing.FakeTimeProvider();
        var gate = ProbationGate.Of(clock);
        var one = await gate.EnterAsync(isAlone: false);
        (await gate.EnterAsync(isAlone: false)).Dispose();
        var (suspect, later) = (gate.EnterAsync(isAlone: true), gate.EnterAsync(isAlone: false));
        Assert.False(suspect.IsCompleted);

        one.Dispose();
        await suspect;
        Assert.False(later.IsCompleted);

        clock.Advance(TimeSpan.FromSeconds(10));
        await later;
    }

    [Fact]
    public async Task Half_an_emoji_in_the_state_survives_a_cut()
    {
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        server.Dispatch(new Previewed("Well done\U0001F600"));
        Assert.NotNull(await server.CutAsync(Room.Everything with { Remember = TimeSpan.Zero }, Cancel));

        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);
        await ann.Sync.WhenUpToDateAsync(Cancel);
        Assert.True(ann.State.Last == "Well done\ud83d" && ann.State.Parents.ContainsKey(ann.State.Last));
    }

    [Fact]
    public async Task The_health_names_a_state_that_has_no_snapshot()
    {
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        server.Dispatch(new Nulled());
        var failure = await Assert.ThrowsAnyAsync<Exception>(async () => await server.CutAsync(Room.Everything, Cancel));
        Assert.Equal(failure.Message, server.Health.CutFailure);

        server.Dispatch(new Created());
        await server.CutAsync(Room.Everything, Cancel);
        Assert.Null(server.Health.CutFailure);
    }

    private static void RunOutOfStack() => throw new InsufficientExecutionStackException();
}
