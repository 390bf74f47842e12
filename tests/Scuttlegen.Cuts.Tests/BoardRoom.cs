using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>A signed room in which everybody may write. Peer 1 owns it.</summary>
internal sealed class BoardRoom
{
    private readonly Genesis _genesis = Genesis.Create(Peer(1), "board", AccessRole.Writer);

    public InMemoryNetwork Network { get; } = new();

    public static PeerId Peer(byte number) => new([number, .. new byte[PeerId.Size - 1]]);

    /// <summary>The options of a peer.</summary>
    /// <param name="number">The number of its key.</param>
    /// <param name="storage">Its storage; <see langword="null"/> for a new one.</param>
    /// <param name="transport">Its connection; <see langword="null"/> for a new one.</param>
    public Func<StoreOptions, StoreOptions> Join(byte number, IFeedStorage? storage = null, ITransport? transport = null) => o =>
        (o with { Genesis = _genesis, StorageFactory = _ => storage ?? new InMemoryFeedStorage(Peer(number)) })
        .UseSigner(_ => new TestSigner(Peer(number)))
        .UseTransport(transport ?? Network.Connect());

    /// <summary>Returns the events that a store has raised so far. It waits for them by raising one more.</summary>
    public static async Task<StoreEvent[]> AllAsync<TState>(Store<TState> store, Func<StoreEvent[]> events)
    {
        var marker = PeerId.NewRandom();
        store.Block(marker, "a marker");
        await Eventually.Holds(() => events().OfType<PeerBlocked>().Any(blocked => blocked.Author == marker));
        store.Unblock(marker);
        return events();
    }
}
