using System.Text;
using Scuttlegen.Sqlite;
using Scuttlegen.Testing;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>All rooms of a device share one SQLite file.</summary>
public sealed class OneFileTests : IAsyncDisposable
{
    private readonly Company _company = new();

    private string Home => Directory.CreateDirectory(Path.Combine(_company.Folder, "ann-laptop")).FullName;

    private string Shared => Path.Combine(Home, "all");

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public Task The_storage_keeps_all_rules() =>
        StorageRules.CheckAsync(name => new StoreOptions().UseSqlite(Shared, name).StorageFactory(new()), TimeSpan.FromMinutes(3));

    [Fact]
    public async Task Files_of_single_rooms_move_in_with_their_pending_work_even_if_they_are_not_deleted_at_first()
    {
        await _company.StartAsync("harbour");
        await _company.Host.DispatchAsync("harbour", new Found("old"), Soon);
        await EraseAsync();
        Source source;
        await using (var before = _company.Device("ann-laptop"))
        {
            var store = (await before.OpenAsync("harbour", Soon)).Store;
            await _company.StopAsync();
            source = store.Dispatch(new Found("rust")).Source;
        }

        _company.Copy("ann-laptop", "before");
        for (var round = 0; round < 2; round++)
        {
            if (round == 1) File.Copy(Path.Combine(_company.Folder, "before", "harbour.db"), Path.Combine(Home, "harbour.db"));
            await using var offline = Device();
            Assert.Equal([("harbour", 1, 0)], await offline.ListAsync(Soon));
            var store = (await offline.OpenAsync("harbour", Soon)).Store;
            Assert.Equal(("old by , rust by ann", source), (store.State.ToString(), store.Source));
            Assert.Empty(Directory.GetFiles(Home, "*.db*"));
        }

        // The set finds the work although nobody lists or opens the room.
        await _company.StartAsync();
        await using var ann = Device();
        await ann.FollowAsync([], Soon);
        await Waiting.UntilAsync(async () => $"{await _company.Host.ReadAsync("harbour", Soon)}" == "old by , rust by ann");
    }

    [Fact]
    public async Task An_erasure_reaches_the_file_while_the_room_is_closed_and_spares_other_rooms()
    {
        await _company.StartAsync("harbour", "mill");
        await using var ann = Device();
        await (await ann.OpenAsync("mill", Soon)).Store.DecideAsync(new Found("harmless"));
        await using (var harbour = await ann.OpenAsync("harbour", Soon)) await harbour.Store.DecideAsync(new Found("confidential"));
        await _company.Host.DispatchAsync("harbour", new Dropped("confidential"), Soon);
        await EraseAsync();
        var synced = new TaskCompletionSource();
        ann.RoomClosed += (_, _) => synced.TrySetResult();
        await ann.FollowAsync(["harbour"], Soon);
        await synced.Task.WaitAsync(Soon);
        await ann.DisposeAsync();

        var content = string.Concat(Directory.GetFiles(Home).Select(static file => File.ReadAllText(file, Encoding.Latin1)));
        Assert.DoesNotContain("confidential", content, StringComparison.Ordinal);
        Assert.Contains("harmless", content, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_copied_or_recovered_file_writes_under_a_new_source_and_sends_its_pending_work(bool isDamaged)
    {
        await _company.StartAsync("harbour");
        Source source;
        await using (var before = Device())
        {
            var first = (await before.OpenAsync("harbour", Soon)).Store;
            await first.DecideAsync(new Found("rust"));
            await _company.StopAsync();
            source = first.Dispatch(new Found("leak")).Source;
        }

        var content = File.ReadAllText(Shared, Encoding.Latin1).Replace("rust", isDamaged ? "dust" : "rust", StringComparison.Ordinal);
        File.WriteAllText(Shared + "-copy", content, Encoding.Latin1);
        File.Move(Shared + "-copy", Shared, overwrite: true);
        if (isDamaged) await SqliteFeedStorage.RecoverAsync(Shared, StoreId.Create("scuttlegen shared 1", ""), Soon);

        await _company.StartAsync();
        await using var ann = Device();
        var store = (await ann.OpenAsync("harbour", Soon)).Store;
        await Waiting.UntilAsync(() => $"{store.ConfirmedState}" == "rust by ann, leak by ann", () => $"{store.Sync.Status}");
        Assert.NotEqual(source, store.Source);
    }

    private async Task EraseAsync() => Assert.NotNull(
        await _company.Host.CutAsync("harbour", new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon));

    private RoomSet<SiteStore> Device() => new(
        SiteStore.OpenAsync,
        _company.Address,
        (room, o) => o.UseEd25519(Path.Combine(Home, "key")).UseSqlite(Shared, room, movedFrom: Path.Combine(Home, room + ".db")),
        static _ => Task.FromResult<string?>(Token("ann")));
}
