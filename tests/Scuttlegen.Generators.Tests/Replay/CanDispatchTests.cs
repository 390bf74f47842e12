using Scuttlegen.Generators.Tests.Fixtures;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Replay;

/// <summary>Asking whether an action would count, before it is dispatched.</summary>
public sealed class CanDispatchTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task It_names_the_guard_that_would_refuse()
    {
        await using var store = await HouseStore.OpenAsync(cancellationToken: Cancel);
        Assert.False(store.CanDispatch(new Entered("Ann")));
        Assert.False(store.CanDispatch(new Entered("Ann"), out var cause));
        Assert.Equal((UnappliedReason.Guard, "Entered", "HouseRules.IsOpen"), (cause.Reason, cause.Kind, cause.DecidedBy));
        store.Dispatch(new DoorOpened());
        Assert.True(store.CanDispatch(new Entered("Ann"), out cause));
        Assert.Null(cause);
    }

    [Fact]
    public async Task It_logs_nothing_and_changes_nothing()
    {
        await using var store = await HouseStore.OpenAsync(
            o => o with { TimeProvider = new RunningClock { Date = DateTimeOffset.UnixEpoch } }, Cancel);
        store.Dispatch(new DoorOpened());
        var state = store.State;
        Assert.True(store.CanDispatch(new Entered("Ann")));
        Assert.Same(state, store.State);
        Assert.Single(store.History);

        // Nor does it use up a place in the order.
        Assert.Equal(2UL, store.Dispatch(new Entered("Ann")).Time);
    }

    [Fact]
    public async Task A_verifier_and_a_reducer_that_throws_are_told_too()
    {
        await using var store = await HouseStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new DoorOpened());
        Assert.False(store.CanDispatch(new Entered(""), out var cause));
        Assert.Equal((UnappliedReason.Verifier, "HouseRules.HasName"), (cause.Reason, cause.DecidedBy));
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Entered("")));
        Assert.False(store.CanDispatch(new Entered("nobody"), out cause));
        Assert.Equal((UnappliedReason.Exception, "InvalidOperationException: nobody came"), (cause.Reason, cause.Detail));
    }

    [Fact]
    public async Task What_Dispatch_would_not_log_cannot_be_dispatched()
    {
        await using var store = await HouseStore.OpenAsync(cancellationToken: Cancel);
        Assert.False(store.CanDispatch(new Entered("\ud800"), out var cause));
        Assert.Equal(UnappliedReason.NotLogged, cause.Reason);
        Assert.Throws<ActionRefusedException>(() => store.Dispatch(new Entered("\ud800")));
    }

    [Fact]
    public async Task A_store_keeps_its_own_member_of_that_name()
    {
        await using var store = await OwnHouseStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new DoorOpened());
        Assert.False(store.CanDispatch(new Entered("Al")));
        Assert.True(store.CanDispatch(new Entered("Ann")));
    }
}
