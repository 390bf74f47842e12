using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests;

/// <summary>What the store does when its transport, storage, logger or synchronization context throws, waits or is shared.</summary>
public class StorePortTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_storage_that_is_open_stays_locked_however_often_others_try()
    {
        var storage = new InMemoryFeedStorage();
        await using var store = await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => storage });
        for (var i = 0; i < 2; i++)
            await Assert.ThrowsAsync<IOException>(async () => await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => storage }));
    }

    [Fact]
    public async Task A_failed_opening_tells_its_own_reason_and_frees_the_storage_although_the_signer_cannot_be_disposed()
    {
        var storage = new InMemoryFeedStorage();

        await Assert.ThrowsAsync<FormatException>(async () => await LedgerStore.OpenAsync(o => o with
        {
            StorageFactory = _ => storage,
            SignerFactory = _ => new Undisposable(),
            RoomCipherFactory = _ => throw new FormatException("The key is damaged."),
        }));

        await using var store = await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => storage });
    }

    [Fact]
    public async Task Flushing_waits_until_the_frames_were_handed_to_the_transport()
    {
        var transport = new Reluctant();
        await using var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport));
        transport.Gate = new TaskCompletionSource();

        // Not awaited: a heartbeat may be waiting at the gate before it.
        store.Dispatch(new Added(1));
        var flushed = store.FlushAsync(Cancel).AsTask();
        await transport.Reached.Task.WaitAsync(Cancel);
        var wasEarly = flushed.IsCompleted;
        transport.Gate.SetResult();
        await flushed;
        Assert.False(wasEarly);
    }

    [Fact]
    public async Task Updates_become_durable_while_the_transport_takes_nothing()
    {
        var transport = new Reluctant { Gate = new TaskCompletionSource() };
        await using var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport));
        for (var i = 0; i < 10; i++) await store.DispatchAsync(new Added(1), Cancel);
        await transport.Reached.Task.WaitAsync(Cancel);
        Assert.Equal(0, store.Statistics.PendingBytes);
        Assert.Equal(0, store.Statistics.FramesSent);
        transport.Gate.SetResult();
        await store.FlushAsync(Cancel);
        Assert.NotEqual(0, store.Statistics.FramesSent);
    }

    /// <summary>A peer may leave for good after flushing, so other peers must have its updates by then.</summary>
    [Fact]
    public async Task Flushing_also_sends_updates_that_were_dispatched_while_disconnected()
    {
        var network = new InMemoryNetwork();
        var connection = network.Connect();
        var gossip = new GossipOptions { PullJitter = TimeSpan.FromSeconds(10) };
        await using var other = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(network.Connect()) with { Gossip = gossip });
        await using var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(connection) with { Gossip = gossip });
        connection.Disconnect();

        // A frame that is sent before the store has noticed the loss is lost, and only a pull brings its update.
        await Eventually.Holds(() => store.Health.Disconnection is not null);
        await store.DispatchAsync(new Added(1), Cancel);
        await Assert.ThrowsAsync<TransportUnavailableException>(async () => await store.FlushAsync(Cancel));
        connection.Reconnect();
        await store.FlushAsync(Cancel);
        await store.DisposeAsync();
        await Eventually.Holds(() => other.History.Count == 1);
    }

    [Fact]
    public async Task A_transport_that_throws_does_not_keep_the_storage_locked()
    {
        var storage = new InMemoryFeedStorage();
        var transport = new Reluctant { ThrowsAtTheEnd = true };
        var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport) with { StorageFactory = _ => storage });
        await Record.ExceptionAsync(async () => await store.DisposeAsync());
        await using var again = await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => storage });
    }

    [Fact]
    public async Task A_context_that_throws_does_not_affect_other_subscribers()
    {
        await using var store = await LedgerStore.OpenAsync();
        var told = new TaskCompletionSource<long>();
        SynchronizationContext.SetSynchronizationContext(new Refusing());
        using var bad = store.Subscribe(_ => { });
        SynchronizationContext.SetSynchronizationContext(null);
        using var good = store.Subscribe(state => told.TrySetResult(state.Value));
        store.Dispatch(new Added(5));
        Assert.Equal(6, await told.Task.WaitAsync(TimeSpan.FromSeconds(5), Cancel));
    }

    [Fact]
    public async Task A_logger_that_throws_does_not_stop_the_store()
    {
        var network = new InMemoryNetwork();
        await using var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(network.Connect()) with { LoggerFactory = new Throwing() });
        await using var author = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(network.Connect()), new LedgerTable { IgnoresFailed = true });
        author.Dispatch(new Failed());
        await Eventually.Holds(() => store.History.Count == 1);
        await store.DispatchAsync(new Added(1), Cancel);
        Assert.Equal(2, store.State.Value);
    }

    /// <summary>A server without visitors is no problem, but one that failed to send is.</summary>
    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task Closing_warns_only_if_sending_failed(bool isFailure, bool hasNews)
    {
        using var log = new LogRecorder();
        var transport = new Lonely(isFailure);
        var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport) with { LoggerFactory = log });
        if (hasNews) await store.DispatchAsync(new Added(1), Cancel);
        await store.DisposeAsync();
        Assert.Equal(isFailure, log.Warnings.Any(static text => text.Contains("Nobody is here.", StringComparison.Ordinal)));
        Assert.Equal(
            isFailure || hasNews,
            log.From(LogLevel.Information).Any(static text => text.Contains("Nobody is here.", StringComparison.Ordinal)));
    }

    private sealed class Lonely(bool isFailure) : ITransport, ITransportLink
    {
        public int MaxFrameBytes => 1024 * 1024;

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            ValueTask.FromResult<ITransportLink>(this);

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) =>
            throw new TransportUnavailableException("Nobody is here.") { IsFailure = isFailure };

        public ValueTask DisposeAsync() => default;
    }

    private sealed class Undisposable : ISigner
    {
        public int SignatureSize => 64;

        public PeerId Peer { get; } = PeerId.NewRandom();

        public void Sign(ReadOnlySpan<byte> message, Span<byte> signature) => signature.Clear();

        public bool Verify(PeerId author, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature) => false;

        public void Dispose() => throw new IOException("The key store is gone.");
    }

    private sealed class Refusing : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => throw new ObjectDisposedException("window");
    }

    private sealed class Throwing : ILoggerFactory, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public void AddProvider(ILoggerProvider provider)
        {
        }

        public void Dispose()
        {
        }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            throw new AggregateException("disk full");
    }

    /// <summary>Meanwhile the store works, and other peers receive its broadcasts.</summary>
    [Fact]
    public async Task If_joining_under_a_new_source_fails_the_store_tries_again()
    {
        var transport = new Renaming();
        await using var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(transport) with
            {
                Gossip = new GossipOptions { HeartbeatInterval = TimeSpan.FromMilliseconds(20) },
            });
        var before = store.Source;
        var feed = new Feed(store.StoreId, before, 0);
        var builder = new BatchBuilder();
        builder.TryAdd("Added", 1, 0, [0x81, 0x05]);
        feed.Append(builder.Seal(1));
        transport.Receiver!.OnFrame(LiveMessage.ToFrame(store.StoreId, new Source(PeerId.NewRandom(), 1), new FeedSection(feed, 0, 1)));
        await Eventually.Holds(() => transport.Joins >= 3);
        await store.DispatchAsync(new Added(1), Cancel);
        Assert.NotEqual(before, store.Source);
        await Eventually.Holds(() => transport.Left == 1);
        Assert.Equal(store.Source, transport.JoinedAs);
        Assert.Equal(3, transport.Joins);
    }

    [Fact]
    public async Task An_unconnected_store_rests_when_it_has_nothing_to_do()
    {
        var (transport, time) = (new Unconnected(), new FakeTimeProvider());
        await using var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(transport) with { TimeProvider = time });
        await store.DispatchAsync(new Added(1), Cancel);

        // Let every deadline pass. Then the clock stands still, so only a deadline that stays in the past can cause turn after turn.
        time.Advance(TimeSpan.FromMinutes(1));
        await store.DispatchAsync(new Added(1), Cancel);
        var turns = transport.Turns;

        // Work that takes far longer than a turn.
        await using var busy = await LedgerStore.OpenAsync();
        for (var i = 0; i < 2000; i++) await busy.DispatchAsync(new Added(1), Cancel);
        Assert.InRange(transport.Turns, turns, turns + 5);
    }

    /// <summary>Never connects, and counts the turns: the store looks at the frame limit in each.</summary>
    private sealed class Unconnected : ITransport, ITransportLink
    {
        private int _turns;

        public int Turns => Volatile.Read(ref _turns);

        public int MaxFrameBytes
        {
            get
            {
                Interlocked.Increment(ref _turns);
                return 1024 * 1024;
            }
        }

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            ValueTask.FromResult<ITransportLink>(this);

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => default;

        public ValueTask DisposeAsync() => default;
    }

    /// <summary>Takes every broadcast, and fails the second time that somebody joins.</summary>
    private sealed class Renaming : ITransport
    {
        private volatile int _joins, _left;

        public ITransportReceiver? Receiver { get; private set; }

        public Source JoinedAs { get; private set; }

        public int Joins => _joins;

        public int Left => _left;

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
        {
            if (Interlocked.Increment(ref _joins) == 2) throw new IOException("not now");
            (Receiver, JoinedAs) = (receiver, self);
            return ValueTask.FromResult<ITransportLink>(new Link(this));
        }

        public ValueTask DisposeAsync() => default;

        private sealed class Link(Renaming transport) : ITransportLink
        {
            public int MaxFrameBytes => 1024 * 1024;

            public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

            public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

            public ValueTask FlushAsync(CancellationToken cancellationToken = default) => default;

            public ValueTask DisposeAsync()
            {
                Interlocked.Increment(ref transport._left);
                return default;
            }
        }
    }

    private sealed class Reluctant : ITransport, ITransportLink
    {
        public TaskCompletionSource? Gate { get; set; }

        /// <summary>Completes when a frame waits at the gate.</summary>
        public TaskCompletionSource Reached { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool ThrowsAtTheEnd { get; init; }

        public int MaxFrameBytes => 1024 * 1024;

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
        {
            receiver.OnConnected();
            return ValueTask.FromResult<ITransportLink>(this);
        }

        public async ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            if (Gate is not { } gate) return;
            Reached.TrySetResult();
            await gate.Task.WaitAsync(cancellationToken);
        }

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => default;

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) =>
            ThrowsAtTheEnd ? throw new ObjectDisposedException("transport") : default;

        public ValueTask DisposeAsync() => ThrowsAtTheEnd ? throw new IOException("link") : default;
    }
}
