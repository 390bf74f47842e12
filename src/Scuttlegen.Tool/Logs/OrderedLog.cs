using System.Runtime.InteropServices;
using Scuttlegen.Sqlite;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// Reads the updates of a log in the order of their stamps, which is that of every peer. A log holds them in the order of their arrival. So
/// this class first reads where each batch begins, which takes 32 bytes of memory for each, and then reads the batches one after the other.
/// </summary>
internal sealed class OrderedLog
{
    private readonly LogReader _log;
    private readonly RoomEncryption _encryption;
    private readonly HashSet<RoomKeyId> _keys = [];
    private readonly List<Source> _sources = [];
    private readonly List<Place> _places = [];

    /// <param name="log">The log.</param>
    /// <param name="keys">The room keys.</param>
    /// <param name="passesDamagedCut">Whether to read the updates even if the cut is damaged (<see cref="LacksCut"/>).</param>
    /// <exception cref="FeedStorageException">The log is damaged.</exception>
    /// <exception cref="WireFormatException">A batch is malformed.</exception>
    public OrderedLog(LogReader log, RoomKeys keys, bool passesDamagedCut = false)
    {
        (_log, _encryption, LacksCut) = (log, keys.CreateEncryption(log.Store), log.IsCutLost);
        try
        {
            Cut = log.ReadCutRecord();
        }
        catch (FeedStorageException damaged) when (passesDamagedCut && damaged.Error == FeedStorageError.Damaged)
        {
            LacksCut = true;
        }

        // A keeper without the room key stores the snapshot, but does not know which updates it covers.
        var covered = log.Covered.ToDictionary(static part => part.Source, static part => part.Sequence);
        Missing = (LacksCut || Cut is { Updates: > 0 }) && covered.Count == 0 ? null : covered.Values.Sum(static last => (long)last);
        var forks = log.ReadProofs().ToDictionary(
            static proof => proof.Source, proof => ForkProof.Read(proof.Record.Span, log.Store).FirstSequence);
        var ends = new Dictionary<Source, (int Index, List<(ulong First, ulong Last)> Taken)>();
        foreach (var (row, source, bytes) in log.ReadHeaders())
        {
            var header = BatchHeader.Read(bytes);
            ref var end = ref CollectionsMarshal.GetValueRefOrAddDefault(ends, source, out var isKnown);
            if (!isKnown)
            {
                end = (_sources.Count, []);
                _sources.Add(source);
            }

            // What follows a fork counts nowhere. And a batch may be stored a second time, with the signature that it lacked.
            if ((forks.TryGetValue(source, out var fork) && header.FirstSequence >= fork) || !TryTake(end.Taken, header)) continue;
            _places.Add(new Place(header.BaseTime, header.LastTime, row, end.Index, header.Count));
            Count += header.Count;
            if (header.LastSequence <= covered.GetValueOrDefault(source)) Missing -= header.Count;
            if (header.Key is { } key) _keys.Add(key.Id);
        }

        _places.Sort((x, y) => StampOf(x).CompareTo(StampOf(y)));
    }

    /// <summary>How many updates there are.</summary>
    public long Count { get; private set; }

    /// <summary>The cut with which the log begins; <see langword="null"/> if it was not cut.</summary>
    public CutRecord? Cut { get; }

    /// <summary>Whether the cut is damaged, or was lost when the log was recovered.</summary>
    public bool LacksCut { get; }

    /// <summary>How many of the updates that the snapshot covers are not in the log; <see langword="null"/> if that is unknown.</summary>
    public long? Missing { get; }

    /// <summary>The room keys with which updates are encrypted.</summary>
    public IReadOnlySet<RoomKeyId> Keys => _keys;

    /// <summary>Reads all updates in order.</summary>
    /// <exception cref="FeedStorageException">The log is damaged.</exception>
    /// <exception cref="WireFormatException">A batch is malformed.</exception>
    public IEnumerable<LoggedUpdate> Read() => Read(_places);

    /// <summary>Reads the last updates that are selected, in order. Reads only the batches in which these can be.</summary>
    /// <exception cref="FeedStorageException">The log is damaged.</exception>
    /// <exception cref="WireFormatException">A batch is malformed.</exception>
    public IEnumerable<LoggedUpdate> ReadLast(int count, Func<LoggedUpdate, bool> selects)
    {
        // If too few of the last updates are selected, it reads again from an earlier batch on.
        for (long needed = count; ; needed *= 4)
        {
            var (first, found) = (_places.Count, 0L);
            while (first > 0 && found < needed) found += _places[--first].Count;
            var earliest = first < _places.Count ? _places[first].Time : 0;
            var last = new Queue<LoggedUpdate>();
            foreach (var update in Read([.. _places.Where(place => place.LastTime >= earliest)]))
            {
                // Earlier updates are not complete here, because their other batches were not read.
                if (update.Stamp.Time < earliest || !selects(update)) continue;
                last.Enqueue(update);
                if (last.Count > count) last.Dequeue();
            }

            if (last.Count == count || first == 0) return last;
        }
    }

    /// <summary>
    /// Adds a batch to the ranges of sequences that were taken from its feed, unless it overlaps one. There are several ranges only if a
    /// cut was replaced by one that covers less: earlier batches are then stored after later ones.
    /// </summary>
    private static bool TryTake(List<(ulong First, ulong Last)> taken, BatchHeader header)
    {
        var (first, last) = (header.FirstSequence, header.LastSequence);
        foreach (var range in taken)
        {
            if (first <= range.Last && last >= range.First) return false;
        }

        if (taken is [.., var newest] && newest.Last + 1 == first) taken[^1] = (newest.First, last);
        else taken.Add((first, last));
        return true;
    }

    private IEnumerable<LoggedUpdate> Read(List<Place> places)
    {
        // Batches of several authors overlap. Their updates are merged, and only these batches are in memory.
        var open = new PriorityQueue<Queue<LoggedUpdate>, Stamp>();
        for (var next = 0; next < places.Count || open.Count > 0;)
        {
            if (!open.TryPeek(out var updates, out var stamp) || (next < places.Count && StampOf(places[next]) < stamp))
            {
                updates = new Queue<LoggedUpdate>(LoggedUpdate.ReadAll(_log.ReadBatch(places[next++].Row), _encryption));
                open.Enqueue(updates, updates.Peek().Stamp);
                continue;
            }

            yield return updates.Dequeue();
            if (updates.Count > 0) open.DequeueEnqueue(updates, updates.Peek().Stamp);
            else open.Dequeue();
        }
    }

    private Stamp StampOf(Place place) => new(place.Time, _sources[place.Source]);

    /// <summary>Where a batch is, and when it begins and ends.</summary>
    private readonly record struct Place(ulong Time, ulong LastTime, long Row, int Source, int Count);
}
