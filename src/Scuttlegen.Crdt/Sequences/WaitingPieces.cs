using Scuttlegen.Crdt.Collections;

namespace Scuttlegen.Crdt.Sequences;

/// <summary>
/// Pieces that cannot be integrated yet, because elements that they refer to have not arrived. No two of them share an element. Finding,
/// adding and removing one takes O(log n).
/// </summary>
internal readonly struct WaitingPieces<TSlice>
    where TSlice : struct, ISlice<TSlice>
{
    private readonly SortedMap<Id, Piece<TSlice>, CoordinateOrder> _pieces;
    private readonly SortedMap<Wait, Presence, Wait.Order> _waits;

    private WaitingPieces(SortedMap<Id, Piece<TSlice>, CoordinateOrder> pieces, SortedMap<Wait, Presence, Wait.Order> waits) =>
        (_pieces, _waits) = (pieces, waits);

    public bool IsEmpty => _pieces.IsEmpty;

    public bool IsSameAs(WaitingPieces<TSlice> other) => SortedMap<Id, Piece<TSlice>, CoordinateOrder>.AreSame(_pieces, other._pieces);

    /// <summary>Whether one of them has elements of a piece.</summary>
    public bool Overlaps(Piece<TSlice> piece) =>
        _pieces.TryFloor(piece.Last, out var first, out var found)
        && (first.CompareByCoordinate(piece.First) >= 0 || first.Covers(found.Count, piece.First, out _));

    /// <summary>Finds those that have elements of a piece, in their order.</summary>
    public List<Piece<TSlice>> FindOverlapping(Piece<TSlice> piece)
    {
        var found = new List<Piece<TSlice>>();
        if (_pieces.TryFloor(piece.First, out var first, out var next) && first.Covers(next.Count, piece.First, out _)) found.Add(next);
        for (var from = piece.First.Plus(1); piece.First.Covers(piece.Count, from, out _); from = first.Plus(1))
        {
            if (!_pieces.TryCeiling(from, out first, out next) || !piece.First.Covers(piece.Count, first, out _)) break;
            found.Add(next);
        }

        return found;
    }

    /// <summary>Adds a piece that shares no element with the others.</summary>
    /// <param name="piece">The piece.</param>
    /// <param name="awaited">An element that it refers to and that has not arrived; none for a deletion, which waits for its own
    /// elements.</param>
    public WaitingPieces<TSlice> With(Piece<TSlice> piece, Id awaited) =>
        new(_pieces.Set(piece.First, piece), awaited.IsNone ? _waits : _waits.Set(new Wait(awaited, piece.First), default));

    /// <summary>Removes a piece that was added with the same <paramref name="awaited"/> element.</summary>
    public WaitingPieces<TSlice> Without(Piece<TSlice> piece, Id awaited) =>
        new(_pieces.Remove(piece.First), awaited.IsNone ? _waits : _waits.Remove(new Wait(awaited, piece.First)));

    /// <summary>Removes the pieces that wait for an element of a run, which has arrived.</summary>
    /// <param name="run">The run.</param>
    /// <param name="woken">Takes the removed pieces.</param>
    public WaitingPieces<TSlice> Wake(Piece<TSlice> run, List<Piece<TSlice>> woken)
    {
        var (pieces, waits) = (_pieces, _waits);
        while (waits.TryCeiling(new Wait(run.First, default), out var wait, out _) && run.First.Covers(run.Count, wait.Awaited, out _))
        {
            waits = waits.Remove(wait);
            if (pieces.TryGetValue(wait.Piece, out var piece)) woken.Add(piece);
            pieces = pieces.Remove(wait.Piece);
        }

        return new(pieces, waits);
    }

    /// <summary>Deletions of all that hold content. Moves of a list's items hold none.</summary>
    public Piece<TSlice>[] DeletionsOfContent()
    {
        var deletions = new List<Piece<TSlice>>();
        foreach (var (_, piece) in _pieces)
        {
            if (piece.IsAlive && piece.Content.Requires.IsNone) deletions.Add(Piece<TSlice>.Deletion(piece.First, piece.Count));
        }

        return [.. deletions];
    }

    /// <summary>All of them, joined where they continue each other: the same wherever the same is waiting.</summary>
    public Pieces<TSlice> Joined()
    {
        if (IsEmpty) return default;
        var pieces = new List<Piece<TSlice>>(_pieces.Count);
        foreach (var (_, piece) in _pieces) pieces.Add(piece);
        return Pieces<TSlice>.OfSorted(pieces);
    }
}
