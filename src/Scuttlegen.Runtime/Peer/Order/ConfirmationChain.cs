using System.Runtime.InteropServices;

namespace Scuttlegen.Sync;

/// <summary>
/// The best chain of confirmations from a given start. Each confirmation names the hash of the one before it. There are several chains only
/// if the authority's storage was restored or copied.
/// </summary>
/// <param name="start">The end of the confirmations that a snapshot or a saved state contains.</param>
internal sealed class ConfirmationChain(ChainEnd start)
{
    private ChainEnd _start = start;

    // For the hash of each confirmation of the chain: the hash and the position before it.
    private Dictionary<UInt128, (UInt128 Hash, ulong Position)> _steps = [];

    // The confirmations that are not part of the chain, by the hash that they follow. They follow a gap, or belong to a chain that lost.
    private readonly Dictionary<UInt128, List<Confirmation>> _loose = [];

    // The confirmations that were added since the last call of Extend.
    private readonly HashSet<Confirmation> _added = [];

    public ChainEnd Start => _start;

    /// <summary>The beginning of the log. It is before <see cref="Start"/> after a saved state or <see cref="BeginAt"/>.</summary>
    public ChainEnd First { get; init; } = start;

    public ChainEnd End { get; private set; } = start;

    /// <summary>The latest confirmations of the chain, in order; <see langword="null"/> if the chain keeps none.</summary>
    public List<Confirmation>? Kept { get; init; }

    /// <summary>The highest rank of all known confirmations. It is above that of <see cref="End"/> if some are missing here.</summary>
    public (ulong Term, ulong Position) HighestRank { get; private set; } = start.Rank;

    public bool HasAdded => _added.Count > 0;

    /// <summary>The confirmations that are not part of the chain.</summary>
    public IEnumerable<Confirmation> Loose => _loose.Values.SelectMany(static followers => followers);

    /// <summary>Adds a confirmation. <see cref="Extend"/> joins it to the chain.</summary>
    public void Add(Confirmation confirmation)
    {
        // Ranks grow along a chain, so this confirmation cannot come after the start. It may still begin a rival chain.
        if (confirmation.End.Rank.CompareTo(_start.Rank) <= 0)
        {
            _added.Add(confirmation);
            return;
        }

        var followers = CollectionsMarshal.GetValueRefOrAddDefault(_loose, confirmation.Previous, out _) ??= [];
        if (followers.Exists(known => known.End.Hash == confirmation.End.Hash)) return;
        followers.Add(confirmation);
        _added.Add(confirmation);
        if (confirmation.End.Rank.CompareTo(HighestRank) > 0) HighestRank = confirmation.End.Rank;
    }

    /// <summary>Continues the chain with the best of the confirmations that follow its end.</summary>
    /// <param name="mayHaveRival">
    /// Whether a new confirmation may belong to a chain that branches off before the end. Only a chain that is built again from all
    /// confirmations can tell which one wins.
    /// </param>
    /// <returns>The confirmations that have joined the chain, in order.</returns>
    public List<Confirmation> Extend(out bool mayHaveRival)
    {
        var (before, best) = (End, default(Link));
        var open = new Stack<Link?>([null]);
        while (open.TryPop(out var link))
        {
            var end = link?.Confirmation.End ?? before;
            if (end.Beats(End)) (End, best) = (end, link);
            foreach (var follower in _loose.GetValueOrDefault(end.Hash) ?? [])
            {
                if (follower.Follows(end)) open.Push(new Link(follower, link));
            }
        }

        var joined = new List<Confirmation>();
        for (var link = best; link is not null; link = link.Previous)
        {
            joined.Add(link.Confirmation);
            _steps[link.Confirmation.End.Hash] = (link.Confirmation.Previous, link.Confirmation.Position);
            _added.Remove(link.Confirmation);
            var followers = _loose[link.Confirmation.Previous];
            if (followers.Remove(link.Confirmation) && followers.Count == 0) _loose.Remove(link.Confirmation.Previous);
        }

        mayHaveRival = _added.Count > 0 && _added.Concat(Loose).Any(other => other.Position <= before.Position);
        _added.Clear();
        joined.Reverse();
        Kept?.AddRange(joined);
        return joined;
    }

    /// <summary>Forgets the confirmations up to a place of this chain, as if it went on from a saved state.</summary>
    public void BeginAt(ChainEnd place)
    {
        var later = new Dictionary<UInt128, (UInt128 Hash, ulong Position)>();
        for (var hash = End.Hash; hash != place.Hash; hash = later[hash].Hash) later[hash] = _steps[hash];
        (_start, _steps) = (place, later);
    }

    /// <summary>Whether the chain begins with this hash, or has a confirmation with it.</summary>
    public bool Holds(UInt128 hash) => hash == _start.Hash || _steps.ContainsKey(hash);

    /// <summary>Whether the chain has passed a position, and no hash that it had there fits. Before its start, it cannot tell.</summary>
    public bool HasPassedWithout(ulong position, Predicate<UInt128> fits)
    {
        if (position <= _start.Position || position > End.Position) return false;
        for (var (hash, at) = (End.Hash, End.Position); at >= position; (hash, at) = _steps[hash])
        {
            if (at == position && fits(hash)) return false;
        }

        return true;
    }

    /// <summary>The kept confirmations that decide updates at or after a position.</summary>
    public IEnumerable<Confirmation> KeptAfter(ulong position)
    {
        var (low, high) = (0, Kept!.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = Kept[middle].End.Position > position ? (low, middle) : (middle + 1, high);
        }

        return Kept.Skip(low);
    }

    /// <summary>Moves a position of any chain back to the last one that this chain shares with it, but not before the log.</summary>
    /// <param name="hash">The confirmation that holds the last update before the position.</param>
    /// <param name="position">The position.</param>
    public ulong FindShared(UInt128 hash, ulong position)
    {
        // A saved state is made only while there is one chain.
        if (position < _start.Position) return Math.Max(position, First.Position);
        var steps = Holds(hash) ? [] : Loose.ToDictionary(static loose => loose.End.Hash);
        while (!Holds(hash) && steps.Remove(hash, out var lost)) (hash, position) = (lost.Previous, lost.Position);
        return Holds(hash) ? Math.Max(position, _start.Position) : _start.Position;
    }

    /// <summary>
    /// How many updates an earlier chain had decided after the place where it parts from this one. If that place is before the start of
    /// either chain, the result may be too low. Then only their <see cref="Terms"/> show it.
    /// </summary>
    /// <param name="former">The earlier chain.</param>
    /// <param name="end">Its end at that time.</param>
    public ulong CountLost(ConfirmationChain former, ChainEnd end)
    {
        var (hash, position) = (end.Hash, end.Position);
        var steps = new Dictionary<UInt128, (UInt128 Hash, ulong Position)>(former._steps);
        foreach (var loose in Loose) steps[loose.End.Hash] = (loose.Previous, loose.Position);
        while (hash != _start.Hash && !_steps.ContainsKey(hash) && steps.Remove(hash, out var before)) (hash, position) = before;

        // If this chain does not hold the start of the earlier one, at least the last update before that start is lost too.
        if (!_steps.ContainsKey(hash) && position > _start.Position) position--;
        return end.Position - Math.Min(end.Position, Math.Clamp(position, _start.Position, End.Position));
    }

    private sealed class Link(Confirmation confirmation, Link? previous)
    {
        public Confirmation Confirmation => confirmation;

        public Link? Previous => previous;
    }
}
