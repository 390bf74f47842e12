using System.Data.Common;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>Writes the parts of a log as rows. The caller checks the fence.</summary>
internal static class LogRows
{
    /// <summary>Inserts the batches of <see cref="ToColumns"/>, which are the parameters <c>@0</c> to <c>@7</c>.</summary>
    public const string InsertBatches = "INSERT INTO batch SELECT * FROM unnest(@0, @1, @2, @3, @4, @5, @6, @7) AS added (log)";

    /// <exception cref="ArgumentException">The batch has no header.</exception>
    public static BatchRow ToRow(long log, long number, StoredBatch batch)
    {
        try
        {
            var reader = new CborReader(batch.Header.Span);
            reader.ReadArrayHeader();
            return new(log, number, long.CreateSaturating(reader.ReadUInt64() + Math.Max(reader.ReadUInt64(), 1) - 1), batch);
        }
        catch (WireFormatException malformed)
        {
            throw new ArgumentException($"A batch of source {batch.Source} has no header: {malformed.Message}", nameof(batch), malformed);
        }
    }

    public static object[] ToColumns(BatchRow[] rows) =>
    [
        Array.ConvertAll(rows, static row => row.Log),
        Array.ConvertAll(rows, static row => row.Number),
        Array.ConvertAll(rows, static row => row.LastSequence),
        Array.ConvertAll(rows, static row => unchecked((long)row.Batch.ChainBefore)),
        Array.ConvertAll(rows, static row => row.Batch.Source.ToBytes()),
        Array.ConvertAll(rows, static row => row.Batch.Header.ToArray()),
        Array.ConvertAll(rows, static row => row.Batch.Body.ToArray()),
        Array.ConvertAll(rows, static row => row.Batch.Signature.ToArray()),
    ];

    public static async Task WriteProofsAsync(DbConnection connection, long log, IEnumerable<StoredProof> proofs)
    {
        foreach (var (source, record) in proofs)
        {
            await connection.ExecuteAsync(
                "INSERT INTO proof VALUES (@0, @1, @2) ON CONFLICT (log, source) DO UPDATE SET record = @2",
                log,
                source.ToBytes(),
                record.ToArray()).ConfigureAwait(false);
        }
    }

    public static Task WriteCutAsync(DbConnection connection, long log, StoredCut cut) => connection.ExecuteAsync(
        "DELETE FROM cut WHERE log = @0; INSERT INTO cut VALUES (@0, @1, @2, @3, @4, @5, @6, @7)",
        log,
        cut.Record.ToArray(),
        cut.Snapshot.ToArray(),
        cut.Covered.Select(static part => part.Source.ToBytes()).ToArray(),
        cut.Covered.Select(static part => unchecked((long)part.Sequence)).ToArray(),
        cut.Covered.Select(static part => unchecked((long)part.Time)).ToArray(),
        cut.Covered.Select(static part => part.ChainHash.ToArray()).ToArray(),
        cut.Covered.Select(static part => part.HasBranches).ToArray());
}

/// <param name="Log">The id of the log.</param>
/// <param name="Number">The place of the batch in its log.</param>
/// <param name="LastSequence">The sequence of its last update, by which cuts choose batches.</param>
/// <param name="Batch">The batch.</param>
internal readonly record struct BatchRow(long Log, long Number, long LastSequence, StoredBatch Batch);
