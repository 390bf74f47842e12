using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Testing;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Postgres.OwnServer;

namespace Scuttlegen.Rooms.Tests.Postgres;

/// <summary>Logs and the schema, without a host.</summary>
public sealed class LogTests(PostgreSqlServer server) : IAsyncLifetime
{
    private static readonly StoreId Store = StoreId.Create("site", "");
    private static readonly Source Author = Source.NewIncarnation(PeerId.NewRandom());

    private string _address = "";
    private PostgresDatabase _database = null!;

    public async ValueTask InitializeAsync()
    {
        _address = await server.CreateDatabaseAsync();
        _database = await OpenDatabaseAsync();
    }

    public ValueTask DisposeAsync()
    {
        _database.Dispose();
        return default;
    }

    [Fact]
    public Task It_keeps_the_rules_of_storages()
    {
        var epoch = 0;
        return StorageRules.CheckAsync(name => new PostgresLog(_database, name, ++epoch, static _ => { }), TimeSpan.FromMinutes(3));
    }

    [Fact]
    public async Task After_a_later_opening_no_write_of_the_earlier_one_passes()
    {
        var earlier = await OpenAsync(_database, "harbour", epoch: 1);
        await earlier.AppendAsync([Batch(1)]);
        await earlier.WriteValueAsync("kept", new byte[1]);
        using var elsewhere = await OpenDatabaseAsync();
        var later = await OpenAsync(elsewhere, "harbour", epoch: 2);
        Func<ValueTask>[] writes =
        [
            () => earlier.AppendAsync([Batch(2)]),
            () => earlier.RecordAsync(Author, [new StoredProof(Author, new byte[1])]),
            () => earlier.WriteCutAsync(new(new byte[1], new byte[1], []), new Dictionary<Source, ulong> { [Author] = 1 }),
            () => earlier.WriteStateAsync(new byte[1]),
            () => earlier.WriteValueAsync("new", new byte[1]),
            () => earlier.DeleteValueAsync("kept"),
            () => earlier.EndReplayAsync(),
        ];
        foreach (var write in writes) await Assert.ThrowsAsync<IOException>(() => write().AsTask());

        Assert.Single(await later.ReadAsync().ToListAsync());
        Assert.Equal(["kept"], await later.ListKeysAsync(""));
        Assert.Empty(await later.ReadProofsAsync());
        Assert.Equal((null, 0), (await later.ReadCutAsync(), (await later.ReadStateAsync()).Length));

        // An opening that was frozen before it reached its log does not take it back.
        await earlier.DisposeAsync();
        await Assert.ThrowsAsync<IOException>(() => OpenAsync(_database, "harbour", epoch: 1));
        await later.AppendAsync([Batch(2)]);
    }

    [Fact]
    public async Task After_the_database_has_lost_a_write_the_next_one_leaves_no_gap()
    {
        var log = await OpenAsync(_database, "harbour", epoch: 1);
        await RunSqlAsync(_address, "CREATE TABLE before AS SELECT version FROM scuttlegen.log");
        await log.AppendAsync([Batch(1)]);
        await RunSqlAsync(_address, "DELETE FROM scuttlegen.batch; UPDATE scuttlegen.log SET version = before.version FROM before");
        await Assert.ThrowsAsync<IOException>(() => log.AppendAsync([Batch(2)]).AsTask());
        await Assert.ThrowsAsync<IOException>(() => log.RecordAsync(Author, []).AsTask());
        Assert.Empty(await RunSqlAsync(_address, "SELECT number FROM scuttlegen.batch"));
    }

    [Fact]
    public async Task Rooms_that_wait_are_committed_together_and_a_fenced_one_fails_alone()
    {
        var logs = await Task.WhenAll(Enumerable.Range(0, 10).Select(number => OpenAsync(_database, $"room-{number}", epoch: 1)));
        var appends = await _database.InTransactionAsync([], async connection =>
        {
            // The first commit waits for this lock.
            await connection.ExecuteAsync("LOCK batch; UPDATE log SET epoch = 2 WHERE room = 'room-5'");
            return Array.ConvertAll(logs, static log => log.AppendAsync([Batch(1)]).AsTask());
        });
        await Assert.ThrowsAsync<IOException>(() => Task.WhenAll(appends));
        Assert.Same(appends[5], Assert.Single(appends, static append => append.IsFaulted));
        Assert.Equal([1L, 8L], await RunSqlAsync(_address, "SELECT count(*) FROM scuttlegen.batch GROUP BY xmin::text ORDER BY 1"));
    }

    [Fact]
    public async Task Neither_an_earlier_opening_nor_an_earlier_build_says_that_a_room_is_done()
    {
        var (old, next) = (new RoomList(_database, "1") { Instance = "old" }, new RoomList(_database, "2") { Instance = "next" });
        await old.AddAsync("harbour", Genesis.Create(Author.Peer), isDue: false);
        await next.NoteBuildAsync();
        await CloseAsync(old, await old.BeginOpeningAsync("harbour"));
        Assert.Equal("harbour", Assert.Single(await next.FindDueAsync("", 9), static room => !room.IsAbandoned).Name);
        await CloseAsync(next, await next.BeginOpeningAsync("harbour"));
        Assert.Empty(await next.FindDueAsync("", 9));

        var frozen = await next.BeginOpeningAsync("harbour");
        await CloseAsync(next, await next.BeginOpeningAsync("harbour"));
        await old.BeginOpeningAsync("harbour");
        await CloseAsync(next, frozen);
        Assert.Empty(await next.FindDueAsync("", 9, running: "old"));
        Assert.Equal("harbour", Assert.Single(await next.FindDueAsync("", 9), static room => room.IsAbandoned).Name);

        static Task CloseAsync(RoomList rooms, ListedRoom room) => rooms.NoteClosedAsync(room, room.Version, updates: 0, isDone: true);
    }

    [Fact]
    public async Task Hosts_that_start_at_once_create_one_schema()
    {
        var hosts = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => OpenDatabaseAsync("user")));
        Array.ForEach(hosts, static host => host.Dispose());
        Assert.Equal([1], await RunSqlAsync(_address, "SELECT format FROM \"user\".host"));
    }

    [Fact]
    public async Task A_schema_or_server_that_does_not_suit_is_refused_with_a_reason()
    {
        await RunSqlAsync(_address, "CREATE TABLE public.host (name text); UPDATE scuttlegen.host SET format = 2");
        await RefusesAsync("A later version", OpenDatabaseAsync());
        await RefusesAsync("another application", OpenDatabaseAsync("public"));
        await RefusesAsync("synchronous_commit", OpenDatabaseAsync("other", ";Options=-c synchronous_commit=off"));
        await RefusesAsync("does not exist", OpenDatabaseAsync("other", ";Database=missing"));
        await Assert.ThrowsAsync<ArgumentException>(() => OpenDatabaseAsync("a\"; DROP"));

        static async Task RefusesAsync(string reason, Task opening) =>
            Assert.Contains(reason, (await Assert.ThrowsAsync<IOException>(() => opening)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reading_begins_after_the_covered_rows_even_if_a_later_cut_covers_fewer()
    {
        await using var log = await OpenAsync(_database, "mill", epoch: 1);
        await log.AppendAsync([Batch(1), Batch(2), Batch(3)], Company.Soon);
        foreach (var covered in (byte[])[2, 3, 1])
        {
            var cut = new StoredCut(new[] { covered }, new byte[1], [new CoveredPart(Author, covered, 1, new byte[32], false)]);
            await log.WriteCutAsync(cut, new Dictionary<Source, ulong>(), Company.Soon);
            Assert.Equal(3 - covered, await log.ReadAfterCutAsync(Company.Soon).CountAsync(Company.Soon));
            Assert.Equal(covered, await _database.UseAsync(static connection => CoveredRows.FindEndAsync(connection, log: 1)));
        }
    }

    [Fact]
    public async Task The_stored_note_of_an_earlier_cut_hides_no_batch()
    {
        await using var log = await OpenAsync(_database, "mill", epoch: 1);
        await log.AppendAsync([Batch(1), Batch(2), Batch(3)], Company.Soon);
        var cut = new StoredCut(new byte[1], new byte[1], [new CoveredPart(Author, 3, 1, new byte[32], false)]);
        await log.WriteCutAsync(cut, new Dictionary<Source, ulong>(), Company.Soon);

        // 0.3.0 has replaced the cut by one that covers less, and has left the note.
        await RunSqlAsync(_address, "UPDATE scuttlegen.cut SET sequences = '{1}'");
        Assert.Equal(2, await log.ReadAfterCutAsync(Company.Soon).CountAsync(Company.Soon));
    }

    [Fact]
    public async Task The_stored_place_of_a_saved_state_is_not_trusted_if_its_last_batch_is_gone()
    {
        await using var log = await OpenAsync(_database, "mill", epoch: 1);
        await log.AppendAsync([Batch(1), Batch(2), Batch(3)], Company.Soon);
        var state = new byte[1];
        await log.NoteEndAsync(state, end: 3, Company.Soon);
        Assert.Equal(3, await log.FindEndAsync(state, Company.Soon));

        // 0.3.0 has deleted batches, has used one of their numbers again, and has left the note.
        await RunSqlAsync(_address, "DELETE FROM scuttlegen.batch WHERE number < 3; UPDATE scuttlegen.batch SET number = 1");
        Assert.Null(await log.FindEndAsync(state, Company.Soon));
    }

    private static StoredBatch Batch(byte sequence) => new(Author, 0, new byte[] { 0x82, sequence, 1 }, new byte[10], default);

    private static async Task<PostgresLog> OpenAsync(PostgresDatabase database, string room, long epoch)
    {
        var log = new PostgresLog(database, room, epoch, static _ => { });
        await log.OpenAsync(Store);
        return log;
    }

    private Task<PostgresDatabase> OpenDatabaseAsync(string schema = "scuttlegen", string more = "") =>
        PostgresDatabase.OpenAsync(new(_address + more, schema), NullLogger.Instance);
}
