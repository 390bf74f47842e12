using System.Collections.Immutable;
using System.ComponentModel;

namespace Scuttlegen;

/// <summary>The cut with which a store's log begins.</summary>
/// <param name="Record">
/// The signed record of the cut, preceded by the earlier records that prove that its signer was entitled to make the cut.
/// </param>
/// <param name="Snapshot">The snapshot, as the peer that made the cut encoded it. It grows with the state.</param>
/// <param name="Covered">The parts of the feeds that the snapshot covers. The snapshot names them too, but it may be encrypted.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StoredCut(ReadOnlyMemory<byte> Record, ReadOnlyMemory<byte> Snapshot, ImmutableArray<CoveredPart> Covered)
{
    /// <summary>
    /// Whether this only marks a cut that was lost to damage. <see cref="Record"/> and <see cref="Snapshot"/> are then empty, and
    /// <see cref="Covered"/> says how far the feeds are known to have reached, without chain hashes. A storage must not pass over any batch
    /// because of such a mark. A store reports <see cref="CutMissing"/> until other peers have given back what is missing.
    /// </summary>
    public bool IsLost => Record.IsEmpty;
}

/// <summary>The part of a feed that a cut covers: all batches up to a sequence.</summary>
/// <param name="Source">The source that wrote the feed.</param>
/// <param name="Sequence">The last covered sequence. It is the end of a batch.</param>
/// <param name="Time">The logical time of the last covered update.</param>
/// <param name="ChainHash">The feed's chain hash after the last covered batch, 32 bytes. The next batch follows this hash.</param>
/// <param name="HasBranches">
/// Whether the feed has forked within the covered part, and the storage holds batches of a branch that the snapshot does not cover. The
/// store then needs all batches of the feed when it opens, so <see cref="Covers"/> is <see langword="false"/> for all of them.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct CoveredPart(Source Source, ulong Sequence, ulong Time, ReadOnlyMemory<byte> ChainHash, bool HasBranches)
{
    /// <summary>Whether a store can open without a batch of this feed that ends at the given sequence.</summary>
    /// <param name="lastSequence">The last sequence of the batch.</param>
    public bool Covers(ulong lastSequence) => lastSequence <= Sequence && !HasBranches;
}
