using Scuttlegen.Attachments;

namespace Scuttlegen.Tests.Store;

/// <summary>A store works without the ambient values of its opener. Each subscriber has those of the code that has subscribed.</summary>
public sealed class AmbientTests : IDisposable
{
    private readonly Requests _requests = new();
    private readonly InMemoryTransport _link = new InMemoryNetwork().Connect();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _requests.Dispose();

    [Fact]
    public async Task Storage_transport_logger_and_subscribers_do_not_see_the_opener()
    {
        await using var store = await _requests.RunAsync("Ann", OpenAsync);
        _requests.Clear();
        using var subscription = store.Subscribe(_ => _requests.Note("subscriber"), Delivery.Batched);

        await store.DispatchAsync(new Added(1), Cancel);
        _link.Disconnect();

        Assert.Empty(await _requests.SeenByAsync("storage", "transport", "logger", "subscriber"));
    }

    [Fact]
    public async Task A_storage_opens_without_the_values_of_the_opener()
    {
        var storage = new SideStorage { Opening = () => _requests.Note("opening") };
        await using var store = await _requests.RunAsync(
            "Ann", () => LedgerStore.OpenAsync(options => options with { StorageFactory = _ => storage }).AsTask());

        Assert.Empty(await _requests.SeenByAsync("opening"));
    }

    [Fact]
    public async Task Each_subscriber_sees_the_values_of_its_own_request_but_not_the_trace()
    {
        await using var store = await _requests.RunAsync("Ann", OpenAsync);
        await _requests.RunAsync("Ann", () => store.Sync.Subscribe(_ => _requests.Note("first status")));
        await _requests.RunAsync("Bob", () => new[]
        {
            store.Subscribe(_ => _requests.Note("batched"), Delivery.Batched),
            store.Subscribe(_ => _requests.Note("immediate"), Delivery.Immediate),
            store.Subscribe(_ => _requests.Note("posted"), Delivery.On(TaskScheduler.Default)),
            store.SubscribeToEvents(_ => _requests.Note("events")),
            store.Sync.Subscribe(_ => _requests.Note("status")),
        });

        await _requests.RunAsync("Cy", () =>
        {
            store.Dispatch(new Added(1));
            return _requests.Note("dispatcher").IsCompleted;
        });

        Assert.Equal(
            ["batched: Bob", "events: Bob", "immediate: Cy in the trace of Cy", "posted: Bob", "status: Bob"],
            await _requests.SeenByAsync("batched", "events", "immediate", "posted", "status"));
        Assert.Equal(["dispatcher: Cy in the trace of Cy", "first status: Ann"], await _requests.SeenByAsync("dispatcher", "first status"));
    }

    [Fact]
    public async Task The_values_of_the_opener_and_of_first_users_are_collected_while_the_store_runs()
    {
        await using var store = await _requests.RunAsync("Ann", OpenAsync);
        await _requests.RunAsync("Bob", () => store.Attachments);
        await _requests.RunAsync("Cy", () =>
        {
            using var first = store.Sync.Subscribe(static _ => { });
            using (ExecutionContext.SuppressFlow()) return store.Sync.Subscribe(static _ => { });
        });

        foreach (var user in new[] { "Ann", "Bob", "Cy" }) await _requests.WhenCollectedAsync(user);
        await store.DispatchAsync(new Added(1), Cancel);
    }

    private async Task<LedgerStore> OpenAsync()
    {
        var storage = new SideStorage { Appending = () => _requests.Note("storage") };
        var transport = new MutedTransport(_link) { Broadcasting = _ => _requests.Note("transport") };
        return await LedgerStore.OpenAsync(
            options => options.AllowUnsigned().UseTransport(transport) with { StorageFactory = _ => storage, LoggerFactory = _requests });
    }
}
