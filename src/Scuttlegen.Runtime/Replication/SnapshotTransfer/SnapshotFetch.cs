using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// A snapshot that arrives in chunks, perhaps from several peers one after the other. Each chunk is checked as it arrives.
/// </summary>
/// <param name="chain">The cut that the snapshot belongs to.</param>
/// <param name="patch">If set, this <see cref="SnapshotPatch"/> is fetched in place of the snapshot.</param>
internal sealed class SnapshotFetch(CutChain chain, PatchOffer? patch = null)
{
    private const int Growth = 8;

    // The snapshot, if it has arrived in one piece.
    private readonly ReadOnlyMemory<byte>? _whole;

    // The hash of each chunk that has arrived, and of the next one; null after the last.
    private readonly List<ChainHash?> _hashes = [patch?.Root ?? chain.Record.Root];
    private byte[] _bytes = [];
    private int _length;
    private bool _isTaken;

    /// <summary>Creates a fetch that is already complete, for a snapshot that has arrived in one piece.</summary>
    /// <param name="chain">The cut that the snapshot belongs to.</param>
    /// <param name="snapshot">The snapshot. Its hash was checked.</param>
    public SnapshotFetch(CutChain chain, ReadOnlyMemory<byte> snapshot)
        : this(chain) => (_whole, _length) = (snapshot, snapshot.Length);

    public CutChain Chain => chain;

    public PatchOffer? Patch => patch;

    public ChainHash Root => _hashes[0]!.Value;

    /// <summary>The share of the bytes that have arrived.</summary>
    public double Progress => (double)_length / Length;

    /// <summary>How many chunks have arrived.</summary>
    public int Count => _hashes.Count - 1;

    /// <summary>Whether all chunks have arrived.</summary>
    public bool IsComplete => _length == Length;

    public bool IsTaken => _isTaken;

    /// <summary>The peer that was asked for the next chunks; <see langword="null"/> if no peer is asked at the moment.</summary>
    public Source? From { get; set; }

    /// <summary>When that peer was asked.</summary>
    public TimeSpan AskedAt { get; set; }

    /// <summary>The first chunk for which it was asked. Stored chunks may have been added since.</summary>
    public int AskedFor { get; set; }

    private int Length => patch?.Length ?? chain.Record.Length;

    /// <summary>A chunk that has arrived, with the hash of the next one. Its bytes never change.</summary>
    public (ChainHash? Next, ReadOnlyMemory<byte> Bytes) this[int chunk] => (_hashes[chunk + 1], SnapshotChunks.Of(_bytes, chunk));

    /// <summary>Adds the next chunk, if it has the expected length and hash. Returns whether it was added.</summary>
    /// <param name="next">The hash of the chunk after it, as its sender says; <see langword="null"/> for the last one.</param>
    /// <param name="chunk">The chunk.</param>
    /// <param name="hash">The hash of both, if this peer has computed it already.</param>
    public bool TryAdd(ChainHash? next, ReadOnlySpan<byte> chunk, ChainHash? hash = null)
    {
        // Check the chunk's length, and that the last chunk, and no other, lacks a next hash. The hash alone is not enough: it is computed
        // over the next hash followed by the chunk's bytes, so a sender could pass the next hash off as a part of the chunk, or the
        // reverse.
        var missing = Length - _length;
        if (chunk.Length != Math.Min(SnapshotChunks.Size, missing) || next is null != (chunk.Length == missing)) return false;
        if ((hash ?? SnapshotChunks.HashOf(next, chunk)) != _hashes[^1]) return false;
        if (_bytes.Length < _length + chunk.Length) Grow(CapacityFor(_length + chunk.Length));
        chunk.CopyTo(_bytes.AsSpan(_length));
        _length += chunk.Length;
        _hashes.Add(next);
        return true;
    }

    /// <summary>Returns the snapshot; <see langword="null"/> if it is not complete, or was returned before.</summary>
    public (CutChain Chain, ReadOnlyMemory<byte> Snapshot)? Take()
    {
        if (_isTaken || !IsComplete) return null;
        _isTaken = true;
        return (chain, _whole ?? _bytes);
    }

    // Pinned, because the garbage collector lets garbage in the large object heap grow with what survives there. Frames are such garbage.
    private void Grow(int capacity)
    {
        var grown = GC.AllocateUninitializedArray<byte>(capacity, pinned: true);
        _bytes.AsSpan(0, _length).CopyTo(grown);
        _bytes = grown;
    }

    /// <summary>
    /// The size of the next buffer. A forged record may claim any length, so the buffer grows with what has arrived. The sizes are counted
    /// down from that length, so that all earlier buffers together are a seventh of the last one.
    /// </summary>
    private int CapacityFor(int needed)
    {
        var capacity = Length;
        while (capacity / Growth >= needed) capacity /= Growth;
        return capacity;
    }
}
