using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>How far somebody else holds a feed of this peer's key.</summary>
/// <param name="Source">The feed's source.</param>
/// <param name="Sequence">The last sequence that is held.</param>
/// <param name="Holder">The peer that has shown that; <see langword="default"/> for the archive.</param>
internal readonly record struct HeldMark(Source Source, ulong Sequence, PeerId Holder);

/// <summary>
/// Finds out how far the other side holds the feeds of this peer's key. A pull lists what its sender holds. A heartbeat has only a hash of
/// that, which says enough if this peer has had the same hash lately.
/// </summary>
internal sealed class HeldMarks : Module
{
    private const int MaxDigests = 256;

    private readonly FeedSet _feeds;
    private readonly PeerId _self;
    private readonly Func<Source, bool> _counts;
    private readonly List<(Feed Feed, HeldMark Mark)> _own = [];

    // Where the feeds ended when the store was opened, and the sources under which it has written since.
    private readonly Dictionary<Source, ulong> _storedEnds;
    private readonly HashSet<Source> _written = [];

    // This peer's last hashes. Each comes with the ends that the feeds had then, if these were beyond their marks.
    private readonly Queue<(ulong Digest, (int Index, ulong Sequence)[] Ends)> _digests = [];
    private ulong? _lastDigest;

    // The last heartbeat, if it has matched no hash. It will match once this peer has fetched what it lacks.
    private (PeerId From, ulong Digest)? _unmatched;

    // How many feeds of the set were checked for being this key's.
    private int _checked;

    /// <param name="feeds">All feeds.</param>
    /// <param name="gossip">Reports pulls.</param>
    /// <param name="self">This peer's key.</param>
    /// <param name="counts">Whether the reports of a peer count.</param>
    public HeldMarks(FeedSet feeds, GossipProtocol gossip, PeerId self, Func<Source, bool> counts)
    {
        (_feeds, _self, _counts) = (feeds, self, counts);
        gossip.Answering += NotePull;
        _storedEnds = Own.ToDictionary(static own => own.Feed.Source, static own => own.Feed.LastSequence);
    }

    /// <summary>Goes up whenever a mark changes.</summary>
    public long Changes { get; private set; }

    /// <summary>The feeds of this peer's key, each with its mark.</summary>
    public IReadOnlyList<(Feed Feed, HeldMark Mark)> Own
    {
        get
        {
            for (; _checked < _feeds.Count; _checked++)
            {
                var feed = _feeds[_checked];
                if (feed.Source.Peer == _self) _own.Add((feed, new HeldMark(feed.Source, 0, default)));
            }

            return _own;
        }
    }

    /// <summary>Takes the marks of an earlier session.</summary>
    public void Load(IEnumerable<HeldMark> marks)
    {
        var stored = marks.ToLookup(static mark => mark.Source);
        for (var i = 0; i < Own.Count; i++)
        {
            // If the log has lost its end, new updates get the lost sequences. These must not count as held.
            var feed = _own[i].Feed;
            foreach (var mark in stored[feed.Source]) _own[i] = (feed, mark with { Sequence = Math.Min(mark.Sequence, feed.LastSequence) });
        }
    }

    /// <summary>Keeps only the marks of the archive.</summary>
    public void ForgetPeers()
    {
        for (var i = 0; i < Own.Count; i++)
        {
            if (_own[i].Mark.Holder != default) Set(i, holder: default, sequence: 0);
        }
    }

    /// <summary>Marks the updates that other instances with this key have sent. Their authors hold them.</summary>
    /// <param name="self">The source under which this peer writes.</param>
    public void NoteReceived(Source self)
    {
        for (var i = 0; i < Own.Count; i++)
        {
            var (feed, mark) = _own[i];
            if (feed.Source == self) _written.Add(self);
            if (_written.Contains(feed.Source)) continue;
            var hasGrown = feed.LastSequence > _storedEnds.GetValueOrDefault(feed.Source);
            if (hasGrown && feed.LastSequence > mark.Sequence) Set(i, _self, feed.LastSequence);
        }
    }

    public override void TurnStored(TimeSpan now)
    {
        NoteDigest();
        if (_unmatched is { } report && report.Digest == _feeds.DigestHash) Match(report.From, report.Digest);
    }

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (!_counts(member.Source)) return;
        NoteDigest();
        Match(member.Source.Peer, heartbeat.DigestHash);
    }

    /// <param name="endOf">Says where a feed ends in the archive.</param>
    public void NoteArchive(Func<Source, ArchiveEntryInfo> endOf)
    {
        for (var i = 0; i < Own.Count; i++)
        {
            var end = endOf(_own[i].Feed.Source);
            NoteEnd(i, holder: default, end.Sequence, end.Hash);
        }
    }

    private void NotePull(PullMessage pull, Arrival arrival)
    {
        var (from, _) = arrival;
        if (!_counts(from)) return;
        var entries = pull.Digest.Where(entry => entry.Source.Peer == _self).ToDictionary(static entry => entry.Source);
        for (var i = 0; i < Own.Count; i++)
        {
            // A digest leaves out the feeds of which its sender holds nothing.
            var source = _own[i].Feed.Source;
            if (entries.TryGetValue(source, out var entry) || (pull.Covers(source) && !pull.OnlyNamed))
                NoteEnd(i, from.Peer, entry.Sequence, entry.Hash);
        }
    }

    private void NoteEnd(int index, PeerId holder, ulong sequence, ulong hash)
    {
        var (feed, mark) = _own[index];
        if (sequence > mark.Sequence)
        {
            // With another hash, the other side holds another branch of the feed.
            if (sequence <= feed.LastSequence && feed.TryGetHashAt(sequence, out var own) && own.Prefix == hash)
                Set(index, holder, sequence);
        }
        else if (sequence < mark.Sequence && holder == mark.Holder && holder != _self)
        {
            // The holder has lost updates: perhaps it was restored from a backup. That any other peer lacks them means nothing, and
            // this peer's key may belong to several.
            Set(index, holder, sequence);
            _digests.Clear();
            (_lastDigest, _unmatched) = (null, null);
        }
    }

    private void NoteDigest()
    {
        if (_lastDigest == _feeds.DigestHash) return;
        _lastDigest = _feeds.DigestHash;
        (int, ulong)[] ends = [];
        for (var i = 0; i < Own.Count; i++)
        {
            var (feed, mark) = _own[i];
            if (feed.LastSequence > mark.Sequence) ends = [.. ends, (i, _feeds.ProvableEnd(feed).Sequence)];
        }

        if (ends.Length == 0) return;
        if (_digests.Count == MaxDigests) _digests.Dequeue();
        _digests.Enqueue((_feeds.DigestHash, ends));
    }

    private void Match(PeerId holder, ulong digest)
    {
        var ends = _digests.FirstOrDefault(known => known.Digest == digest).Ends;
        _unmatched = ends is null && digest != _feeds.DigestHash ? (holder, digest) : null;
        foreach (var (index, sequence) in ends ?? [])
        {
            if (sequence > _own[index].Mark.Sequence) Set(index, holder, sequence);
        }
    }

    private void Set(int index, PeerId holder, ulong sequence)
    {
        var feed = _own[index].Feed;
        _own[index] = (feed, new HeldMark(feed.Source, sequence, holder));
        Changes++;
    }
}
