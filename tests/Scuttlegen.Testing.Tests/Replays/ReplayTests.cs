using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Ed25519;
using Scuttlegen.Encryption;
using Xunit;

namespace Scuttlegen.Testing.Tests.Replays;

public sealed class ReplayTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-");
    private readonly FakeTimeProvider _clock = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => Path.Combine(_folder.FullName, "till.db");

    private string RecordingFile => $"{Log}.replay.json";

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Each_changed_member_is_reported_with_its_first_range_until_it_is_recorded_again()
    {
        await SellAsync(1, 128);
        Record<TillStore>();
        Simulate.Replay<TillStore>(Log);
        Differs<CappedTillStore>("State.Sales[].Amount (was Price) differs, first after updates 101 to 102 of 128 (till.sold;");
        Differs<CappedTillStore>("State.Total differs, first after updates 111 to 112 of 128");
        File.Delete(RecordingFile);
        Record<CappedTillStore>();
        Simulate.Replay<CappedTillStore>(Log);
    }

    [Fact]
    public async Task New_members_and_later_updates_are_ignored()
    {
        await SellAsync(1, 5);
        Record<TillStore>();
        await SellAsync(200, 5);
        Simulate.Replay<CappedTillStore>(Log);
    }

    [Fact]
    public async Task A_long_log_has_a_small_recording_and_its_files_stay_as_they_are()
    {
        await SellAsync(1, 12_000);
        Record<TillStore>();
        var before = DescribeFiles();
        File.SetAttributes(Log, FileAttributes.ReadOnly);
        Simulate.Replay<TillStore>(Log);
        File.SetAttributes(Log, FileAttributes.Normal);
        Assert.Equal(before, DescribeFiles());
        Assert.InRange(new FileInfo(RecordingFile).Length, 1, 20_000);
    }

    [Fact]
    public async Task Updates_in_the_write_ahead_log_of_a_running_store_are_read()
    {
        await using var store = await TillStore.OpenAsync(o => o.UseSqlite(Log), Cancel);
        await store.DispatchAsync(new Sold(500), Cancel);
        Assert.True(new FileInfo($"{Log}-wal").Length > 0);
        Record<TillStore>();
        Differs<CappedTillStore>("after update 1 of 1");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_log_may_be_compacted_before_or_after_the_recording(bool isBefore)
    {
        await SellAsync(1, 97);
        _clock.Advance(TimeSpan.FromDays(60));
        await SellAsync(98, 31);
        if (isBefore) await CompactAsync();
        Record<TillStore>();
        if (!isBefore) await CompactAsync();
        Simulate.Replay<TillStore>(Log);
        Differs<CappedTillStore>($"(was Price) differs, first after {(isBefore ? "update 4" : "updates 4 to 5")} of 31");
    }

    [Fact]
    public async Task A_log_that_is_compacted_completely_needs_a_new_recording_which_tests_migrations()
    {
        await SellAsync(100, 2);
        Record<TillStore>();
        _clock.Advance(TimeSpan.FromDays(60));
        await CompactAsync();
        Refuses<TillStore>("compacted beyond them");
        File.Delete(RecordingFile);
        Refuses<TillStore>("only the snapshot is tested");
        Simulate.Replay<TillStore>(Log);
        Differs<CappedTillStore>("differs, first in the snapshot");
        Refuses<PaidTillStore>("no migration");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_signed_and_encrypted_log_of_an_authority_needs_only_room_genesis_and_room_key(bool isCompacted)
    {
        using var key = Ed25519Key.Create();
        using var roomKey = RoomKey.Create();
        var room = new StoreOptions { Room = "shop", Genesis = Genesis.Create(key.Peer), IsAuthority = true };
        var options = room.UseRoomKey(roomKey);
        await using (var store = await OwnedTillStore.OpenAsync(_ => options.UseSqlite(Log).UseEd25519(key), Cancel))
        {
            await store.Sync.WhenConfirmedAsync(store.Dispatch(new Sold(0)), Cancel);
            if (isCompacted) await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel);
            await store.Sync.WhenConfirmedAsync(store.Dispatch(new Sold(7)), Cancel);
        }

        Refuses<OwnedTillStore>("Genesis.Parse");
        Refuses<OwnedTillStore>("room key", room);
        options = options.UseTransport(_ => throw new NotSupportedException()).UseSigner(_ => throw new NotSupportedException());
        Record<OwnedTillStore>(options);
        Simulate.Replay<OwnedTillStore>(Log, _ => options);
        Differs<FreeTillStore>($"State.Receipts[].Price differs, first after update {(isCompacted ? 1 : 2)} of", options);
    }

    [Fact]
    public async Task A_store_in_a_shared_file_is_found_by_its_name()
    {
        await using (var store = await TillStore.OpenAsync(o => o.UseSqlite(Log, "a/b"), Cancel)) store.Dispatch(new Sold(1));
        Refuses<TillStore>("'name'");
        Refuses<TillStore>("'name'", name: "other");
        Refuses<TillStore>("Recorded the states", name: "a/b");
        Simulate.Replay<TillStore>(Log, name: "a/b");
    }

    [Fact]
    public async Task Another_log_with_equal_actions_is_refused()
    {
        await SellAsync(1, 3);
        Record<TillStore>();
        foreach (var file in _folder.GetFiles().Where(file => file.Extension != ".json")) file.Delete();
        await SellAsync(1, 3);
        Refuses<TillStore>("It is another log");
    }

    [Fact]
    public async Task A_log_with_a_late_update_is_not_reported_as_a_change_of_the_code()
    {
        await SellAsync(1, 3);
        Record<TillStore>();
        var network = new InMemoryNetwork();
        var other = new StoreOptions().UseSqlite($"{Log}.other");
        var earlier = other with { TimeProvider = new Scuttlegen.Tests.RunningClock { Date = DateTimeOffset.UnixEpoch } };
        await using (var offline = await TillStore.OpenAsync(_ => earlier, Cancel)) offline.Dispatch(new Sold(50));
        await using (await TillStore.OpenAsync(_ => Connect(other), Cancel))
        {
            await using var store = await TillStore.OpenAsync(o => Connect(o).UseSqlite(Log), Cancel);
            await Scuttlegen.Tests.Eventually.Holds(() => store.State.Total == 56);
        }

        Refuses<TillStore>("has received late updates");

        StoreOptions Connect(StoreOptions options) => options.UseTransport(_ => network.Connect()).AllowUnsigned();
    }

    [Fact]
    public async Task A_missing_foreign_empty_or_unreadable_log_is_not_recorded()
    {
        Assert.Throws<FileNotFoundException>(() => Simulate.Replay<TillStore>(Log));
        Assert.Empty(_folder.GetFiles());
        await File.WriteAllTextAsync(Log, "This is no database.", Cancel);
        Refuses<TillStore>("Use a backup");
        await File.WriteAllTextAsync(Log, "", Cancel);
        Refuses<TillStore>("holds no updates");
        await SellAsync(1, 1);
        Refuses<PaidTillStore>("can read no update of the log");
        Assert.False(File.Exists(RecordingFile));
    }

    [Fact]
    public async Task A_build_server_writes_no_recording()
    {
        await SellAsync(1, 1);
        Assert.Throws<InvalidOperationException>(new ReplayTest(new(Log, null), new(), mayRecord: false).Run<TillStore>);
        Assert.False(File.Exists(RecordingFile));
        Assert.True(ReplayTest.IsBuildServer(name => name == "CI" ? "true" : null));
        Assert.False(ReplayTest.IsBuildServer(name => name == "CI" ? "false" : null));
    }

    [Theory]
    [InlineData("", "is damaged")]
    [InlineData("""{"format":1}""", "is damaged")]
    [InlineData("""{"format":1,"stateVersion":1,"cut":0,"members":[],"types":[],"states":[]}""", "is damaged")]
    [InlineData("""{"format":2}""", "newer format")]
    public async Task An_unreadable_recording_is_refused(string content, string message)
    {
        await SellAsync(1, 1);
        await File.WriteAllTextAsync(RecordingFile, content, Cancel);
        Refuses<TillStore>(message);
    }

    private async Task SellAsync(int firstPrice, int count)
    {
        await using var store = await TillStore.OpenAsync(o => o.UseSqlite(Log) with { TimeProvider = _clock }, Cancel);
        foreach (var price in Enumerable.Range(firstPrice, count)) store.Dispatch(new Sold(price));
    }

    private async Task CompactAsync()
    {
        await using var store = await TillStore.OpenAsync(o => o.UseSqlite(Log) with { TimeProvider = _clock }, Cancel);
        await store.CutAsync(new CutOptions { Remember = TimeSpan.Zero }, Cancel);
    }

    private List<string> DescribeFiles() =>
        [.. _folder.GetFiles().Select(file => $"{file.Name} {ReplayHash.Of(File.ReadAllBytes(file.FullName))}").Order()];

    private void Record<TStore>(StoreOptions? options = null) => Refuses<TStore>("Recorded the states", options);

    private void Refuses<TStore>(string text, StoreOptions? options = null, string? name = null)
    {
        var test = new ReplayTest(new(Log, name), options ?? new(), mayRecord: true);
        var message = Assert.Throws<InvalidOperationException>(test.Run<TStore>).Message;
        Assert.True(message.Contains(text, StringComparison.Ordinal), message);
    }

    private void Differs<TStore>(string text, StoreOptions? options = null)
        where TStore : class
    {
        var message = Assert.Throws<SimulationException>(() => Simulate.Replay<TStore>(Log, o => options ?? o)).Message;
        Assert.True(message.Contains(text, StringComparison.Ordinal), message);
    }
}
