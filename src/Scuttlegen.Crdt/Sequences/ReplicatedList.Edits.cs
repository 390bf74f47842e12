using Scuttlegen.Crdt.Sequences;

namespace Scuttlegen.Crdt;

public sealed partial class ReplicatedList<T>
{
    /// <summary>
    /// Prepares an insertion of items, in the given order, before the item at <paramref name="index"/> or at the end. Put the result into
    /// the action. O(log n + items).
    /// </summary>
    /// <param name="index">From 0 to <see cref="Count"/>.</param>
    /// <param name="items">The items.</param>
    /// <exception cref="ArgumentNullException">An item is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the list.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Edit PrepareInsert(int index, params ReadOnlySpan<T> items)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(index, Count);
        _ = ValueCodec<T>.Default;
        foreach (var item in items) ArgumentNullException.ThrowIfNull(item, nameof(items));
        return new Edit(items.ToArray(), default, items.IsEmpty ? default : PrepareInsertion(index), []);
    }

    /// <summary>
    /// Prepares the removal of the items that are in the given range now. Put the result into the action. O(count · log n).
    /// </summary>
    /// <param name="index">The index of the first item.</param>
    /// <param name="count">How many.</param>
    /// <exception cref="ArgumentOutOfRangeException">The items are not within the list.</exception>
    public Edit PrepareRemove(int index, int count = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(index, Count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, Count - index);
        var removed = new List<IdRun>();
        for (; count > 0; count--) IdRun.Append(removed, new IdRun(NameAt(PlaceOf(index++)), 1));
        return new Edit([], default, default, [.. removed]);
    }

    /// <summary>
    /// Prepares a move of the item at <paramref name="from"/> to <paramref name="to"/>. Put the result into the action. O(log n).
    /// </summary>
    /// <param name="from">The index of the item before the move.</param>
    /// <param name="to">The index of the item after the move.</param>
    /// <exception cref="ArgumentOutOfRangeException">One of the indices is outside the list.</exception>
    public Edit PrepareMove(int from, int to)
    {
        RequireItem(from);
        RequireItem(to);
        if (from == to) return new Edit([], default, default, []);
        return new Edit([], NameAt(PlaceOf(from)), PrepareInsertion(to > from ? to + 1 : to), []);
    }

    /// <summary>
    /// Applies a prepared edit. It inserts between the neighbours that its author saw, and removes or moves the items that its author saw.
    /// O(log n + items).
    /// </summary>
    /// <remarks>
    /// In a store with an authority, the edit may refer to items whose insertion was rejected. These are first inserted as tombstones,
    /// and the delta holds them too.
    /// </remarks>
    /// <param name="edit">The edit.</param>
    /// <param name="dot">
    /// The dot of the move, or of the first inserted item. Other items get the next numbers within the same update. No two items may share
    /// a dot, or replicas can differ. So if one update makes several edits, leave as many numbers between their dots as they have items.
    /// </param>
    /// <param name="stamp">
    /// The stamp that orders a move. In a reducer, use the overload that takes the context. Outside a store, pass the writer's own source
    /// and a logical time greater than that of every move seen so far.
    /// </param>
    /// <returns>The new value, and a delta with the edit's changes.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="edit"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The dot's sequence or the stamp's logical time is 0, or too few numbers follow the dot's number for all items.
    /// </exception>
    public Mutation<ReplicatedList<T>, Delta> Apply(Edit edit, Dot dot, Stamp stamp)
    {
        ArgumentNullException.ThrowIfNull(edit);
        dot.Validate(nameof(dot));
        if (stamp.Time == 0) throw new ArgumentOutOfRangeException(nameof(stamp), "A stamp's logical time begins at 1.");
        var content = edit.Moved.IsNone ? new ListSlice<T>(edit.Items) : new ListSlice<T>(new ListMove(_sequence.Own(edit.Moved), stamp));
        var count = content.Count;
        var first = FirstIdOf(dot, count);
        var missing = MissingTombstones<ListSlice<T>>.For(_sequence, edit.Insertion, edit.Moved, edit.Removed);
        var inserted = missing.Length + Insertion.RunsOf(first, count);
        var pieces = new Piece<ListSlice<T>>[inserted + edit.Removed.Length];
        missing.AsSpan().CopyTo(pieces);
        if (count > 0) edit.Insertion.Owned(_sequence).Place(pieces.AsSpan(missing.Length), first, count, content);
        for (var index = 0; index < edit.Removed.Length; index++) pieces[inserted + index] = Piece<ListSlice<T>>.Deletion(edit.Removed[index].First, edit.Removed[index].Count);
        var value = With(pieces);
        return ReferenceEquals(value, this) ? new(this, Delta.Empty) : new(value, new Delta(Pieces<ListSlice<T>>.Of(pieces)));
    }

    /// <summary>
    /// Records an edit without applying it: nothing is inserted, removed or moved. Unlike an edit that a guard refuses, it keeps its
    /// positions as tombstones. So later edits next to it become visible. O(log n + items).
    /// </summary>
    /// <param name="edit">The edit.</param>
    /// <param name="dot">The dot that <c>Apply</c> would get.</param>
    /// <exception cref="ArgumentNullException"><paramref name="edit"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0, or too few numbers follow the dot's number.</exception>
    public ReplicatedList<T> Reject(Edit edit, Dot dot)
    {
        ArgumentNullException.ThrowIfNull(edit);
        dot.Validate(nameof(dot));

        // The place of a move is kept as that of a removed item, so the moved item stays where it is.
        var content = new ListSlice<T>(edit.Moved.IsNone ? edit.Items : new T[1]);
        var (runs, deletions) = edit.Insertion.Owned(_sequence).PlaceAndDelete(FirstIdOf(dot, content.Count), content, content.Count);
        var missing = MissingTombstones<ListSlice<T>>.For(_sequence, edit.Insertion, moved: default, deleted: []);
        return With([.. missing, .. deletions]).With(runs);
    }

    /// <summary>
    /// Erases the items that wait for an edit which has not arrived (<see cref="IsWaiting"/>). Nothing visible changes.
    /// Removed and rejected items need no erasure: they keep only their place. O(w log n) for w waiting runs.
    /// </summary>
    /// <remarks>
    /// The waiting items are removed. So they do not appear if the missing edit arrives after all, and a replica that already shows
    /// them loses them when it merges the erasure.
    /// </remarks>
    public Mutation<ReplicatedList<T>, Delta> EraseHidden()
    {
        var deletions = _sequence.Waiting.DeletionsOfContent();
        return new(With(deletions), new Delta(Pieces<ListSlice<T>>.Of(deletions)));
    }

    /// <summary>Inserts an item.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the list may differ from the one that the author saw, so an index may point elsewhere.
    /// There, use <see cref="PrepareInsert"/> and <c>Apply</c>.
    /// </remarks>
    /// <param name="index">From 0 to <see cref="Count"/>.</param>
    /// <param name="item">The item.</param>
    /// <param name="dot">The item's dot.</param>
    /// <exception cref="ArgumentNullException"><paramref name="item"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside the list; the dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<ReplicatedList<T>, Delta> Insert(int index, T item, Dot dot) => Apply(PrepareInsert(index, item), dot, Unmoved(dot));

    /// <summary>Removes the items that are in the given range now.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the list may differ from the one that the author saw, so an index may point elsewhere.
    /// There, use <see cref="PrepareRemove"/> and <c>Apply</c>.
    /// </remarks>
    /// <param name="index">The index of the first item.</param>
    /// <param name="count">How many.</param>
    /// <exception cref="ArgumentOutOfRangeException">The items are not within the list.</exception>
    public Mutation<ReplicatedList<T>, Delta> Remove(int index, int count = 1)
    {
        // A removal takes neither dot nor stamp.
        var dot = new Dot(default, 1, 0);
        return Apply(PrepareRemove(index, count), dot, Unmoved(dot));
    }

    /// <summary>Moves the item at <paramref name="from"/> to <paramref name="to"/>.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the list may differ from the one that the author saw, so an index may point elsewhere.
    /// There, use <see cref="PrepareMove"/> and <c>Apply</c>.
    /// </remarks>
    /// <param name="from">The index of the item before the move.</param>
    /// <param name="to">The index of the item after the move.</param>
    /// <param name="dot">The move's dot.</param>
    /// <param name="stamp">The writer's own source, and a logical time greater than that of every move seen so far.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// One of the indices is outside the list, or the dot's sequence or the stamp's logical time is 0.
    /// </exception>
    public Mutation<ReplicatedList<T>, Delta> Move(int from, int to, Dot dot, Stamp stamp) => Apply(PrepareMove(from, to), dot, stamp);

    private Id FirstIdOf(Dot dot, int count) => count > 0 && count - 1 > uint.MaxValue - dot.N
        ? throw new ArgumentOutOfRangeException(nameof(dot), "There are not enough numbers from the dot's on.")
        : new Id(_sequence.AuthorOf(dot.Source), dot.Sequence, dot.N);

    private static Stamp Unmoved(Dot dot) => new(1, dot.Source);

    private Insertion PrepareInsertion(int index) => _sequence.PrepareInsertion(index == 0 ? null : PlaceOf(index - 1));
}
