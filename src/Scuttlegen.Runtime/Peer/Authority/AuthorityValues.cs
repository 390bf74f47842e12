using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>What an authority keeps in the side store.</summary>
internal static class AuthorityValues
{
    /// <summary>Reads the values, and returns the modules that write them.</summary>
    /// <param name="authority">The peer. It has loaded its log, and has taken a new source if it needs one.</param>
    /// <param name="cuts">Has the cut with which the log begins.</param>
    /// <param name="snapshots">Offers the patch to that cut.</param>
    /// <param name="storage">The side store.</param>
    /// <param name="restored">Why the storage is a copy or a restored backup; <see langword="null"/> if nothing says so.</param>
    /// <param name="logger">Gets a message if a value cannot be kept.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public static async ValueTask<Module?[]> LoadAsync<TState>(
        Authority<TState> authority,
        CutChoice<TState> cuts,
        SnapshotTransfer snapshots,
        IKeyValueStorage storage,
        string? restored,
        ILogger logger,
        CancellationToken cancellationToken)
    {
        var context = authority.Context;
        var note = new RestoreNote<TState>(authority, storage, logger);
        var hasNote = await note.OpenAsync(restored, cancellationToken).ConfigureAwait(false);
        var waits = await WaitSaver.LoadAsync(context, authority.Order.Waits!, storage, logger, cancellationToken).ConfigureAwait(false);
        var patch = context.Options.Hosting?.Checkpoints is null ? null : new PatchSaver<TState>(context, cuts, snapshots);
        if (patch is not null) await patch.OpenAsync(storage, cancellationToken).ConfigureAwait(false);
        var consent = await StateConsent<TState>.LoadAsync(authority, storage, logger, cancellationToken).ConfigureAwait(false);
        return [hasNote ? note : null, waits, patch, consent];
    }
}
