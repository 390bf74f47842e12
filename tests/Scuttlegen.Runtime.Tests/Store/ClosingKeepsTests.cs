using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Runtime;

namespace Scuttlegen.Tests;

/// <summary>Closing stores each update whose dispatch has returned, or throws.</summary>
public sealed class ClosingKeepsTests : IAsyncDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly InMemoryFeedStorage _kept = new();
    private readonly Channel<TaskCompletionSource> _appends = Channel.CreateUnbounded<TaskCompletionSource>();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _kept.DisposeAsync();

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    public async Task A_slow_disk_may_take_longer_than_the_time_limit_while_it_makes_progress(int closeTimeout)
    {
        var store = await LedgerStore.OpenAsync(o => OnHeldDisk(o) with { CloseTimeout = TimeSpan.FromSeconds(closeTimeout) });
        store.Dispatch(new Added(1));
        var first = await NextAppendAsync();
        for (var i = 1; i < 100; i++) store.Dispatch(new Added(1));

        var closing = store.DisposeAsync().AsTask();
        _time.Advance(TimeSpan.FromSeconds(20));
        first.SetResult();
        var second = await NextAppendAsync();
        _time.Advance(TimeSpan.FromSeconds(20));
        second.SetResult();
        await closing.WaitAsync(Cancel);

        await using var again = await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => _kept });
        Assert.Equal(100, again.History.Count);
    }

    [Fact]
    public async Task A_disk_without_progress_makes_closing_throw_once()
    {
        var store = await LedgerStore.OpenAsync(o => OnHeldDisk(o) with { CloseTimeout = TimeSpan.FromHours(1) });
        store.Dispatch(new Added(1));
        await NextAppendAsync();
        var began = _time.GetTimestamp();

        var closing = store.DisposeAsync().AsTask();
        await Eventually.Holds(() =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return closing.IsCompleted;
        });

        var lost = await Assert.ThrowsAsync<StoreFaultedException>(() => closing);
        Assert.IsType<TimeoutException>(lost.InnerException);
        Assert.True(_time.GetElapsedTime(began) >= TimeSpan.FromSeconds(30));
        await store.DisposeAsync();
    }

    [Fact]
    public async Task Closing_does_not_wait_again_for_a_disk_that_has_stalled_since_a_signal()
    {
        var store = await LedgerStore.OpenAsync(OnHeldDisk);
        store.Dispatch(new Added(1));
        await NextAppendAsync();
        var atSignal = store.Driver.LastUpdates.WaitUntilDurableAsync(_time);
        _time.Advance(TimeSpan.FromSeconds(30));
        Assert.False(await atSignal.WaitAsync(Eventually.Patience, Cancel));

        var closing = store.DisposeAsync().AsTask().WaitAsync(Eventually.Patience, Cancel);

        Assert.IsType<TimeoutException>((await Assert.ThrowsAsync<StoreFaultedException>(() => closing)).InnerException);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_disk_that_fails_before_or_during_closing_makes_it_throw(bool failsBefore)
    {
        var store = await LedgerStore.OpenAsync(OnHeldDisk);
        store.Dispatch(new Added(1));
        var append = await NextAppendAsync();
        store.Dispatch(new Added(2));
        var failure = new IOException("The disk is full.");
        if (failsBefore)
        {
            append.SetException(failure);
            await Eventually.Holds(() => store.Health.Fault is not null);
        }

        var closing = store.DisposeAsync().AsTask();
        append.TrySetException(failure);

        var lost = await Assert.ThrowsAsync<StoreFaultedException>(() => closing);
        Assert.Same(failure, lost.InnerException);
        Assert.Matches(@"without storing its last updates \(2\).*The disk is full", lost.Message);
    }

    [Fact]
    public async Task An_update_whose_caller_got_the_failure_does_not_make_closing_throw()
    {
        var store = await LedgerStore.OpenAsync(OnHeldDisk);
        store.Dispatch(new Added(1));
        var first = await NextAppendAsync();
        var awaited = store.DispatchAsync(new Added(2), Cancel).AsTask();
        first.SetResult();
        (await NextAppendAsync()).SetException(new IOException("The disk is full."));
        await Assert.ThrowsAsync<StoreFaultedException>(() => awaited);

        Assert.Null(await Record.ExceptionAsync(() => store.DisposeAsync().AsTask()));
    }

    [Fact]
    public async Task A_loss_fails_the_host()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddGossipStore<LedgerStore>(
            null, (_, o) => OnHeldDisk(o), static async (o, _) => await LedgerStore.OpenAsync(o));
        using var host = builder.Build();
        await host.StartAsync(Cancel);
        host.Services.GetRequiredService<LedgerStore>().Dispatch(new Added(1));
        (await NextAppendAsync()).SetException(new IOException("The disk is full."));

        await Assert.ThrowsAsync<StoreFaultedException>(() => host.StopAsync(Cancel));
    }

    private StoreOptions OnHeldDisk(StoreOptions options) =>
        options with { TimeProvider = _time, StorageFactory = _ => new HeldDisk(_kept, _appends.Writer) };

    private ValueTask<TaskCompletionSource> NextAppendAsync() => _appends.Reader.ReadAsync(Cancel);

    /// <summary>Each append waits until the test lets it go on, or makes it fail.</summary>
    private sealed class HeldDisk(IFeedStorage kept, ChannelWriter<TaskCompletionSource> appends) : ForwardingStorage(kept)
    {
        public override async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
        {
            var mayGoOn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await appends.WriteAsync(mayGoOn, cancellationToken);
            await mayGoOn.Task.WaitAsync(cancellationToken);
            await base.AppendAsync(batches, cancellationToken);
        }
    }
}
