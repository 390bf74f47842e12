namespace Scuttlegen.Streams.Tests;

/// <summary>A transport has more stores than the other side lets it announce.</summary>
public sealed class ManyStoresTests
{
    [Fact]
    public async Task Peers_learn_only_of_their_own_stores()
    {
        await using var server = await CreateCrowdedAsync(new StreamTransportOptions());
        await using var client = await Peer.CreateAsync();
        var (connection, _) = await Peer.ConnectAsync(client, server);
        await server.BroadcastAsync("hello");
        await client.HearsAsync("hello");
        Assert.Equal([(Peer.Store, server.Self)], connection.Peers);

        // One of these stores is opened by the client later, the other by the server.
        await Peer.JoinAsync(client.Transport, Room(7));
        await Peer.JoinAsync(client.Transport, Room(-1));
        await Eventually.Holds(() => server.Transport.Connections[0].Peers.Length == 3);
        await Peer.JoinAsync(server.Transport, Room(-2));
        await Peer.JoinAsync(server.Transport, Room(-1));
        await Eventually.Holds(() => connection.Peers.Any(static peer => peer.Store == Room(-1)));
        Assert.Equal(3, connection.Peers.Length);
    }

    [Fact]
    public async Task Two_such_transports_do_not_wait_for_each_other()
    {
        var options = new StreamTransportOptions { MaxStoresPerConnection = 2000, KeepAliveInterval = TimeSpan.FromMilliseconds(50) };
        await using var one = await CreateCrowdedAsync(options);
        await using var other = await CreateCrowdedAsync(options);
        var (ofOne, ofOther) = Peer.Connect(one.Transport, other.Transport);
        await Eventually.Holds(() => ofOne.Peers.Length == 1025 && ofOther.Peers.Length == 1025);
    }

    private static StoreId Room(int number) => StoreId.Create("Counter", $"{number}");

    private static async Task<Peer> CreateCrowdedAsync(StreamTransportOptions options)
    {
        var peer = await Peer.CreateAsync(options);
        for (var room = 0; room < 1024; room++) await Peer.JoinAsync(peer.Transport, Room(room));
        return peer;
    }
}
