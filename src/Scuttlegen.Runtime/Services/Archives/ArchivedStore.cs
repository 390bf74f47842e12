namespace Scuttlegen;

/// <summary>What an <see cref="Archiver"/> needs of its store. Every method may be called from any thread.</summary>
internal interface IArchivedStore
{
    StoreOptions Options { get; }

    /// <inheritdoc cref="StoreDriver{TState}.IsUsable"/>
    bool IsUsable { get; }

    ReplicaAccess Access { get; }

    ArchiveBacklog Backlog { get; }

    /// <summary>How often another peer has joined.</summary>
    long Joins { get; }

    /// <summary>Whether the store has a storage, and in it updates that its sync status lists as pending.</summary>
    bool HasPendingOnDisk { get; }

    /// <summary>Calls a function that compares the feeds with the archive. No other thread uses the feeds meanwhile.</summary>
    T Read<T>(Func<ArchiveComparison, T> function);

    /// <summary>Sets whether the store is reading missing updates from the archive. Meanwhile it does not ask other peers.</summary>
    void SetReading(bool isReading);

    /// <summary>Passes the archive's snapshot to the store, whose next turn begins to decode it.</summary>
    void TakeSnapshot(CutChain chain, ReadOnlyMemory<byte> snapshot);

    /// <inheritdoc cref="StoreDriver{TState}.ReceiveAsync"/>
    ValueTask TakeAsync(IReadOnlyList<ReadOnlyMemory<byte>> frames, CancellationToken cancellationToken);

    /// <summary>Raises an event about the archive.</summary>
    void Tell(StoreEvent happened);

    /// <inheritdoc cref="StoreDriver{TState}.UpdateHealth"/>
    void UpdateHealth(StoreEvent happened);
}

/// <inheritdoc/>
internal sealed class ArchivedStore<TState>(StoreDriver<TState> driver) : IArchivedStore
{
    private readonly ArchiveComparison _comparison = driver.Access.Read(ArchiveComparison.Of);

    public StoreOptions Options => driver.Options;

    public bool IsUsable => driver.IsUsable;

    public ReplicaAccess Access => driver.Access;

    public ArchiveBacklog Backlog { get; } = driver.Access.Read(static replica =>
        new ArchiveBacklog(replica.Parts.Feeds, replica.Parts.Intake, replica.Parts.Gossip, replica.Context, replica.NeedsUpdatesOf));

    public long Joins => driver.Access.Read(_ => driver.Notifier.CountOf(nameof(PeerJoined)));

    public bool HasPendingOnDisk => !driver.Options.HasNoStorage && driver.MeasureSync() is { Unsent: > 0 };

    public T Read<T>(Func<ArchiveComparison, T> function) => driver.Access.Read(_ => function(_comparison));

    // If the reading has ended, the next turn sends the pull that was delayed.
    public void SetReading(bool isReading) => Access.TryChange(() =>
    {
        var wasReading = _comparison.IsReading;
        _comparison.IsReading = isReading;
        return wasReading != isReading;
    });

    public void TakeSnapshot(CutChain chain, ReadOnlyMemory<byte> snapshot) =>
        Access.Change(() => _comparison.TakeSnapshot(chain, snapshot));

    public ValueTask TakeAsync(IReadOnlyList<ReadOnlyMemory<byte>> frames, CancellationToken cancellationToken) =>
        driver.ReceiveAsync(frames, cancellationToken);

    public void Tell(StoreEvent happened) => driver.Raise(happened);

    public void UpdateHealth(StoreEvent happened) => driver.UpdateHealth(happened);
}
