using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Keeps a store's state beside its feeds. Then the store need not apply all updates again when it is opened. An <see cref="IFeedStorage"/>
/// may implement this.
/// </summary>
/// <remarks>
/// It does no harm if a saved state is lost, old or damaged, because the store checks the state that it reads. The state must be complete,
/// be computed by the same code, and belong to exactly the feeds that are stored. Otherwise the store applies all updates again. The store
/// makes one call of this interface at a time, but may read or append batches meanwhile.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ISavedStates
{
    /// <summary>Reads the state that was written last.</summary>
    /// <param name="cancellationToken">Cancels the call. The store is then not opened.</param>
    /// <returns>The bytes of the state; empty if there is none.</returns>
    /// <exception cref="IOException">The state cannot be read. The store logs that and applies all updates again.</exception>
    ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default);

    /// <summary>Writes a state in place of the previous one. It need not be forced to the disk.</summary>
    /// <param name="state">The bytes of the state. Their number grows with the state.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The state cannot be written. The store logs that and goes on.</exception>
    ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default);
}
