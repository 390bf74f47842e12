using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Puts ready updates into the order in which they are predicted and confirmed, and gives them their ids.</summary>
internal static class PendingOrder
{
    private static readonly UnappliedCause IdTaken = new(
        UnappliedReason.Authority,
        Kind: null,
        Detail: "another update was confirmed under its id, because its author's storage was copied.");

    /// <summary>Enumerates the ready updates in stamp order.</summary>
    public static IEnumerable<PendingUpdate> Arrange<TState>(PendingUpdates<TState> pending, FeedSet feeds, DecidedUpdates decided) =>
        pending.KeepTheirIds ? Merge(pending.Ready) : GiveIds([.. Merge(pending.Ready)], feeds, decided);

    /// <summary>Merges the feeds. It reads only as many updates as the caller takes.</summary>
    private static IEnumerable<PendingUpdate> Merge(IReadOnlyDictionary<Feed, Queue<PendingUpdate>> ready)
    {
        var heads = new PriorityQueue<(Source Source, IEnumerator<PendingUpdate> Updates), Stamp>();
        foreach (var (feed, updates) in ready) Enqueue((feed.Source, updates.GetEnumerator()));
        while (heads.TryDequeue(out var head, out _))
        {
            yield return head.Updates.Current;
            Enqueue(head);
        }

        void Enqueue((Source Source, IEnumerator<PendingUpdate> Updates) head)
        {
            if (head.Updates.MoveNext()) heads.Enqueue(head, new Stamp(head.Updates.Current.Entry.Time, head.Source));
        }
    }

    /// <summary>
    /// Keeps one update for each key, and gives re-issues the places that they claim, if these are free. Sets and texts drop a change whose
    /// sequence is not above those that they have seen of its source. So an update that cannot get a higher one is rejected.
    /// </summary>
    private static IEnumerable<PendingUpdate> GiveIds(List<PendingUpdate> updates, FeedSet feeds, DecidedUpdates decided)
    {
        // The original comes before its re-issues, and a re-issue that claims a place before the others.
        var once = updates.OrderBy(static update => (update.Header.Origin is not null, update.Header.Place is null))
            .DistinctBy(static update => update.Key);
        var granted = new Dictionary<Source, FormerPlace>();
        var placed = once.OrderBy(static update => update.Claim?.Sequence).Select(update => Place(update, feeds, decided, granted));
        var last = new Dictionary<Source, ulong>();
        foreach (var update in placed.OrderBy(update => new Stamp(update.Entry.Time, feeds[update.Entry.Source].Source)))
        {
            var source = feeds[update.Entry.Source].Source;
            var isFree = update.Entry.Sequence > last.GetValueOrDefault(source, decided.LastSequenceOf(source));
            if (isFree) last[source] = update.Entry.Sequence;
            yield return isFree ? update : update.Without(IdTaken with { Kind = update.Kind });
        }
    }

    private static PendingUpdate Place(PendingUpdate update, FeedSet feeds, DecidedUpdates decided, Dictionary<Source, FormerPlace> granted)
    {
        if (update.Claim is not { } claim || !feeds.TryGet(claim.Source, out var feed) || !feed.IsFrozen) return update;
        var before = granted.GetValueOrDefault(claim.Source)
            ?? new FormerPlace(
                claim.Source,
                Math.Max(feed.FrozenAt, decided.LastSequenceOf(claim.Source)),
                Math.Max(feed.LastTime, decided.LastTimeOf(claim.Source)));
        if (claim.Sequence <= before.Sequence || claim.Time <= before.Time) return update;
        granted[claim.Source] = claim;
        return update.At(feed.Index, claim.Sequence, claim.Time);
    }
}
