using System.Collections.Immutable;

namespace Scuttlegen.Sync;

/// <summary>
/// A guard may have refused updates of this peer's key. A snapshot has replaced them, and this peer cannot tell which updates came before
/// them. Check the state before you dispatch them again. <c>SyncStatus.InDoubt</c> lists them until they are dismissed. Only a store with
/// guards and without an authority raises this event.
/// </summary>
/// <param name="Number">The number of the cut.</param>
/// <param name="Stamps">The updates.</param>
public sealed record UpdatesInDoubt(long Number, ImmutableArray<Stamp> Stamps) : StoreEvent
{
    /// <inheritdoc/>
    public override string Message =>
        $"A guard may have refused {Stamps.Length} of this peer's updates. The snapshot of cut {Number} has replaced them.";
}
