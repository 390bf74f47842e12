using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// A peer that keeps the updates of a store and passes them on, without the code of that store. So a room can have a peer that is always
/// there, for example on a server that hosts the rooms of many applications.
/// </summary>
/// <remarks>
/// <para>
/// A keeper makes all checks that need neither the store's actions nor its reducers: it checks the form of batches, their hash chain,
/// signatures, <see cref="Quotas"/>, and the right to cut the log. A keeper has no state, so it runs no guards, verifiers or admissions.
/// Each peer with the store's code decides for itself which of the updates take effect.
/// </para>
/// <para>
/// If the owner cuts the log, the keeper goes on from the snapshot as other peers do. It deletes the same updates as they do
/// (<see cref="CutOptions.Remember"/>), and sends the snapshot to peers that need it. In a room with a key, the snapshot is encrypted. A
/// keeper without the key (<see cref="StoreOptions.RoomCipherFactory"/>) also keeps and sends the snapshot, but cannot tell which updates
/// are covered. So such a keeper deletes no updates. And it never gets the updates that other peers had deleted before it joined.
/// </para>
/// <para>A keeper writes no updates. Every member may be called from any thread.</para>
/// </remarks>
public sealed class StoreKeeper : IGossipStore
{
    private readonly StoreDriver<KeeperTable.NoState> _driver;

    private StoreKeeper(StoreDriver<KeeperTable.NoState> driver, string storeName) => (_driver, StoreName) = (driver, storeName);

    /// <summary>The name of the store whose updates are kept.</summary>
    public string StoreName { get; }

    /// <inheritdoc/>
    public StoreId StoreId => _driver.StoreId;

    /// <inheritdoc/>
    public Source Source => _driver.Self;

    /// <inheritdoc/>
    public ImmutableArray<PeerInfo> Peers => _driver.Access.Read(static replica => replica.GetPeers());

    /// <inheritdoc/>
    public StoreStatistics Statistics => _driver.GetStatistics();

    /// <inheritdoc/>
    public StoreHealth Health => _driver.GetHealth();

    /// <summary>Opens the storage, and joins the peers of the room.</summary>
    /// <param name="storeName">
    /// The name of the store: that of its type, unless <see cref="GossipStoreAttribute.Name"/> gives another one.
    /// </param>
    /// <param name="configure">
    /// Sets the options. <see cref="StoreOptions.Room"/> and <see cref="StoreOptions.Genesis"/> must be those of the other peers, and the
    /// keeper must sign if the others do. Default <see langword="null"/>: the keeper is alone, and keeps updates in memory.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ArgumentException">
    /// <paramref name="storeName"/> is empty. Or the value of an option is not allowed; the message names the option. The option
    /// <see cref="StoreOptions.Cuts"/> is not allowed, because only a peer with a state can cut the log.
    /// </exception>
    /// <exception cref="IOException">The storage, the signing key or the room key cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The storage is damaged.</exception>
    /// <exception cref="InvalidOperationException">
    /// The storage was written with another signing key. Or it holds unsigned updates and the keeper signs, or the other way round.
    /// </exception>
    public static async ValueTask<StoreKeeper> OpenAsync(
        string storeName, Func<StoreOptions, StoreOptions>? configure = null, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(storeName);
        var open = await OpenStore<KeeperTable.NoState>
            .OpenAsync(new KeeperTable(storeName), options => Configure(options, configure), cancellationToken)
            .ConfigureAwait(false);
        return new StoreKeeper(open.Driver, storeName);
    }

    /// <inheritdoc/>
    public ValueTask FlushAsync(CancellationToken cancellationToken = default) => _driver.FlushAsync(cancellationToken);

    /// <inheritdoc cref="Store{TState}.SubscribeToEvents"/>
    public IDisposable SubscribeToEvents(Action<StoreEvent> subscriber)
    {
        ArgumentNullException.ThrowIfNull(subscriber);
        return _driver.Notifier.Subscribe(subscriber);
    }

    /// <summary>Closes the storage, and tells the other peers that this one leaves.</summary>
    public ValueTask DisposeAsync() => _driver.DisposeAsync();

    private static StoreOptions Configure(StoreOptions options, Func<StoreOptions, StoreOptions>? configure)
    {
        if (configure is not null) options = configure(options);

        // The options are null if configure has returned null. Return them even so: OpenStore reports that error.
        Option.Require(
            options?.Cuts is null,
            nameof(StoreOptions.Cuts),
            "null for a keeper, because only a peer with a state can cut the log",
            options?.Cuts);
        return options!;
    }
}
