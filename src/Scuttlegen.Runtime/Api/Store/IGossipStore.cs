using System.Collections.Immutable;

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

    /// <inheritdoc cref="Store{TState}.FlushAsync"/>
    ValueTask FlushAsync(CancellationToken cancellationToken = default);
}
