using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Tests.Modules;

/// <summary>What a store does with any job: when it fails, and when the store closes or cuts its log.</summary>
public sealed class JobRunnerTests
{
    private readonly TaskCompletionSource<CancellationToken> _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<int> _mayEnd = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _result;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_failure_that_nobody_handles_stops_the_store()
    {
        await using var store = await LedgerStore.OpenAsync();
        await StartAsync(store, writesToStorage: false);
        var failure = new InvalidDataException("The job has failed.");
        _mayEnd.SetException(failure);

        await Eventually.Holds(() => store.Health.Fault is not null);

        Assert.Same(failure, store.Health.Fault!.InnerException);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Closing_waits_for_every_job_and_cancels_those_that_write_nothing(bool writesToStorage)
    {
        var store = await LedgerStore.OpenAsync();
        var token = await StartAsync(store, writesToStorage);
        var lastTurn = store.Driver.Access.WhenAsync(
            new("the last turn") { LastsUntilClosed = true }, static replica => replica.Context.IsClosing ? replica : null, Cancel);

        var closing = store.DisposeAsync().AsTask();
        await lastTurn;
        Assert.Equal((false, !writesToStorage), (closing.IsCompleted, token.IsCancellationRequested));
        _mayEnd.SetResult(7);
        await closing.WaitAsync(Cancel);

        Assert.Equal(writesToStorage ? 7 : 0, _result);
    }

    [Fact]
    public async Task A_job_that_outlasts_closing_is_cancelled_and_left_behind()
    {
        var time = new FakeTimeProvider();
        var store = await LedgerStore.OpenAsync(options => options with { TimeProvider = time });
        var token = await StartAsync(store, writesToStorage: true);

        var closing = store.DisposeAsync().AsTask();
        await Eventually.Holds(() => store.Driver.Access.Read(static replica => replica.Context.IsClosing));
        time.Advance(new StoreOptions().CloseTimeout);
        await closing.WaitAsync(Cancel);

        Assert.Equal((true, 0), (token.IsCancellationRequested, _result));
    }

    [Fact]
    public async Task A_cut_is_stored_only_after_a_job_that_writes_has_ended()
    {
        var storage = new InMemoryFeedStorage();
        await using var store = await LedgerStore.OpenAsync(
            options => options with { StorageFactory = _ => storage }, new LedgerTable { HashesStates = true });
        await store.DispatchAsync(new Added(1), Cancel);
        await StartAsync(store, writesToStorage: true);

        var cutting = store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel).AsTask();
        await Eventually.Holds(() => store.Health.StoringFor > TimeSpan.FromMilliseconds(20) || cutting.IsCompleted);
        Assert.Null(await storage.ReadCutAsync(Cancel));
        _mayEnd.SetResult(7);

        Assert.Equal(1, (await cutting)!.Updates);
        Assert.NotNull(await storage.ReadCutAsync(Cancel));
    }

    /// <summary>Starts a job that ignores cancellation, and returns its token.</summary>
    private async Task<CancellationToken> StartAsync(LedgerStore store, bool writesToStorage)
    {
        var job = new Job<int>(
            context =>
            {
                _begun.SetResult(context.CancellationToken);
                return new(_mayEnd.Task);
            },
            result => _result = result)
        { WritesToStorage = writesToStorage };
        store.Driver.Access.Change(replica => replica.Context.Jobs.Add(job));
        return await _begun.Task.WaitAsync(Cancel);
    }
}
