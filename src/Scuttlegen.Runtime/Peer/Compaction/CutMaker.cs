using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Cuts the log: a snapshot of the state takes the place of the oldest updates. One job writes the snapshot. Another job reads it again,
/// as other peers do, so that this peer goes on from the same state as they do. This peer then signs the cut.
/// </summary>
/// <param name="context">The peer.</param>
/// <param name="table">The store's reducers and codecs.</param>
/// <param name="parts">The feeds and the history.</param>
/// <param name="reissuer">Knows whether updates have to be written again.</param>
/// <param name="cuts">The cut with which the log begins.</param>
/// <param name="completeness">Says what the state lacks.</param>
/// <param name="order">The confirmed order, if the store has an authority.</param>
internal sealed class CutMaker<TState>(
    ModuleContext context,
    ReplayTable<TState> table,
    ReplicaParts<TState> parts,
    Reissuer<TState> reissuer,
    CutChoice<TState> cuts,
    Completeness<TState> completeness,
    ConfirmedOrder<TState>? order)
{
    private const string Reloaded = "Hot Reload has edited the application, so no build names its reducers. Restart the application.";

    private readonly Genesis? _genesis = context.Options.Genesis;
    private readonly FeedSet _feeds = parts.Feeds;
    private readonly Timeline<TState> _timeline = parts.Timeline;

    /// <summary>Says why this peer, the authority, is paused. A cut would make the state in doubt permanent on all peers.</summary>
    public required Func<string?> FindPause { get; init; }

    /// <inheritdoc cref="StoreHealth.CutFailure"/>
    public string? Failure { get; private set; }

    private CutChain? Current => cuts.Current?.Chain;

    private bool HasCheckpoints => context.Options.Hosting?.Checkpoints is not null;

    /// <summary>Whether the storage keeps the batches that checkpoints forget, until the application cuts the log.</summary>
    public bool KeepsForgotten => context.Options is { Hosting.Checkpoints: { Horizon: null }, Cuts: null };

    /// <summary>
    /// The only peer that may make the next cut: the one that the last cut names or, before the first cut, the owner. It is
    /// <see langword="null"/> in a store without signatures, where every peer may cut the log. It is also <see langword="null"/> in a
    /// signed store without a genesis, where no peer may.
    /// </summary>
    private PeerId? Cutter => _feeds.Signatures.AreRequired ? Current?.Record.NextCutter ?? _genesis?.Owner : null;

    /// <summary>Begins to cut the log. If the attempt succeeds, the log begins with the cut from the turn in which it ends.</summary>
    /// <param name="options">What to cover.</param>
    /// <param name="now">The wall-clock time, in milliseconds since the Unix epoch.</param>
    /// <param name="written">How many of this peer's own updates have to be durable first, so that the cut can cover them.</param>
    /// <param name="areVerdictsShown">Says whether an authority shows the verdicts that the cut has to cover.</param>
    /// <param name="cancellationToken">Once it is cancelled, the attempt never ends, and no cut is made.</param>
    /// <inheritdoc cref="Draft"/>
    public CutAttempt? TryBegin(
        CutOptions options, long now, ulong written, Func<bool>? areVerdictsShown = null, CancellationToken cancellationToken = default)
    {
        if (Draft() is not { } draft || parts.Own.Outbox.DurableCount < written || areVerdictsShown?.Invoke() == false) return null;
        var attempt = new CutAttempt(failure => Failure = failure?.Message) { PassedOver = draft.PassedOver };
        context.Jobs.Add(Write(draft, options, now, Finish(attempt, cuts.Current, options, now, cancellationToken), attempt.End));
        return attempt;
    }

    /// <summary>Collects the data for a new cut.</summary>
    /// <returns>
    /// <see langword="null"/> if the history or the feeds are still about to change. Then try again after the next turn.
    /// </returns>
    /// <exception cref="CutRefusedException">
    /// This peer is not allowed to cut the log, or the log cannot be cut. The message says why.
    /// </exception>
    public CutDraft<TState>? Draft()
    {
        if (FindObstacle() is { } obstacle) throw Refused(obstacle);

        // Wait while received updates are not merged into the history yet, a replay is running, or another cut is about to take effect.
        // An authority need not wait for pending updates, because it covers only confirmed ones.
        var isChanging = order is null ? _timeline.HasUnmerged || _timeline.Rewriting is not null : _timeline.Cut != order.Start.Cut;
        if (isChanging || cuts.HasNext) return null;

        // Wait while some batches are not covered by a signature yet, or while this peer may have to write updates again that a fork has
        // cut off.
        return _feeds.HasUnprovableBatches || reissuer.IsDue ? null : Copy();
    }

    /// <summary>Collects the data as it is now. That is enough to export the state, but not to cut the log.</summary>
    public CutDraft<TState> Copy()
    {
        var copies = ImmutableArray.CreateBuilder<FeedCopy>(_feeds.Count);
        var lastTime = 0UL;
        for (var i = 0; i < _feeds.Count; i++)
        {
            var feed = _feeds[i];
            if (feed.BatchCount > 0) lastTime = Math.Max(lastTime, feed.LastTime);
            copies.Add(new FeedCopy(feed.Source, feed.Covered, feed.HashBefore(0), feed.LastSequence, feed.Snapshot(feed.BatchCount)));
        }

        // The history lacks the updates of missing keys. If such a key is added meanwhile, the draft must still see that they are lost.
        return new CutDraft<TState>(
            Current,
            context.Store,
            table,
            _timeline.GetHistory(),
            parts.Own.Index,
            copies.MoveToImmutable(),
            _timeline.Reissues.FindEffective(),
            context.Encryption.ForAnotherThread(without: _timeline.Decoder.Locked.Keys.Keys),
            completeness.Describe(ignored: StateGaps.LockedConfirmations))
        {
            LastTime = lastTime,
            Confirmed = order is null ? null : CopyConfirmations(order),
        };
    }

    /// <summary>Names the only peer that may cut the log, if that is another one.</summary>
    public string? NameOtherCutter()
    {
        if (order is not null && !context.Options.IsAuthority) return "the authority";
        return Cutter == parts.Own.Source.Peer ? null : Cutter?.ToString();
    }

    /// <summary>Says why the log of this store can never be cut; <see langword="null"/> if it can.</summary>
    public string? FindLastingObstacle() =>
        !table.HasStateCodec ? "the type of its state has no canonical form."
        : table.StateVersion == 0 ? CutDraft<TState>.NoVersion
        : _timeline.Decoder.Verifier.ReadsFeeds ? "a verifier reads earlier updates of a feed, and these would be gone."
        : null;

    /// <summary>Signs a new cut. Any thread may have computed the arguments.</summary>
    /// <param name="before">The cut with which the log began when the snapshot was drafted.</param>
    /// <param name="written">The snapshot before it was encrypted.</param>
    /// <param name="key">The room key that it is encrypted with.</param>
    /// <param name="snapshot">The encrypted snapshot.</param>
    /// <param name="root">The hash that identifies the snapshot (<see cref="CutRecord.Root"/>).</param>
    /// <param name="now">The wall-clock time, in milliseconds since the Unix epoch.</param>
    /// <returns>
    /// The cut; <see langword="null"/> if the log was cut meanwhile. The snapshot does not continue from that cut, so draft another one.
    /// </returns>
    public CutChain? TrySign(CutChain? before, WrittenSnapshot written, RoomKeyId? key, byte[] snapshot, ChainHash root, long now)
    {
        if (Current != before) return null;

        // The new cut also covers the updates of the last one, so its logical time must not be earlier. The time of the snapshot alone may
        // be earlier, if all newly covered updates arrived late.
        var time = Math.Max(written.Time, before?.Record.Time ?? 0);
        var record = new CutRecord(
            context.Store,
            (before?.Record.Number ?? 0) + 1,
            before?.Cut.Hash,
            written.Updates,
            time,
            now,
            root,
            snapshot.Length,
            key,
            Fingerprint.Of(table),
            NextCutter: written.Owner ?? Cutter ?? parts.Own.Source.Peer)
        {
            Forgotten = written.Forgotten,
            Bytes = written.CoveredBytes,
        };
        var bytes = record.ToBytes();
        var signed = new SignedCut(bytes, _feeds.Signatures.SignBytes(bytes));

        // A later cut in a signed store comes with the proof that this peer may make it. The first cut needs no proof, because the genesis
        // names the owner, who signs it. A store without signatures needs none, because every peer may cut the log.
        return before is not null && _genesis is not null && _feeds.Signatures.AreRequired
            ? before.Next(signed, _genesis.Owner)
            : new CutChain(handovers: [], signed);
    }

    // The draft holds all covered updates. Only this job's function refers to it, so that they can be collected before the next job runs.
    private static Job<WrittenSnapshot?> Write(
        CutDraft<TState> draft, CutOptions options, long now, Action<WrittenSnapshot?> then, Action<Exception> failed) =>
        new(_ => new(draft.Write(options, now)), then, failed);

    /// <summary>Returns the step that has the written snapshot read again and encrypted, and then signs the cut.</summary>
    private Action<WrittenSnapshot?> Finish(
        CutAttempt attempt, CutWithState<TState>? before, CutOptions options, long now, CancellationToken cancelled) => written =>
    {
        if (cancelled.IsCancellationRequested) return;
        if (written is null) attempt.End();
        else context.Jobs.Add(new Job<FinishedSnapshot>(_ => new(ReadAndEncrypt(written, before)), Sign, attempt.End));

        void Sign(FinishedSnapshot snapshot)
        {
            if (context.IsCodeReloaded) attempt.End(Refused(Reloaded));
            if (attempt.HasEnded || cancelled.IsCancellationRequested) return;
            var (decoded, key, bytes, hashes, patch) = snapshot;
            if (TrySign(before?.Chain, written, key, bytes, hashes[0], now) is { } chain)
            {
                (attempt.Chain, attempt.CoveredUpTo) = (chain, written.Time);
                cuts.Adopt(CutWithState<TState>.Of(chain, bytes, hashes, decoded) with { Patch = patch, Prunes = Prunes(options) });
            }

            attempt.IsOvertaken = attempt.Chain is null;
            attempt.End();
        }
    };

    private bool? Prunes(CutOptions options) => KeepsForgotten ? !options.IsCheckpoint : null;

    // Read first: the ciphertext takes the place of the plaintext, so that a large snapshot is in memory only once.
    private FinishedSnapshot ReadAndEncrypt(WrittenSnapshot written, CutWithState<TState>? before)
    {
        var decoded = DecodedSnapshot<TState>.ReadBack(table, written.Bytes, written.StateHash);
        var delta = HasCheckpoints && before is not null
            ? SnapshotPatch.Compare(context.Encryption, before.Chain.Record, before.Bytes, written.Bytes)
            : null;
        var (key, bytes) = context.Encryption.EncryptInPlace(Snapshot.Purpose, written.Bytes);
        var patch = delta is null ? null : SnapshotPatch.Create(context.Encryption, delta, bytes);
        return new FinishedSnapshot(decoded, key, bytes, SnapshotChunks.HashesOf(bytes), patch);
    }

    private ConfirmedCut CopyConfirmations(ConfirmedOrder<TState> confirmed)
    {
        var sources = Enumerable.Range(0, _feeds.Count).Select(index => _feeds[index].Source);
        var authority = sources.Where(source => confirmed.IsAuthority(source.Peer)).ToHashSet();
        var evidence = authority.SelectMany(source => _feeds.Evidence.Of(source).Select(batch => (source, batch.Batch)));
        return new ConfirmedCut(confirmed.Start.Covered, confirmed.Shown.End, authority, [.. evidence])
        {
            KeepFrom = confirmed.KeepFrom,
            MayHoldForgotten = KeepsForgotten && Current?.Record.Forgotten > 0,
            PresentCut = confirmed.Start.Cut?.Hash.Prefix,
            Loss = confirmed.Unreadable is { } unreadable ? $"this peer cannot read an accepted update. {unreadable.Reason}" : null,
            MayHaveSkippedMembers = _timeline.Decoder.Actions.KindWithSkippedMembers is not null,
        };
    }

    private static CutRefusedException Refused(string obstacle) => new($"The log was not cut: {obstacle}");

    // Without signatures, anybody can forge an unreadable cut. So only the draft refuses it, and GiveUpUnreadable overrides that.
    // Locked confirmations pause the authority.
    private string? FindObstacle() =>
        context.IsCodeReloaded ? Reloaded
        : FindLastingObstacle() is { } lasting ? lasting
        : order is not null && !context.Options.IsAuthority ? "only the authority may cut it."
        : _feeds.Signatures.AreRequired && Cutter is null
            ? "only the owner of a store can cut it, and this store was opened without a genesis."
        : Cutter is { } cutter && cutter != parts.Own.Source.Peer ? $"only {cutter} may cut it."
        : completeness.Describe(ignored: StateGaps.UnreadableSnapshot | StateGaps.LockedConfirmations) is { } incomplete ? incomplete
        : FindPause() is { } pause ? $"the authority is paused. {pause}"
        : order is not null ? null
        : !parts.Intake.Blocked.IsEmpty ? "this peer has blocked an author, so its state lacks updates that count for others."
        : parts.Intake.WaitingCount > 0 ? "batches wait for an admission of this peer."
        : null;

    private sealed record FinishedSnapshot(
        DecodedSnapshot<TState> Decoded, RoomKeyId? Key, byte[] Bytes, ChainHash[] Hashes, byte[]? Patch);
}

/// <summary>An attempt to cut the log (<see cref="CutMaker{TState}.TryBegin"/>). Guarded by the store's lock.</summary>
/// <param name="ended">Gets the failure, or <see langword="null"/>.</param>
internal sealed class CutAttempt(Action<Exception?> ended)
{
    private Exception? _failure;

    public bool HasEnded { get; private set; }

    /// <summary>The signed cut; <see langword="null"/> until then, and if there was nothing to cover.</summary>
    public CutChain? Chain { get; set; }

    /// <summary>The logical time up to which the snapshot covers updates.</summary>
    public ulong CoveredUpTo { get; set; }

    /// <summary>Whether the log was cut while the snapshot was written. The snapshot does not continue that cut, so begin again.</summary>
    public bool IsOvertaken { get; set; }

    /// <inheritdoc cref="CutDraft{TState}.PassedOver"/>
    public required HashSet<PeerId> PassedOver { get; init; }

    public void End(Exception? failure = null)
    {
        (HasEnded, _failure) = (true, failure);
        ended(failure);
    }

    public void ThrowIfFailed()
    {
        if (_failure is not null) System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(_failure);
    }
}
