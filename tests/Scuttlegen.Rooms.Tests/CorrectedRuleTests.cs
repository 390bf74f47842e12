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
        var faulty = await StartAsync<FaultyCardStore, FaultyCard>(FaultyCardStore.OpenAsync, hasCheckpoints);
        await Task.WhenAll(faulty.CreateAsync("ann", Soon), faulty.CreateAsync("bob", Soon));
        await faulty.DispatchAsync("bob", new Bought(Euros: 7), Soon);
        await using (var old = Connect<FaultyCardStore>(FaultyCardStore.OpenAsync))
        {
            var store = await old.OpenAsync("ann", Soon);
            Assert.Null(await store.Sync.WhenConfirmedAsync(store.Dispatch(new Bought(Euros: 3)), Soon));
            old.IsOnline = false;
            await store.DispatchAsync(new Bought(Euros: 2), Soon);
        }

        await StopAsync();
        var host = await StartAsync<CardStore, Card>(CardStore.OpenAsync, hasCheckpoints);
        Assert.Equal(30, (await host.ReadAsync("ann", Soon)).Points);
        await CorrectAsync(host);
        await CorrectAsync(host);

        await using (var old = Connect<FaultyCardStore>(FaultyCardStore.OpenAsync))
        {
            var store = await old.OpenAsync("ann", Soon);
            await Waiting.UntilAsync(async () => (await host.ReadAsync("ann", Soon)).Euros == 5);
            await Waiting.UntilAsync(() => store.Sync.Status.Phase == Sync.SyncPhase.UpgradeRequired);
        }

        Assert.Equal((5, 7), ((await host.ReadAsync("ann", Soon)).Points, (await host.ReadAsync("bob", Soon)).Points));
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

    private async Task<RoomHost<TState>> StartAsync<TStore, TState>(
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open, bool hasCheckpoints)
        where TStore : Store<TState>, Runtime.ITableSource<TState>
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddRoutingCore().AddRooms<TStore, TState>(open, o => o.UseEd25519($"{_folder}/server.key"))
            .UseSqliteFolder($"{_folder}/cards")
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new(AccessRole.Writer, "ann")))
            .Configure(options => options with { Checkpoints = hasCheckpoints })
            .Settings.CheckpointBytes = 1;
        _server = builder.Build();
        _server.MapRooms<TState>("/cards");
        await _server.StartAsync();
        return _server.Services.GetRequiredService<RoomHost<TState>>();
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

/// <summary>The same state in the first build. One project can have only one set of reducers for a type.</summary>
public sealed record FaultyCard(AccessControl Access, long Euros, long Points)
{
    public static FaultyCard Initial { get; } = new(AccessControl.Initial, 0, 0);
}

[GossipAction("card.bought")]
public sealed partial record Bought(long Euros);

[GossipAction("card.pointsCorrected"), DispatchedBy(AccessRole.Owner)]
public sealed partial record PointsCorrected;

[GossipStore(typeof(FaultyCard), Name = "card", StateVersion = 1, HasAuthority = true)]
public sealed partial class FaultyCardStore
{
    [Reducer]
    public static FaultyCard Buy(FaultyCard card, Bought action) =>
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
