using Scuttlegen.Gossip;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Keeps a peer without a room key from writing into a room that it knows to be encrypted.</summary>
/// <param name="context">The peer's options and keys.</param>
/// <param name="table">Knows the roles.</param>
/// <param name="feeds">All feeds.</param>
/// <param name="timeline">Knows the batches that cannot be decrypted.</param>
/// <param name="isSnapshotLocked">Whether the log begins with a snapshot that cannot be decrypted.</param>
internal sealed class PlainTextGuard<TState>(
    ModuleContext context, ReplayTable<TState> table, FeedSet feeds, Timeline<TState> timeline, Func<bool> isSnapshotLocked)
{
    /// <summary>Whether the next update would be logged as plain text.</summary>
    public bool AllowsPlainText => HasNoKey && !WouldReveal;

    /// <summary>Whether the next update would be plain text in an encrypted room.</summary>
    private bool WouldReveal => HasNoKey && (HasLockedBatch || HasLockedSnapshot);

    // A host may relay an encrypted room without its key.
    private bool HasNoKey => !context.Encryption.IsOn && context.Options.Hosting is null;

    private bool HasLockedBatch =>
        timeline.Decoder.Locked.Count > 0 && timeline.Decoder.Locked.Sources.Any(locked => IsTrusted(feeds[locked.Source].Source.Peer));

    // In a signed store, only the owner makes snapshots. They replace the batches that would be the evidence.
    private bool HasLockedSnapshot => context.Options.SignerFactory is not null && isSnapshotLocked();

    /// <exception cref="ActionRefusedException">The next update would be plain text in an encrypted room.</exception>
    public void ThrowIfRefused(int kind)
    {
        if (!WouldReveal) return;
        var name = table.NameOf(kind);
        throw new ActionRefusedException(
            name,
            $"The action '{name}' was not logged, because it would be plain text. The room is encrypted, but this store was opened "
                + "without a room key. Open it with UseRoomKey.");
    }

    // Where everybody may write, a stranger's encrypted batch must not stop the others.
    private bool IsTrusted(PeerId author)
    {
        if (author == context.Self.Peer || table.IsOwnerIn(timeline.State, author)) return true;
        var mayStrangersWrite = table.MayWriteIn(timeline.State, default);
        return !mayStrangersWrite && table.MayWriteIn(timeline.State, author);
    }
}
