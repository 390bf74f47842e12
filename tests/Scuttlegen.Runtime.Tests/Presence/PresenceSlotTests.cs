using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Presence;

public sealed class PresenceSlotTests
{
    private readonly InMemoryNetwork _network = new();
    private readonly FakeTimeProvider _time = new();
    private readonly List<LedgerStore> _stores = [];

    [Fact]
    public async Task Others_see_a_slot_until_it_or_its_store_is_disposed()
    {
        await using var ann = await OpenAsync();
        await using var bob = await OpenAsync();
        using var ofBob = bob.Join(new Pointer("bob"));
        var calls = new ConcurrentQueue<string>();
        using var subscription = ofBob.SubscribeToOthers(others => calls.Enqueue(string.Concat(others.Select(other => other.Value.Place))));
        await CalledWithAsync("");
        var (first, second) = (ann.Join(new Pointer("a")), ann.Join(new Pointer("b")));
        await CalledWithAsync("ab");
        Assert.Equal([ann.Source.Peer, bob.Source.Peer], first.Others.Select(static other => other.Key));

        first.Set(new Pointer("c"));
        await CalledWithAsync("cb");
        var (count, until) = (calls.Count, _time.GetUtcNow() + TimeSpan.FromSeconds(6));
        await UntilAsync(() => _time.GetUtcNow() > until);
        Assert.Equal(count, calls.Count);

        first.Dispose();
        await CalledWithAsync("b");
        Assert.Throws<ObjectDisposedException>(() => first.Set(new Pointer("d")));

        // The clock stands still from here, so no timeout can help.
        await ann.DisposeAsync();
        await Eventually.Holds(() => calls.Last() == "");
        second.Set(new Pointer("late"));
        Assert.Empty(second.Others);
        Assert.Throws<ObjectDisposedException>(() => ann.Join(new Pointer("late")));
        Assert.Equal(0, bob.Statistics.Updates);

        Task CalledWithAsync(string places) => UntilAsync(() => calls.LastOrDefault() == places);
    }

    [Fact]
    public async Task Limits_are_explained()
    {
        await using var store = await OpenAsync();
        var tooLarge = Assert.Throws<ArgumentException>(() => store.Join(new Pointer(new string('x', 1024))));
        Assert.Contains("at most 1024", tooLarge.Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => store.Join(new Pointer("\ud800")));
        Assert.Throws<ArgumentNullException>(() => store.Join<Pointer>(null!));

        var slots = Enumerable.Range(0, 256).Select(index => store.Join(new Pointer($"{index}"))).ToList();
        Assert.Throws<InvalidOperationException>(() => store.Join(new Pointer("one more")));
        slots[7].Dispose();
        slots[7].Dispose();
        Assert.Equal(255, store.Join(new Pointer("one more")).Others.Length);
    }

    [Fact]
    public async Task A_value_that_cannot_be_read_is_left_out_and_reported_once()
    {
        await using var ann = await OpenAsync();
        await using var bob = await OpenAsync();
        using var ofBob = bob.Join(new Pointer("bob"));
        using var changed = ann.Join(new PointerOfAnotherVersion());
        using var readable = ann.Join(new Pointer("ann"));
        await UntilAsync(() => ofBob.Others is [(_, { Place: "ann" })]);
        readable.Set(new Pointer("moved"));
        await UntilAsync(() => ofBob.Others is [(_, { Place: "moved" })]);
        Assert.Equal(1, bob.Statistics.FramesRefusedFor[Refusal.Undecodable]);
    }

    [Fact]
    public async Task A_value_leaves_while_the_turn_is_being_stored()
    {
        var written = new TaskCompletionSource();
        var storage = new SideStorage { Appending = () => written.Task };
        await using var ann = await OpenAsync(options => Connect(options) with { StorageFactory = _ => storage });
        await using var bob = await OpenAsync();
        using var ofBob = bob.Join(new Pointer("bob"));

        // With the lock held, both reach the same turn.
        using var ofAnn = ann.Driver.Access.Read(replica =>
        {
            replica.Dispatch(LedgerTable.AddedKind, new Added(1), wallClock: 0);
            return ann.Join(new Pointer("ann"));
        });
        await Eventually.Holds(() => ofBob.Others.Length == 1);
        Assert.Equal(0, bob.Statistics.Updates);
        written.SetResult();
    }

    [Fact]
    public async Task A_bridge_forwards_between_its_brokers_but_not_back()
    {
        var other = new InMemoryNetwork();
        await using var ann = await OpenAsync();
        await using var near = await OpenAsync();
        await using var bridge = await OpenAsync(options => options.UseTransports(Connect, o => o.UseTransport(other.Connect())));
        await using var bob = await OpenAsync(options => options.UseTransport(other.Connect()));
        var senders = new ConcurrentQueue<Source>();
        var probe = new Shared.Probe { Handle = NoteSender };
        await using var link = await _network.Connect().JoinAsync(ann.StoreId, default, probe, TestContext.Current.CancellationToken);
        await UntilAsync(() => bridge.Peers.Length == 3);

        using var ofAnn = ann.Join(new Pointer("ann"));
        var atBob = bob.Driver.Access.Read(static replica => replica.Context.Modules.OfType<PresenceModule>().Single());
        await UntilAsync(() => bob.Driver.Access.Read(_ => atBob.GetValues()) is [_]);
        Assert.Equal([ann.Source], senders.Distinct());

        void NoteSender(byte[] frame)
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader();
            reader.SkipValues(2);
            if ((reader.ReadSource(), reader.ReadUInt32()) is (var sender, MessageType.Presence)) senders.Enqueue(sender);
        }
    }

    private StoreOptions Connect(StoreOptions options) => options.UseTransport(_network.Connect());

    private async Task<LedgerStore> OpenAsync(Func<StoreOptions, StoreOptions>? configure = null)
    {
        _stores.Add(await LedgerStore.OpenAsync(options => (configure ?? Connect)(options.AllowUnsigned() with { TimeProvider = _time })));
        return _stores[^1];
    }

    /// <summary>Lets time pass only after each store has taken a turn, so that no record expires on a busy machine.</summary>
    private async Task UntilAsync(Func<bool> condition)
    {
        // Subscribers are called on the thread pool, so no number of turns is sure to be enough.
        for (var waited = Stopwatch.StartNew(); !condition(); await Task.Yield())
        {
            Assert.True(waited.Elapsed < Eventually.Patience, "The condition did not hold in time.");
            _time.Advance(TimeSpan.FromMilliseconds(50));
            foreach (var store in _stores.Where(static store => store.Driver.IsUsable))
                await store.Driver.WhenStoredAsync(CancellationToken.None);
        }
    }

    private sealed record PointerOfAnotherVersion : IGossipAction<PointerOfAnotherVersion>
    {
        public static string Kind => Pointer.Kind;

        public static int GetMaxSize(PointerOfAnotherVersion action) => 1;

        public static void Write(ref CborWriter writer, PointerOfAnotherVersion action) => writer.WriteArrayHeader(0);

        public static PointerOfAnotherVersion Read(ref CborReader reader) => throw new NotSupportedException();
    }
}
