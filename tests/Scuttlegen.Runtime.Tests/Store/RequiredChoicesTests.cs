using Scuttlegen.Runtime;

namespace Scuttlegen.Tests;

/// <summary>Which stores must name a storage, and which an owner.</summary>
public sealed class RequiredChoicesTests
{
    public static TheoryData<string, string, string> Combinations =>
    [
        .. from storage in (string[])["none", "UseMemory", "own memory", "disk"]
           from medium in (string[])["none", "process", "device", "network", "process and network"]
           from trust in (string[])["unsigned", "signed", "WithoutOwner", "genesis"]
           select (storage, medium, trust),
    ];

    [Theory]
    [MemberData(nameof(Combinations))]
    public async Task A_store_opens_unless_a_default_would_lose_or_share_its_data(string storage, string medium, string trust)
    {
        var hasNetwork = medium.Contains("network", StringComparison.Ordinal);
        var expected = (storage, trust) switch
        {
            ("none", _) when hasNetwork => "The store has a network, but no storage",
            (_, "signed") when hasNetwork || storage == "disk" => "The store signs its updates, but has no owner",
            _ => null,
        };

        var refusal = await Record.ExceptionAsync(async () =>
        {
            var open = await OpenStore<Ledger>.OpenAsync(
                new LedgerTable(), o => Connect(Trust(Keep(o, storage), trust), medium), TestContext.Current.CancellationToken);
            await open.Driver.DisposeAsync();
        });

        if (expected is null) Assert.Null(refusal);
        else Assert.StartsWith(expected, Assert.IsType<ArgumentException>(refusal).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_keeper_needs_a_storage_but_no_owner()
    {
        var cancel = TestContext.Current.CancellationToken;
        StoreOptions Configure(StoreOptions options) => Connect(Trust(options, "signed"), "network");

        await Assert.ThrowsAsync<ArgumentException>(async () => await StoreKeeper.OpenAsync("Ledger", Configure, cancel));

        await using var keeper = await StoreKeeper.OpenAsync("Ledger", o => Keep(Configure(o), "disk"), cancel);
    }

    private static StoreOptions Keep(StoreOptions options, string storage) => storage switch
    {
        "UseMemory" => options.UseMemory(),
        "own memory" => options with { StorageFactory = static _ => new InMemoryFeedStorage() },
        "disk" => options with { StorageFactory = static _ => new ForwardingStorage() },
        _ => options,
    };

    private static StoreOptions Trust(StoreOptions options, string trust) => trust switch
    {
        "unsigned" => options.AllowUnsigned(),
        "WithoutOwner" => Trust(options.WithoutOwner(), "signed"),
        "genesis" => Trust(options with { Genesis = Genesis.Create(PeerId.NewRandom()) }, "signed"),
        _ => options.UseSigner(static _ => new TestSigner(PeerId.NewRandom())),
    };

    private static StoreOptions Connect(StoreOptions options, string medium) => medium switch
    {
        "process" => options.UseTransport(static _ => new InMemoryNetwork().Connect()),
        "device" => options.UseTransport(static _ => new OwnTransport(staysOnDevice: true)),
        "network" => options.UseTransport(static _ => new OwnTransport(staysOnDevice: false)),
        "process and network" => options.UseTransports(static o => Connect(o, "process"), static o => Connect(o, "network")),
        _ => options,
    };

    private sealed class OwnTransport(bool staysOnDevice) : ITransport
    {
        private readonly InMemoryTransport _inner = new InMemoryNetwork().Connect();

        public bool StaysOnDevice => staysOnDevice;

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            _inner.JoinAsync(store, self, receiver, cancellationToken);

        public ValueTask DisposeAsync() => _inner.DisposeAsync();
    }
}
