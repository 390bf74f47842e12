using System.Collections.ObjectModel;

namespace Scuttlegen;

/// <summary>Numbers about a store at one moment: the size of its data, and its work since it was opened.</summary>
public sealed record StoreStatistics
{
    /// <summary>How many updates the history holds.</summary>
    public long Updates { get; init; }

    /// <summary>How many updates of the history the authority has not decided yet; 0 if the store has no authority.</summary>
    public long UpdatesPending { get; init; }

    /// <summary>
    /// The size of the history's updates, in bytes, whether they are in memory or only in the storage. Updates that a snapshot has replaced
    /// (<c>CutAsync</c>) do not count.
    /// </summary>
    public long LogBytes { get; init; }

    /// <summary>
    /// How many updates were replaced by the snapshot with which the log begins; 0 if the log was not cut (<c>CutAsync</c>).
    /// </summary>
    public long UpdatesCut { get; init; }

    /// <summary>The size of the updates that the snapshot has replaced, in bytes.</summary>
    public long BytesCut { get; init; }

    /// <summary>The size of the snapshot with which the log begins, in bytes; 0 if the log was not cut.</summary>
    public long SnapshotBytes { get; init; }

    /// <summary>How many feeds this peer holds, its own included. Each source has one feed.</summary>
    public int Sources { get; init; }

    /// <summary>
    /// How many updates the state still lacks; 0 if nothing is missing. These are the updates that this peer has received but not applied
    /// yet, and those that the peer which sends them has announced. Peers with Scuttlegen 0.1 announce none. Together with
    /// <see cref="Updates"/>, this number shows the progress of a new peer.
    /// </summary>
    public long UpdatesMissing { get; init; }

    /// <summary>How many other peers are present.</summary>
    public int Peers { get; init; }

    /// <summary>
    /// How often the state went back to an earlier point of the history, because updates were inserted or removed there. An update is
    /// inserted if it arrives after others that are later in the order.
    /// </summary>
    public long Rewinds { get; init; }

    /// <summary>How many updates came after the first inserted or removed one, summed over all rewinds.</summary>
    public long UpdatesRewound { get; init; }

    /// <summary>
    /// How many updates were applied because of rewinds, including the inserted ones. This can be more than <see cref="UpdatesRewound"/>,
    /// because a replay begins at a checkpoint (a kept copy of the state), which may be some updates earlier.
    /// </summary>
    public long UpdatesReplayed { get; init; }

    /// <summary>Frames taken from the transport.</summary>
    public long FramesReceived { get; init; }

    /// <summary>Frames handed to the transport.</summary>
    public long FramesSent { get; init; }

    /// <summary>Bytes of the frames taken from the transport.</summary>
    public long BytesReceived { get; init; }

    /// <summary>Bytes of the frames handed to the transport.</summary>
    public long BytesSent { get; init; }

    /// <summary>
    /// Frames dropped because the inbox was full (<see cref="StoreOptions.MaxInboxBytes"/>). This peer asks for their updates again.
    /// </summary>
    public long FramesDropped { get; init; }

    /// <summary>Frames, or batches in them, that were refused.</summary>
    public long FramesRefused { get; init; }

    /// <summary>The number of <see cref="FramesRefused"/> for each reason. Reasons that never occurred are absent.</summary>
    public IReadOnlyDictionary<Refusal, long> FramesRefusedFor { get; init; } = ReadOnlyDictionary<Refusal, long>.Empty;

    /// <summary>How often this peer asked another one for missing updates.</summary>
    public long Pulls { get; init; }

    /// <summary>The size of the updates that were dispatched here and are not durable yet, in bytes.</summary>
    public long PendingBytes { get; init; }

    /// <summary>Batches of other peers that wait until an <see cref="AdmissionAttribute"/> method accepts them.</summary>
    public int BatchesWaiting { get; init; }

    /// <summary>
    /// Stored batches that are encrypted with a room key that this peer does not hold (<see cref="UpdatesUndecryptable"/>).
    /// </summary>
    public int BatchesUndecryptable { get; init; }
}
