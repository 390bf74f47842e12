using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// A state, and the part of each feed that it covers. It is encoded as the CBOR array <c>[[feed, …], state version, state]</c>. Each feed
/// is an array of the 11 parameters of <see cref="CoveredFeed"/>, in their order.
/// </summary>
/// <param name="Feeds">The feeds, in the order of their sources.</param>
/// <param name="StateVersion">The version of the state's layout.</param>
/// <param name="State">The state's canonical bytes.</param>
internal sealed record Snapshot(ImmutableArray<CoveredFeed> Feeds, int StateVersion, ReadOnlyMemory<byte> State)
{
    /// <summary>Names snapshots to the room's encryption.</summary>
    public const string Purpose = "snapshot";

    /// <summary>
    /// The highest initial capacity of a list whose items are still to be read. A hostile snapshot may claim to have far more items than it
    /// has.
    /// </summary>
    public const int MaxCapacity = 1024;

    private const int Fields = 3;

    /// <summary>How many updates the snapshot covers.</summary>
    public static ulong CountOf(IEnumerable<CoveredFeed> feeds) => feeds.Aggregate(0UL, static (sum, feed) => sum + feed.Sequence);

    /// <summary>How many of the covered updates are forgotten.</summary>
    public static ulong CountForgotten(IEnumerable<CoveredFeed> feeds) => feeds.Aggregate(0UL, static (sum, feed) => sum + feed.Forgotten);

    /// <summary>Writes everything before the state.</summary>
    public static void WriteHead(ref CborWriter writer, IReadOnlyCollection<CoveredFeed> feeds, int stateVersion)
    {
        writer.WriteArrayHeader(Fields);
        writer.WriteArrayHeader(feeds.Count);
        foreach (var feed in feeds) feed.Write(ref writer);
        writer.WriteUInt32((uint)stateVersion);
    }

    /// <summary>Reads a snapshot. Its state stays encoded.</summary>
    /// <param name="bytes">The snapshot.</param>
    /// <param name="sharesBytes">Whether the bytes stay in memory unchanged, so that the lists of batches need no copies.</param>
    /// <exception cref="WireFormatException">The bytes are not a snapshot.</exception>
    public static Snapshot Read(ReadOnlyMemory<byte> bytes, bool sharesBytes = false)
    {
        var reader = new CborReader(bytes.Span);
        reader.ReadArrayHeader(Fields);
        var count = reader.ReadArrayHeader();
        var feeds = ImmutableArray.CreateBuilder<CoveredFeed>(Math.Min(count, MaxCapacity));
        while (feeds.Count < count)
        {
            var offset = reader.Position;
            var feed = CoveredFeed.Read(ref reader, sharesBytes ? bytes : default);
            if (feeds.Count > 0 && feed.Source <= feeds[^1].Source)
                throw new WireFormatException(
                    WireFormatError.NotAllowed, offset, "The feeds of a snapshot are not in strictly ascending order");
            feeds.Add(feed);
        }

        var stateVersion = reader.ReadUInt32();
        return new Snapshot(feeds.DrainToImmutable(), (int)stateVersion, bytes[reader.Position..]);
    }
}

/// <summary>The part of a feed that a snapshot covers. It ends at the end of a batch.</summary>
/// <param name="Source">The source.</param>
/// <param name="Sequence">
/// The last sequence that the snapshot covers. It is 0 if the snapshot covers no batch of this feed. The feed is then listed only because
/// the snapshot covers re-issues of its updates.
/// </param>
/// <param name="Time">The logical time of the last covered update.</param>
/// <param name="Hash">The chain hash after the last covered batch.</param>
/// <param name="Forgotten">
/// The last forgotten sequence: <paramref name="Batches"/> no longer lists the batches up to here. 0 if none is forgotten.
/// </param>
/// <param name="ForgottenChain">The first 8 bytes of the chain hash after that sequence.</param>
/// <param name="Batches">
/// For each covered batch that is not forgotten: the first 8 bytes of the chain hash after it. These bytes follow one another without
/// separators.
/// </param>
/// <param name="Ends">
/// Where this cut and earlier ones ended in the feed, oldest first. Later cuts need that to find the updates that are old enough to be
/// forgotten. Ends at forgotten sequences are left out.
/// </param>
/// <param name="Reissued">The updates that a fork has cut off from this feed, and whose re-issues the snapshot covers.</param>
/// <param name="KeptSequence">
/// If a fork has cut an update off this feed, its re-issue may keep the sequence and logical time of the original
/// (<see cref="FormerPlace"/>). This is the highest sequence that a covered re-issue has kept; 0 if there is none. Other re-issues may keep
/// only higher sequences, so that no place is used twice.
/// </param>
/// <param name="KeptTime">The logical time of the re-issue that has kept <paramref name="KeptSequence"/>.</param>
internal sealed record CoveredFeed(
    Source Source,
    ulong Sequence,
    ulong Time,
    ChainHash Hash,
    ulong Forgotten,
    ulong ForgottenChain,
    ReadOnlyMemory<byte> Batches,
    ImmutableArray<CoveredEnd> Ends,
    ImmutableArray<CoveredReissue> Reissued,
    ulong KeptSequence = 0,
    ulong KeptTime = 0)
{
    private const int Fields = 11;

    /// <summary>The item for a feed of which the snapshot covers no batch.</summary>
    public static CoveredFeed Nothing(StoreId store, Source source) => new(
        source,
        Sequence: 0,
        Time: 0,
        ChainHash.StartOf(store, source),
        Forgotten: 0,
        ForgottenChain: 0,
        Batches: default,
        Ends: [],
        Reissued: []);

    /// <summary>
    /// Whether the snapshot covers a batch that is not forgotten. <paramref name="chainAfter"/> is the first 8 bytes of the chain hash
    /// after the batch.
    /// </summary>
    public bool HasBatch(ulong chainAfter)
    {
        // The list may be long, and most questions are about recent batches.
        var stored = BitConverter.IsLittleEndian ? BinaryPrimitives.ReverseEndianness(chainAfter) : chainAfter;
        return MemoryMarshal.Cast<byte, ulong>(Batches.Span).LastIndexOf(stored) >= 0;
    }

    /// <summary>The chain hash prefixes in <see cref="Batches"/>.</summary>
    public IEnumerable<ulong> DecodeBatches()
    {
        for (var i = 0; i < Batches.Length; i += sizeof(ulong)) yield return BinaryPrimitives.ReadUInt64BigEndian(Batches.Span[i..]);
    }

    /// <summary>Encodes chain hash prefixes for <see cref="Batches"/>.</summary>
    public static byte[] EncodeBatches(List<ulong> prefixes)
    {
        var batches = new byte[prefixes.Count * sizeof(ulong)];
        for (var i = 0; i < prefixes.Count; i++) BinaryPrimitives.WriteUInt64BigEndian(batches.AsSpan(i * sizeof(ulong)), prefixes[i]);
        return batches;
    }

    /// <summary>
    /// Whether the snapshot covers an update of this source: either the update itself, or a re-issue of it. The snapshot no longer lists
    /// the batches of forgotten sequences, so updates with such sequences count as covered.
    /// </summary>
    public bool Has(Origin origin) =>
        origin.Sequence <= Forgotten
        || (origin.Sequence <= Sequence && HasBatch(origin.Batch))
        || Reissued.Any(reissue => reissue.Batch == origin.Batch
            && origin.Sequence >= reissue.FirstSequence
            && origin.Sequence - reissue.FirstSequence < reissue.Count);

    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(Fields);
        writer.WriteSource(Source);
        writer.WriteUInt64(Sequence);
        writer.WriteUInt64(Time);
        writer.WriteHash(Hash);
        writer.WriteUInt64(Forgotten);
        writer.WriteHash64(ForgottenChain);
        writer.WriteBytes(Batches.Span);
        writer.WriteArrayHeader(Ends.Length);
        foreach (var end in Ends)
        {
            writer.WriteArrayHeader(3);
            writer.WriteUInt64((ulong)end.WallClock);
            writer.WriteUInt64(end.Sequence);
            writer.WriteUInt32((uint)end.Batches);
        }

        writer.WriteArrayHeader(Reissued.Length);
        foreach (var reissue in Reissued)
        {
            writer.WriteArrayHeader(3);
            writer.WriteHash64(reissue.Batch);
            writer.WriteUInt64(reissue.FirstSequence);
            writer.WriteUInt64(reissue.Count);
        }

        writer.WriteUInt64(KeptSequence);
        writer.WriteUInt64(KeptTime);
    }

    /// <param name="reader">The reader.</param>
    /// <param name="shared">All bytes of the reader, if the result may refer to them.</param>
    public static CoveredFeed Read(ref CborReader reader, ReadOnlyMemory<byte> shared = default)
    {
        reader.ReadArrayHeader(Fields);
        var offset = reader.Position;
        var (source, sequence, time, hash) = (reader.ReadSource(), reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadHash());
        var (forgotten, forgottenChain) = (reader.ReadUInt64(), reader.ReadHash64());
        var listed = reader.ReadBytes();
        var batches = shared.IsEmpty ? listed.ToArray() : shared.Slice(reader.Position - listed.Length, listed.Length);
        if (sequence > WireLimits.MaxSequence || forgotten > sequence || batches.Length % sizeof(ulong) != 0)
            throw new WireFormatException(WireFormatError.OutOfRange, offset, $"The snapshot covers an invalid part of source {source}");
        var count = reader.ReadArrayHeader();
        var ends = ImmutableArray.CreateBuilder<CoveredEnd>(Math.Min(count, Snapshot.MaxCapacity));
        while (ends.Count < count)
        {
            reader.ReadArrayHeader(3);
            var end = new CoveredEnd(BatchHeader.ReadWallClock(ref reader), reader.ReadUInt64(), (int)reader.ReadUInt32());
            if (end.Sequence <= forgotten || end.Sequence > sequence || end.Batches < 0 || end.Batches > batches.Length / sizeof(ulong))
                throw new WireFormatException(
                    WireFormatError.OutOfRange, offset, $"A cut cannot have ended at sequence {end.Sequence}");
            ends.Add(end);
        }

        count = reader.ReadArrayHeader();
        var reissued = ImmutableArray.CreateBuilder<CoveredReissue>(Math.Min(count, Snapshot.MaxCapacity));
        while (reissued.Count < count)
        {
            reader.ReadArrayHeader(3);
            reissued.Add(new CoveredReissue(reader.ReadHash64(), reader.ReadUInt64(), reader.ReadUInt64()));
        }

        return new CoveredFeed(
            source,
            sequence,
            time,
            hash,
            forgotten,
            forgottenChain,
            batches,
            ends.DrainToImmutable(),
            reissued.DrainToImmutable(),
            reader.ReadUInt64(),
            reader.ReadUInt64());
    }
}

/// <summary>Where a cut ended in a feed.</summary>
/// <param name="WallClock">When the cut was made, in milliseconds since the Unix epoch.</param>
/// <param name="Sequence">The last sequence that it covered.</param>
/// <param name="Batches">How many of the batches in <see cref="CoveredFeed.Batches"/> it covered.</param>
internal readonly record struct CoveredEnd(long WallClock, ulong Sequence, int Batches);

/// <summary>Consecutive updates of a batch that a fork has cut off, and whose re-issues a snapshot covers.</summary>
/// <param name="Batch">The first 8 bytes of the chain hash after the original batch.</param>
/// <param name="FirstSequence">The sequence that the first of these updates had in the original batch.</param>
/// <param name="Count">The number of updates.</param>
internal readonly record struct CoveredReissue(ulong Batch, ulong FirstSequence, ulong Count)
{
    public ulong LastSequence => FirstSequence + Count - 1;

    /// <summary>
    /// Adds updates to a list, and sorts the list by batch and sequence. Consecutive updates of one batch become one item.
    /// </summary>
    public static ImmutableArray<CoveredReissue> Join(ImmutableArray<CoveredReissue> covered, IEnumerable<Origin> added)
    {
        var joined = new List<CoveredReissue>();
        var all = covered.Concat(added.Select(static origin => new CoveredReissue(origin.Batch, origin.Sequence, 1)));
        foreach (var next in all.Distinct().OrderBy(static item => item.Batch).ThenBy(static item => item.FirstSequence))
        {
            if (joined.Count > 0 && joined[^1] is var last && last.Batch == next.Batch
                && last.FirstSequence + last.Count >= next.FirstSequence)
            {
                var end = Math.Max(last.FirstSequence + last.Count, next.FirstSequence + next.Count);
                joined[^1] = last with { Count = end - last.FirstSequence };
            }
            else
            {
                joined.Add(next);
            }
        }

        return [.. joined];
    }
}
