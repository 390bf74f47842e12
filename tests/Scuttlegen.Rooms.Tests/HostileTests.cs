using System.Collections.Concurrent;
using System.Text;
using System.Threading.Channels;
using Scuttlegen.Streams;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A signed-in user of another tenant, who speaks the protocol by hand.</summary>
public sealed class HostileTests : IAsyncDisposable
{
    private readonly Company _company = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory]
    [InlineData("for another host")]
    [InlineData("of an earlier connection")]
    [InlineData("for another key")]
    [InlineData("missing")]
    public async Task A_wrong_proof_is_refused(string fault)
    {
        await _company.StartAsync("harbour");
        await using var earlier = await Tenant.ConnectAsync(_company);
        await using var eve = await Tenant.ConnectAsync(_company);
        var proof = fault == "of an earlier connection" ? earlier.Prove() : eve.Prove(fault == "for another host" ? "other" : "127.0.0.1");
        if (fault == "for another key") PeerId.NewRandom().CopyTo(proof);
        if (fault != "missing") eve.Send(new RoomMessage(RoomMessageType.Proof, Content: proof));
        eve.Send(new RoomMessage(RoomMessageType.Open, "harbour"));

        var answer = await eve.ReceiveAsync();
        Assert.Equal((RoomMessageType.Forbidden, ""), (answer.Type, answer.Room));
        await eve.Closed.WaitAsync(Soon);
        Assert.Empty(await _company.Host.DevicesOfAsync(User("eve"), Soon));
    }

    [Fact]
    public async Task No_byte_names_the_room_of_another_tenant_even_if_its_id_is_known()
    {
        await _company.StartAsync("harbour", "own");
        _company.Access[("eve", "harbour")] = static () => null;
        await using var ann = _company.Device("ann-laptop");
        var harbour = await ann.OpenAsync("harbour", Soon);
        await using var eve = await Tenant.ConnectAsync(_company);
        eve.Send(new RoomMessage(RoomMessageType.Proof, Content: eve.Prove()));
        await eve.JoinAsync(harbour.Store.StoreId);
        eve.Send(new RoomMessage(RoomMessageType.Watch, "harbour"));
        eve.Send(new RoomMessage(RoomMessageType.Open, "harbour"));
        Assert.Equal(RoomMessageType.Forbidden, (await eve.ReceiveAsync()).Type);
        await harbour.Store.DecideAsync(new Found("secret"));
        await harbour.DisposeAsync();

        eve.Send(new RoomMessage(RoomMessageType.Open, "own"));
        Assert.Equal(RoomMessageType.Opened, (await eve.ReceiveAsync()).Type);
        var id = new byte[StoreId.Size];
        harbour.Store.StoreId.CopyTo(id);
        Assert.Equal((-1, -1), (eve.Received.AsSpan().IndexOf(id), eve.Received.AsSpan().IndexOf("secret"u8)));
        Assert.Contains("own", Encoding.ASCII.GetString(eve.Received), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_flood_of_requests_ends_the_connection_and_others_go_on()
    {
        await _company.StartAsync("harbour");
        await using var eve = await Tenant.ConnectAsync(_company);
        eve.Send(new RoomMessage(RoomMessageType.Proof, Content: eve.Prove()));
        for (var guess = 0; guess < 10_000; guess++) eve.Send(new RoomMessage(RoomMessageType.Open, $"guess-{guess}"));
        await eve.Closed.WaitAsync(Soon);

        await using var ann = _company.Device("ann-laptop");
        await using var harbour = await ann.OpenAsync("harbour", Soon);
        Assert.Null(await harbour.Store.DecideAsync(new Found("rust")));
        Assert.Equal(1, _company.Host.Rooms.Count);
    }

    [Fact]
    public async Task A_store_without_a_room_set_gets_nothing_and_keeps_its_work()
    {
        await _company.StartAsync("harbour");
        var genesis = (await _company.Host.Parts.Rooms.BeginOpeningAsync("harbour")).Genesis;
        await using var store = await SiteStore.OpenAsync(
            o => _company.OptionsOf("ann", "harbour", o).UseWebSocket(_company.Address, static _ => Task.FromResult<string?>(Token("ann")))
                with
            { Room = "harbour", Genesis = genesis },
            Soon);
        store.Dispatch(new Found("rust"));
        await Waiting.UntilAsync(() => _company.Log.Count(Microsoft.Extensions.Logging.LogLevel.Information, "Only a RoomSet") > 0);
        Assert.Equal((SyncPhase.Offline, 1), (store.Sync.Status.Phase, store.Sync.Status.PendingCount));
    }

    private sealed class Tenant : ITransportReceiver, IAsyncDisposable
    {
        private readonly Channel<RoomMessage> _messages = Channel.CreateUnbounded<RoomMessage>();
        private readonly ConcurrentQueue<byte[]> _received = new();
        private readonly StreamTransport _transport = new();
        private readonly ISigner _signer;
        private ITransportLink _link = null!;
        private ReadOnlyMemory<byte> _challenge;

        private Tenant(StoreOptions options) => _signer = options.SignerFactory!(options);

        public Task Closed { get; private set; } = null!;

        /// <summary>All bytes that the host has sent.</summary>
        public byte[] Received => [.. _received.SelectMany(static bytes => bytes)];

        public static async Task<Tenant> ConnectAsync(Company company)
        {
            var tenant = new Tenant(company.OptionsOf("eve-laptop", "none", new StoreOptions()));
            var socket = new System.Net.WebSockets.ClientWebSocket { Options = { Proxy = null } };
            socket.Options.SetRequestHeader("Authorization", "Bearer " + Token("eve"));
            await socket.ConnectAsync(new Uri(company.Address), Soon);
            tenant._link = await tenant.JoinAsync(RoomMessage.Store);
            tenant.Closed = tenant._transport.AddConnection(new Recording(socket.ToStream(), tenant._received)).Closed;
            tenant._challenge = (await tenant.ReceiveAsync()).Content;
            return tenant;
        }

        public ValueTask<ITransportLink> JoinAsync(StoreId store) => _transport.JoinAsync(store, Source.NewIncarnation(_signer.Peer), this);

        public byte[] Prove(string host = "127.0.0.1")
        {
            var proof = new byte[PeerId.Size + _signer.SignatureSize];
            _signer.Peer.CopyTo(proof);
            _signer.Sign(RoomMessage.ToSign(_challenge.Span, host), proof.AsSpan(PeerId.Size));
            return proof;
        }

        public void Send(RoomMessage message) => message.SendOver(_link);

        public ValueTask<RoomMessage> ReceiveAsync() => _messages.Reader.ReadAsync(Soon);

        public void OnFrame(ReadOnlySpan<byte> frame) => _messages.Writer.TryWrite(RoomMessage.TryRead(frame) ?? default);

        public void OnConnected()
        {
        }

        public void OnDisconnected(string reason)
        {
        }

        public void OnFramesLost(string reason)
        {
        }

        public ValueTask DisposeAsync()
        {
            _signer.Dispose();
            return _transport.DisposeAsync();
        }
    }

    /// <summary>Keeps a copy of all that is read.</summary>
    private sealed class Recording(Stream inner, ConcurrentQueue<byte[]> received) : MemoryStream
    {
        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var count = await inner.ReadAsync(buffer, cancellationToken);
            received.Enqueue(buffer[..count].ToArray());
            return count;
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
            inner.WriteAsync(buffer, cancellationToken);

        protected override void Dispose(bool disposing)
        {
            inner.Dispose();
            base.Dispose(disposing);
        }
    }
}
