using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Sync;

namespace Scuttlegen.Tests;

/// <summary>What a program without a logger prints if it ends before the archive has its updates.</summary>
public sealed class ClosingWithoutArchiveTests
{
    private static readonly string[] Warnings = ["[1126]", "[1133]", "[1143]"];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, false, "[1143]")]
    [InlineData(true, false, "[1126]")]
    [InlineData(false, true, "[1133]")]
    [InlineData(true, true, "[1126]")]
    public async Task One_warning_says_that_updates_were_left_behind(bool hasDisk, bool hasPeer, string expected)
    {
        Assert.Equal([expected], await RunAsync(hasDisk, hasPeer, isDown: true, writes: true));
        Assert.Empty(await RunAsync(hasDisk, hasPeer, isDown: true, writes: false));
        Assert.Empty(await RunAsync(hasDisk, hasPeer, isDown: false, writes: true));
    }

    private static async Task<string[]> RunAsync(bool hasDisk, bool hasPeer, bool isDown, bool writes)
    {
        var network = new InMemoryNetwork();
        await using var archive = new MemoryArchive { IsDown = isDown };
        await using var output = new Lines();
        using var log = new LastResortLog(() => output);
        await using var peer = hasPeer
            ? await LedgerStore.OpenAsync(o => Connect(o) with { LoggerFactory = NullLoggerFactory.Instance })
            : null;
        await using (var store = await LedgerStore.OpenAsync(o => Connect(hasDisk ? WithDisk(o) : o) with { LoggerFactory = log }))
        {
            if (writes) await store.DispatchAsync(new Added(1), Cancel);
            if (peer is not null) await Eventually.Holds(() => store.Peers.Length == 1 && peer.History.Count == store.History.Count);
            await Eventually.Holds(() => store.Health.ArchiveFailure is not null == isDown);
        }

        // Lines are printed in order, on another thread.
        log.CreateLogger("Test").ClosingFailed("END");
        await Eventually.Holds(() => output.Has("END"));
        return [.. Warnings.Where(output.Has)];

        StoreOptions Connect(StoreOptions options) =>
            options.UseSigner(static _ => new TestSigner(PeerId.NewRandom())).UseTransport(new MemoryArchiveTransport(archive, network));

        static StoreOptions WithDisk(StoreOptions options) => options with { StorageFactory = static _ => new InMemoryFeedStorage() };
    }

    private sealed class Lines : StringWriter
    {
        private readonly ConcurrentQueue<string> _lines = [];

        public bool Has(string text) => _lines.Any(line => line.Contains(text, StringComparison.Ordinal));

        public override void WriteLine(string? value) => _lines.Enqueue(value ?? "");
    }
}
