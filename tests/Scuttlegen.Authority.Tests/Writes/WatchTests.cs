namespace Scuttlegen.Authority.Tests.Writes;

public sealed class WatchTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_slow_reader_gets_the_present_state_then_only_the_newest_and_ends_with_the_store()
    {
        var store = await ShelfStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(Shelved.Valid);
        await using var states = store.WatchAsync(Cancel).GetAsyncEnumerator(Cancel);
        Assert.True(await states.MoveNextAsync());
        Assert.Equal(1, states.Current.Count);

        for (var i = 0; i < 1000; i++) store.Dispatch(Shelved.Valid);
        Assert.True(await states.MoveNextAsync());
        Assert.Equal(1001, states.Current.Count);

        // The last change before the closing is not lost.
        store.Dispatch(Shelved.Valid);
        await store.DisposeAsync();
        Assert.True(await states.MoveNextAsync());
        Assert.Equal(1002, states.Current.Count);
        Assert.False(await states.MoveNextAsync());
        Assert.Equal([new Shelf(1002)], await store.WatchAsync(Cancel).ToListAsync(Cancel));
    }

    [Fact]
    public async Task A_struct_that_has_not_changed_is_not_yielded_again()
    {
        var store = await TallyStore.OpenAsync(cancellationToken: Cancel);
        await using var states = store.WatchAsync(Cancel).GetAsyncEnumerator(Cancel);
        await states.MoveNextAsync();
        store.Dispatch(new Tallied(0));
        await store.DisposeAsync();
        Assert.False(await states.MoveNextAsync());
    }

    [Fact]
    public async Task Cancelling_ends_the_wait_for_a_change()
    {
        await using var store = await ShelfStore.OpenAsync(cancellationToken: Cancel);
        using var stop = new CancellationTokenSource();
        await using var states = store.WatchAsync(stop.Token).GetAsyncEnumerator(Cancel);
        await states.MoveNextAsync();
        var next = states.MoveNextAsync().AsTask();
        Assert.False(next.IsCompleted);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => next);
    }
}
