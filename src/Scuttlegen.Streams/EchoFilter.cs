namespace Scuttlegen.Streams;

/// <summary>
/// Remembers which new batches have lately come over one connection. A store relays them to all neighbours, but need not send them back.
/// In a star, the middle would otherwise have to read each update again from every peer. Any thread may call the members.
/// </summary>
/// <remarks>
/// A message is known by a hash of 32 bits, with a seed that differs by process. If a hash is forgotten, the batches are sent back. If two
/// hashes are equal by chance, the neighbour misses a frame, and pulls its batches after the next heartbeat.
/// </remarks>
internal sealed class EchoFilter
{
    // The latest hashes, in a ring. So which one is forgotten does not depend on the seed.
    private readonly uint[] _heard = new uint[64];
    private uint _count;

    /// <summary>The hash of the batches in a live frame, whoever sends it; 0 for any other frame.</summary>
    public static uint HashOf(StoreId store, ReadOnlySpan<byte> frame)
    {
        if (FrameHead.TypeOf(frame, out var message) != FrameHead.Live) return 0;
        var hash = default(HashCode);
        hash.Add(store);
        hash.AddBytes(message);
        return (uint)hash.ToHashCode();
    }

    public void Note(uint hash)
    {
        if (hash != 0) _heard[Interlocked.Increment(ref _count) % _heard.Length] = hash;
    }

    public bool HasHeard(uint hash) => hash != 0 && _heard.AsSpan().Contains(hash);
}
