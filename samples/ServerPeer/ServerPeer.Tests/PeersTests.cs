using System.Net.Http.Json;
using System.Text.Json;
using Scuttlegen;

namespace ServerPeer.Tests;

public sealed class PeersTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Peers_on_three_media_see_one_another_and_the_bot_answers_them()
    {
        using var folder = new TemporaryFolder();
        await using var nats = await NatsServer.StartAsync();
        var tcp = $"127.0.0.1:{Ports.Reserve()}";
        await using var server = await RunningServer.StartAsync(folder.Path, "--Peer:Listen", tcp, "--Peer:Nats", nats.Url);
        await using var alice = await OpenAsync("alice", o => o.UseWebSocket(server.Gossip));
        await using var bob = await OpenAsync("bob", o => o.UseTcp(dial: [tcp]));
        await using var carol = await OpenAsync("carol", o => o.UseNats(nats.Url));
        BookingStore[] peers = [alice, bob, carol];
        for (var i = 0; i < peers.Length; i++)
            peers[i].Dispatch(new RoomBooked(Guid.NewGuid(), "Blue", new DateOnly(2030, 5, 1), Hour: i, $"Booking {i}"));
        await Waiting.UntilAsync(() => peers.All(peer =>
            peer.State.Bookings.Count == 3 && peer.State.Bookings.Values.All(booking => booking.Status == BookingStatus.Confirmed)));

        // The bot is neither the server nor one of the others.
        var bot = Assert.Single(carol.State.Bookings.Values.Select(booking => booking.ConfirmedBy).Distinct());
        Assert.DoesNotContain(bot, peers.Append(server.Store).Select(peer => (PeerId?)peer.Source.Peer));
        var bookings = carol.State.Bookings.Values.OrderBy(booking => booking.Hour);
        Assert.Equal(peers.Select(peer => peer.Source.Peer), bookings.Select(booking => booking.BookedBy));

        ValueTask<BookingStore> OpenAsync(string name, Func<StoreOptions, StoreOptions> transport) =>
            BookingStore.OpenAsync(o => transport(o.UseEd25519(folder[$"{name}.key"]).WithoutOwner().UseMemory()), Cancel);
    }

    [Fact]
    public async Task Without_its_database_the_server_runs_and_says_what_is_missing()
    {
        using var folder = new TemporaryFolder();
        var nowhere = $"Host=127.0.0.1;Port={Ports.Reserve()};Username=tests";
        await using var server = await RunningServer.StartAsync(folder.Path, "--ConnectionStrings:PostgreSql", nowhere);
        using var http = new HttpClient { BaseAddress = server.Address };
        var report = default(JsonElement);
        await Waiting.UntilAsync(async () =>
        {
            report = await http.GetFromJsonAsync<JsonElement>(new Uri("/health", UriKind.Relative), Cancel);
            return report.GetProperty("table").GetProperty("status").GetString() == "Degraded";
        });
        Assert.Contains("refused", report.GetProperty("table").GetProperty("description").GetString(), StringComparison.OrdinalIgnoreCase);
        Assert.Equal("Healthy", report.GetProperty("BookingStore").GetProperty("status").GetString());
    }
}
