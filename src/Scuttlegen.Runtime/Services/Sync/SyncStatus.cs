using System.Collections.Immutable;

namespace Scuttlegen.Sync;

/// <summary>The sync status of a store at one moment. It does not change, and can be read on any thread.</summary>
public sealed class SyncStatus
{
    private readonly PendingList _pending;

    internal SyncStatus(
        SyncPhase phase,
        string detail,
        bool hasSynced,
        DateTimeOffset? lastContact,
        PendingList pending,
        ImmutableArray<RejectedUpdate> rejected) =>
        (Phase, Detail, HasSynced, LastContact, _pending, Rejected) = (phase, detail, hasSynced, lastContact, pending, rejected);

    /// <summary>How far the store is in sync.</summary>
    public SyncPhase Phase { get; }

    /// <summary>Why the store is <see cref="SyncPhase.Stalled"/>. In other phases, a limit or failure that the server has named.</summary>
    public SyncCause Cause { get; internal init; }

    /// <summary>Whether the store is up to date, apart from conditions that waits ignore.</summary>
    internal bool EndsWaits { get; init; }

    /// <summary>A sentence for logs that says why the store is in this phase. Its wording may change, so do not parse it.</summary>
    public string Detail { get; }

    /// <summary>
    /// Whether the store was up to date at least once, in this session or an earlier one. Only then does an empty state mean that nobody
    /// has written anything.
    /// </summary>
    public bool HasSynced { get; }

    /// <summary>
    /// When a peer with another key or an archive last answered, by this peer's clock; <see langword="null"/> if none ever has.
    /// </summary>
    public DateTimeOffset? LastContact { get; }

    /// <summary>
    /// The pending updates of this peer's key, in stamp order. With an authority, an update is pending until it is accepted or rejected.
    /// Without one, it is pending until a peer with another key or an archive shows that it holds the update.
    /// </summary>
    /// <remarks>The list is made when it is first read, in time that grows with its length. <see cref="PendingCount"/> is free.</remarks>
    /// <exception cref="IOException">Old pending updates had to be read from the storage, and that has failed.</exception>
    public ImmutableArray<Update> Pending => _pending.Updates;

    /// <summary>
    /// How much of a snapshot has arrived, from 0 to 1 in steps of a hundredth; <see langword="null"/> unless one is on its way.
    /// </summary>
    public double? Progress { get; internal init; }

    /// <summary>The number of updates in <see cref="Pending"/>.</summary>
    public int PendingCount => _pending.Count;

    /// <summary>
    /// The number of attachments that may be only on this device. A file is pending until the host has all of it. If an update names it,
    /// it is also pending for as long as any update is.
    /// </summary>
    public int PendingFiles { get; internal init; }

    /// <summary>Why a pending file was not uploaded, such as a limit of the host; <see langword="null"/> if none was refused.</summary>
    public string? FileRefusal { get; internal init; }

    /// <summary>
    /// The rejected updates of this peer's key that were not dismissed, in stamp order. They survive restarts and cuts of the log. Without
    /// an authority, these are the updates that a guard refuses now, or for which a guard or reducer throws. An update leaves the list
    /// if a late update makes it count again. It moves to <see cref="InDoubt"/> if a snapshot may have accepted it.
    /// </summary>
    public ImmutableArray<RejectedUpdate> Rejected { get; }

    /// <summary>
    /// The updates of this peer's key that may have been rejected (<see cref="UpdatesInDoubt"/>), in stamp order. They may also have
    /// taken effect, so check the state before you dispatch one again. They survive restarts until they are dismissed.
    /// </summary>
    /// <remarks>
    /// The list keeps the latest 256 updates. Once the log has pruned an update, its <see cref="Update.Action"/> is erased here too.
    /// Neither applies to updates that were in <see cref="Rejected"/> before.
    /// </remarks>
    public ImmutableArray<RejectedUpdate> InDoubt { get; internal init; } = [];

    /// <summary>The phase, the numbers of pending and rejected updates, and the detail.</summary>
    public override string ToString() => $"{Phase}, {PendingCount} pending, {Rejected.Length} rejected. {Detail}";

    /// <summary>Whether two statuses differ in nothing but <see cref="LastContact"/>.</summary>
    internal bool IsLike(SyncStatus? other) => other is not null
        && (Phase, EndsWaits, Detail, HasSynced, _pending) == (other.Phase, other.EndsWaits, other.Detail, other.HasSynced, other._pending)
        && (Cause, PendingFiles, FileRefusal) == (other.Cause, other.PendingFiles, other.FileRefusal)
        && Progress == other.Progress
        && InDoubt == other.InDoubt
        && Rejected == other.Rejected;
}
