using System.Text;

namespace Scuttlegen.Wire;

/// <summary>Collects consecutive updates of this peer, and puts them into batches.</summary>
/// <param name="isToBeEncrypted">
/// Whether the batches will be encrypted. If so, each batch leaves room for the bytes that encryption adds. It also holds only updates with
/// consecutive logical times: peers without the key cannot read the times, but must be able to work them out.
/// </param>
internal sealed class BatchBuilder(bool isToBeEncrypted = false)
{
    private readonly List<string> _kinds = [];

    // Grows up to the size limit of a batch, and is used again for the next batch.
    private byte[] _body = new byte[512];
    private int _length;
    private int _kindBytes;
    private int _count;
    private ulong _baseTime, _lastTime;
    private long _baseWallClock, _lastWallClock;

    /// <summary>
    /// Where the updates of the batch come from, if the batch writes older updates again (re-issues them); <see langword="null"/> if the
    /// updates are new. Set this property before the first update is added. <see cref="Seal"/> clears it.
    /// </summary>
    public Origin? Origin { get; set; }

    /// <summary>
    /// The places in the history that re-issued updates keep; <see langword="null"/> if the updates get new places. Set and cleared
    /// together with <see cref="Origin"/>.
    /// </summary>
    public FormerPlace? Place { get; set; }

    /// <summary>
    /// The first 8 bytes of the hash of a cut, for the header of the next batch (<see cref="BatchHeader.Cut"/>); <see langword="null"/> if
    /// that header is to name no cut. Set this property while the builder is empty. <see cref="Seal"/> clears it.
    /// </summary>
    public ulong? Cut { get; set; }

    /// <summary>
    /// The version of the application that wrote the updates. Set this property only while the builder is empty. It stays the same until it
    /// is set again.
    /// </summary>
    public int Version { get; set; } = WriterVersion.Default;

    /// <summary>
    /// The largest size of a batch, in bytes. A single update that needs more gets a batch of its own, which may be as large as
    /// <see cref="WireLimits.MaxBatchBytes"/>.
    /// </summary>
    public int MaxBytes { get; set; } = WireLimits.MaxBatchBytes;

    /// <summary>Whether batches leave room for the extension <see cref="SeenUpdates"/>. Set it while the builder is empty.</summary>
    public bool MayNameSeen { get; set; }

    public bool IsEmpty => _count == 0;

    /// <summary>How many updates the current batch holds.</summary>
    public int Count => _count;

    /// <summary>The size of the current batch's body, in bytes.</summary>
    public int Length => _length;

    /// <summary>Adds an update to the end of the current batch.</summary>
    /// <returns>
    /// Whether the update was added. It is not added if the batch would become too large, or if the batch will be encrypted and the logical
    /// time does not directly follow the previous one. In that case, seal the batch, and add the update to the next one.
    /// </returns>
    public bool TryAdd(string kind, ulong time, long wallClock, ReadOnlySpan<byte> payload)
    {
        // The most bytes that an update takes in addition to its payload: the kind index with its flags, the differences from the previous
        // logical time and wall-clock time, and the CBOR head of the payload.
        const int maxUpdateHead = FieldSize.UInt32 + FieldSize.UInt64 + FieldSize.UInt64 + FieldSize.UInt32;
        var kindIndex = IndexOf(kind);
        var isNew = kindIndex == _kinds.Count;
        var kindBytes = isNew ? FieldSize.ShortStringHead + Encoding.UTF8.GetByteCount(kind) : 0;
        var needed = _length + maxUpdateHead + payload.Length;
        var overhead = (isToBeEncrypted ? BodyKey.Overhead : 0) + (MayNameSeen ? SeenUpdates.MaxExtensionBytes : 0);
        var headerSize = BatchHeader.MaxSize(_kindBytes + kindBytes, Origin is not null, Place is not null, Cut is not null, Version);
        var limit = _count == 0 ? WireLimits.MaxBatchBytes : MaxBytes;
        if (headerSize + overhead + needed > limit) return false;
        if (isToBeEncrypted && _count > 0 && time != _lastTime + 1) return false;

        if (needed > _body.Length) Array.Resize(ref _body, Math.Min(WireLimits.MaxBatchBytes, Math.Max(needed, 2 * _body.Length)));
        if (isNew)
        {
            _kinds.Add(kind);
            _kindBytes += kindBytes;
        }

        Append(kindIndex, time, wallClock, payload);
        return true;
    }

    /// <summary>Writes an update to the body, which must have room for it.</summary>
    private void Append(int kindIndex, ulong time, long wallClock, ReadOnlySpan<byte> payload)
    {
        if (_count == 0)
        {
            // The first update's times go into the header, and the body must hold no differences for them. The body leaves out a difference
            // of 1 in logical time and of 0 in wall-clock time. So set the previous times to values that give exactly these differences.
            (_baseTime, _baseWallClock) = (time, wallClock);
            (_lastTime, _lastWallClock) = (time - 1, wallClock);
        }

        var hasTimeDelta = time - _lastTime != 1;
        var hasWallClockDelta = wallClock != _lastWallClock;
        var writer = new CborWriter(_body.AsSpan(_length));
        writer.WriteUInt32((uint)((kindIndex << BatchBody.FlagBits)
            | (hasTimeDelta ? BatchBody.HasTimeDelta : 0)
            | (hasWallClockDelta ? BatchBody.HasWallClockDelta : 0)));
        if (hasTimeDelta) writer.WriteUInt64(time - _lastTime);
        if (hasWallClockDelta) writer.WriteInt64(wallClock - _lastWallClock);
        writer.WriteBytes(payload);

        _length += writer.Length;
        (_lastTime, _lastWallClock) = (time, wallClock);
        _count++;
    }

    /// <summary>Returns a batch with the collected updates, and begins an empty one.</summary>
    /// <param name="firstSequence">The sequence of the first update.</param>
    /// <param name="seen">The value of the extension <see cref="SeenUpdates"/>, if <see cref="MayNameSeen"/> is set.</param>
    /// <param name="tag">Further extensions. Only a batch with one update has room for them.</param>
    public Batch Seal(ulong firstSequence, byte[]? seen = null, BatchTag tag = default)
    {
        var header = new BatchHeader(
            firstSequence,
            _count,
            _baseTime,
            _lastTime - _baseTime,
            _baseWallClock,
            [.. _kinds],
            HasUnknownCriticalExtension: false,
            Origin,
            Place: Place,
            Cut: Cut,
            Version: Version)
        {
            Seen = seen,
            Answer = tag.Answer,
            User = tag.User,
            Undoes = tag.Undoes,
        };
        var size = BatchHeader.MaxSize(_kindBytes, Origin is not null, Place is not null, Cut is not null, Version) + tag.MaxSize;
        var writer = new CborWriter(new byte[size + (seen is null ? 0 : SeenUpdates.MaxExtensionBytes)]);
        header.Write(ref writer);
        var batch = Batch.Create(header, writer.Written, _body.AsSpan(0, _length));
        Clear();
        return batch;
    }

    /// <summary>Discards the collected updates, and clears <see cref="Origin"/>, <see cref="Place"/> and <see cref="Cut"/>.</summary>
    public void Clear()
    {
        _kinds.Clear();
        _length = _kindBytes = _count = 0;
        (Origin, Place, Cut) = (null, null, null);
    }

    /// <summary>Finds a kind in the current batch's list. Returns the length of the list if the kind is not in it yet.</summary>
    private int IndexOf(string kind)
    {
        // Comparing references is fast, and usually enough: the kinds come from a table that holds each one as a single string object.
        for (var i = 0; i < _kinds.Count; i++)
        {
            if (ReferenceEquals(_kinds[i], kind)) return i;
        }

        var index = _kinds.IndexOf(kind);
        return index < 0 ? _kinds.Count : index;
    }
}
