using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>
/// The slices that updates of one kind read and write. A slice is a member of the root state. A set of slices is a set of bits: bit 0
/// stands for the first member, bit 1 for the second, and so on. Bit 63 stands for all members from the 64th on. A set holds every slice
/// that is read or written, and may hold others, too.
/// </summary>
/// <param name="Reads">
/// The slices that the kind's guards and root-level reducers read. The reducer of a single slice also reads that slice, but this set does
/// not include it.
/// </param>
/// <param name="Writes">The slices that the kind's reducers write.</param>
/// <param name="Commutes">Whether the application's developer promises that updates of this kind may be applied in any order.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct KindFacts(ulong Reads, ulong Writes, bool Commutes = false)
{
    /// <summary>Every slice.</summary>
    public const ulong AllSlices = ulong.MaxValue;

    /// <summary>For a kind whose reads and writes are not known. It counts as reading and writing every slice.</summary>
    public static KindFacts Unknown => new(AllSlices, AllSlices);
}
