using System.Buffers.Binary;
using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>
/// Notes up to which number a cut covers all batches, so that neither an opening nor the next cut scans the kept history. The note is a
/// local value with a key that no store can use. It names its cut: a stored log may hold the note of an earlier cut, because
/// 0.3.0 has replaced cuts without their notes. Such a note would hide batches, so it is ignored until the next cut replaces it.
/// </summary>
internal static class CoveredRows
{
    /// <summary>A condition on the table <c>batch</c>. <c>@0</c> is the id of the log.</summary>
    public const string IsCovered = """
        EXISTS (
          SELECT FROM cut, unnest(sources, sequences, branches) AS part (source, sequence, has_branches)
          WHERE cut.log = @0 AND record <> '' AND part.source = batch.source AND last_sequence <= part.sequence AND NOT has_branches)
        """;

    private const string CutHash = "(SELECT sha256(record || array_send(sequences) || array_send(branches)) FROM cut WHERE log = @0)";

    public static async Task<long> FindEndAsync(DbConnection connection, long log) => (await connection.QueryAsync(
        $"SELECT bytes FROM local_value WHERE log = @0 AND key = chr(1) AND substring(bytes FROM 9) = {CutHash}",
        static row => BinaryPrimitives.ReadInt64BigEndian((byte[])row[0]),
        log).ConfigureAwait(false)).SingleOrDefault();

    public static async Task WriteCutAsync(DbConnection connection, long log, StoredCut cut)
    {
        // A rival cut may cover less than the one that it replaces.
        var parts = (cut.IsLost ? [] : cut.Covered).ToDictionary(static part => part.Source);
        var staysCovered = await connection.QueryAsync(
            "SELECT part.* FROM cut, unnest(sources, sequences) AS part (source, sequence) WHERE log = @0 AND sequence <> 0",
            row => parts.GetValueOrDefault(new Source((byte[])row[0])).Covers(unchecked((ulong)row.GetInt64(1))),
            log).ConfigureAwait(false);
        var known = staysCovered.Contains(false) ? 0 : await FindEndAsync(connection, log).ConfigureAwait(false);
        await LogRows.WriteCutAsync(connection, log, cut).ConfigureAwait(false);
        await connection.ExecuteAsync(
            $"""
            INSERT INTO local_value
            SELECT @0, chr(1), int8send(coalesce(max(number), 0)) || {CutHash} FROM batch WHERE log = @0
              AND number < coalesce((SELECT min(number) FROM batch WHERE log = @0 AND number > @1 AND NOT {IsCovered}), @2)
            ON CONFLICT (log, key) DO UPDATE SET bytes = excluded.bytes
            """,
            log,
            known,
            long.MaxValue).ConfigureAwait(false);
    }
}
