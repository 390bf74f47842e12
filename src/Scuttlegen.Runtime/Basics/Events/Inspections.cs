using System.Collections.Immutable;

namespace Scuttlegen.Runtime;

/// <summary>What this peer holds of one source.</summary>
/// <param name="Source">The source.</param>
/// <param name="LastSequence">The sequence of its last update; 0 if this peer holds none.</param>
/// <param name="Bytes">The size of its updates.</param>
/// <param name="FrozenAt">
/// If the feed has forked, the sequence of the last update that still takes effect; otherwise <see langword="null"/>.
/// </param>
internal sealed record FeedInspection(Source Source, ulong LastSequence, long Bytes, ulong? FrozenAt);

/// <summary>A peer that is present.</summary>
/// <param name="Info">What the peer says about itself.</param>
/// <param name="HoldsTheSame">
/// Whether the other peer, at its last heartbeat, held the same updates as this peer does now; <see langword="null"/> if that is not known.
/// </param>
/// <param name="Lacks">
/// The updates that the other peer lacks. Empty if both peers hold the same updates. Otherwise these are the updates that this peer held
/// and the other peer lacked when the other peer last asked for missing updates; <see langword="null"/> if it has not asked since
/// <see cref="StoreInspection.GetPeers"/> was first called.
/// </param>
internal sealed record PeerInspection(PeerInfo Info, bool? HoldsTheSame, ImmutableArray<MissingUpdates>? Lacks);

/// <summary>Consecutive updates of one source that a peer lacks.</summary>
/// <param name="Source">The source.</param>
/// <param name="After">The sequence of the last update that the peer holds; 0 if it holds none.</param>
/// <param name="Last">The sequence of the last update that it lacks.</param>
internal readonly record struct MissingUpdates(Source Source, ulong After, ulong Last);
