using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Decides which re-issues take the places of their originals in the history. A re-issue is an update that was written again because a fork
/// had cut off the original.
/// </summary>
/// <remarks>
/// <para>
/// A fork freezes a feed: the updates after some sequence are cut off, and the feed accepts no others in their place. A re-issue may claim
/// the place that its original had there: the sequence and the logical time. In a feed, each sequence belongs to only one update, and a
/// higher sequence has a later logical time. The granted places must fit into the feed in the same way. So the claims are judged in stamp
/// order, and a claim is granted only if its place fits the feed and all places granted before.
/// </para>
/// <para>
/// The result depends only on feeds and fork proofs, not on the order in which they arrive. So it is the same on every peer.
/// </para>
/// </remarks>
internal sealed class FormerPlaces
{
    private readonly Dictionary<Source, Claims> _claims = [];
    private readonly HashSet<Source> _unjudged = [];

    public bool HasUnjudged => _unjudged.Count > 0;

    /// <summary>The re-issues that claim a place in a feed.</summary>
    public IEnumerable<Reissue> ClaimsOn(Source source) => _claims.TryGetValue(source, out var claims) ? claims.All.Values : [];

    /// <summary>
    /// Adds the claim of a re-issue. If an update has several re-issues, pass only the one that takes effect (<see cref="Reissues"/>
    /// chooses it). Does nothing if the claim was added before.
    /// </summary>
    public void Add(FormerPlace place, in Reissue reissue)
    {
        if (!_claims.TryGetValue(place.Source, out var claims)) _claims.Add(place.Source, claims = new Claims());
        if (!claims.All.TryAdd(reissue.Stamp, reissue)) return;
        claims.New[reissue.Stamp] = reissue;
        if (reissue.Stamp < claims.LastJudged) claims.MustJudgeAll = true;
        _unjudged.Add(place.Source);
    }

    /// <summary>Removes the claim of the re-issue with a stamp, if there is one.</summary>
    public void Remove(FormerPlace place, Stamp stamp)
    {
        if (_claims.TryGetValue(place.Source, out var claims) && claims.All.Remove(stamp)) FeedChanged(place.Source);
    }

    /// <summary>Notes that a feed has gained or lost batches, so that the claims on it are judged again.</summary>
    public void FeedChanged(Source source)
    {
        if (!_claims.TryGetValue(source, out var claims)) return;
        claims.MustJudgeAll = true;
        _unjudged.Add(source);
    }

    /// <summary>Notes that any feed may have changed.</summary>
    public void AllFeedsChanged()
    {
        foreach (var source in _claims.Keys) FeedChanged(source);
    }

    /// <summary>
    /// Judges the new claims, and those that a change of their feed or of other claims may affect. Enumerate the result to its end.
    /// </summary>
    /// <returns>The judged re-issues, each with the place that it gets; <see langword="null"/> if its claim is not granted.</returns>
    public IEnumerable<(Reissue Reissue, HistoryPlace? Place)> Judge(FeedSet feeds)
    {
        foreach (var source in _unjudged)
        {
            var isFrozen = feeds.TryGet(source, out var feed) && feed.IsFrozen;
            foreach (var reissue in _claims[source].TakeUnjudged())
            {
                var place = reissue.FormerPlace!;
                var isGranted = isFrozen && IsFree(feed, place) && _claims[source].TryGrant(place);
                yield return (reissue, isGranted ? new HistoryPlace(feed.Index, place.Sequence, place.Time) : null);
            }
        }

        _unjudged.Clear();
    }

    /// <summary>
    /// Whether a place is after the end of its frozen feed, both by sequence and by logical time. If a snapshot covers re-issues that have
    /// got places in this feed, the place must be after these too.
    /// </summary>
    private static bool IsFree(Feed feed, FormerPlace place) =>
        place.Sequence > Math.Max(feed.FrozenAt, feed.Covered?.KeptSequence ?? 0)
        && place.Time > Math.Max(feed.LastTime, feed.Covered?.KeptTime ?? 0);

    /// <summary>
    /// The claims on one feed. New claims usually come after all judged ones in stamp order. If they do, only the new ones are judged.
    /// </summary>
    private sealed class Claims
    {
        // The places that were granted.
        private readonly SortedSet<(ulong Sequence, ulong Time)> _granted = [];

        public SortedDictionary<Stamp, Reissue> All { get; } = [];

        /// <summary>The claims that have not been judged yet.</summary>
        public SortedDictionary<Stamp, Reissue> New { get; private set; } = [];

        /// <summary>The last judged claim in stamp order.</summary>
        public Stamp LastJudged { get; private set; }

        /// <summary>Whether all claims have to be judged again.</summary>
        public bool MustJudgeAll { get; set; }

        /// <summary>
        /// Returns the claims that have to be judged now, in stamp order. The caller has to judge them all, because the next call does not
        /// return them again.
        /// </summary>
        public SortedDictionary<Stamp, Reissue>.ValueCollection TakeUnjudged()
        {
            var claims = MustJudgeAll ? All : New;
            if (MustJudgeAll) _granted.Clear();
            (New, MustJudgeAll) = ([], false);
            LastJudged = All.Count == 0 ? default : claims.Keys.Last();
            return claims.Values;
        }

        /// <summary>
        /// Grants a place, unless its sequence was granted before, or logical times would no longer ascend with the sequences.
        /// </summary>
        /// <returns>Whether the place was granted.</returns>
        public bool TryGrant(FormerPlace place)
        {
            // The last granted place up to this sequence, and the first one after it. Each has the default value if there is no such place.
            var before = _granted.GetViewBetween(default, (place.Sequence, ulong.MaxValue)).Max;
            var after = _granted.GetViewBetween((place.Sequence, ulong.MaxValue), (ulong.MaxValue, ulong.MaxValue)).Min;
            if (before.Sequence == place.Sequence || before.Time >= place.Time || (after != default && after.Time <= place.Time))
                return false;
            return _granted.Add((place.Sequence, place.Time));
        }
    }
}
