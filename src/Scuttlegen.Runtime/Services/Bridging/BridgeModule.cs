using System.Buffers.Binary;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Storage;

namespace Scuttlegen.Bridging;

/// <summary>The part of a bridge that is loaded with the store. It adds the bridge's problem to the store's health.</summary>
internal sealed class BridgeModule(CommandReceipts receipts, long run, bool isDurable) : Module
{
    public CommandReceipts Receipts => receipts;

    public long Run => run;

    public bool IsDurable => isDurable;

    public string? Problem { get; set; }

    public override TimeSpan Deadline => receipts.ProblemDeadline;

    public override void Tick(TimeSpan now) => receipts.Expire();

    public override StoreHealth AddTo(StoreHealth health) => health with
    {
        BridgeFailure = receipts.Problem is { } ofIds ? $"The bridge refuses new commands. {ofIds} {Problem}".TrimEnd() : Problem,
    };
}

/// <summary>The value of <see cref="StoreOptions.Bridge"/>. It is an interface, so that other applications trim the bridge.</summary>
internal interface IBridgeOpening<TState>
{
    /// <returns>The module, and a function that starts the bridge.</returns>
    ValueTask<(Module Module, Func<StoreDriver<TState>, ITransport?, IStoreService> Start)> LoadAsync(
        Replica<TState> replica, IFeedStorage storage, CancellationToken cancellationToken);
}

internal sealed class BridgeOpening<TState>(TimeSpan window, Func<BridgedStore<TState>, IAsyncDisposable> start) : IBridgeOpening<TState>
{
    private const string RunKey = "bridge-run";

    public async ValueTask<(Module Module, Func<StoreDriver<TState>, ITransport?, IStoreService> Start)> LoadAsync(
        Replica<TState> replica, IFeedStorage storage, CancellationToken cancellationToken)
    {
        if (storage is ISharedStorage) throw new ArgumentException("A bridge needs a storage of its own, such as SQLite.");
        var receipts = new CommandReceipts(replica.Context, replica.Parts.Own, window);
        await receipts.LoadAsync(storage, point => WasStored(replica, point), cancellationToken).ConfigureAwait(false);

        // The stored number covers a clock that went back. The clock covers a storage that was lost or restored.
        var stored = await storage.ReadValueAsync(RunKey, cancellationToken).ConfigureAwait(false);
        if (stored is not { Length: sizeof(long) }) stored = new byte[sizeof(long)];
        var now = replica.Context.Options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();
        var run = Math.Max(now, BinaryPrimitives.ReadInt64BigEndian(stored) + 1);
        BinaryPrimitives.WriteInt64BigEndian(stored, run);
        await storage.WriteValueAsync(RunKey, stored, cancellationToken).ConfigureAwait(false);

        var module = new BridgeModule(receipts, run, isDurable: storage is not InMemoryFeedStorage);
        return (module, (driver, transport) => new Service(start(new BridgedStore<TState>(driver, transport, module))));
    }

    private static bool WasStored(Replica<TState> replica, FeedPoint point)
    {
        var (feeds, source) = (replica.Parts.Feeds, replica.Self with { Incarnation = point.Incarnation });
        if (!feeds.TryGet(source, out var feed)) return false;
        if (feed.TryGetHashAt(point.Sequence, out var hash)) return hash.Prefix == point.Hash;

        // The updates behind a fork are written again, and a later compaction drops their evidence.
        return point.Sequence < feed.CoveredSequence
            || feeds.Evidence.Contains(source, point.Hash)
            || (feed.IsFrozen && replica.Cut is not null);
    }

    private sealed class Service(IAsyncDisposable bridge) : IStoreService
    {
        public ValueTask DisposeAsync() => bridge.DisposeAsync();
    }
}
