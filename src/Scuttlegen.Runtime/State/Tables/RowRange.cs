using System.Collections;

namespace Scuttlegen.Tables;

/// <summary>
/// Consecutive rows of a table, in the order of its keys, of an index or of a <see cref="TableView{TRow}"/>. A range copies nothing:
/// counting and slicing take O(1), and a row or its position O(log n). It equals another range with the same rows, so subscribers and
/// components ignore changes outside of it.
/// </summary>
/// <typeparam name="TRow">The row.</typeparam>
public sealed class RowRange<TRow> : IReadOnlyList<TRow>, IList<TRow>, IEquatable<RowRange<TRow>>
    where TRow : class, IRow<TRow>
{
    private readonly IRowOrder<TRow> _table;
    private readonly int? _index;
    private readonly int _start;
    private readonly bool _isReversed;

    internal RowRange(IRowOrder<TRow> table, int? index, int start, int end, bool isReversed = false)
    {
        _table = table;
        _index = index;
        _start = start;
        _isReversed = isReversed;
        Count = Math.Max(0, end - start);
    }

    /// <summary>The number of rows.</summary>
    public int Count { get; }

    bool ICollection<TRow>.IsReadOnly => true;

    /// <summary>The row at a position, from 0.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The range has no such position.</exception>
    public TRow this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            return _table.RowAt(_index, _start + (_isReversed ? Count - 1 - index : index));
        }
    }

    TRow IList<TRow>.this[int index]
    {
        get => this[index];
        set => throw Immutable();
    }

    /// <summary>The first rows; all if there are fewer.</summary>
    public RowRange<TRow> Take(int count) => Part(0, Math.Clamp(count, 0, Count));

    /// <summary>The rows after the first ones; none if there are fewer.</summary>
    public RowRange<TRow> Skip(int count) => Part(Math.Clamp(count, 0, Count), Count);

    /// <summary>The same rows in the opposite order.</summary>
    public RowRange<TRow> Reverse() => new(_table, _index, _start, _start + Count, !_isReversed);

    /// <summary>The position of a row; -1 if the range does not have it, or has it with other values.</summary>
    public int IndexOf(TRow item)
    {
        if (item is null) return -1;
        var position = _table.CountBefore(_index, item) - _start;
        if (_isReversed) position = Count - 1 - position;
        return position >= 0 && position < Count && TRow.Schema.AreSame(this[position], item) ? position : -1;
    }

    /// <summary>Whether the range has a row with the same values.</summary>
    public bool Contains(TRow item) => IndexOf(item) >= 0;

    /// <inheritdoc/>
    public IEnumerator<TRow> GetEnumerator()
    {
        for (var i = 0; i < Count; i++) yield return this[i];
    }

    /// <summary>Whether both ranges have the same rows in the same order.</summary>
    public bool Equals(RowRange<TRow>? other)
    {
        if (other?.Count != Count) return false;
        if (Count == 0) return true;
        if (ChangesSince(other, most: Count) is not { } changes) return this.Zip(other, TRow.Schema.AreSame).All(static same => same);

        // If both begin and end alike, only a change between these ends can make them differ.
        var first = this[0];
        var last = this[Count - 1];
        return TRow.Schema.AreSame(first, other[0])
            && TRow.Schema.AreSame(last, other[Count - 1])
            && !changes.Exists(change => IsInside(change.Before) || IsInside(change.After));

        bool IsInside(TRow? row) => row is not null && Compare(first, row) <= 0 && Compare(row, last) <= 0;
    }

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as RowRange<TRow>);

    /// <inheritdoc/>
    public override int GetHashCode() => Count;

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    void ICollection<TRow>.CopyTo(TRow[] array, int arrayIndex)
    {
        var target = array.AsSpan(arrayIndex, Count);
        for (var i = 0; i < target.Length; i++) target[i] = this[i];
    }

    void ICollection<TRow>.Add(TRow item) => throw Immutable();

    void ICollection<TRow>.Clear() => throw Immutable();

    bool ICollection<TRow>.Remove(TRow item) => throw Immutable();

    void IList<TRow>.Insert(int index, TRow item) => throw Immutable();

    void IList<TRow>.RemoveAt(int index) => throw Immutable();

    /// <summary>The position of the row that has the key of another; -1 if the range does not have it.</summary>
    internal int IndexOfKey(TRow row) => _table.FindWithKeyOf(row) is { } found ? IndexOf(found) : -1;

    internal int Compare(TRow one, TRow other) => _isReversed ? _table.Compare(_index, other, one) : _table.Compare(_index, one, other);

    /// <summary>The changes of the whole table; <see langword="null"/> if they are too many, or if the ranges differ in order.</summary>
    internal List<RowChange<TRow>>? ChangesSince(RowRange<TRow> older, int most)
    {
        if (_index != older._index || _isReversed != older._isReversed) return null;
        var changes = _table.ChangesSince(older._table)?.Take(most + 1).ToList();
        return changes?.Count > most ? null : changes;
    }

    private RowRange<TRow> Part(int from, int to) => _isReversed
        ? new(_table, _index, _start + Count - to, _start + Count - from, isReversed: true)
        : new(_table, _index, _start + from, _start + to);

    private static NotSupportedException Immutable() => new("A range of a table cannot be changed. Dispatch an action instead.");
}
