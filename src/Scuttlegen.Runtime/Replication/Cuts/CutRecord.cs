using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The record of a cut. It says that a snapshot of the state takes the place of the first part of the log. It is the CBOR array
/// <c>["scuttlegen cut 1", store id, number, hash of the record before or null, updates covered, logical time, wall clock, root, length,
/// room key or null, fingerprint, next cutter, updates forgotten, bytes covered]</c>. The cutter, the peer that makes the cut, signs these
/// bytes.
/// </summary>
/// <param name="Store">The store and room.</param>
/// <param name="Number">1 for the first cut of a store; otherwise one more than the number of the cut before.</param>
/// <param name="Previous">The hash of the record of the cut before; <see langword="null"/> for the first cut.</param>
/// <param name="Updates">How many updates the snapshot covers.</param>
/// <param name="Time">The highest logical time that the snapshot covers.</param>
/// <param name="WallClock">When the cut was made, in milliseconds since the Unix epoch.</param>
/// <param name="Root">
/// Identifies the snapshot: the hash of its first chunk, which depends on all other chunks (<see cref="SnapshotChunks"/>).
/// </param>
/// <param name="Length">The length of the snapshot, in bytes.</param>
/// <param name="Key">The room key that the snapshot is encrypted with; <see langword="null"/> if it is not encrypted.</param>
/// <param name="Fingerprint">The fingerprint of the build that computed the state.</param>
/// <param name="NextCutter">The peer that may sign the next cut.</param>
internal sealed record CutRecord(
    StoreId Store,
    uint Number,
    ChainHash? Previous,
    ulong Updates,
    ulong Time,
    long WallClock,
    ChainHash Root,
    int Length,
    RoomKeyId? Key,
    ChainHash Fingerprint,
    PeerId NextCutter)
{
    /// <summary>The size of the longest record, in bytes.</summary>
    public const int MaxBytes = FieldSize.Small + FieldSize.FormatName + FieldSize.StoreId
        + (2 * FieldSize.UInt32) // number, length
        + (5 * FieldSize.UInt64) // updates, bytes, forgotten updates, logical time, wall clock
        + (3 * FieldSize.Hash) // previous record, root, fingerprint
        + FieldSize.RoomKeyId + FieldSize.PeerId;

    private const string Format = "scuttlegen cut 1";
    private const int Fields = 14;

    /// <summary>
    /// How many of the covered updates are forgotten: the snapshot no longer lists their batches, and peers may delete them.
    /// </summary>
    public ulong Forgotten { get; init; }

    /// <summary>The size of the covered updates, in bytes.</summary>
    public ulong Bytes { get; init; }

    /// <summary>
    /// The record of the first cut of a store that begins with the state of another store: that state is the snapshot of the cut. Each peer
    /// computes this record from the genesis, so it needs no signature. <see langword="null"/> if the store begins empty.
    /// </summary>
    public static CutRecord? Beginning(StoreId store, Genesis? genesis) => genesis?.Beginning is var (root, length)
        ? new CutRecord(
            store,
            Number: 1,
            Previous: null,
            Updates: 0,
            Time: 0,
            WallClock: 0,
            root,
            length,
            Key: null,
            Fingerprint: default,
            NextCutter: genesis.Owner)
        : null;

    public byte[] ToBytes()
    {
        var writer = new CborWriter(stackalloc byte[MaxBytes]);
        writer.WriteArrayHeader(Fields);
        writer.WriteString(Format);
        writer.WriteStoreId(Store);
        writer.WriteUInt32(Number);
        if (Previous is { } previous) writer.WriteHash(previous);
        else writer.WriteNull();
        writer.WriteUInt64(Updates);
        writer.WriteUInt64(Time);
        writer.WriteUInt64((ulong)WallClock);
        writer.WriteHash(Root);
        writer.WriteUInt32((uint)Length);
        writer.WriteRoomKeyId(Key);
        writer.WriteHash(Fingerprint);
        writer.WritePeerId(NextCutter);
        writer.WriteUInt64(Forgotten);
        writer.WriteUInt64(Bytes);
        return writer.Written.ToArray();
    }

    /// <exception cref="WireFormatException">The bytes are not a record, or are a record of a newer version.</exception>
    public static CutRecord Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(Fields);
        var start = reader.Position;
        if (reader.ReadString() is var format && format != Format)
            throw new WireFormatException(WireFormatError.OutOfRange, start, $"This is '{format}', but this version knows only '{Format}'");
        var record = new CutRecord(
            reader.ReadStoreId(),
            reader.ReadUInt32(),
            reader.TryReadNull() ? null : reader.ReadHash(),
            reader.ReadUInt64(),
            ReadTime(ref reader),
            BatchHeader.ReadWallClock(ref reader),
            reader.ReadHash(),
            SnapshotChunks.ReadLength(ref reader),
            reader.ReadRoomKeyId(),
            reader.ReadHash(),
            reader.ReadPeerId())
        {
            Forgotten = reader.ReadUInt64(),
            Bytes = reader.ReadUInt64(),
        };
        reader.EnsureEnd();
        return record;
    }

    public static ChainHash HashOf(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[ChainHash.Size];
        SHA256.HashData(bytes, hash);
        return new ChainHash(hash);
    }

    private static ulong ReadTime(ref CborReader reader)
    {
        var offset = reader.Position;
        return reader.ReadUInt64() is var time and < ulong.MaxValue
            ? time
            : throw new WireFormatException(WireFormatError.OutOfRange, offset, "The largest 64-bit value is never used as a logical time");
    }
}
