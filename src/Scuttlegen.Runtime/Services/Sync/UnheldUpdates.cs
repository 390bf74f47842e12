using System.Collections.Immutable;
using Scuttlegen.Gossip;

namespace Scuttlegen.Sync;

/// <summary>The pending updates of a store without an authority: those beyond the <see cref="HeldMarks"/>.</summary>
/// <remarks>
/// They are read from the feeds, not from the history. The history may begin with a saved state, and would have to decode all of that.
/// </remarks>
internal sealed class UnheldUpdates<TState>(Replica<TState> replica, HeldMarks marks) : Module, IPendingSource
{
    private (Feed Feed, ulong After, ulong Last)[] _ranges = [];
    private PendingList _pending = PendingList.None;
    private Reader? _reader;

    public int Count
    {
        get
        {
            var count = 0UL;
            for (var i = 0; i < marks.Own.Count; i++)
            {
                var range = RangeOf(marks.Own[i]);
                if (range.After < range.Last) count += range.Last - range.After;
            }

            return (int)Math.Min(count, int.MaxValue);
        }
    }

    // The history no longer has the updates that a cut covers.
    private (Feed Feed, ulong After, ulong Last) RangeOf((Feed Feed, HeldMark Mark) own) => (
        own.Feed,
        After: Math.Max(own.Mark.Sequence, own.Feed.CoveredSequence),
        Last: own.Feed == replica.Parts.Own.Feed ? replica.Parts.Own.Outbox.LastSequence : own.Feed.LastSequence);

    public PendingList GetPending()
    {
        var ranges = marks.Own.Select(RangeOf).Where(static range => range.After < range.Last).ToArray();
        if (ranges.SequenceEqual(_ranges)) return _pending;
        (_ranges, _reader) = (ranges, ranges.Length == 0 ? null : _reader ?? new Reader(replica));
        if (_reader is not { } reader) return _pending = PendingList.None;

        var parts = Array.ConvertAll(ranges, static range => new FeedPart(
            range.Feed.Source, range.After, range.Feed.LastSequence, range.Feed.Snapshot(range.Feed.BatchCount)));
        var outbox = ReadOutbox(replica.Parts.Own);
        return _pending = new PendingList(Count, () => reader.Read(parts, outbox));
    }

    /// <summary>Forgets the decoded updates, because a new room key may decrypt more of them.</summary>
    public override void KeysAdded() => (_ranges, _pending, _reader) = ([], PendingList.None, null);

    /// <summary>The updates that are in no batch yet. They are among the last ones of the history.</summary>
    private IEnumerable<Update> ReadOutbox(OwnFeed own)
    {
        var (source, last) = (own.Source, own.Feed.LastSequence);
        return own.Outbox.LastSequence > last
            ? replica.GetHistory().Backwards()
                .Where(update => update.Source == source && update.Sequence > last)
                .Take((int)(own.Outbox.LastSequence - last))
            : [];
    }

    private readonly record struct FeedPart(Source Source, ulong After, ulong Last, BatchSnapshot Batches);

    /// <summary>Decodes the updates on any thread. It keeps them, so that the next list needs only the new batches.</summary>
    private sealed class Reader(Replica<TState> replica)
    {
        private readonly Lock _gate = new();
        private readonly RoomEncryption _encryption = replica.Context.Encryption.ForAnotherThread();
        private readonly UpdateCodec<TState> _codec = new(replica.Table);
        private Dictionary<Source, List<Update>> _decoded = [];

        public ImmutableArray<Update> Read(FeedPart[] parts, IEnumerable<Update> outbox)
        {
            lock (_gate)
            {
                _decoded = parts.ToDictionary(static part => part.Source, Decode);
                List<Update> all = [.. _decoded.Values.SelectMany(static updates => updates), .. outbox.Reverse()];
                if (parts.Length > 1) all.Sort(static (x, y) => x.Stamp.CompareTo(y.Stamp));
                return [.. all];
            }
        }

        private List<Update> Decode(FeedPart part)
        {
            var updates = _decoded.GetValueOrDefault(part.Source) ?? [];
            updates.RemoveAll(update => update.Sequence <= part.After || update.Sequence > part.Last);
            if (updates.Count > 0 && updates[0].Sequence != part.After + 1) updates.Clear();
            foreach (var batch in part.Batches.After(part.After + (ulong)updates.Count))
            {
                var opened = _encryption.Open(part.Source, batch);
                if (opened.IsOpen)
                {
                    for (var body = opened.Updates; body.MoveNext();)
                    {
                        var stamp = new Stamp(body.Time, part.Source);
                        updates.Add(_codec.Decode(stamp, body.Sequence, body.WallClock, body.Kinds[body.Kind], body.Payload));
                    }

                    continue;
                }

                // Without the room key, only the header can be read.
                for (var (header, i) = (batch.Header, 0U); i < header.Count; i++)
                {
                    var stamp = new Stamp(header.BaseTime + i, part.Source);
                    updates.Add(new Update(stamp, header.FirstSequence + i, DateTimeOffset.UnixEpoch, Kind: null, Action: null));
                }
            }

            return updates;
        }
    }
}
