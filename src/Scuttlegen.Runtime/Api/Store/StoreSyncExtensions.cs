using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Gives stores their sync status and their confirmed state. Before C# 14, write <c>StoreSyncExtensions.get_Sync(store)</c> and
/// <c>StoreSyncExtensions.get_ConfirmedState(store)</c>.
/// </summary>
/// <remarks>These are extensions, so that they never conflict with the members of an application's store class.</remarks>
public static class StoreSyncExtensions
{
    /// <param name="store">The store.</param>
    extension(IGossipStore store)
    {
        /// <summary>Whether this peer is up to date, and which of its updates are pending or rejected.</summary>
        /// <exception cref="ArgumentException">The store is not a generated one.</exception>
        public StoreSync Sync => store is ISyncedStore synced
            ? synced.Sync
            : throw new ArgumentException("Only generated stores have a sync status.", nameof(store));
    }

    /// <param name="store">The store.</param>
    /// <typeparam name="TState">The root state.</typeparam>
    extension<TState>(Store<TState> store)
    {
        /// <summary>Whether this peer is up to date, and which of its updates are pending or rejected.</summary>
        public StoreSync Sync => store.StoreSync.Activate();

        /// <summary>
        /// The state after the updates that the authority has confirmed. Unlike <see cref="Store{TState}.State"/>, it holds no prediction.
        /// It ends before the first accepted update that this version of the application cannot read.
        /// </summary>
        /// <exception cref="InvalidOperationException">The store has no authority.</exception>
        public TState ConfirmedState => store.Driver.Access.Read(static replica => replica.ConfirmedState);
    }
}

/// <summary>A store with a sync status, presence and attachments, whatever its state is.</summary>
internal interface ISyncedStore
{
    StoreSync Sync { get; }

    StorePresence Presence { get; }

    Attachments.AttachmentStore Attachments { get; }
}
