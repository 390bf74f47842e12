using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>A state that is kept in the storage, so that not all updates have to be folded again when the store is next opened.</summary>
/// <param name="State">The state.</param>
/// <param name="Log">The updates that it contains.</param>
internal sealed record SavedState<TState>(TState State, SavedLog Log)
{
    private const string Format = "scuttlegen state 3";

    // The outlines of such a state also hold re-issues.
    private const string FormatWithReissues = "scuttlegen state 4";

    /// <summary>The ranges into which the updates are divided, without the last one.</summary>
    public ImmutableArray<UnloadedRange<TState>> EarlierRanges { get; init; } = [];

    /// <summary>All ranges. The last one ends with <see cref="State"/>.</summary>
    public ImmutableArray<UnloadedRange<TState>> GetRanges() =>
        EarlierRanges.Add(new(Log.Count, Log.Last, new EarlierState<TState>(State)));

    /// <summary>Encodes the record, with a checksum.</summary>
    /// <param name="table">Encodes the state.</param>
    /// <param name="build">The hash of the code that computed the state (<see cref="BuildHash"/>).</param>
    /// <param name="loss">
    /// Why the state cannot be saved: reducers would see a different state after it was read again. <see langword="null"/> if it can be
    /// saved.
    /// </param>
    /// <returns>The bytes; empty if the state cannot be saved.</returns>
    /// <exception cref="WireFormatException">A value of the state has no encoding.</exception>
    public byte[] ToBytes(ReplayTable<TState> table, ChainHash build, out string? loss)
    {
        using var buffer = new GrowingBuffer();
        var notes = new ReadBackCheck();
        var writer = new CborWriter(buffer) { IsCompact = true, ChecksCodecs = true, Check = notes };
        writer.WriteString(Log.Reissues.IsEmpty ? Format : FormatWithReissues);
        if (!Log.Reissues.IsEmpty) writer.WriteArrayHeader(Log.Reissues.Length);
        foreach (var run in Log.Reissues) run.Write(ref writer);
        writer.WriteHash(build);
        writer.WriteStamp(Log.Last);
        writer.WriteArrayHeader(Log.Feeds.Length);
        foreach (var feed in Log.Feeds) feed.Write(ref writer);
        writer.WriteArrayHeader(Log.Reported.Length);
        foreach (var (source, sequence) in Log.Reported)
        {
            writer.WriteSource(source);
            writer.WriteUInt64(sequence);
        }

        writer.WriteArrayHeader(Log.UnknownKinds.Length);
        foreach (var (source, kind) in Log.UnknownKinds)
        {
            writer.WriteSource(source);
            writer.WriteString(kind);
        }

        writer.WriteHash64(Log.CutHash);
        writer.WriteUInt32((uint)Log.Count);
        if (table.HasAuthority) writer.WriteBytes(Log.Order);
        var start = writer.Length;
        table.WriteState(State, ref writer);
        loss = writer.Loss ?? StateReadBack.FindLoss(table, State, writer.Written[start..], notes);
        if (loss is not null) return [];
        if (!OperatingSystem.IsBrowser() && !EarlierRanges.IsEmpty)
            SavedRanges.Write(EarlierRanges, table, stateBytes: writer.Length - start, ref writer);
        writer.WriteRaw(SHA256.HashData(writer.Written));
        return buffer.MoveToArray(writer.Length);
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote. If another build has computed the state, reads only its log.</summary>
    /// <returns>Whether the bytes are undamaged, and of use to this store.</returns>
    public static bool TryRead(
        ReadOnlySpan<byte> bytes,
        ReplayTable<TState> table,
        ChainHash build,
        [NotNullWhen(true)] out SavedLog? log,
        out SavedState<TState>? saved,
        ulong? loadedCut = null)
    {
        (log, saved) = (null, null);
        if (bytes.Length < SHA256.HashSizeInBytes) return false;
        var content = bytes[..^SHA256.HashSizeInBytes];
        if (!SHA256.HashData(content).AsSpan().SequenceEqual(bytes[^SHA256.HashSizeInBytes..])) return false;
        var reader = new CborReader(content) { IsCompact = true };
        var format = reader.ReadString();
        var hasReissues = format == FormatWithReissues && !table.HasAuthority;
        if (format != Format && !hasReissues) return false;
        var reissues = new ReissueRun[hasReissues ? reader.ReadArrayHeader() : 0];
        foreach (ref var run in reissues.AsSpan()) run = ReissueRun.Read(ref reader);
        var (isOutdated, last) = (reader.ReadHash() != build, reader.ReadStamp());
        var feeds = ImmutableArray.CreateBuilder<FeedOutline>(reader.ReadArrayHeader());
        while (feeds.Count < feeds.Capacity) feeds.Add(FeedOutline.Read(ref reader));
        var reported = ImmutableArray.CreateBuilder<(Source, ulong)>(reader.ReadArrayHeader());
        while (reported.Count < reported.Capacity) reported.Add((reader.ReadSource(), reader.ReadUInt64()));
        var unknown = ImmutableArray.CreateBuilder<(Source, string)>(reader.ReadArrayHeader());
        while (unknown.Count < unknown.Capacity) unknown.Add((reader.ReadSource(), reader.ReadString()));
        var (cut, count) = (reader.ReadHash64(), (int)reader.ReadUInt32());
        if (cut != (loadedCut ?? cut)) return false;

        // The other code may have had no authority. Then the state follows here.
        if (table.HasAuthority && (count == 0 || content[reader.Position] >> 5 != CborMajorType.ByteString)) return false;
        var order = table.HasAuthority ? reader.ReadBytes().ToArray() : [];
        log = new SavedLog(last, feeds.MoveToImmutable(), Reported: [], cut, count) { Reissues = [.. reissues], Order = order };
        if (isOutdated)
        {
            // If only the other code had an authority, the stamp in the record is not the last one in stamp order.
            if (!table.HasAuthority) log = log with { Last = SavedLog.LastOf(log.Feeds) };
            return true;
        }

        log = log with { Reported = reported.MoveToImmutable(), UnknownKinds = unknown.MoveToImmutable() };
        saved = new SavedState<TState>(table.ReadState(ref reader), log)
        {
            EarlierRanges = !OperatingSystem.IsBrowser() && reader.Position < content.Length ? SavedRanges.Read(table, ref reader) : [],
        };
        return true;
    }
}
