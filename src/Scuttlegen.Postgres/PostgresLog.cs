using System.Data.Common;
using System.Runtime.CompilerServices;
using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>
/// The log of one opening of a room. Opening stores its epoch and then reads, and each write checks that epoch in its own transaction. So
/// an earlier opening, in a process that was frozen or cut off, can write nothing that this one has not read.
/// </summary>
/// <param name="database">The database.</param>
/// <param name="room">The room's name.</param>
/// <param name="epoch">The number of this opening.</param>
/// <param name="lost">Called if this opening may no longer write.</param>
internal sealed partial class PostgresLog(PostgresDatabase database, string room, long epoch, Action<Exception> lost)
    : IFeedStorage, ICopyAware, ISavedStates
{
    private const int BatchesPerRead = 256;

    // The log, if this opening may write. The lock holds up the next opening until the transaction has ended.
    private const string Mine = "WITH mine AS (SELECT id FROM log WHERE id = @0 AND epoch = @1 AND room = @2 FOR KEY SHARE)";

    private volatile bool _isOpen;
    private long _id, _end;
    private byte[] _version = [];
    private bool _isCopy;

    public string Room => room;

    public long Epoch => epoch;

    public bool IsOpen => _isOpen;

    private long Id => _isOpen ? _id : throw new InvalidOperationException($"The log of the room '{room}' is not open.");

    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!database.OpenLogs.TryAdd(room, this)) throw new IOException($"The log of the room '{room}' is open already.");
        try
        {
            var self = await TakeOverAsync(store).ConfigureAwait(false);

            // A restore before this line ends this opening. After this line, it loses the epoch too, or else nothing of this log.
            await database.CheckRestoreAsync().ConfigureAwait(false);
            var ends = await database.QueryAsync(
                "SELECT (SELECT coalesce(max(number), 0) FROM batch WHERE log = @0) FROM log WHERE id = @0 AND epoch = @1",
                static row => row.GetInt64(0),
                _id,
                epoch).ConfigureAwait(false);
            _end = ends is [var end] ? end : throw Lose();
            _end = Math.Max(_end, (await ReadNoteAsync().ConfigureAwait(false))?.End ?? 0);
            _isOpen = true;
            return self;
        }
        catch
        {
            await DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public async ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) =>
        await SetReplaysAsync("replays + 1", cancellationToken).ConfigureAwait(false) - 1;

    public async ValueTask EndReplayAsync(CancellationToken cancellationToken = default) =>
        await SetReplaysAsync("0", cancellationToken).ConfigureAwait(false);

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) =>
        ReadAsync(after: 0, "true", cancellationToken);

    public async IAsyncEnumerable<StoredBatch> ReadAfterCutAsync([EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var after = await database.UseAsync(connection => CoveredRows.FindEndAsync(connection, Id)).ConfigureAwait(false);
        await foreach (var batch in ReadAsync(after, $"NOT {CoveredRows.IsCovered}", cancellationToken).ConfigureAwait(false))
            yield return batch;
    }

    public async ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) => await QueryAsync(
        "SELECT source, record FROM proof WHERE log = @0",
        static row => new StoredProof(new Source((byte[])row[0]), (byte[])row[1]),
        [],
        cancellationToken).ConfigureAwait(false);

    public async ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) =>
        await ChangeAsync(
            async connection =>
            {
                await LogRows.WriteProofsAsync(connection, Id, proofs).ConfigureAwait(false);
                const string Sql = "UPDATE log SET self = @1, is_copy = is_copy AND self = @1 WHERE id = @0 RETURNING is_copy";
                _isCopy = await connection.QueryAsync(Sql, static row => row.GetBoolean(0), Id, self.ToBytes()).ConfigureAwait(false)
                    is [true];
            },
            cancellationToken).ConfigureAwait(false);

    public async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        BatchRow[] rows = [.. batches.Select((batch, index) => LogRows.ToRow(Id, _end + 1 + index, batch))];
        cancellationToken.ThrowIfCancellationRequested();
        if (rows.Length == 0) return;
        var fence = new Fence(Id, epoch, _version, RoomList.NewVersion());
        if (!await database.Commits.AppendAsync(fence, rows).ConfigureAwait(false)) throw Lose();
        (_version, _end) = (fence.Next, _end + rows.Length);
    }

    public async ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => (await QueryAsync(
        "SELECT record, snapshot, sources, sequences, times, chain_hashes, branches FROM cut WHERE log = @0",
        ReadCut,
        [],
        cancellationToken).ConfigureAwait(false)).SingleOrDefault();

    public async ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) =>
        await ChangeAsync(
            async connection =>
            {
                if (forgotten.Count > 0) await DeleteAsync(connection, forgotten).ConfigureAwait(false);
                await CoveredRows.WriteCutAsync(connection, Id, cut).ConfigureAwait(false);
            },
            cancellationToken).ConfigureAwait(false);

    public ValueTask<string?> DetectCopyAsync(CancellationToken cancellationToken = default) =>
        new(_isCopy ? "its log in PostgreSQL was restored or copied" : null);

    public async ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) =>
        (await QueryAsync("SELECT bytes FROM saved_state WHERE log = @0", static row => (byte[])row[0], [], cancellationToken)
            .ConfigureAwait(false)).SingleOrDefault();

    public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) => WriteAsync(
        "INSERT INTO saved_state SELECT id, @3 FROM mine ON CONFLICT (log) DO UPDATE SET bytes = excluded.bytes",
        [state.ToArray()],
        cancellationToken);

    public async ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        const string Sql = "SELECT bytes FROM local_value WHERE log = @0 AND key = @1";
        return (await QueryAsync(Sql, static row => (byte[])row[0], [key], cancellationToken).ConfigureAwait(false)).SingleOrDefault();
    }

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        IKeyValueStorage.CheckValue(value);
        return WriteAsync(
            "INSERT INTO local_value SELECT id, @3, @4 FROM mine ON CONFLICT (log, key) DO UPDATE SET bytes = excluded.bytes",
            [key, value.ToArray()],
            cancellationToken);
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return WriteAsync("DELETE FROM local_value USING mine WHERE log = id AND key = @3", [key], cancellationToken);
    }

    public async ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);
        const string Sql = "SELECT key FROM local_value WHERE log = @0 AND starts_with(key, @1) AND key > chr(1) ORDER BY key";
        return await QueryAsync(Sql, static row => row.GetString(0), [prefix], cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Reports that this opening may no longer write, and returns the cause.</summary>
    public IOException Lose()
    {
        var cause = new IOException($"The room '{room}' was opened elsewhere, or the database has lost some of its writes.");
        lost(cause);
        return cause;
    }

    public async ValueTask DeleteAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (database.OpenLogs.ContainsKey(room)) throw new IOException($"The log of the room '{room}' is open, so it cannot be deleted.");
        await database.InTransactionAsync([room], async connection =>
        {
            await database.DeleteLogAsync(connection, room).ConfigureAwait(false);
            return true;
        }).ConfigureAwait(false);
    }

    public ValueTask DisposeAsync()
    {
        _isOpen = false;
        database.OpenLogs.TryRemove(KeyValuePair.Create(room, this));
        return default;
    }

    private static StoredCut ReadCut(DbDataReader row)
    {
        var (sources, sequences, times) = (row.GetFieldValue<byte[][]>(2), row.GetFieldValue<long[]>(3), row.GetFieldValue<long[]>(4));
        var (hashes, branches) = (row.GetFieldValue<byte[][]>(5), row.GetFieldValue<bool[]>(6));
        var parts = sources.Select((source, i) =>
            new CoveredPart(new Source(source), unchecked((ulong)sequences[i]), unchecked((ulong)times[i]), hashes[i], branches[i]));
        return new StoredCut((byte[])row[0], (byte[])row[1], [.. parts]);
    }

    private Task<int> DeleteAsync(DbConnection connection, IReadOnlyDictionary<Source, ulong> forgotten) =>
        connection.ExecuteAsync(
            """
            DELETE FROM batch USING unnest(@1, @2) AS forgotten (source, sequence)
            WHERE log = @0 AND batch.source = forgotten.source AND last_sequence <= forgotten.sequence;
            DELETE FROM saved_state WHERE log = @0;
            INSERT INTO local_value VALUES (@0, '', int8send(@3)) ON CONFLICT (log, key) DO UPDATE SET bytes = excluded.bytes
            """,
            Id,
            forgotten.Select(static feed => feed.Key.ToBytes()).ToArray(),
            forgotten.Select(static feed => long.CreateSaturating(feed.Value)).ToArray(),
            _end);

    private async Task<Source> TakeOverAsync(StoreId store)
    {
        var logs = await database.QueryAsync(
            """
            INSERT INTO log (room, epoch, version, store, self, is_copy) VALUES (@0, @1, @2, @3, @4, false)
            ON CONFLICT (room) DO UPDATE SET epoch = @1 WHERE log.epoch < @1 AND log.store = @3
            RETURNING id, version, self, is_copy
            """,
            static row => (row.GetInt64(0), (byte[])row[1], new Source((byte[])row[2]), row.GetBoolean(3)),
            room,
            epoch,
            RoomList.NewVersion(),
            store.ToBytes(),
            Source.NewIncarnation(PeerId.NewRandom()).ToBytes()).ConfigureAwait(false);
        if (logs is not [var log])
        {
            throw new IOException(
                $"The room '{room}' was opened elsewhere meanwhile, or its log is that of another store. "
                + "If the store's class was renamed, keep its data with Name = \"OldClassName\" in [GossipStore].");
        }

        (_id, _version, var self, _isCopy) = log;
        return self;
    }

    /// <summary>Reads in pages, so that no connection is held while the store checks the batches.</summary>
    private async IAsyncEnumerable<StoredBatch> ReadAsync(
        long after, string condition, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var sql = $"""
            SELECT number, source, chain_before, header, body, signature FROM batch
            WHERE log = @0 AND number > @1 AND number <= @2 AND {condition} ORDER BY number LIMIT {BatchesPerRead}
            """;
        while (after < _end)
        {
            var page = await QueryAsync(sql, ReadRow, [after, _end], cancellationToken).ConfigureAwait(false);
            after = page.Count < BatchesPerRead ? long.MaxValue : page[^1].Number;
            foreach (var (_, batch) in page) yield return batch;
        }
    }

    private static (long Number, StoredBatch Batch) ReadRow(DbDataReader row) => (
        row.GetInt64(0),
        new(new Source((byte[])row[1]), unchecked((ulong)row.GetInt64(2)), (byte[])row[3], (byte[])row[4], (byte[])row[5]));

    private async Task<int> SetReplaysAsync(string value, CancellationToken cancellationToken) => await QueryAsync(
        $"UPDATE log SET replays = {value} WHERE id = @0 AND epoch = @1 RETURNING replays",
        static row => row.GetInt32(0),
        [epoch],
        cancellationToken).ConfigureAwait(false) is [var replays] ? replays : throw Lose();

    /// <summary>Runs a statement whose parameter <c>@0</c> is the id of the log.</summary>
    private Task<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, object[] values, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return database.QueryAsync(sql, read, [Id, .. values]);
    }

    /// <summary>Runs a statement that writes only to <c>mine</c>. Its parameters begin with <c>@3</c>.</summary>
    private async ValueTask WriteAsync(string write, object[] values, CancellationToken cancellationToken)
    {
        var sql = $"{Mine}, written AS ({write}) SELECT id FROM mine";
        if (await QueryAsync(sql, static row => row.GetInt64(0), [epoch, room, .. values], cancellationToken).ConfigureAwait(false) is [])
            throw Lose();
    }

    /// <summary>Makes a change on which later batches depend. The version changes last, because that holds up the group commit.</summary>
    private async Task ChangeAsync(Func<DbConnection, Task> change, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _version = await database.InTransactionAsync([], async connection =>
        {
            if (await connection.QueryAsync($"{Mine} SELECT id FROM mine", static row => row.GetInt64(0), Id, epoch, room)
                .ConfigureAwait(false) is [])
                throw Lose();
            await change(connection).ConfigureAwait(false);
            var next = RoomList.NewVersion();
            const string Sql = $"UPDATE log SET version = @2, changed = {PostgresSchema.Now} WHERE id = @0 AND version = @1";
            return await connection.ExecuteAsync(Sql, Id, _version, next).ConfigureAwait(false) > 0 ? next : throw Lose();
        }).ConfigureAwait(false);
    }
}
