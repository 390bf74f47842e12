using System.Buffers.Binary;
using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>
/// How many updates a room had decided when it went on after a restore. Later updates are new, and do not replace those that it lost.
/// </summary>
internal static class ResumePoint
{
    private const string Key = "resumed-at";
    private const int Size = 2 * sizeof(long);

    /// <returns><see langword="null"/> if the room has not gone on since that restore.</returns>
    public static async Task<long?> FindAsync(IKeyValueStorage values, long restore, CancellationToken cancellationToken) =>
        await values.ReadValueAsync(Key, cancellationToken).ConfigureAwait(false) is { Length: Size } bytes
        && BinaryPrimitives.ReadInt64BigEndian(bytes) == restore
            ? BinaryPrimitives.ReadInt64BigEndian(bytes.AsSpan(sizeof(long)))
            : null;

    /// <summary>Keeps only the first point after a restore, because a room may also be resumed for other reasons.</summary>
    public static async Task NoteAsync(IKeyValueStorage values, long restore, long decided, CancellationToken cancellationToken)
    {
        if (restore == 0 || await FindAsync(values, restore, cancellationToken).ConfigureAwait(false) is not null) return;
        var bytes = new byte[Size];
        BinaryPrimitives.WriteInt64BigEndian(bytes, restore);
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(sizeof(long)), decided);
        await values.WriteValueAsync(Key, bytes, cancellationToken).ConfigureAwait(false);
    }
}
