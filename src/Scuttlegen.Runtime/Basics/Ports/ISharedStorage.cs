namespace Scuttlegen.Storage;

/// <summary>
/// A log that several open stores of one peer share, such as those in the tabs of a browser. An <see cref="IFeedStorage"/> may implement
/// this. Each store gets a source of its own from it, and shows and sends the updates of all.
/// </summary>
/// <remarks>
/// A store appends the batches that it takes from <see cref="ReadNewAsync"/>, like all others. The storage need not keep them twice. It
/// must not let a store that has missed a cut write an earlier cut, forgotten batches, or a state that contains these.
/// </remarks>
internal interface ISharedStorage
{
    /// <summary>Raised on any thread when <see cref="ReadNewAsync"/> may return batches.</summary>
    event EventHandler? Appended;

    /// <summary>Raised on any thread with a message that another open store has passed to <see cref="Broadcast"/>.</summary>
    event EventHandler<string>? Heard;

    /// <summary>Sends a message to the other stores that have the log open. It is not stored.</summary>
    void Broadcast(string message);

    /// <summary>Takes a lock that all stores of the log share, until the result is disposed or its process ends.</summary>
    ValueTask<IAsyncDisposable> LockAsync(string lockName, CancellationToken cancellationToken = default);

    /// <summary>Reads what other stores have appended since the opening or the last call. Other calls may run meanwhile.</summary>
    /// <exception cref="IOException">The batches cannot be read. The store stops.</exception>
    IAsyncEnumerable<StoredBatch> ReadNewAsync(CancellationToken cancellationToken = default);

    /// <summary>Reads the local values whose keys begin with a prefix, in one step. All stores share these values.</summary>
    /// <inheritdoc cref="IKeyValueStorage.ListKeysAsync" path="/param|/exception"/>
    ValueTask<IReadOnlyDictionary<string, byte[]>> ReadValuesAsync(string prefix, CancellationToken cancellationToken = default);

    /// <summary>Lists the sources of the stores that have the log open now, including this one.</summary>
    /// <exception cref="IOException">The storage cannot be read.</exception>
    ValueTask<IReadOnlyList<Source>> ListOpenSourcesAsync(CancellationToken cancellationToken = default);
}
