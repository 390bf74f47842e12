using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A remove-wins set. Elements can be added and removed any number of times. An add cancels only the removals that it has observed, so a
/// removal wins over a concurrent add. Use it for permissions and block lists.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> each add and each removal has a <see cref="Dot"/>. An element is in the set if it was added and all its removals were
/// cancelled by adds. The set consists of two <see cref="ORSet{T}"/>s: one for adds, one for removals.
/// </para>
/// <para>
/// <b>Merge:</b> a dot stays if both sides have it, or if one side has it and the other side's causal context has not seen it. This applies
/// to adds and to removals. Dots are unique, so there are no ties.
/// </para>
/// <para>
/// <b>In reducers, take the observed removals from the action.</b> A reducer runs at its update's position in the total order. There the
/// set may hold removals that the author had not seen. Those must win. Call <c>Observe</c> when you dispatch, and pass its result in the
/// reducer:
/// <code>
/// store.Dispatch(state => new Admitted(name, state.Members.Observe(name)));
/// …
/// state with { Members = state.Members.Add(action.Name, action.Observed, context) }
/// </code>
/// A removal needs no observation, and may come before the add.
/// </para>
/// <para>
/// <b>Order of dots:</b> a source must use its dots in ascending order, and the set must have seen all earlier dots of that source. This
/// always holds in a reducer and on the source's own replica. See <c>ORSet.Add</c>.
/// </para>
/// <para>
/// <b>Complexity:</b> the same as two <see cref="ORSet{T}"/>s. The first read of <see cref="Count"/> takes O(r log n) for r removed
/// elements.
/// </para>
/// <para>
/// <b>Tombstones:</b> a removed element keeps one dot for each source that removed it, until it is added again. The removal needs these
/// dots to win over adds that it has not seen. <see cref="EraseHidden"/> drops the element, and gives up that guarantee.
/// </para>
/// <para>Almeida, Shoker and Baquero 2018 (RWSet); A. Bieniusa et al., INRIA RR-8083, 2012 (remove-wins).</para>
/// </remarks>
/// <typeparam name="T">
/// The type of the elements: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class RWSet<T> : IDeltaCrdt<RWSet<T>, RWSet<T>.Delta>, ICborCodec<RWSet<T>>, IReadOnlyCollection<T>
    where T : notnull
{
    private const int ItemCount = 2;

    private readonly ORSet<T> _adds;
    private readonly ORSet<T> _removals;
    private int _count = -1;

    private RWSet(ORSet<T> adds, ORSet<T> removals) => (_adds, _removals) = (adds, removals);

    /// <summary>The empty set, with an empty causal context.</summary>
    public static RWSet<T> Empty { get; } = new(ORSet<T>.Empty, ORSet<T>.Empty);

    /// <summary>How many elements are in the set.</summary>
    public int Count
    {
        get
        {
            if (_count >= 0) return _count;
            var count = _adds.Count;
            foreach (var removed in _removals)
            {
                if (_adds.Contains(removed)) count--;
            }

            return _count = count;
        }
    }

    private string Printed => Printer.Set(this);

    /// <summary>The first elements, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Whether <paramref name="element"/> is in the set.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public bool Contains(T element) => _adds.Contains(element) && !_removals.Contains(element);

    /// <summary>
    /// Prepares an add of <paramref name="element"/>: collects the removals of it that this set holds now. Put the result into the action.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public ObservedDots Observe(T element) => new(_removals.DotsOf(element).ToArray());

    /// <summary>
    /// Adds an element, and cancels the observed removals of it. This includes removals that have not arrived yet. Concurrent removals
    /// stay, and win.
    /// </summary>
    /// <param name="element">The element.</param>
    /// <param name="dot">
    /// A new dot for this add. It must be greater than all earlier dots of its source, and the set must have seen those. A dot that the set
    /// has already seen adds nothing.
    /// </param>
    /// <param name="observed">The removals to cancel, from <see cref="Observe"/>.</param>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> or <paramref name="observed"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<RWSet<T>, Delta> Add(T element, Dot dot, ObservedDots observed)
    {
        ArgumentNullException.ThrowIfNull(observed);
        var (adds, adding) = _adds.Add(element, dot);
        var (removals, takingBack) = _removals.Remove(new ORSet<T>.Removal(element, observed.Array));
        return new(With(adds, removals), new Delta(adding, takingBack));
    }

    /// <summary>Adds an element, and cancels every removal of it that this set holds.</summary>
    /// <param name="element">The element.</param>
    /// <param name="dot">
    /// A new dot for this add. It must be greater than all earlier dots of its source, and the set must have seen those.
    /// </param>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the set may hold removals that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Add(T, Dot, ObservedDots)"/>.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<RWSet<T>, Delta> Add(T element, Dot dot) => Add(element, dot, Observe(element));

    /// <summary>Removes an element, even if it is not in the set. The removal also wins over concurrent adds that arrive later.</summary>
    /// <param name="element">The element.</param>
    /// <param name="dot">
    /// A new dot for this removal. It must be greater than all earlier dots of its source, and the set must have seen those. A dot that the
    /// set has already seen removes nothing.
    /// </param>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<RWSet<T>, Delta> Remove(T element, Dot dot)
    {
        var (removals, removing) = _removals.Add(element, dot);
        return new(With(_adds, removals), new Delta(ORSet<T>.Delta.Empty, removing));
    }

    /// <summary>
    /// Erases the removed elements, which the set otherwise keeps. Nothing visible changes. O(r log n) for r removed elements.
    /// </summary>
    /// <remarks>
    /// The adds and removals that this value has seen never come back, also not from a stale replica. But <b>an erased removal no longer
    /// wins over an add that this value has not seen</b>: such an add puts the element into the set. Where that matters, erase only when
    /// all peers have seen the removal.
    /// </remarks>
    /// <returns>The new value, and a delta that names the erased elements: do not keep it after it was delivered.</returns>
    public Mutation<RWSet<T>, Delta> EraseHidden()
    {
        var delta = Delta.Empty;
        foreach (var element in _removals)
            delta = delta.Merge(new Delta(_adds.Remove(element).Delta, _removals.Remove(element).Delta));
        return new(MergeDelta(delta), delta);
    }

    /// <inheritdoc/>
    public RWSet<T> Merge(RWSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return With(_adds.Merge(other._adds), _removals.Merge(other._removals));
    }

    /// <inheritdoc/>
    public RWSet<T> MergeDelta(Delta delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return With(_adds.MergeDelta(delta.Adds), _removals.MergeDelta(delta.Removals));
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(RWSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _adds.IsSubsumedBy(other._adds) && _removals.IsSubsumedBy(other._removals);
    }

    /// <summary>Whether both have the same adds and removals, and the same causal context.</summary>
    /// <remarks>To compare the elements alone, use <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.</remarks>
    public bool Equals([NotNullWhen(true)] RWSet<T>? other) => other is not null && _adds.Equals(other._adds) && _removals.Equals(other._removals);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as RWSet<T>);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_adds, _removals);

    /// <summary>
    /// Enumerates the elements in the order of their codec, which is the same on every peer. Only the first call sorts them all.
    /// </summary>
    public IEnumerator<T> GetEnumerator()
    {
        foreach (var element in _adds)
        {
            if (!_removals.Contains(element)) yield return element;
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    public static int GetMaxSize(RWSet<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(1 + ORSet<T>.GetMaxSize(value._adds) + ORSet<T>.GetMaxSize(value._removals));
    }

    /// <summary>Writes <c>[adds, removals]</c>, each as an <see cref="ORSet{T}"/>.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, RWSet<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(ItemCount);
        ORSet<T>.Write(ref writer, value._adds);
        ORSet<T>.Write(ref writer, value._removals);
    }

    /// <inheritdoc/>
    public static RWSet<T> Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var adds = ORSet<T>.Read(ref reader);
        var removals = ORSet<T>.Read(ref reader);
        reader.Leave();
        return Empty.With(adds, removals);
    }

    /// <summary>Whether both have the same adds and removals, and the same causal context.</summary>
    public static bool operator ==(RWSet<T>? left, RWSet<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in adds, removals or causal context.</summary>
    public static bool operator !=(RWSet<T>? left, RWSet<T>? right) => !(left == right);

    private RWSet<T> With(ORSet<T> adds, ORSet<T> removals) =>
        adds.Equals(_adds) && removals.Equals(_removals) ? this : new RWSet<T>(adds, removals);
}
