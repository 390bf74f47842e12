using System.Buffers.Binary;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <content>
/// Lets a room leave old batches in the database. The local value with the empty key notes a place. Unless batches were deleted since,
/// the hash of the saved state follows, and the number of the last batch up to that place. A stored log may hold an outdated note,
/// because 0.3.0 has used the numbers of deleted batches again. That number reveals such a note, and the room then reads all batches.
/// </content>
internal sealed partial class PostgresLog : IBatchLookup
{
    private const int BatchesPerRange = 512;

    // Says where the batches of each source are. An index of the table would cost each commit, although few rooms read old batches.
    private readonly List<BatchRange> _ranges = [];
    private long _rangesEnd;

    public long End => Volatile.Read(ref _end);

    public async ValueTask NoteEndAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken = default) =>
        await WriteAsync(
            "INSERT INTO local_value SELECT id, '', int8send(@3) || @4 FROM mine "
            + "ON CONFLICT (log, key) DO UPDATE SET bytes = excluded.bytes",
            [end, await DescribeAsync(state, end, cancellationToken).ConfigureAwait(false)],
            cancellationToken).ConfigureAwait(false);

    public async ValueTask<long?> FindEndAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
    {
        if (await ReadNoteAsync().ConfigureAwait(false) is not var (end, noted)) return null;
        var present = await DescribeAsync(state, end, cancellationToken).ConfigureAwait(false);
        return noted.AsSpan().SequenceEqual(present) ? end : null;
    }

    public IAsyncEnumerable<StoredBatch> ReadAfterAsync(long end, CancellationToken cancellationToken = default) =>
        ReadAsync(end, "true", cancellationToken);

    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence)
    {
        // Rows have only their last sequence. The last wanted batch may end beyond the range, but no later than the next one does.
        var first = long.CreateSaturating(firstSequence);
        var last = long.CreateSaturating(lastSequence);
        var ranges = FindRanges(source).FindAll(range => range.Highest >= first);
        var limit = ranges.Where(range => range.Highest >= last).Select(static range => range.Highest).DefaultIfEmpty(last).Min();
        ranges.RemoveAll(range => range.Lowest > limit);
        if (ranges.Count == 0) return [];
        var rows = database.Query(
            """
            WITH near AS NOT MATERIALIZED (SELECT * FROM batch WHERE log = @0 AND number BETWEEN @1 AND @2 AND source = @3)
            SELECT number, source, chain_before, header, body, signature FROM near
            WHERE last_sequence BETWEEN @4 AND coalesce((SELECT min(last_sequence) FROM near WHERE last_sequence >= @5), @5) ORDER BY number
            """,
            static row => ReadRow(row).Batch,
            [_id, ranges.Min(static range => range.First), ranges.Max(static range => range.Last), source.ToBytes(), first, last]);
        return [.. rows.Where(batch => FirstOf(batch) >= firstSequence && FirstOf(batch) <= lastSequence).OrderBy(FirstOf)];

        static ulong FirstOf(StoredBatch batch)
        {
            var reader = new CborReader(batch.Header.Span);
            reader.ReadArrayHeader();
            return reader.ReadUInt64();
        }
    }

    private List<BatchRange> FindRanges(Source source)
    {
        lock (_ranges)
        {
            if (End is var end && end > _rangesEnd)
            {
                var start = _rangesEnd - (_rangesEnd % BatchesPerRange);
                var found = database.Query(
                    $"""
                    SELECT source, min(number), max(number), min(last_sequence), max(last_sequence) FROM batch
                    WHERE log = @0 AND number BETWEEN @1 AND @2 GROUP BY source, number / {BatchesPerRange}
                    """,
                    static row => new BatchRange(new((byte[])row[0]), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3), row.GetInt64(4)),
                    [_id, start, end]);
                _ranges.RemoveAll(range => range.First >= start);
                _ranges.AddRange(found);
                _rangesEnd = end;
            }

            return _ranges.FindAll(range => range.Source == source);
        }
    }

    private async Task<byte[]> DescribeAsync(ReadOnlyMemory<byte> state, long end, CancellationToken cancellationToken) =>
        (await QueryAsync(
            "SELECT @1 || int8send(coalesce(max(number), 0)) FROM batch WHERE log = @0 AND number <= @2",
            static row => (byte[])row[0],
            [SHA256.HashData(state.Span), end],
            cancellationToken).ConfigureAwait(false))[0];

    private async Task<(long End, byte[] State)?> ReadNoteAsync() =>
        await database.QueryAsync("SELECT bytes FROM local_value WHERE log = @0 AND key = ''", static row => (byte[])row[0], _id)
            .ConfigureAwait(false) is [{ Length: >= sizeof(long) } note]
            ? (BinaryPrimitives.ReadInt64BigEndian(note), note[sizeof(long)..])
            : null;

    /// <summary>The first and last number of some batches of a source, and the lowest and highest of their last sequences.</summary>
    private sealed record BatchRange(Source Source, long First, long Last, long Lowest, long Highest);
}
