namespace Scuttlegen.Nats;

/// <summary>The parts of a snapshot that have arrived. If the connection is lost, the next one continues after them.</summary>
/// <param name="upload">The upload that has the parts.</param>
/// <param name="streamCreated">When the stream was created. In another stream, the parts have other positions.</param>
/// <param name="places">For the position of each part, its offset in the snapshot.</param>
/// <param name="length">The size of the snapshot.</param>
internal sealed class SnapshotDownload(Guid upload, DateTimeOffset streamCreated, Dictionary<ulong, int> places, int length)
{
    // A store that needs the snapshot reads it after each check of the archive, and a check takes at most two looks.
    private const int MostIdleLooks = 2;

    private int _idleLooks;

    public byte[] Bytes { get; } = new byte[length];

    /// <summary>The position of the first part that has not arrived.</summary>
    public ulong Next => places.Keys.Min();

    public bool IsComplete => places.Count == 0;

    public bool IsOf(Guid id, DateTimeOffset created) => id == upload && created == streamCreated;

    public void NoteWanted() => _idleLooks = 0;

    /// <summary>Counts a look, and returns whether the store has stopped asking. It may have got the snapshot from a peer.</summary>
    public bool IsAbandonedAfterLook() => ++_idleLooks > MostIdleLooks;

    public void Add(ArchivedMessage part)
    {
        if (places.Remove(part.Position, out var place)) part.Data?.CopyTo(Bytes, place);
    }
}
