using System.Collections.Immutable;
using System.Collections.Specialized;
using System.Text.Json.Serialization;
using Scuttlegen.Rooms.Tests.Deleting;

namespace Scuttlegen.Rooms.Tests.Devices;

public sealed partial class SummaryTests : DeletionRig
{
    private volatile bool _isOnline = true;
    private int _openings;

    [Fact]
    public async Task A_restarted_device_lists_followed_rooms_and_pending_work_without_opening_any()
    {
        await FillAsync();
        await using var device = Start();
        var summaries = Summarize(device);

        Assert.Equal("harbour: leak; mill: rust (1 pending)", Print(await summaries.ListAsync(Soon)));
        Assert.Equal(0, _openings);

        await Host.DispatchAsync("harbour", new Found("crack"), Soon);
        await device.FollowAsync(["harbour"], Soon);
        _isOnline = true;
        await ShowsAsync(summaries, "harbour: leak crack; mill: rust");
    }

    [Fact]
    public async Task A_watcher_follows_an_open_room_until_the_sign_out()
    {
        await FillAsync();
        await using var device = Start();
        await using var watcher = Summarize(device).WatchAsync(Soon).GetAsyncEnumerator(Soon);
        var store = (await device.OpenAsync("harbour", Soon)).Store;
        await watcher.MoveNextAsync();
        var mill = watcher.Current["mill"];

        store.Dispatch(new Found("SECRET"));
        while (watcher.Current["harbour"] != "leak SECRET (1 pending)") Assert.True(await watcher.MoveNextAsync());

        Assert.Same(mill, watcher.Current["mill"]);
        await device.SignOutAsync(UnsentWork.Discard, Soon);
        Assert.False(await watcher.MoveNextAsync());
        Assert.Empty(FilesWith("SECRET"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_the_room_that_a_crash_or_a_build_without_summaries_has_changed_is_opened(bool crashes)
    {
        await FillAsync();
        string[] index = [$"{Company.Folder}/ann-laptop/_rooms.db", $"{Company.Folder}/ann-laptop/_rooms.db-wal"];
        await using (var before = Start())
        {
            if (crashes) Summarize(before);
            await (await before.OpenAsync("harbour", Soon)).Store.DispatchAsync(new Found("crack"), Soon);
            if (crashes) Array.ForEach(index, static file => File.Copy(file, $"{file}.copy"));
        }

        // The index is as it was while the room was open.
        if (crashes) Array.ForEach(index, static file => File.Copy($"{file}.copy", file, overwrite: true));
        await using var device = Start();
        Assert.Equal("leak crack (1 pending)", (await Summarize(device).ListAsync(Soon))["harbour"]);
        Assert.Equal(1, _openings);
    }

    [Fact]
    public async Task A_new_version_opens_each_room_once()
    {
        await FillAsync();
        foreach (var openings in (int[])[2, 0])
        {
            await using var device = Start();
            var summaries = device.Summarize(static store => $"{store.State.Findings.Count}", Json.Default.String, version: "2");
            Assert.Equal("harbour: 1; mill: 1", Print(await summaries.ListAsync(Soon)));
            Assert.Equal(openings, _openings);
        }
    }

    [Theory]
    [InlineData(-1, "has failed")]
    [InlineData(70_000, "Select less")]
    public async Task A_bad_summary_fails_the_list_but_not_the_work(int length, string problem)
    {
        await StartAsync();
        await using var device = Start();
        var summaries = device.Summarize(_ => new string('x', length), Json.Default.String);
        await VisitAsync(device, "mill", "rust");

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => summaries.ListAsync(Soon));
        Assert.Matches($"'mill'.*{problem}", failure.Message);
        Assert.Equal([("mill", 0, 0)], await device.ListAsync(Soon));
        Assert.Throws<InvalidOperationException>(() => Summarize(device));
    }

    [Fact]
    public async Task A_bound_list_goes_on_without_a_room_whose_summary_fails()
    {
        await FillAsync();
        await using var device = Start();
        var summaries = device.Summarize(
            static store => store.State.Findings[^1].Text is not "rust" and var last ? last : throw new FormatException(),
            Json.Default.String,
            version: "2");
        using var list = summaries.Bind(static text => text);
        await Waiting.UntilAsync(() => !list.IsLoading);
        Assert.Contains("'mill'", list.Failure?.Message, StringComparison.Ordinal);
        var shown = "";
        ((INotifyCollectionChanged)list).CollectionChanged +=
            (_, _) => Volatile.Write(ref shown, string.Join(' ', list.Select(static room => room.Value)));

        (await device.OpenAsync("harbour", Soon)).Store.Dispatch(new Found("crack"));
        await Waiting.UntilAsync(() => Volatile.Read(ref shown) == "crack");
        Assert.Equal(3, _openings);

        (await device.OpenAsync("mill", Soon)).Store.Dispatch(new Found("paint"));
        await Waiting.UntilAsync(() => Volatile.Read(ref shown) == "crack paint" && list.Failure is null);
    }

    [Fact]
    public async Task A_bound_room_that_was_forgotten_opens_again_once_the_device_holds_it()
    {
        await StartAsync();
        await using var device = Start();
        using var room = device.Bind(static store => store);
        room.Name = "mill";
        await Waiting.UntilAsync(() => room.Value is not null);

        await device.ForgetAsync("mill", UnsentWork.Discard, Soon);
        await Waiting.UntilAsync(() => room.Placeholder is { IsGone: true });
        await VisitAsync(device, "harbour");
        Assert.Equal([("harbour", 0, 0)], await device.ListAsync(Soon));

        await device.FollowAsync(["mill"], Soon);
        await Waiting.UntilAsync(() => room.Value is not null);
    }

    [Theory]
    [InlineData("erased", "mill: ")]
    [InlineData("deleted", "")]
    [InlineData("lost", "")]
    public async Task No_byte_of_a_summary_outlives_its_data(string fate, string left)
    {
        await StartAsync();
        await Host.DispatchAsync("mill", new Found("SECRET"), Soon);
        await using var device = Start();
        device.ForgetsLostRooms = true;
        var summaries = Summarize(device);
        await VisitAsync(device, "mill");
        Assert.NotEmpty(FilesWith("\"SECRET\"", "ann-laptop"));

        await Host.DispatchAsync("mill", new Dropped("SECRET"), Soon);
        if (fate == "lost") Company.Access[("ann", "mill")] = static () => null;
        await (fate switch
        {
            "erased" => (Task)Host.CutAsync("mill", new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon),
            "deleted" => Host.DeleteAsync("mill", Soon),
            _ => Host.RecheckUserAsync("ann", Soon),
        });

        await ShowsAsync(summaries, left);
        await IsGoneAsync("SECRET", "ann-laptop");
    }

    private static RoomSummaries<string> Summarize(RoomSet<SiteStore> device) => device.Summarize(
        static store => string.Join(' ', store.State.Findings.Select(static finding => finding.Text))
            + (store.Sync.Status.PendingCount is > 0 and var count ? $" ({count} pending)" : ""),
        Json.Default.String);

    private static string Print(ImmutableSortedDictionary<string, string> list) =>
        string.Join("; ", list.Select(static room => $"{room.Key}: {room.Value}"));

    private static async Task ShowsAsync(RoomSummaries<string> summaries, string expected) =>
        await summaries.WatchAsync().FirstAsync(list => Print(list) == expected, Soon);

    private RoomSet<SiteStore> Start()
    {
        _openings = 0;
        return Company.Device(OpenAsync, "ann-laptop", () => _isOnline ? Company.Token("ann") : null);

        ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _openings);
            return SiteStore.OpenAsync(configure, cancellationToken);
        }
    }

    /// <summary>Leaves the device offline, with a room that came in the background, and one with a pending update.</summary>
    private async Task FillAsync()
    {
        await StartAsync();
        await Host.DispatchAsync("harbour", new Found("leak"), Soon);
        await using (var online = Start())
        {
            var summaries = Summarize(online);
            await online.FollowAsync(["harbour", "mill"], Soon);
            await ShowsAsync(summaries, "harbour: leak; mill: ");
        }

        _isOnline = false;
        await using var offline = Start();

        // The first set may have ended while it opened a room, whose summary is then made again.
        await Summarize(offline).ListAsync(Soon);
        (await offline.OpenAsync("mill", Soon)).Store.Dispatch(new Found("rust"));
    }

    [JsonSerializable(typeof(string))]
    private sealed partial class Json : JsonSerializerContext;
}
