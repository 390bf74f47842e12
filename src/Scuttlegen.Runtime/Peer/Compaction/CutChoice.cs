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
/// <param name="context">The peer.</param>
/// <param name="table">Reads the state in a snapshot.</param>
/// <param name="feeds">The feeds, with which a snapshot must agree.</param>
/// <param name="transfer">Fetches snapshots from other peers.</param>
/// <param name="timeline">The history, with which a snapshot of another peer is compared.</param>
internal sealed class CutChoice<TState>(
    ModuleContext context, ReplayTable<TState> table, FeedSet feeds, SnapshotTransfer transfer, Timeline<TState> timeline) : Module
{
    /// <summary>An empty set of stored batches, for a cut that needs none (<see cref="StoredFeedsWanted"/>).</summary>
    public static readonly ILookup<Source, StoredBatch> NothingStored = Array.Empty<StoredBatch>().ToLookup(static batch => batch.Source);

    private readonly JobLane _decoding = context.Jobs.AddLane(), _reloading = context.Jobs.AddLane();
    private CutWithState<TState>? _next;
    private CutChain? _durable;

    // A snapshot that cannot be decrypted yet, because this peer lacks the room key.
    private (CutChain Chain, ReadOnlyMemory<byte> Snapshot)? _locked;

    // The stored batches that were read for the next cut.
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

    /// <summary>Returns a job that examines another peer's cut and then adopts it; <see langword="null"/> to adopt it at once.</summary>
    public Func<CutWithState<TState>, Job?>? Review { get; set; }

    public override bool IsConverging => HasNext || _decoding.IsRunning;

    /// <summary>Whether the current cut is stored, or there is none.</summary>
    public bool IsDurable => _durable == Current?.Chain;

    /// <summary>The current cut if it is durable and the history begins with it; otherwise <see langword="null"/>.</summary>
    public CutChain? Settled => IsDurable && timeline.Cut?.Hash == _durable?.Hash ? _durable : null;

    /// <summary>Whether this peer holds a snapshot that it cannot decrypt, because it lacks the room key.</summary>
    public bool IsLocked => _locked is not null;

    /// <summary>
    /// Whether the store begins with the state of another store, and this peer does not have that state yet. A state that this peer cannot
    /// decrypt yet does not count as missing.
    /// </summary>
    public bool LacksBeginning => context.Options.Genesis?.Beginning is not null && Current is null && _locked is null;

    /// <summary>
    /// The feeds whose stored batches are needed before the log can begin with the next cut. The current snapshot has replaced some batches
    /// of these feeds, and the next snapshot does not cover them. A job reads these batches from the storage.
    /// </summary>
    private HashSet<Source> StoredFeedsWanted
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
            if (TryDecrypt(chain, stored.Snapshot, isStored: true) is not { } read) return false;
            Current = read();
            return true;
        }
        catch (WireFormatException malformed)
        {
            throw new InvalidDataException(
                $"The snapshot with which the stored log begins cannot be read: {malformed.Message}.", malformed);
        }
    }

    /// <summary>Starts the jobs that the next cut needs: one decodes a snapshot that has arrived, another reads stored batches.</summary>
    public override void TurnStored(TimeSpan now)
    {
        _durable = Current?.Chain;
        if (!_decoding.IsRunning && (transfer.TakeFetched() ?? _locked) is var (chain, snapshot)) Decode(chain, snapshot);
        if (_next is null || _reloading.IsRunning || StoredFeedsWanted is not { Count: > 0 } wanted) return;
        StartReloading(wanted);
    }

    private void StartReloading(HashSet<Source> wanted)
    {
        // If the log begins with another cut by the time of the result, more batches may have left the memory. Then read them again.
        var current = Current;
        _reloading.Start(new Job<List<StoredBatch>>(
            job => job.ReadLogAsync(batch => wanted.Contains(batch.Source)),
            batches => _stored = Current == current ? (wanted, batches.ToLookup(static batch => batch.Source)) : null));
    }

    /// <summary>Makes a cut the next one with which the log begins, if it is better than the current cut and any that waits.</summary>
    public void Adopt(CutWithState<TState> cut)
    {
        if (cut.Chain.IsBetterThan(_next?.Chain ?? Current?.Chain)) _next = cut;
    }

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

    // A browser takes half as long to hash a snapshot as to decode it, and is rarely asked for its chunks.
    private static ChainHash[]? Hash(ReadOnlyMemory<byte> snapshot) =>
        OperatingSystem.IsBrowser() ? null : SnapshotChunks.HashesOf(snapshot);

    private void Decode(CutChain chain, ReadOnlyMemory<byte> snapshot)
    {
        try
        {
            // The constructors and migrations of the application's types may throw anything.
            if (TryDecrypt(chain, snapshot) is not { } read) return;
            _decoding.Start(new Job<CutWithState<TState>>(_ => new(read()), Decoded, failure => ReportUndecodable(failure.Message)));
        }
        catch (WireFormatException malformed)
        {
            _locked = null;
            ReportUnreadable(chain, $"{malformed.Message}.");
        }

        void Decoded(CutWithState<TState> cut)
        {
            if (Review?.Invoke(cut) is { } review) _decoding.Start(review);
            else Adopt(cut);
        }

        void ReportUndecodable(string reason) =>
            ReportUnreadable(chain, reason, new UpgradeNeeded($"It cannot read the snapshot of cut {chain.Record.Number}: {reason}"));
    }

    /// <summary>Reports a snapshot that this peer cannot go on from. This peer may then fetch the snapshot of another cut.</summary>
    private void ReportUnreadable(CutChain chain, string reason, UpgradeNeeded? upgrade = null)
    {
        transfer.PassOver(chain);
        var unreadable = new UnreadableCut(chain, new CutNotReadable(chain.Record.Number, reason), upgrade);
        context.Raise(unreadable.Event);
        if (upgrade is not null) context.Raise(upgrade);

        // A keeper works without the room key: it passes the snapshot on.
        if (!(table.IsKeeper && _locked?.Chain == chain) && !(Unreadable?.Chain.IsBetterThan(chain) ?? false)) Unreadable = unreadable;
    }

    /// <summary>Decrypts a snapshot. If the room key is missing, keeps the snapshot until the key is added.</summary>
    /// <returns>A function that reads the snapshot, on any thread.</returns>
    private Func<CutWithState<TState>>? TryDecrypt(CutChain chain, ReadOnlyMemory<byte> snapshot, bool isStored = false)
    {
        if (context.Encryption.TryDecrypt(Snapshot.Purpose, chain.Record.Key, snapshot) is { } plaintext)
        {
            _locked = null;
            var owner = feeds.Signatures.AreRequired ? context.Options.Genesis?.Owner : null;
            var decided = Current?.Order?.End.Position ?? 0;
            var review = isStored ? null : new SnapshotReview<TState>(timeline.GetHistory(), Current?.Chain, decided, owner);
            return () => CutWithState<TState>.Read(table, context.Options.Genesis, chain, snapshot, Hash(snapshot), plaintext, review);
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
        transfer.Relay(chain, snapshot);

        // Store the snapshot only if the log does not begin with an earlier one. It would replace that one in the storage, and the log
        // could then not be opened.
        if (!isStored && Current is null) context.Output.Cut = new StoredCut(chain.ToBytes(), snapshot, Covered: []);
    }
}

/// <summary>A cut that other peers go on from, and this peer cannot.</summary>
/// <param name="Chain">The cut.</param>
/// <param name="Event">The event that has reported it.</param>
/// <param name="Upgrade">Set if a later version of the application may be able to read the snapshot.</param>
internal sealed record UnreadableCut(CutChain Chain, CutNotReadable Event, UpgradeNeeded? Upgrade);
