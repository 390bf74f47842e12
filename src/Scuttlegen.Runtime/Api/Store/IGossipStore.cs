using System.Collections.Immutable;
using Scuttlegen.Attachments;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// An open store, for code that works with the stores of any application and does not know their states, such as health checks. Every
/// generated store implements this interface.
/// </summary>
public interface IGossipStore : IAsyncDisposable
{
    /// <inheritdoc cref="Store{TState}.StoreId"/>
    StoreId StoreId { get; }

    /// <inheritdoc cref="Store{TState}.Source"/>
    Source Source { get; }

    /// <inheritdoc cref="Store{TState}.Peers"/>
    ImmutableArray<PeerInfo> Peers { get; }

    /// <inheritdoc cref="Store{TState}.Statistics"/>
    StoreStatistics Statistics { get; }

    /// <inheritdoc cref="Store{TState}.Health"/>
    StoreHealth Health { get; }

    /// <inheritdoc cref="Store{TState}.Sync"/>
    /// <exception cref="NotSupportedException">The store is not a generated one, but for example a <see cref="StoreKeeper"/>.</exception>
    StoreSync Sync => throw new NotSupportedException("Only generated stores have a sync status.");

    /// <inheritdoc cref="SyncTracker{TState}.AwaitsFirstSync"/>
    /// <remarks>Unlike <see cref="Sync"/>, it starts no search for rejected updates.</remarks>
    internal bool AwaitsFirstSync => false;

    /// <inheritdoc cref="Store{TState}.Attachments"/>
    /// <exception cref="NotSupportedException">The store is not a generated one.</exception>
    AttachmentStore Attachments => throw new NotSupportedException("Only generated stores have attachments.");

    /// <inheritdoc cref="Store{TState}.Join"/>
    /// <exception cref="NotSupportedException">The store is not a generated one.</exception>
    PresenceSlot<T> Join<T>(T value)
        where T : IGossipAction<T> => throw new NotSupportedException("Only generated stores have presence.");

    /// <inheritdoc cref="Store{TState}.FlushAsync"/>
    ValueTask FlushAsync(CancellationToken cancellationToken = default);
}
