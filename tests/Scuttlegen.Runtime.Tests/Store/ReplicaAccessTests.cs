using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Tests;

public sealed class ReplicaAccessTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly BareAccess _access;
    private bool _isUnusable, _isReady;

    public ReplicaAccessTests() => _access = new BareAccess(() => ObjectDisposedException.ThrowIf(_isUnusable, this), _time);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_a_change_that_leaves_work_wakes_the_loop()
    {
        var woken = _access.WhenWokenAsync().AsTask();
        var waiting = WhenReadyAsync(new("tea"));
        _access.TryChange(static () => false);
        _access.Announce(() => _isReady = true);
        await waiting;
        Assert.False(woken.IsCompleted);

        _access.Change(() => _isReady = false);
        await woken.WaitAsync(Eventually.Patience, Cancel);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_condition_that_takes_its_result_succeeds_once(bool isOneOfMany)
    {
        var items = new Queue<int>();
        var waiting = _access.WhenAsync(new("an item") { IsOneOfMany = isOneOfMany }, () => items.TryDequeue(out _), Cancel);

        _access.Change(() => items.Enqueue(1));
        _access.Change(() => items.Enqueue(2));
        await waiting.WaitAsync(Eventually.Patience, Cancel);

        Assert.Equal([2], items);
        Assert.Empty(_access.Waits.Summarize());
    }

    [Fact]
    public void No_wait_sees_half_of_a_change()
    {
        List<bool> seen = [];
        _ = _access.WhenAsync(new("tea"), Note, Cancel);

        _access.Change(() =>
        {
            _access.Change(() => _isReady = true);
            _access.Announce();
            _isReady = false;
        });

        Assert.Equal([false, false], seen);

        bool Note()
        {
            seen.Add(_isReady);
            return false;
        }
    }

    [Fact]
    public async Task A_condition_that_throws_fails_only_its_own_wait()
    {
        var failing = _access.WhenAsync(new("rum"), () => _isReady ? throw new IOException() : false, Cancel);
        var waiting = WhenReadyAsync(new("tea"));

        _access.Change(() => _isReady = true);

        await Assert.ThrowsAsync<IOException>(() => failing);
        await waiting;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_wait_outlasts_the_store(bool isOneOfMany)
    {
        var ordinary = WhenReadyAsync(new("tea") { IsOneOfMany = isOneOfMany });
        var lasting = WhenReadyAsync(new("rum") { IsOneOfMany = isOneOfMany, LastsUntilClosed = true });

        _access.Change(() => _isUnusable = true);
        await Assert.ThrowsAsync<ObjectDisposedException>(() => ordinary);
        Assert.Equal("rum", Assert.Single(_access.Waits.Summarize()).What);

        _access.Close();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => lasting);
    }

    [Fact]
    public async Task Waits_can_be_listed_and_cancelled_while_a_reducer_keeps_the_lock()
    {
        using var stop = new CancellationTokenSource();
        using var mayReturn = new ManualResetEventSlim();
        var waiting = _access.WhenAsync(new("tea"), static () => false, stop.Token);
        _time.Advance(TimeSpan.FromSeconds(7));
        var reducer = Task.Run(() => _access.Change(Block), Cancel);
        await Eventually.Holds(() => Volatile.Read(ref _isReady));

        Assert.Equal([("tea", TimeSpan.FromSeconds(7))], _access.Waits.Summarize());
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        mayReturn.Set();
        await reducer;

        void Block()
        {
            Volatile.Write(ref _isReady, true);
            Assert.True(mayReturn.Wait(Eventually.Patience));
        }
    }

    [Fact]
    public async Task Tests_see_the_waits_of_a_store_and_any_use_of_it_without_the_lock()
    {
        await using var store = await LedgerStore.OpenAsync(static o => o.UseTransport(new InMemoryNetwork().Connect()));
        _ = store.Sync.WhenFirstSyncedAsync(Cancel);
        var replica = store.Driver.Access.Read(static replica => replica);

        Assert.Matches($@"{store.Source:S} has waited \d+ s for its first sync", string.Concat(StoreWaits.Describe()));
        Assert.Throws<InvalidOperationException>(replica.GetHistory);
    }

    private Task WhenReadyAsync(Awaited awaited) =>
        _access.WhenAsync(awaited, () => _isReady, Cancel).WaitAsync(Eventually.Patience, Cancel);

    private sealed class BareAccess(Action throwIfUnusable, TimeProvider time) : ReplicaAccess(throwIfUnusable, time);
}
