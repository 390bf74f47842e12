using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Knows the cut with which the log begins, and chooses the next one: the best cut (<see cref="CutChain.IsBetterThan"/>) whose snapshot has
/// arrived and can be read. All peers make the same choice, and continue with the state that they decode from this snapshot. The peer that
/// made the cut does so, too: it reads its own snapshot again.
/// </summary>
/// <param name="table">Reads the state in a snapshot.</param>
/// <param name="genesis">The genesis of the store; <see langword="null"/> if it has none.</param>
/// <param name="encryption">Decrypts snapshots.</param>
/// <param name="feeds">The feeds, with which a snapshot must agree.</param>
/// <param name="gossip">Fetches snapshots from other peers.</param>
/// <param name="timeline">The history, with which a snapshot of another peer is compared.</param>
/// <param name="output">Receives the events.</param>
internal sealed class CutChoice<TState>(
    ReplayTable<TState> table,
    Genesis? genesis,
    RoomEncryption encryption,
    FeedSet feeds,
    GossipProtocol gossip,
    Timeline<TState> timeline,
    TurnOutput output)
{
    /// <summary>An empty set of stored batches, for a cut that needs none (<see cref="StoredFeedsWanted"/>).</summary>
    public static readonly ILookup<Source, StoredBatch> NothingStored = Array.Empty<StoredBatch>().ToLookup(static batch => batch.Source);

    private CutWithState<TState>? _next;

    // A snapshot that cannot be decrypted yet, because this peer lacks the room key.
    private (CutChain Chain, ReadOnlyMemory<byte> Snapshot)? _locked;

    // The stored batches that were read for the next cut (GiveStored).
    private (HashSet<Source> Feeds, ILookup<Source, StoredBatch> Batches)? _stored;

    /// <summary>The cut with which the log begins; <see langword="null"/> if it was not cut.</summary>
    public CutWithState<TState>? Current { get; private set; }

    /// <summary>The best cut that this peer cannot read, as long as the log does not begin with that cut or a better one.</summary>
    public UnreadableCut? Unreadable
    {
        get => field?.Chain.IsBetterThan(Current?.Chain) == true ? field : null;
        private set;
    }

    /// <summary>The parts of the feeds that the current snapshot covers; empty if the log was not cut.</summary>
    public ImmutableArray<CoveredFeed> Covered => Current?.Snapshot.Feeds ?? [];

    /// <summary>Whether the log will soon begin with another cut.</summary>
    public bool HasNext => _next is not null;

    /// <summary>Whether this peer holds a snapshot that it cannot decrypt, because it lacks the room key.</summary>
    public bool IsLocked => _locked is not null;

    /// <summary>
    /// Whether the store begins with the state of another store, and this peer does not have that state yet. A state that this peer cannot
    /// decrypt yet does not count as missing.
    /// </summary>
    public bool LacksBeginning => genesis?.Beginning is not null && Current is null && _locked is null;

    /// <summary>
    /// The feeds whose stored batches are needed before the log can begin with the next cut. The current snapshot has replaced some batches
    /// of these feeds, and the next snapshot does not cover them. Read these batches from the storage, and pass them to
    /// <see cref="GiveStored"/>.
    /// </summary>
    public HashSet<Source> StoredFeedsWanted
    {
        get
        {
            if (_next is not { } next) return [];
            var wanted = feeds.SourcesToReload(next.Snapshot.Feeds);
            return _stored is { } given && wanted.IsSubsetOf(given.Feeds) ? [] : wanted;
        }
    }

    /// <summary>Reads the stored cut with which the log begins.</summary>
    /// <returns>Whether the snapshot could be decrypted.</returns>
    /// <exception cref="InvalidDataException">
    /// The stored cut is damaged, or this version of the application cannot read its state.
    /// </exception>
    [MemberNotNullWhen(true, nameof(Current))]
    public bool TryLoad(StoredCut stored)
    {
        try
        {
            var reader = new CborReader(stored.Record.Span);
            var chain = CutChain.Read(ref reader);
            if (TryDecrypt(chain, stored.Snapshot, isStored: true) is not { } arrived) return false;
            Current = arrived.Read();
            return true;
        }
        catch (WireFormatException malformed)
        {
            throw new InvalidDataException(
                $"The snapshot with which the stored log begins cannot be read: {malformed.Message}.", malformed);
        }
    }

    /// <summary>
    /// Returns a snapshot that has arrived and can be decrypted. Later calls do not return it again. Read it, and give the result to
    /// <see cref="Adopt"/>.
    /// </summary>
    public SnapshotToRead<TState>? TakeSnapshotToRead()
    {
        if ((gossip.TakeFetched() ?? _locked) is not var (chain, snapshot)) return null;
        try
        {
            return TryDecrypt(chain, snapshot);
        }
        catch (WireFormatException malformed)
        {
            _locked = null;
            ReportUnreadable(chain, $"{malformed.Message}.");
            return null;
        }
    }

    /// <summary>
    /// Reads a snapshot that has arrived, and adopts its cut. Call this only if no driver reads the snapshots on another thread.
    /// </summary>
    public void ReadArrived()
    {
        if (TakeSnapshotToRead() is not { } arrived) return;
        try
        {
            Adopt(arrived.Read());
        }
        catch (WireFormatException malformed)
        {
            ReportUndecodable(arrived.Chain, malformed.Message);
        }
    }

    /// <summary>Makes a cut the next one with which the log begins, if it is better than the current cut and any that waits.</summary>
    public void Adopt(CutWithState<TState> cut)
    {
        if (cut.Chain.IsBetterThan(_next?.Chain ?? Current?.Chain)) _next = cut;
    }

    /// <summary>Receives the stored batches that the next cut needs: all batches of the wanted feeds.</summary>
    /// <param name="wanted">The feeds, as <see cref="StoredFeedsWanted"/> has returned them.</param>
    /// <param name="batches">The batches, in the order in which they were stored.</param>
    public void GiveStored(HashSet<Source> wanted, IEnumerable<StoredBatch> batches) =>
        _stored = (wanted, batches.Where(batch => wanted.Contains(batch.Source)).ToLookup(static batch => batch.Source));

    /// <summary>Reports a snapshot that this version of the application cannot decode.</summary>
    public void ReportUndecodable(CutChain chain, string reason) =>
        ReportUnreadable(chain, reason, new UpgradeNeeded($"It cannot read the snapshot of cut {chain.Record.Number}: {reason}"));

    /// <summary>Makes the next cut the current one, if there is one and the stored batches for it were given.</summary>
    /// <param name="stored">The stored batches that the feeds need again.</param>
    /// <returns>Whether the current cut has changed. The caller then has to change feeds and history.</returns>
    [MemberNotNullWhen(true, nameof(Current))]
    public bool TryAdvance([NotNullWhen(true)] out ILookup<Source, StoredBatch>? stored)
    {
        stored = null;
        if (_next is not { } next || StoredFeedsWanted.Count > 0) return false;
        stored = _stored?.Batches ?? NothingStored;
        (_next, _stored) = (null, null);
        if (!next.Chain.IsBetterThan(Current?.Chain)) return false;

        // Refuse a snapshot that contradicts the feeds: in a store without signatures, anybody can forge one.
        if (feeds.FindContradiction(next.Snapshot.Feeds) is { } wrong)
        {
            ReportUnreadable(next.Chain, $"It contradicts the feed of source {wrong.Source}, which this peer holds.");
            return false;
        }

        Current = next;
        return true;
    }

    /// <summary>Reports a snapshot that this peer cannot go on from. This peer may then fetch the snapshot of another cut.</summary>
    private void ReportUnreadable(CutChain chain, string reason, UpgradeNeeded? upgrade = null)
    {
        gossip.PassOver(chain);
        var unreadable = new UnreadableCut(chain, new CutNotReadable(chain.Record.Number, reason), upgrade);
        output.Raise(unreadable.Event);
        if (upgrade is not null) output.Raise(upgrade);

        // A keeper works without the room key: it passes the snapshot on.
        if (!(table.IsKeeper && _locked?.Chain == chain) && !(Unreadable?.Chain.IsBetterThan(chain) ?? false)) Unreadable = unreadable;
    }

    /// <summary>Decrypts a snapshot. If the room key is missing, keeps the snapshot until the key is added.</summary>
    private SnapshotToRead<TState>? TryDecrypt(CutChain chain, ReadOnlyMemory<byte> snapshot, bool isStored = false)
    {
        if (encryption.TryOpenSnapshot(chain.Record.Key, snapshot) is { } plaintext)
        {
            _locked = null;
            var owner = feeds.Signatures.AreRequired ? genesis?.Owner : null;
            var review = isStored ? null : new SnapshotReview<TState>(timeline.GetHistory(), Current?.Chain, owner);
            return new SnapshotToRead<TState>(chain, () =>
                CutWithState<TState>.Read(table, genesis, chain, snapshot, SnapshotChunks.HashesOf(snapshot), plaintext, review));
        }

        // Report each snapshot only once, although every turn tries again to decrypt it.
        if (_locked?.Chain == chain) return null;
        _locked = (chain, snapshot);
        ReportUnreadable(chain, $"It is encrypted with the room key {chain.Record.Key}, which is missing here.");
        if (table.IsKeeper) KeepLocked(chain, snapshot, isStored);
        return null;
    }

    /// <summary>
    /// Stores and offers a snapshot that this peer cannot decrypt, for the peers that have the room key. Only a <see cref="StoreKeeper"/>
    /// does this. Its own log keeps all updates, because only the decrypted snapshot says which of them are covered.
    /// </summary>
    private void KeepLocked(CutChain chain, ReadOnlyMemory<byte> snapshot, bool isStored)
    {
        gossip.Relay(chain, snapshot);

        // Store the snapshot only if the log does not begin with an earlier one. It would replace that one in the storage, and the log
        // could then not be opened.
        if (!isStored && Current is null) output.Cut = new StoredCut(chain.ToBytes(), snapshot, Covered: []);
    }
}

/// <summary>A cut that other peers go on from, and this peer cannot.</summary>
/// <param name="Chain">The cut.</param>
/// <param name="Event">The event that has reported it.</param>
/// <param name="Upgrade">Set if a later version of the application may be able to read the snapshot.</param>
internal sealed record UnreadableCut(CutChain Chain, CutNotReadable Event, UpgradeNeeded? Upgrade);
