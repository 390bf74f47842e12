using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Writes again (re-issues) the updates that forks have cut off from this peer's own earlier feeds.</summary>
/// <param name="feeds">The feeds, the fork proofs, and the cut-off batches.</param>
/// <param name="encryption">Decrypts the cut-off batches.</param>
/// <param name="own">The feed that receives the updates.</param>
/// <param name="timeline">The history. It decides which of the updates keep their former places.</param>
/// <param name="output">Receives the events.</param>
internal sealed class Reissuer<TState>(
    FeedSet feeds, RoomEncryption encryption, OwnFeed own, Timeline<TState> timeline, TurnOutput output)
{
    // A turn (one round of the replica's work) stops writing updates again once this many bytes wait to be stored. The rest follows in the
    // next turns.
    private const long MaxReissuedBytesPerTurn = 4 * 1024 * 1024;

    // The batches that ReportLeftBehind has reported, by the first 8 bytes of the chain hash after them.
    private readonly HashSet<ulong> _leftBehind = [];

    /// <summary>The clock, if the store orders by it. Updates that are too far ahead can then get new stamps and dates.</summary>
    public Func<long>? WallClock { get; init; }

    /// <summary>Whether there may be updates to write again.</summary>
    public bool IsDue { get; private set; }

    /// <summary>Notes if batches were cut off from a feed of this peer.</summary>
    public void Follow(List<FeedChange> changes)
    {
        foreach (var change in changes) IsDue |= change.IsCutOff && change.Feed.Source.Peer == own.Source.Peer;
    }

    /// <summary>Tries again with the new keys: this peer may have been unable to read updates that a fork has cut off.</summary>
    public void KeysAdded() => IsDue |= feeds.Proofs.All.Any(proof => proof.Source.Peer == own.Source.Peer);

    /// <summary>Writes the cut-off updates again, except those that were written again already or are still in a feed.</summary>
    public void ReissueAll(TimeSpan now)
    {
        IsDue = false;
        var sources = feeds.Evidence.Sources.Where(source => source.Peer == own.Source.Peer).Order().ToLookup(IsRestampRequested);
        foreach (var source in sources[false])
        {
            // The updates on the oldest branch of a frozen feed keep their places in the history (FormerPlaces). Without a fork proof, no
            // branch has this right, because the feed is not frozen: its updates were cut off by a snapshot that covers another branch.
            var stamps = ImmutableArray.CreateBuilder<RestampedUpdate>();
            var oldest = feeds.Proofs.Of(source) is { } proof ? OldestBranch(proof) : [];
            ReportLeftBehind(source);
            foreach (var batch in ToReissue(source))
            {
                if (own.Outbox.PendingBytes < MaxReissuedBytesPerTurn)
                    Reissue(source, batch, keepsPlace: oldest.Contains(batch.After.Prefix), stamps, now);
                else IsDue = true;
            }

            if (stamps.Count > 0) output.Raise(new UpdatesReissued(source, stamps.ToImmutable()));
        }

        RestampAll(sources[true], now);
    }

    /// <summary>Whether the application has asked for new stamps. The proof shows that, also after a restart.</summary>
    private bool IsRestampRequested(Source source) => WallClock is not null && !timeline.HasAuthority && feeds.IsRestamped(source);

    /// <summary>Writes the batches of all these sources in their former order, and in one turn, so that no new update intervenes.</summary>
    private void RestampAll(IEnumerable<Source> sources, TimeSpan now)
    {
        var stamps = sources.ToDictionary(static source => source, static _ => ImmutableArray.CreateBuilder<RestampedUpdate>());
        var oldest = stamps.Keys.SelectMany(source => OldestBranch(feeds.Proofs.Of(source)!)).ToHashSet();
        foreach (var source in stamps.Keys) ReportLeftBehind(source);
        var batches = stamps.Keys.SelectMany(ToReissue, static (source, batch) => (source, batch));
        foreach (var (source, batch) in batches.OrderBy(static item => item.batch.Batch.Header.BaseTime))
            Reissue(source, batch, oldest.Contains(batch.After.Prefix), stamps[source], now);
        foreach (var (source, written) in stamps.Where(static item => item.Value.Count > 0))
            output.Raise(new UpdatesReissued(source, written.ToImmutable()));
    }

    /// <summary>
    /// Reports the cut-off updates that will not be written again. These are the updates in the forgotten part of the feed. The snapshot no
    /// longer lists the batches of that part, so nobody can tell whether it already contains these updates. They stay in the evidence,
    /// because a later batch of their branch cannot be taken without them.
    /// </summary>
    private void ReportLeftBehind(Source source)
    {
        var forgotten = LastForgottenOf(source);
        ReportLeftBehind(source, [.. feeds.Evidence.Of(source).Where(batch => batch.Batch.Header.FirstSequence <= forgotten)], forgotten);
    }

    private void ReportLeftBehind(Source source, List<ChainedBatch> left, ulong lastSequence)
    {
        var entries = new List<LogEntry>();
        foreach (var batch in left.Where(batch => _leftBehind.Add(batch.After.Prefix)))
            timeline.Decoder.DecodeBatch(batch.Batch, source, feeds.GetOrAdd(source).Index, entries);

        // A batch may begin in the forgotten part and end after it. Its later updates are written again.
        entries.RemoveAll(entry => entry.Sequence > lastSequence || ReferenceEquals(entry.Action, UnappliedCause.Confirmation));
        if (entries.Count == 0) return;
        output.Raise(new UpdatesLeftBehind(
            source, entries.Count, [.. entries.Where(entry => entry.Cause is null).Select(entry => entry.Action!)]));
    }

    private IEnumerable<ChainedBatch> ToReissue(Source source) =>
        feeds.Evidence.Of(source).Where(batch => batch.Batch.Header.LastSequence > LastForgottenOf(source));

    /// <summary>Whether a batch is the inverse of an update that is lost, because a rival cut has deleted it.</summary>
    private bool UndoesLost(Source source, BatchHeader header) => BatchTag.FindUndone(header) is { } undone
        && undone > feeds.GetOrAdd(source).LastTime
        && !feeds.Evidence.Of(source).Any(batch => batch.Batch.Header.BaseTime <= undone && undone <= batch.Batch.Header.LastTime);

    private ulong LastForgottenOf(Source source) => feeds.GetOrAdd(source).Covered?.Forgotten ?? 0;

    /// <summary>Writes the updates of one cut-off batch again.</summary>
    /// <param name="source">The source that wrote the batch.</param>
    /// <param name="cutOff">The batch.</param>
    /// <param name="keepsPlace">Whether the updates keep their places in the history.</param>
    /// <param name="stamps">Receives the old and the new stamp of each update.</param>
    /// <param name="now">The current time.</param>
    private void Reissue(
        Source source, ChainedBatch cutOff, bool keepsPlace, ImmutableArray<RestampedUpdate>.Builder stamps, TimeSpan now)
    {
        var header = cutOff.Batch.Header;

        // Skip a batch that only a newer version of Scuttlegen can read.
        if (header.HasUnknownCriticalExtension) return;

        // A copy of this peer has written updates of this very source again, so the source has forked. A feed cannot re-issue its own
        // updates: wait until the fork proof has arrived, and this peer has a new source.
        if (header.Origin?.Source == own.Source || header.Place?.Source == own.Source) return;

        // The origin says where an update was written first. If this batch already consists of re-issues, its header names the origin.
        var first = header.Origin ?? new Origin(source, cutOff.After.Prefix, header.FirstSequence);

        // Skip a batch whose key is missing. Once a key is added, this peer tries again.
        var opened = encryption.Open(source, cutOff.Batch);
        if (!opened.IsOpen) return;
        var updates = opened.Updates;
        var mayRestamp = WallClock is not null && (timeline.HasAuthority || IsRestampRequested(source));
        for (var i = 0; updates.MoveNext(); i++)
        {
            var origin = first with { Sequence = first.Sequence + (uint)i };

            // A clone may have written the update again without its place. That does not replace a re-issue that had the place.
            var claimsAgain = header.Place is { } claimed && !feeds.IsTooFarAhead(claimed.After(i).Time, own.LastTime);
            if (timeline.Reissues.Exists(origin, withPlace: claimsAgain) || feeds.Holds(origin)) continue;
            if (UndoesLost(source, header))
            {
                ReportLeftBehind(source, [cutOff], header.LastSequence);
                return;
            }

            // Skip a payload that exceeds the limit; only a forged one can. It might not fit into a batch whose header also names an
            // origin.
            var kind = updates.Kinds[updates.Kind];
            if (updates.Payload.Length > (kind == Confirmation.Kind ? Confirmation.MaxPayloadBytes : WireLimits.MaxPayloadBytes)) continue;
            if (own.Outbox.IsFull) return;
            var former = header.Place?.After(i) ?? new FormerPlace(source, updates.Sequence, updates.Time);
            var isRestamped = mayRestamp && feeds.IsTooFarAhead(former.Time, own.LastTime);

            // The date of a confirmation is the server time that its updates were reduced with.
            var wallClock = isRestamped && kind != Confirmation.Kind ? Math.Clamp(WallClock!(), 0, updates.WallClock) : updates.WallClock;
            var time = own.NextTime(wallClock);
            var formerStamp = former.Stamp;
            if (isRestamped) former = former with { Time = time };

            // The update keeps its former place if keepsPlace is set, or if it is itself a re-issue that kept a place (header.Place). Its
            // new logical time must then be later than the former one, so raise it if necessary: after a restore from a backup, this peer
            // may know only earlier times. But if the former time is too far ahead, the update gets a new place instead. Without
            // signatures, anybody can forge an update of this peer with a very high time.
            var isNear = (isRestamped && !timeline.HasAuthority) || !feeds.IsTooFarAhead(former.Time, time);
            FormerPlace? place = (keepsPlace || header.Place is not null) && isNear ? former : null;
            if (place is not null) time = Math.Max(time, former.Time + 1);
            var stamp = new Stamp(time, own.Source);
            own.Outbox.Reissue(origin, place, header.Version, kind, stamp.Time, wallClock, updates.Payload);
            var reissued = new EncodedUpdate(kind, updates.Payload, stamp, own.Index)
            {
                Sequence = own.Outbox.LastSequence,
                WallClock = wallClock,
                Version = header.Version,
            };
            timeline.Stage(timeline.Decoder.DecodeUpdate(in reissued), now);
            timeline.Reissues.Add(origin, new Reissue(stamp, own.Index, own.Outbox.LastSequence, place));
            if (kind != Confirmation.Kind) stamps.Add(new RestampedUpdate(formerStamp, place?.Stamp ?? stamp));
        }
    }

    /// <summary>
    /// Finds the oldest branch, and returns the chain hashes after its batches. The updates on this branch keep their places in the history
    /// when they are written again, because updates of other peers may refer to them. The author wrote the other branches later, after its
    /// storage was restored from a backup. So wherever branches part, the oldest one continues with the batch that has the earliest
    /// wall-clock time.
    /// </summary>
    private HashSet<ulong> OldestBranch(ForkProof proof)
    {
        var branches = feeds.Evidence;
        var chainHashes = new HashSet<ulong>();

        // The proof names two branches, and holds the header of the first batch of each. These batches may not be in the evidence yet: then
        // use their headers. Otherwise a later branch would count as the oldest until the batches arrive.
        var beginnings = branches.After(proof.Source, proof.Before.Prefix).Select(batch => AgeOf(proof.Source, batch)).ToList();
        foreach (var branch in new[] { proof.One, proof.Other })
        {
            var (header, after) = (BatchHeader.Read(branch.First.Header.Span), branch.First.After(proof.Before).Prefix);
            if (!branches.Contains(proof.Source, after)) beginnings.Add(new BranchAge(header.BaseWallClock, header.BaseTime, after));
        }

        var next = beginnings.Min().ChainAfter;
        while (branches.Contains(proof.Source, next))
        {
            chainHashes.Add(next);
            var followers = branches.After(proof.Source, next);
            if (followers.Count == 0) break;
            next = followers.Count == 1 ? followers[0].After.Prefix : followers.Min(batch => AgeOf(proof.Source, batch)).ChainAfter;
        }

        return chainHashes;
    }

    private BranchAge AgeOf(Source source, ChainedBatch batch)
    {
        var header = batch.Batch.Header;
        var opened = encryption.Open(source, batch.Batch);
        return new BranchAge(opened.IsOpen ? opened.Updates.WallClock : header.BaseWallClock, header.BaseTime, batch.After.Prefix);
    }
}
