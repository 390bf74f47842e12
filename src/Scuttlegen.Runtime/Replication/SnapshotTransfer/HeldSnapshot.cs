using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>A cut whose snapshot this peer can send.</summary>
/// <param name="Chain">The cut.</param>
/// <param name="Snapshot">Its snapshot.</param>
/// <param name="Patch">The <see cref="SnapshotPatch"/> from the cut before it, if this peer has made one.</param>
internal sealed record HeldSnapshot(CutChain Chain, ChunkedBytes Snapshot, ChunkedBytes? Patch = null)
{
    public ChunkedBytes? Find(ChainHash root) => root == Chain.Record.Root ? Snapshot : root == Patch?.Hashes[0] ? Patch : null;
}

/// <summary>Bytes that travel in <see cref="SnapshotChunks"/>.</summary>
/// <param name="bytes">The bytes.</param>
/// <param name="hashes">The hashes of the chunks; <see langword="null"/> to compute them when a peer first asks.</param>
internal sealed class ChunkedBytes(ReadOnlyMemory<byte> bytes, ChainHash[]? hashes = null)
{
    public ReadOnlyMemory<byte> Bytes => bytes;

    public ChainHash[] Hashes => hashes ??= SnapshotChunks.HashesOf(bytes);
}
