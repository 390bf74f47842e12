using System.Collections.Concurrent;
using Scuttlegen.Generators.Tests.Fixtures;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Replay;

/// <summary>Several actions that are dispatched as one update take effect together or not at all.</summary>
public sealed class GroupTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task They_are_one_update_and_each_sees_what_the_ones_before_it_did()
    {
        await using var store = await BankStore.OpenAsync(cancellationToken: Cancel);
        var stamp = store.Dispatch(new Deposited("Ann", 10), new Withdrawn("Ann", 7), new Deposited("Bob", 7));
        Assert.Equal((3, 7), (store.State["Ann"], store.State["Bob"]));
        var update = Assert.Single(store.History);
        Assert.Equal((stamp, 1UL, ActionGroup.Kind), (update.Stamp, update.Sequence, update.Kind));
        var group = Assert.IsType<ActionGroup>(update.Action);
        Assert.Equal([new Deposited("Ann", 10), new Withdrawn("Ann", 7), new Deposited("Bob", 7)], group);
        Assert.Equal(
            "[Deposited { Account = Ann, Amount = 10 }, Withdrawn { Account = Ann, Amount = 7 }, Deposited { Account = Bob, Amount = 7 }]",
            group.ToString());
        Assert.Equal(["Deposited", "Withdrawn", "Deposited"], update.GetParts().Select(part => part.Kind));
        Assert.All(update.GetParts(), part => Assert.Equal((stamp, 1UL), (part.Stamp, part.Sequence)));

        // The same actions can be dispatched again.
        store.Dispatch(group);
        Assert.Equal((6, 14), (store.State["Ann"], store.State["Bob"]));
    }

    [Fact]
    public async Task A_guard_that_refuses_one_undoes_all()
    {
        await using var store = await BankStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new Deposited("Ann", 10));
        Assert.False(store.CanDispatch([new Deposited("Bob", 20), new Withdrawn("Ann", 20)], out var obstacle));
        store.DispatchUnchecked(new Deposited("Bob", 20), new Withdrawn("Ann", 20));
        Assert.Equal((10, 0), (store.State["Ann"], store.State["Bob"]));
        var (update, cause) = Assert.Single(store.History.Unapplied());
        Assert.Equal(2UL, update.Sequence);
        Assert.Equal(new UnappliedCause(UnappliedReason.Guard, "Withdrawn", "BankRules.IsCovered"), cause);
        Assert.Equal(cause, obstacle);
        Assert.True(store.CanDispatch([new Deposited("Ann", 10), new Withdrawn("Ann", 20)], out obstacle));
        Assert.Null(obstacle);
    }

    [Fact]
    public async Task A_reducer_that_throws_after_a_late_update_undoes_all()
    {
        var network = new InMemoryNetwork();
        var link = network.Connect();
        link.Disconnect();
        await using var late = await BankStore.OpenAsync(o => o.AllowUnsigned().UseTransport(link), Cancel);
        await using var store = await BankStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        var told = new ConcurrentQueue<ReducerThrew>();
        using var subscription = store.SubscribeToEvents(happened =>
        {
            if (happened is ReducerThrew threw) told.Enqueue(threw);
        });
        late.Dispatch(new Deposited("Bob", int.MaxValue));
        store.Dispatch(new Deposited("Ann", 1));
        var stamp = store.Dispatch(new Deposited("Ann", 10), new Deposited("Bob", 1), new Deposited("Cat", 5));
        link.Reconnect();
        await Eventually.Holds(() => store.State["Bob"] == int.MaxValue);
        Assert.Equal((1, 0), (store.State["Ann"], store.State["Cat"]));
        Assert.Equal(
            (UnappliedReason.Exception, "Deposited"),
            Assert.Single(store.History.Unapplied()) is var (_, cause) ? (cause.Reason, cause.Kind) : default);
        await Eventually.Holds(() => !told.IsEmpty);
        Assert.Equal((stamp, "Deposited"), Assert.Single(told) is var threw ? (threw.Stamp, threw.Kind) : default);
    }

    /// <summary>
    /// Two peers spend the same money while they are apart. Afterwards one transfer has happened, and the other one not at all.
    /// </summary>
    [Fact]
    public async Task A_late_update_cannot_tear_them_apart()
    {
        var network = new InMemoryNetwork();
        var connection = network.Connect();
        await using var one = await BankStore.OpenAsync(o => o.AllowUnsigned().UseTransport(connection), Cancel);
        await using var two = await BankStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        var refused = new ConcurrentQueue<UpdateRefused>();
        using var first = one.SubscribeToEvents(Note);
        using var second = two.SubscribeToEvents(Note);
        one.Dispatch(new Deposited("Ann", 10));
        await Eventually.Holds(() => two.State["Ann"] == 10);
        connection.Disconnect();
        Stamp[] stamps =
        [
            await one.DispatchAsync([new Deposited("Bob", 8), new Withdrawn("Ann", 8), new Receipted("one")], Cancel),
            await two.DispatchAsync([new Deposited("Cat", 8), new Withdrawn("Ann", 8), new Receipted("two")], Cancel),
        ];
        Assert.Equal((2, 8, 2, 8), (one.State["Ann"], one.State["Bob"], two.State["Ann"], two.State["Cat"]));
        connection.Reconnect();
        await Eventually.Holds(() => one.History.Count == 3 && two.History.Count == 3 && !refused.IsEmpty);
        Assert.Equal(one.ComputeStateHash(), two.ComputeStateHash());
        Assert.Equal((2, 8), (one.State["Ann"], one.State["Bob"] + one.State["Cat"]));
        Assert.Single(one.State.Receipts);
        Assert.Equal(new UpdateRefused(stamps.Max(), "Withdrawn", "BankRules.IsCovered"), Assert.Single(refused));

        void Note(StoreEvent happened)
        {
            if (happened is UpdateRefused refusal) refused.Enqueue(refusal);
        }
    }

    [Fact]
    public async Task Each_has_draws_and_dots_of_its_own_but_all_have_one_stamp()
    {
        await using var store = await BankStore.OpenAsync(
            o => o with { TimeProvider = new RunningClock { Date = DateTimeOffset.UnixEpoch } }, Cancel);
        var alone = store.Dispatch(new Receipted("a"));
        var stamp = store.Dispatch(new Receipted("b"), new Receipted("c"), new Receipted("d"));
        var next = store.Dispatch(new Receipted("e"));
        Assert.Equal((alone.Time + 1, stamp.Time + 1), (stamp.Time, next.Time));
        Assert.Equal(
            ["a 1/1 at 1", "b 1/3 at 2", "c 2/3 at 2", "d 3/3 at 2", "e 1/1 at 3"],
            store.State.Receipts.Select(receipt => receipt.Split(':')[0]));
        Assert.Equal(5, store.State.Receipts.Select(receipt => receipt.Split(':')[1]).Distinct().Count());
        Assert.Equal(["a", "b", "c", "d", "e"], store.State.Tags.Order(StringComparer.Ordinal));

        // The first one draws what it would draw alone.
        var draws = DrawStream.Create(
            store.StoreId, store.Source, 2, "Scuttlegen.Generators.Tests.Fixtures.BankRules.Write(Receipted)Receipts");
        Assert.EndsWith($"{draws.NextUInt64():x16}", store.State.Receipts[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task They_can_be_made_from_one_state()
    {
        await using var store = await BankStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new Deposited("Ann", 10));
        store.Dispatch(state => [new Withdrawn("Ann", state["Ann"]), new Deposited("Bob", state["Ann"])]);
        Assert.Equal((0, 10), (store.State["Ann"], store.State["Bob"]));
        await store.DispatchAsync(state => [new Withdrawn("Bob", state["Bob"]), new Deposited("Ann", state["Bob"])], Cancel);
        Assert.Equal((10, 0), (store.State["Ann"], store.State["Bob"]));
        Assert.Throws<ArgumentException>(() => store.Dispatch(static _ => []));
        Assert.Throws<IOException>(() => store.Dispatch(IEnumerable<IGossipAction> (_) => throw new IOException("as asked")));
        Assert.Equal(3, store.History.Count);
    }

    [Fact]
    public async Task An_action_whose_type_is_known_only_at_run_time_is_dispatched_like_any_other()
    {
        await using var store = await BankStore.OpenAsync(cancellationToken: Cancel);
        IGossipAction[] actions = [new Deposited("Ann", 1), new Receipted("a")];
        foreach (var action in actions) store.Dispatch([action]);
        Assert.Equal(["Deposited", "Receipted"], store.History.Select(update => update.Kind));
        Assert.Equal([new Deposited("Ann", 1), new Receipted("a")], store.History.Select(update => update.Action));
    }

    [Fact]
    public async Task Actions_of_other_stores_are_refused_with_their_names()
    {
        await using var store = await BankStore.OpenAsync(cancellationToken: Cancel);
        IGossipAction foreign = new DoorOpened();
        var refused = Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Deposited("Ann", 1), foreign));
        Assert.Equal("DoorOpened", refused.Kind);
        Assert.StartsWith(
            "'DoorOpened' is not an action of the store 'BankStore'. Its actions are: Deposited, Receipted, ",
            refused.Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => store.Dispatch([]));
        Assert.Throws<ArgumentNullException>(() => store.Dispatch(new Deposited("Ann", 1), null!));
        Assert.Empty(store.History);
    }

    [Fact]
    public async Task They_must_fit_one_update()
    {
        await using var store = await BankStore.OpenAsync(cancellationToken: Cancel);
        var text = new string('x', 15_000);
        store.Dispatch(new Receipted(text), new Receipted(text));
        var refused = Assert.Throws<ActionRefusedException>(
            () => store.Dispatch(new Receipted(text), new Receipted(text), new Receipted(text)));
        Assert.StartsWith("The 3 actions have more than 31744 bytes together", refused.Message, StringComparison.Ordinal);
        Assert.Single(store.History);
    }

    [Fact]
    public async Task They_are_the_same_after_the_store_is_opened_again()
    {
        var storage = new InMemoryFeedStorage();
        string? hash;
        await using (var store = await BankStore.OpenAsync(o => o with { StorageFactory = _ => storage }, Cancel))
        {
            await store.DispatchAsync([new Deposited("Ann", 10), new Receipted("a"), new Receipted("b")], Cancel);
            hash = store.ComputeStateHash();
        }

        await using var again = await BankStore.OpenAsync(o => o with { StorageFactory = _ => storage }, Cancel);
        Assert.Equal(hash, again.ComputeStateHash());
        Assert.Equal(3, Assert.IsType<ActionGroup>(Assert.Single(again.History).Action).Count);
    }

    [Fact]
    public async Task Each_is_signed_and_verified()
    {
        await using var store = await BallotStore.OpenAsync(cancellationToken: Cancel);
        await store.DispatchAsync([new Sworn("one"), new Notarized("two"), new Balloted("a", 1), new Balloted("b", 2)], Cancel);
        Assert.Equal(["one", "two!", "a1", "b2"], store.State.Choices);

        // Only DispatchAsync can wait for the signature.
        Assert.Equal(
            "Notarized", Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Sworn("three"), new Notarized("four"))).Kind);
        Assert.Single(store.History);
    }

    /// <summary>A verifier that allows a ballot only once sees those that were dispatched together, too.</summary>
    [Fact]
    public async Task A_verifier_sees_the_actions_before_it()
    {
        await using var store = await BallotStore.OpenAsync(cancellationToken: Cancel);
        var refused = Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Balloted("a", 1), new Balloted("a", 1)));
        Assert.Equal("Balloted", refused.Kind);
        Assert.Contains("'BallotRules.IsNext' refuses the update", refused.Message, StringComparison.Ordinal);
        Assert.Empty(store.History);
        store.Dispatch(new Balloted("a", 1), new Balloted("b", 2));
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Balloted("c", 1)));
        store.Dispatch(new Balloted("c", 3));
        Assert.Equal(["a1", "b2", "c3"], store.State.Choices);
    }
}
