using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.KeyValueStore;
using Scuttlegen.Nats;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>Ways to bring 40 bytes from a writer to a reader. Each of the two has its own connection.</summary>
/// <param name="url">The server.</param>
/// <param name="received">Gets the number of values that the reader has seen so far.</param>
internal sealed class NatsContenders(string url, Action<long> received) : IAsyncDisposable
{
    public static readonly string[] Names = ["core", "key-value", "signed", "archived"];

    private const string Subject = "readings";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-");
    private readonly Stack<IAsyncDisposable> _open = [];
    private readonly byte[] _value = new byte[40];

    /// <returns>A function that writes one value, and waits for the contender's own acknowledgement if it has one.</returns>
    public Task<Func<Task>> OpenAsync(string name) => name switch
    {
        "core" => OpenCoreAsync(),
        "key-value" => OpenBucketAsync(),
        "signed" => OpenStoresAsync((o, _) => o.UseEd25519().WithoutOwner().UseMemory().UseNats(url)),
        "archived" => OpenStoresAsync(
            (o, path) => o.UseEd25519($"{path}.key").WithoutOwner().UseSqlite($"{path}.db")
                    .UseNats(url, archive: new NatsArchiveOptions())),
        _ => throw new ArgumentException($"Name one of: {string.Join(", ", Names)}.", nameof(name)),
    };

    public async ValueTask DisposeAsync()
    {
        foreach (var open in _open) await open.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private async Task<Func<Task>> OpenCoreAsync()
    {
        var (writer, reader) = (Connect(), Connect());
        var messages = Keep(await reader.SubscribeCoreAsync<byte[]>(Subject)).Msgs;
        await reader.PingAsync();
        _ = FollowAsync(messages.ReadAllAsync().Select(static (_, index) => index + 1L));
        return () => writer.PublishAsync(Subject, _value).AsTask();
    }

    private async Task<Func<Task>> OpenBucketAsync()
    {
        var writer = await new NatsKVContext(new NatsJSContext(Connect())).CreateStoreAsync(Subject);
        var reader = await new NatsKVContext(new NatsJSContext(Connect())).GetStoreAsync(Subject);
        _ = FollowAsync(reader.WatchAsync<byte[]>().Select(static entry => (long)entry.Revision));
        var keys = Enumerable.Range(0, 1000).Select(static number => $"sensor{number}").ToArray();
        var puts = 0;
        return () => writer.PutAsync(keys[Interlocked.Increment(ref puts) % keys.Length], _value).AsTask();
    }

    private async Task<Func<Task>> OpenStoresAsync(Func<StoreOptions, string, StoreOptions> configure)
    {
        var writer = Keep(await ReadingStore.OpenAsync(o => configure(o, Path.Combine(_folder.FullName, "writer"))));
        var reader = Keep(await ReadingStore.OpenAsync(o => configure(o, Path.Combine(_folder.FullName, "reader"))));
        reader.Subscribe(readings => received(readings.Count), Delivery.Immediate);
        var text = new string('x', _value.Length);
        return () => writer.DispatchAsync(new ReadingTaken(text)).AsTask();
    }

    // If the reader fails, the measurement times out.
    private async Task FollowAsync(IAsyncEnumerable<long> counts)
    {
        await foreach (var count in counts) received(count);
    }

    private NatsConnection Connect() => Keep(new NatsConnection(new NatsOpts { Url = url, SubPendingChannelCapacity = 1 << 20 }));

    private T Keep<T>(T open)
        where T : IAsyncDisposable
    {
        _open.Push(open);
        return open;
    }
}

[GossipAction]
internal sealed partial record ReadingTaken(string Text);

internal sealed record Readings(long Count)
{
    public static Readings Initial { get; } = new(0);
}

[GossipStore(typeof(Readings))]
internal sealed partial class ReadingStore
{
    [Reducer]
    public static Readings Take(Readings readings, ReadingTaken action) => new(readings.Count + 1);
}
