using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.People;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Loyalty;

/// <summary>Takes the steps of "Correct a mistake on a host" in <c>docs/how-to/change-an-application.md</c>.</summary>
public sealed class CorrectedRuleTests : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-");
    private WebApplication _server = null!;

    private RoomHost<Card> Host => _server.Services.GetRequiredService<RoomHost<Card>>();

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_versioned_reducer_and_an_action_correct_all_rooms_and_late_updates_without_a_pause(bool hasCheckpoints)
    {
        await StartAsync<FaultyCardStore>(FaultyCardStore.OpenAsync, hasCheckpoints);
        await Task.WhenAll(Host.CreateAsync("ann", Soon), Host.CreateAsync("bob", Soon));
        await Host.DispatchAsync("bob", new Bought(Euros: 7), Soon);
        await using (var old = Connect<FaultyCardStore>(FaultyCardStore.OpenAsync))
        {
            var store = await old.OpenAsync("ann", Soon);
            Assert.Null(await store.Sync.WhenConfirmedAsync(store.Dispatch(new Bought(Euros: 3)), Soon));
            old.IsOnline = false;
            await store.DispatchAsync(new Bought(Euros: 2), Soon);
        }

        await StopAsync();
        await StartAsync<CardStore>(CardStore.OpenAsync, hasCheckpoints);
        Assert.Equal(30, (await Host.ReadAsync("ann", Soon)).Points);
        await CorrectAsync(Host);
        await CorrectAsync(Host);

        await using (var old = Connect<FaultyCardStore>(FaultyCardStore.OpenAsync))
        {
            var store = await old.OpenAsync("ann", Soon);
            await Waiting.UntilAsync(async () => (await Host.ReadAsync("ann", Soon)).Euros == 5);
            await Waiting.UntilAsync(() => store.Sync.Status.Phase == Sync.SyncPhase.UpgradeRequired);
        }

        Assert.Equal((5, 7), ((await Host.ReadAsync("ann", Soon)).Points, (await Host.ReadAsync("bob", Soon)).Points));
        await using var upgraded = Connect<CardStore>(CardStore.OpenAsync);
        var current = await upgraded.OpenAsync("ann", Soon);
        Assert.Null(await current.Sync.WhenConfirmedAsync(current.Dispatch(new Bought(Euros: 1)), Soon));
        Assert.Equal(6, current.State.Points);
    }

    private static async Task CorrectAsync(RoomHost<Card> host)
    {
        await foreach (var room in host.ListAsync())
        {
            await host.DispatchAsync(room, new MinimumVersionRaised(2));
            if (await host.DispatchAsync(room, new PointsCorrected()) is { } cause) throw new InvalidOperationException($"{room}: {cause}");
        }
    }

    private TestDevice<TStore> Connect<TStore>(Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open)
        where TStore : class, IGossipStore =>
        new(request => _server.GetTestServer().CreateHandler(request), "/cards", open, "ann") { Folder = _folder.FullName };

    private async Task StartAsync<TStore>(
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open, bool hasCheckpoints)
        where TStore : Store<Card>, Runtime.ITableSource<Card>
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRoutingCore().AddRooms<TStore, Card>(open, o => o.UseEd25519($"{_folder}/server.key"))
            .UseSqliteFolder($"{_folder}/cards")
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new(AccessRole.Writer, "ann")))
            .Configure(options => options with { Checkpoints = hasCheckpoints })
            .Settings.CheckpointBytes = 1;
        _server = builder.Build();
        _server.MapRooms<Card>("/cards");
        await _server.StartAsync();
    }

    private async Task StopAsync()
    {
        await _server.StopAsync();
        await _server.DisposeAsync();
    }
}

public sealed record Card(AccessControl Access, long Euros, long Points)
{
    public static Card Initial { get; } = new(AccessControl.Initial, 0, 0);
}

[GossipAction("card.bought")]
public sealed partial record Bought(long Euros);

[GossipAction("card.pointsCorrected"), DispatchedBy(AccessRole.Owner)]
public sealed partial record PointsCorrected;

[GossipStore(typeof(Card), Name = "card", StateVersion = 1, HasAuthority = true)]
public sealed partial class FaultyCardStore
{
    [Reducer]
    public static Card Buy(Card card, Bought action) =>
        card with { Euros = card.Euros + action.Euros, Points = card.Points + (10 * action.Euros) };
}

[GossipStore(typeof(Card), Name = "card", StateVersion = 1, HasAuthority = true, Version = 2)]
public sealed partial class CardStore
{
    [Reducer(Until = 1)]
    public static Card BuyWithMistake(Card card, Bought action) =>
        card with { Euros = card.Euros + action.Euros, Points = card.Points + (10 * action.Euros) };

    [Reducer(Since = 2)]
    public static Card Buy(Card card, Bought action) =>
        card with { Euros = card.Euros + action.Euros, Points = card.Points + action.Euros };

    [Reducer]
    public static Card Correct(Card card, PointsCorrected action) => card with { Points = card.Euros };
}
