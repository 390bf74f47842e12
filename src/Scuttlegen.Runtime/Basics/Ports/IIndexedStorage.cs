namespace Scuttlegen.Storage;

/// <summary>
/// A storage whose batches can be looked up at any time, also before a state was saved and after the storage was disposed. A store without
/// an authority then also saves some earlier states. It keeps only recent updates in memory.
/// A store with an authority does so from 0.9 on.
/// </summary>
internal interface IIndexedStorage : IBatchLookup
{
    /// <summary>Makes <see cref="IBatchLookup.Read"/> quick. The store calls this before it reads the batches.</summary>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    /// <exception cref="IOException">The index cannot be created. The store logs that, and keeps its updates in memory.</exception>
    ValueTask EnsureIndexAsync(CancellationToken cancellationToken = default);
}
