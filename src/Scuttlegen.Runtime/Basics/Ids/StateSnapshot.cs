using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The state of a store at one moment. Another store can begin with it (<see cref="Genesis.CreateFrom"/>).
/// </summary>
public sealed class StateSnapshot
{
    /// <summary>Reads a snapshot that was kept as <see cref="Bytes"/>.</summary>
    /// <exception cref="ArgumentException">The bytes are empty, or more than 1 GiB.</exception>
    public StateSnapshot(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.Length is 0 or > SnapshotChunks.MaxBytes)
            throw new ArgumentException($"A snapshot has 1 to {SnapshotChunks.MaxBytes} bytes, not {bytes.Length}.", nameof(bytes));
        (Bytes, Root) = (bytes, SnapshotChunks.HashesOf(bytes)[0]);
    }

    /// <summary>The bytes of the snapshot. They are not encrypted, and their number grows with the state.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>A hash that depends on all bytes, and so identifies the snapshot (<see cref="SnapshotChunks"/>).</summary>
    internal ChainHash Root { get; }
}
