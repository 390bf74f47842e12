using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>What an authority keeps in the side store.</summary>
internal static class AuthorityValues
{
    /// <summary>Reads the values, and adds the modules that write them.</summary>
    /// <param name="authority">The peer. It has loaded its log, and has taken a new source if it needs one.</param>
    /// <param name="cuts">Has the cut with which the log begins.</param>
    /// <param name="snapshots">Offers the patch to that cut.</param>
    /// <param name="storage">The side store.</param>
    /// <param name="restored">Why the storage is a copy or a restored backup; <see langword="null"/> if nothing says so.</param>
    /// <param name="logger">Gets a message if a value cannot be kept.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public static async ValueTask LoadAsync<TState>(
        Authority<TState> authority,
        CutChoice<TState> cuts,
        SnapshotTransfer snapshots,
        IKeyValueStorage storage,
        string? restored,
        ILogger logger,
        CancellationToken cancellationToken)
    {
        if (authority.Order.Waits is not { } waits) return;
        await new RestoreNote<TState>(authority, storage, logger).OpenAsync(restored, cancellationToken).ConfigureAwait(false);
        await WaitSaver.AddToAsync(authority.Context, waits, storage, logger, cancellationToken).ConfigureAwait(false);
        if (authority.Context.Options.Hosting?.Checkpoints is not null)
            await new PatchSaver<TState>(authority.Context, cuts, snapshots).OpenAsync(storage, cancellationToken).ConfigureAwait(false);
        await StateConsent<TState>.AddToAsync(authority, storage, logger, cancellationToken).ConfigureAwait(false);
    }
}
