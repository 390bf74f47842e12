namespace Scuttlegen;

/// <summary>What an <see cref="Archiver"/> needs of its store. Every method may be called from any thread.</summary>
internal interface IArchivedStore
{
    StoreOptions Options { get; }

    /// <inheritdoc cref="StoreDriver{TState}.IsUsable"/>
    bool IsUsable { get; }

    /// <inheritdoc cref="StoreDriver{TState}.NextProgress"/>
    Task NextProgress { get; }

    /// <summary>How often another peer has joined.</summary>
    long Joins { get; }

    /// <summary>Begins a turn, and completes at its end.</summary>
    Task TakeTurnAsync(CancellationToken cancellationToken);

    /// <summary>Calls a function that compares the feeds with the archive. No other thread uses the feeds meanwhile.</summary>
    T Use<T>(Func<ArchiveComparison, T> function);

    /// <summary>The sources whose batches the store does not accept at the moment.</summary>
    HashSet<Source> GetSourcesToSkip();

    /// <summary>Sets whether the store is reading missing updates from the archive. Meanwhile it does not ask other peers.</summary>
    void SetReading(bool isReading);

    /// <inheritdoc cref="StoreDriver{TState}.ReceiveAsync"/>
    ValueTask TakeAsync(IReadOnlyList<ReadOnlyMemory<byte>> frames, CancellationToken cancellationToken);

    /// <summary>Raises an event about the archive.</summary>
    void Tell(StoreEvent happened);
}

/// <inheritdoc/>
internal sealed class ArchivedStore<TState>(StoreDriver<TState> driver) : IArchivedStore
{
    private readonly ArchiveComparison _comparison = driver.Use(ArchiveComparison.Of);

    public StoreOptions Options => driver.Options;

    public bool IsUsable => driver.IsUsable;

    public Task NextProgress => driver.NextProgress;

    public long Joins => driver.Use(_ => driver.Notifier.CountOf(nameof(PeerJoined)));

    public Task TakeTurnAsync(CancellationToken cancellationToken) => driver.TakeTurnAsync().WaitAsync(cancellationToken);

    public T Use<T>(Func<ArchiveComparison, T> function) => driver.Use(_ => function(_comparison));

    public HashSet<Source> GetSourcesToSkip() => driver.Use(static replica => replica.SourcesToSkip.ToHashSet());

    public void SetReading(bool isReading)
    {
        // If the reading has ended, the next turn sends the pull that was delayed.
        if (Use(peer => peer.IsReading != (peer.IsReading = isReading))) _ = driver.TakeTurnAsync();
    }

    public ValueTask TakeAsync(IReadOnlyList<ReadOnlyMemory<byte>> frames, CancellationToken cancellationToken) =>
        driver.ReceiveAsync(frames, cancellationToken);

    public void Tell(StoreEvent happened) => driver.Raise(happened);
}
