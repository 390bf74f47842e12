using System.Globalization;
using Scuttlegen.Storage;

namespace Scuttlegen.Sqlite;

/// <summary>One store's log among the values of a <see cref="SharedFile"/>, during a transaction.</summary>
/// <param name="table">The values.</param>
/// <param name="prefix">The prefix of all keys of this log.</param>
internal sealed class LogValues(KeyValueTable table, string prefix)
{
    public const string State = "state";

    // A record holds the batches of one append. It is under Covered if the cut covers them all, and otherwise under Tail.
    private const string Tail = "tail/", Covered = "covered/";
    private const string Cut = "cut", Outline = "outline", Generation = "generation";
    private const int Digits = 12;

    public KeyValueTable Table => table;

    public byte[]? Read(string key) => table.Read(prefix + key, static value => value.ToArray());

    public void Write(string key, ReadOnlyMemory<byte> value) => table.Write(prefix + key, value);

    public void Delete(string key) => table.Delete(prefix + key);

    public List<string> List(string start) => table.List(prefix + start).ConvertAll(key => key[prefix.Length..]);

    /// <summary>Lists the keys of records in the order of appending.</summary>
    public List<string> ListRecords(bool withCovered) => withCovered ? [.. List(Covered).Concat(List(Tail)).OrderBy(NumberOf)] : List(Tail);

    public IEnumerable<StoredBatch> ReadRecord(string key) => BatchRecord.Read(Read(key));

    public void Append(IReadOnlyList<StoredBatch> batches)
    {
        var last = Math.Max(NumberOf(table.FindLast(prefix + Tail)), NumberOf(table.FindLast(prefix + Covered)));
        Write(Tail + (last + 1).ToString($"D{Digits}", CultureInfo.InvariantCulture), BatchRecord.Write(batches));
    }

    /// <summary>Reads the cut. Without its snapshot, that works even if the snapshot is damaged.</summary>
    public StoredCut? ReadCut(bool withSnapshot) => Read(withSnapshot ? Cut : Outline) is { } bytes ? StoredCutBytes.Read(bytes) : null;

    public void WriteCut(StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten)
    {
        var covered = (cut.IsLost ? [] : cut.Covered).ToDictionary(static part => part.Source);
        var former = ReadCut(withSnapshot: false);
        var generation = BitConverter.GetBytes(forgotten.Values.Aggregate(0UL, static (sum, sequence) => unchecked(sum + sequence)));
        var forgetsMore = forgotten.Count > 0 && !generation.AsSpan().SequenceEqual(Read(Generation));
        var coversLess = former?.Covered.Any(part => !covered.GetValueOrDefault(part.Source).Covers(part.Sequence)) != false;
        var erases = forgetsMore && (former is not null || List(State).Count > 0);
        foreach (var key in ListRecords(withCovered: forgetsMore || coversLess))
        {
            var batches = ReadRecord(key).ToList();
            var removed = batches.RemoveAll(batch => forgotten.TryGetValue(batch.Source, out var last) && LastOf(batch) <= last);
            var isCovered = batches.TrueForAll(batch => covered.GetValueOrDefault(batch.Source).Covers(LastOf(batch)));
            var place = (isCovered ? Covered : Tail) + key[^Digits..];
            if (removed == 0 && place == key) continue;
            erases |= removed > 0;
            Delete(key);
            if (batches.Count > 0) Write(place, BatchRecord.Write(batches));
        }

        Write(Cut, StoredCutBytes.Write(cut));
        Write(Outline, StoredCutBytes.Write(cut with { Snapshot = default }));
        Write(Generation, generation);
        if (forgotten.Count > 0) Delete(State);
        if (erases) table.Write(SharedFile.RemainsKey, default);
    }

    /// <summary>
    /// Marks the cut as lost if a recovery has left gaps in a log without a cut. The store then opens, and keeps the later batches until
    /// other peers have filled the gaps.
    /// </summary>
    public void MarkGaps()
    {
        if (List(Cut).Count > 0) return;
        var ends = new Dictionary<Source, ulong>();
        var hasGap = false;
        foreach (var batch in ListRecords(withCovered: true).SelectMany(ReadRecord))
        {
            var (first, last) = BatchRecord.RangeOf(batch);
            hasGap |= first > ends.GetValueOrDefault(batch.Source) + 1;
            ends[batch.Source] = Math.Max(last, ends.GetValueOrDefault(batch.Source));
        }

        var reached = ends.Select(static end => new CoveredPart(end.Key, end.Value, Time: 0, ChainHash: default, HasBranches: false));
        if (hasGap) WriteCut(new StoredCut(default, default, [.. reached]), new Dictionary<Source, ulong>());
    }

    private static ulong LastOf(StoredBatch batch) => BatchRecord.RangeOf(batch).Last;

    private static long NumberOf(string? key) => key is null ? 0 : long.Parse(key.AsSpan()[^Digits..], CultureInfo.InvariantCulture);
}
