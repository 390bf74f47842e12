using System.Collections.Concurrent;
using System.Text.Json.Serialization;
using Scuttlegen.Rooms.Tests.Deleting;

namespace Scuttlegen.Rooms.Tests;

/// <summary>A device gets many small rooms without opening them, if the application asks for that.</summary>
public sealed partial class CopyTests : DeletionRig
{
    private static readonly CutOptions Erasure = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };
    private static readonly string[] Rooms = [.. Enumerable.Range(10, 30).Select(static number => $"r{number}")];

    private readonly ConcurrentDictionary<string, bool> _opened = [];

    [Fact]
    public async Task By_default_each_followed_room_is_configured_and_opened()
    {
        await FillAsync(hasCheckpoints: false);
        Company.ConfigureDevices = Note;

        await using var device = await FollowAsync(Company.Device("ann-laptop"));

        await Waiting.UntilAsync(() => Rooms.All(room => File.Exists(Path.Combine(Company.Folder, "ann-laptop", $"{room}.db"))));
        Assert.Empty(Rooms.Except(_opened.Keys));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task By_default_the_opener_sees_each_followed_room_with_its_updates(bool hasCopies)
    {
        await FillAsync(hasCheckpoints: false);
        if (hasCopies) await (await FollowAsync(Device())).DisposeAsync();
        var stores = new ConcurrentBag<SiteStore>();

        // If a few versions arrive ahead of the others, or a copy is declined, the earlier session's opener has seen those rooms.
        string[] unseen = [.. Rooms.Except(_opened.Keys).Select(static room => $"FOUND {room}")];
        Assert.NotEmpty(unseen);

        await using var device = await FollowAsync(Company.Device<SiteStore>(OpenAsync, "ann-laptop"));

        var seen = stores.SelectMany(static store => store.State.Findings).Select(static finding => finding.Text);
        await Waiting.UntilAsync(() => !unseen.Except(seen).Any(), () => string.Join(", ", unseen.Except(seen)));

        async ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken token)
        {
            var store = await SiteStore.OpenAsync(configure, token);
            stores.Add(store);
            return store;
        }
    }

    [Fact]
    public async Task A_room_that_is_opened_is_listed_only_with_its_updates_as_a_copy_is()
    {
        await FillAsync(hasCheckpoints: false);
        var opening = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var mayOpen = new TaskCompletionSource();
        await using (var device = Company.Device<SiteStore>(OpenAsync, "ann-laptop"))
        {
            await device.FollowAsync(Rooms, Soon);
            await opening.Task.WaitAsync(Soon);
            Assert.Empty(await device.ListAsync(Soon));
            mayOpen.SetResult();
            await HoldsAsync(device, Rooms);
        }

        await Company.StopAsync();
        await using var offline = Company.Device("ann-laptop");
        foreach (var room in Rooms) Assert.Single((await offline.OpenAsync(room, Soon)).Store.State.Findings);

        async ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken token)
        {
            opening.TrySetResult();
            await mayOpen.Task.WaitAsync(token);
            return await SiteStore.OpenAsync(configure, token);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_copied_room_opens_offline_with_its_updates_and_takes_new_ones(bool hasCheckpoints)
    {
        await FillAsync(hasCheckpoints);
        await using (var bob = Company.Device("bob-phone")) await VisitAsync(bob, "r39", "of bob");

        // After an erasure, the host's notice would let the device open the room a moment later.
        Assert.NotNull(await Host.CutAsync("r38", new CutOptions { OlderThan = TimeSpan.Zero }, Soon));
        for (var i = 0; i < 3; i++) await Host.DispatchAsync("r37", new Found(new string('x', 20_000)), Soon);
        await using (var online = await FollowAsync(Device()))
            await Waiting.UntilAsync(() => _opened.ContainsKey("r37"));
        Assert.DoesNotContain("r38", _opened.Keys);
        Assert.DoesNotContain("r39", _opened.Keys);

        await Company.StopAsync();
        await using (var offline = Device())
        {
            foreach (var (room, findings) in new[] { ("r38", 1), ("r39", 2) })
            {
                var store = (await offline.OpenAsync(room, Soon)).Store;
                await store.DispatchAsync(new Found("offline"), Soon);
                Assert.Equal((findings + 1, true), (store.State.Findings.Count, store.Sync.Status.HasSynced));
            }
        }

        await Company.StartAsync();
        await using var back = await FollowAsync(Device());
        await Waiting.UntilAsync(async () => (await Host.ReadAsync("r39", Soon)).Findings.Count == 3);
        await Waiting.UntilAsync(async () => (await Host.ReadAsync("r38", Soon)).Findings.Count == 2);
    }

    [Fact]
    public async Task A_copy_follows_changes_erasures_deletions_and_a_sign_out()
    {
        await FillAsync(hasCheckpoints: false);
        var device = await FollowAsync(Device());

        await Host.DispatchAsync("r39", new Found("A later finding"), Soon);
        await Waiting.UntilAsync(() => FilesWith("A later finding", "ann-laptop") is not []);
        Assert.DoesNotContain("r39", _opened.Keys);

        await Host.DispatchAsync("r38", new Dropped("FOUND r38"), Soon);
        await Host.CutAsync("r38", Erasure, Soon);
        await IsGoneAsync("FOUND r38", "ann-laptop");
        await Host.DeleteAsync("r37", Soon);
        await IsGoneAsync("FOUND r37", "ann-laptop");

        Assert.True(await device.SignOutAsync(UnsentWork.Keep, Soon));
        Assert.Empty(FilesWith("FOUND", "ann-laptop"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restored_host_gets_a_copy_back_or_lists_it_as_lost(bool isDiscarded)
    {
        await FillAsync(hasCheckpoints: false);
        await (await FollowAsync(Device("ann-phone"))).DisposeAsync();
        await BackUpAsync();
        await Task.WhenAll(Rooms.Select(room => Host.DispatchAsync(room, new Found("later"), Soon)));
        await (await FollowAsync(Device())).DisposeAsync();
        await RestoreAsync();
        if (isDiscarded) await Device().SignOutAsync(UnsentWork.Discard, Soon);
        else await Host.ResumeAsync(Soon);

        await using var device = Device();
        await device.FollowAsync(isDiscarded ? [] : Rooms, Soon);

        await Waiting.UntilAsync(async () => (await Host.ListReturnsAsync(Soon))
            .Any(each => isDiscarded ? each.LostRooms.Length == Rooms.Length : each.HasReturned));
        foreach (var room in isDiscarded ? [] : Rooms)
            await Waiting.UntilAsync(async () => (await Host.ReadAsync(room, Soon)).Findings.Count == 2);
    }

    [Fact]
    public async Task Summaries_follow_the_copies_offline_and_say_so()
    {
        await FillAsync(hasCheckpoints: false);
        await (await FollowAsync(Device())).DisposeAsync();
        await Company.StopAsync();
        await using var device = Device();
        var counts = device.Summarize(static store => store.State.Findings.Count, CountJson.Default.Int32);
        Assert.True((await counts.ListAsync(Soon)).Count < Rooms.Length && !counts.IsComplete);

        var all = await counts.WatchAsync(Soon).FirstAsync(_ => counts.IsComplete, Soon);

        Assert.Equal(Rooms, all.Keys);
    }

    private static async Task<RoomSet<SiteStore>> FollowAsync(RoomSet<SiteStore> device)
    {
        await device.FollowAsync(Rooms, Soon);
        await HoldsAsync(device, Rooms);
        return device;
    }

    private RoomSet<SiteStore> Device(string name = "ann-laptop")
    {
        var device = Company.Device<SiteStore>((configure, token) => SiteStore.OpenAsync(options => Note(configure(options)), token), name);
        device.FetchesWithoutOpening = true;
        return device;
    }

    private StoreOptions Note(StoreOptions options)
    {
        _opened[options.Room] = true;
        return options;
    }

    private async Task FillAsync(bool hasCheckpoints)
    {
        await StartAsync(rooms => rooms.Configure(o => o with { Checkpoints = hasCheckpoints }));
        await Task.WhenAll(Rooms.Select(async room =>
        {
            await Host.CreateAsync(room, Soon);
            await Host.DispatchAsync(room, new Found($"FOUND {room}"), Soon);
        }));
    }

    [JsonSerializable(typeof(int))]
    private sealed partial class CountJson : JsonSerializerContext;
}
