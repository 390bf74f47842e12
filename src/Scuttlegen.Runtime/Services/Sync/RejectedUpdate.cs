namespace Scuttlegen.Sync;

/// <summary>An update of this peer's key that has no effect. The store keeps a copy of it until it is dismissed.</summary>
/// <remarks>In <see cref="SyncStatus.InDoubt"/>, it stands for an update whose effect is unknown.</remarks>
public sealed class RejectedUpdate
{
    private readonly Func<Stamp, CancellationToken, Task> _dismiss;

    internal RejectedUpdate(Update update, UnappliedCause cause, Func<Stamp, CancellationToken, Task> dismiss) =>
        (Update, Cause, _dismiss) = (update, cause, dismiss);

    /// <summary>The update. Its <see cref="Update.Action"/> is <see langword="null"/> if this build cannot read it.</summary>
    public Update Update { get; }

    /// <summary>Why the update has no effect.</summary>
    public UnappliedCause Cause { get; }

    internal bool IsInDoubt { get; init; }

    /// <summary>Whether the update is in doubt, and was never listed as rejected. The store may then drop or erase its copy.</summary>
    internal bool IsErasable => IsInDoubt && IsUnknown(Cause);

    /// <summary>
    /// Removes the update from the <see cref="SyncStatus"/> at once, and deletes the copy. Completes when that is durable. Dismissing
    /// an update again does nothing.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait. The update is dismissed nevertheless.</param>
    /// <exception cref="IOException">The storage has failed. The store tries again for as long as it is open.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public Task DismissAsync(CancellationToken cancellationToken = default) => _dismiss(Update.Stamp, cancellationToken);

    /// <summary>The kind and stamp of the update, and the cause.</summary>
    public override string ToString() => IsInDoubt
        ? $"Update {Update.Stamp:S} ({Cause.Kind}) may have been refused."
        : $"Update {Update.Stamp:S} ({Update.Kind}) was rejected. {Cause.Message}";

    /// <summary>Whether a cause names neither a guard nor an exception.</summary>
    internal static bool IsUnknown(UnappliedCause cause) => cause is { Reason: UnappliedReason.Guard, DecidedBy: null };
}
