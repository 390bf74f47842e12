using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

/// <summary>
/// A list CRDT: several people can insert, remove and move items concurrently. Concurrent insertions at the same position are not
/// interleaved. An item that several people move ends up at one position, and is never duplicated.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> an item's id is the <see cref="Dot"/> of its insertion. Positions work as for the characters of a
/// <see cref="ReplicatedText"/>. A move creates a new position. The item is at the position of its last move, by logical time. Its other
/// moves are discarded.
/// </para>
/// <para>
/// <b>Removal</b> permanently removes the items that its author observed, wherever they are moved. So a removal wins over a concurrent
/// move. Items that were inserted concurrently stay.
/// </para>
/// <para>
/// <b>Ties:</b> among moves with the same logical time, the greater source wins, then the greater dot. Insertions at the same position are
/// ordered by FugueMax, as in <see cref="ReplicatedText"/>.
/// </para>
/// <para>
/// <b>Items are immutable.</b> If an item has parts that change, keep its key in the list, and its data in an
/// <see cref="ORMap{TKey, TValue}"/> or an <see cref="LWWMap{TKey, TValue}"/>.
/// </para>
/// <para>
/// <b>In reducers, take the edit from the action.</b> An index is only valid in the list that the author saw. So prepare the edit when you
/// dispatch, and apply it in the reducer:
/// <code>
/// store.Dispatch(state => new Reordered(state.Tasks.PrepareMove(from, to)));
/// …
/// state with { Tasks = state.Tasks.Apply(action.Edit, context) }
/// </code>
/// </para>
/// <para>
/// <b>Merge:</b> the union of the items, moves and removals. For each item, the last move wins. A change that refers to a missing item
/// waits, and is not visible (<see cref="IsWaiting"/>). It takes effect when that item arrives.
/// </para>
/// <para>
/// The merge is a join for all edits that this type's methods prepare. A forged edit can remove the position that an item was moved to,
/// without removing the item. Replicas that received the item's moves in different orders may then show it at different positions. A store
/// avoids this, because it applies all edits in one total order. For this reason, a reducer that calls <c>Apply</c> may not set
/// <see cref="ReducerAttribute.Commutes"/>.
/// </para>
/// <para>
/// <b>Complexity,</b> for m moved items and n runs of consecutively inserted items, including removed runs: an edit, a lookup, or merging
/// one edit's delta takes O(log n + log m + items). If others inserted at the same position, add the number of their runs there. Removed
/// items and discarded positions stay as tombstones, without content.
/// </para>
/// <para>
/// M. Weidner, M. Kleppmann, "The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing", 2023 (FugueMax); M. Kleppmann, "Moving Elements in List CRDTs", PaPoC 2020.
/// </para>
/// </remarks>
/// <typeparam name="T">The type of the items: one that <see cref="ValueCodec{T}"/> supports.</typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class ReplicatedList<T> : IDeltaCrdt<ReplicatedList<T>, ReplicatedList<T>.Delta>, IReadOnlyList<T>
    where T : notnull
{
    private readonly Sequence<ListSlice<T>> _sequence;

    // Of each item that was moved, the last move's position and stamp. All of it is in the sequence too.
    private readonly SortedMap<Dot, LastMove, NaturalOrder<Dot>> _moves;

    private ReplicatedList(in Sequence<ListSlice<T>> sequence, SortedMap<Dot, LastMove, NaturalOrder<Dot>> moves) => (_sequence, _moves) = (sequence, moves);

    /// <summary>The empty list, without tombstones.</summary>
    public static ReplicatedList<T> Empty { get; } = new(default, default);

    /// <summary>How many items are in the list. O(1).</summary>
    public int Count => _sequence.Width;

    /// <summary>Whether some changes are waiting, because they refer to changes that have not arrived.</summary>
    public bool IsWaiting => !_sequence.Waiting.IsEmpty;

    /// <summary>The item at <paramref name="index"/>. O(log n).</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the list.</exception>
    public T this[int index]
    {
        get
        {
            RequireItem(index);
            return ItemAt(PlaceOf(index));
        }
    }

    private string Printed => Printer.List(this);

    /// <summary>The first values, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>
    /// Creates an anchor directly before the item at <paramref name="index"/>, or at the end. The anchor follows the item when it is moved.
    /// O(log n).
    /// </summary>
    /// <param name="index">From 0 to <see cref="Count"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the list.</exception>
    public SequenceAnchor AnchorAt(int index)
    {
        if (index == Count) return default;
        RequireItem(index);
        return new SequenceAnchor(NameAt(PlaceOf(index)).Dot);
    }

    /// <summary>Creates an anchor at <paramref name="index"/> that sticks to the item before it, or to the next. O(log n).</summary>
    /// <param name="index">From 0 to <see cref="Count"/>.</param>
    /// <param name="sticksToPrevious">Whether the anchor stays directly behind the item before the index, or at the start.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the list.</exception>
    public SequenceAnchor AnchorAt(int index, bool sticksToPrevious)
    {
        if (!sticksToPrevious) return AnchorAt(index);
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(index, Count);
        return (index == 0 ? default : AnchorAt(index - 1)) with { SticksToPrevious = true };
    }

    /// <summary>Finds the current index of an anchor. O(log n).</summary>
    /// <returns>
    /// The index of the anchor's item, or the index behind it if the anchor sticks to the previous item. For a removed item, the index of
    /// the position where it was inserted. −1 if the item has not arrived yet.
    /// </returns>
    public int IndexOf(SequenceAnchor anchor)
    {
        if (anchor.Element is not { } dot) return anchor.SticksToPrevious ? 0 : Count;
        var id = _moves.TryGetValue(dot, out var move) ? move.Position : new Id(_sequence.AuthorOf(dot.Source), dot.Sequence, dot.N);
        return _sequence.IndexOf(id, behind: anchor.SticksToPrevious);
    }

    /// <inheritdoc/>
    public ReplicatedList<T> Merge(ReplicatedList<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;
        var sequence = _sequence;
        var listener = new Listener();
        sequence.Merge(other._sequence, ref listener);
        return With(sequence, listener);
    }

    /// <inheritdoc/>
    public ReplicatedList<T> MergeDelta(Delta delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return With(delta.Pieces.Span);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(ReplicatedList<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both have the same items, dots, positions and tombstones.</summary>
    /// <remarks>To compare the items alone, use <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.</remarks>
    public bool Equals([NotNullWhen(true)] ReplicatedList<T>? other) => ReferenceEquals(this, other) || (other is not null && _sequence.HasSameBytes(other._sequence));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ReplicatedList<T>);

    /// <inheritdoc/>
    public override int GetHashCode() => _sequence.GetValueHashCode();

    /// <summary>Enumerates the items in the order of the list.</summary>
    public IEnumerator<T> GetEnumerator()
    {
        foreach (var part in _sequence.VisibleParts())
        {
            if (part.Content.Move is { } move) yield return ItemOf(move.Item);
            else foreach (var item in part.Content.Items!) yield return item;
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Whether both have the same items, dots, positions and tombstones.</summary>
    public static bool operator ==(ReplicatedList<T>? left, ReplicatedList<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in items, dots, positions or removals.</summary>
    public static bool operator !=(ReplicatedList<T>? left, ReplicatedList<T>? right) => !(left == right);

    private void RequireItem(int index)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
    }

    private Place<ListSlice<T>> PlaceOf(int index)
    {
        var offset = _sequence.FindWidth(index, out var place);
        place.Offset = offset;
        return place;
    }

    /// <summary>The name of the item to be seen at a place: its own position's, or that of the one that was moved there.</summary>
    private static Id NameAt(in Place<ListSlice<T>> place) => place.Piece.Content.Move is { } move ? move.Item : place.Id;

    private T ItemAt(in Place<ListSlice<T>> place) => place.Piece.Content.Move is { } move ? ItemOf(move.Item) : place.Piece.Content.Items![place.Offset];

    private T ItemOf(Id item)
    {
        _sequence.TryFind(item, out var place);
        return place.Piece.Content.Items![place.Offset];
    }

    private ReplicatedList<T> With(ReadOnlySpan<Piece<ListSlice<T>>> pieces)
    {
        var sequence = _sequence;
        var listener = new Listener();
        sequence.Take(pieces, ref listener);
        return With(sequence, listener);
    }

    private ReplicatedList<T> With(Sequence<ListSlice<T>> sequence, Listener listener)
    {
        if (sequence.IsSameAs(_sequence)) return this;
        var moves = listener.Settle(ref sequence, _moves);
        return new ReplicatedList<T>(sequence, moves);
    }
}
