using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A two-phase set (2P-Set): an element can be added and then removed, but never added again. Use it for ids that are used only once. The
/// set keeps each removed element as a tombstone, which cannot be erased. Keep personal data in an <see cref="ORSet{T}"/> instead.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> a removal wins over every add of the element: earlier, concurrent or later. So a removal needs no observation, and may
/// come before the add.
/// </para>
/// <para>
/// <b>Merge:</b> the union of the tombstones, and the union of the elements without those that either side removed. The set needs no dots
/// and has no ties.
/// </para>
/// <para><b>Deltas</b> are sets with only the added or removed element.</para>
/// <para>
/// <b>Complexity,</b> for n elements: add, remove and lookup take O(log n). A merge takes O(m log n), where the other set has m elements
/// and tombstones. Tombstones stay forever. If that costs too much, or if elements must be added again, use <see cref="ORSet{T}"/>.
/// </para>
/// <para>Shapiro et al. 2011 (2P-Set). In the paper, a replica can only remove an element that it has seen.</para>
/// </remarks>
/// <typeparam name="T">
/// The type of the elements: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class TwoPhaseSet<T> : IDeltaCrdt<TwoPhaseSet<T>, TwoPhaseSet<T>>, ICborCodec<TwoPhaseSet<T>>, IReadOnlyCollection<T>
    where T : notnull
{
    private const int ItemCount = 2;

    private readonly GSet<T> _elements;
    private readonly GSet<T> _removed;

    private TwoPhaseSet(GSet<T> elements, GSet<T> removed) => (_elements, _removed) = (elements, removed);

    /// <summary>The set without elements or tombstones.</summary>
    public static TwoPhaseSet<T> Empty { get; } = new(GSet<T>.Empty, GSet<T>.Empty);

    /// <summary>How many elements are in the set.</summary>
    public int Count => _elements.Count;

    private string Printed => Printer.Set(this);

    /// <summary>The first elements, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Whether <paramref name="element"/> is in the set.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public bool Contains(T element) => _elements.Contains(element);

    /// <summary>Whether <paramref name="element"/> was removed, and so cannot be added again.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public bool IsRemoved(T element) => _removed.Contains(element);

    /// <summary>Adds an element. If it was removed, nothing changes.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> Add(T element)
    {
        var (elements, delta) = _elements.Add(element);
        return IsRemoved(element) ? new(this, Empty) : new(With(elements, _removed), Empty.With(delta, GSet<T>.Empty));
    }

    /// <summary>Removes an element permanently, even if its add has not arrived.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<TwoPhaseSet<T>, TwoPhaseSet<T>> Remove(T element)
    {
        var (removed, delta) = _removed.Add(element);
        return new(With(_elements.Without(delta), removed), Empty.With(GSet<T>.Empty, delta));
    }

    /// <inheritdoc/>
    public TwoPhaseSet<T> Merge(TwoPhaseSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;

        // Ours are removed by theirs, and theirs by ours; nobody's by their own.
        var ours = _elements.Without(other._removed);
        var theirs = other._elements.Without(other._elements.Intersect(_removed));
        return With(ours.Merge(theirs), _removed.Merge(other._removed));
    }

    /// <inheritdoc/>
    public TwoPhaseSet<T> MergeDelta(TwoPhaseSet<T> delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(TwoPhaseSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both have the same elements and the same tombstones.</summary>
    /// <remarks>To compare the elements alone, use <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.</remarks>
    public bool Equals([NotNullWhen(true)] TwoPhaseSet<T>? other) => other is not null && _elements.Equals(other._elements) && _removed.Equals(other._removed);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as TwoPhaseSet<T>);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_elements, _removed);

    /// <summary>
    /// Enumerates the elements in the order of their codec, which is the same on every peer. Only the first call sorts them all.
    /// </summary>
    public IEnumerator<T> GetEnumerator() => _elements.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    public static int GetMaxSize(TwoPhaseSet<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(1 + GSet<T>.GetMaxSize(value._elements) + GSet<T>.GetMaxSize(value._removed));
    }

    /// <summary>Writes <c>[[element*], [removed element*]]</c>, both in their codec's order.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, TwoPhaseSet<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(ItemCount);
        GSet<T>.Write(ref writer, value._elements);
        GSet<T>.Write(ref writer, value._removed);
    }

    /// <inheritdoc/>
    public static TwoPhaseSet<T> Read(ref CborReader reader)
    {
        var start = reader.Position;
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var elements = GSet<T>.Read(ref reader);
        var removed = GSet<T>.Read(ref reader);
        reader.Leave();
        if (elements.Intersect(removed).Count > 0) Refuse.NotAllowed(start, "An element is both in the set and removed");
        return Empty.With(elements, removed);
    }

    /// <summary>Whether both have the same elements and the same tombstones.</summary>
    public static bool operator ==(TwoPhaseSet<T>? left, TwoPhaseSet<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in elements or tombstones.</summary>
    public static bool operator !=(TwoPhaseSet<T>? left, TwoPhaseSet<T>? right) => !(left == right);

    private TwoPhaseSet<T> With(GSet<T> elements, GSet<T> removed) =>
        ReferenceEquals(elements, _elements) && ReferenceEquals(removed, _removed) ? this : new TwoPhaseSet<T>(elements, removed);
}
