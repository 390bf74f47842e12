using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Forwards the records of other peers where a broadcast reaches only neighbours. A slot's newest record is forwarded once, so records do
/// not circle. One frame serves all neighbours.
/// </summary>
internal sealed class PresenceRelay(ModuleContext context)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(25);

    private readonly Dictionary<(Source Source, int Slot), (PresenceRecord Record, Source From)> _waiting = [];
    private readonly Dictionary<Source, (Suspicion Suspicion, Source From)> _suspicions = [];
    private TimeSpan _pausedUntil;

    // The last two neighbours that have sent presence. One that may only read over its connection is no member.
    private (Source Neighbour, TimeSpan At)? _last, _lastOther;

    public TimeSpan Deadline => _waiting.Count + _suspicions.Count == 0 ? TimeSpan.MaxValue : _pausedUntil;

    public void NoteSender(Source neighbour, TimeSpan now)
    {
        if (_last?.Neighbour != neighbour) _lastOther = _last;
        _last = (neighbour, now);
    }

    /// <summary>Notes a verified record that is newer than all before.</summary>
    public void Add(PresenceRecord record, Source from)
    {
        if (!context.ReachesEveryPeer) _waiting[(record.Source, record.Slot)] = (record, from);
    }

    /// <summary>Notes a suspicion that is news.</summary>
    public void Add(Suspicion suspicion, Source from)
    {
        if (!context.ReachesEveryPeer) _suspicions[suspicion.Source] = (suspicion, from);
    }

    /// <summary>Returns the suspicions to forward. Unlike records, they also go to the author, which may refute them.</summary>
    public List<Suspicion> TakeSuspicions(TimeSpan now)
    {
        var due = _suspicions.Values
            .Where(waiting => waiting.From == waiting.Suspicion.Source || Neighbours(now).Any(neighbour => neighbour != waiting.From))
            .Select(static waiting => waiting.Suspicion)
            .ToList();
        _suspicions.Clear();
        return due;
    }

    /// <summary>Returns the records to forward now. A record is left out if it could only go back to where it came from.</summary>
    public List<PresenceRecord> TakeDue(TimeSpan now)
    {
        if (now < Deadline) return [];
        var due = _waiting.Values
            .Where(waiting => Neighbours(now).Any(neighbour => neighbour != waiting.From && neighbour != waiting.Record.Source))
            .Select(static waiting => waiting.Record)
            .ToList();
        _waiting.Clear();
        if (due.Count > 0) _pausedUntil = now + Interval;
        return due;
    }

    private IEnumerable<Source> Neighbours(TimeSpan now)
    {
        foreach (var member in context.Members.All) yield return member.Source;
        if (now - _last?.At < HeardSlots.Lifetime) yield return _last!.Value.Neighbour;
        if (now - _lastOther?.At < HeardSlots.Lifetime) yield return _lastOther!.Value.Neighbour;
    }
}
