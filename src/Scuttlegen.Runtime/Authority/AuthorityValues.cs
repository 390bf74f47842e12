using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <summary>What an authority keeps in the side store.</summary>
internal static class AuthorityValues
{
    /// <summary>Reads the values, and adds the modules that write them. Does nothing on other peers.</summary>
    /// <param name="replica">The peer. It has loaded its log, and has taken a new source if it needs one.</param>
    /// <param name="storage">The side store.</param>
    /// <param name="restored">Why the storage is a copy or a restored backup; <see langword="null"/> if nothing says so.</param>
    /// <param name="logger">Gets a message if a value cannot be kept.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public static async ValueTask LoadAsync<TState>(
        Replica<TState> replica, IKeyValueStorage storage, string? restored, ILogger logger, CancellationToken cancellationToken)
    {
        if (replica.Order?.Waits is not { } waits) return;
        await new RestoreNote<TState>(replica, storage, logger).OpenAsync(restored, cancellationToken).ConfigureAwait(false);
        await WaitSaver.AddToAsync(replica.Context, waits, storage, logger, cancellationToken).ConfigureAwait(false);
        if (replica.Checkpoints is not null)
            await new PatchSaver<TState>(replica).OpenAsync(storage, cancellationToken).ConfigureAwait(false);
        await StateConsent<TState>.AddToAsync(replica, storage, logger, cancellationToken).ConfigureAwait(false);
    }
}
