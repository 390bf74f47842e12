using System.Collections.Immutable;

namespace Scuttlegen.Sync;

/// <summary>
/// Updates of this peer's key may have been rejected. A snapshot has replaced them, and this peer cannot tell which updates came before
/// them. Check the state before you dispatch them again. <c>SyncStatus.InDoubt</c> lists them until they are dismissed. Only a store
/// without an authority raises this event.
/// </summary>
/// <param name="Number">The number of the cut.</param>
/// <param name="Stamps">The updates.</param>
public sealed record UpdatesInDoubt(long Number, ImmutableArray<Stamp> Stamps) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"{Stamps.Length} of this peer's updates may have been rejected. The snapshot of cut {Number} has replaced them.";
}
