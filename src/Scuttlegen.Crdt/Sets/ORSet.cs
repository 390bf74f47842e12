using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Causality;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// An observed-remove set (OR-Set, add-wins set). Elements can be added and removed any number of times. A removal cancels only the adds
/// that it has observed, so an add wins over a concurrent removal.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> each add has a <see cref="Dot"/>. An element is in the set while it has at least one dot. An add replaces earlier adds
/// of the element by the same source, because its author has seen them. It never replaces adds by other sources, which its author may not
/// have seen.
/// </para>
/// <para>
/// <b>Merge:</b> a dot stays if both sides have it, or if one side has it and the other side's causal context has not seen it. Dots are
/// unique, so there are no ties. Removed elements leave no tombstones. Only the causal context remains: a version vector with one entry per
/// source, plus one range per gap while deltas are missing.
/// </para>
/// <para>
/// <b>In reducers, take the removal from the action.</b> A reducer runs at its update's position in the total order. There the set may hold
/// adds that the author had not seen. <see cref="Remove(T)"/> would remove those too, although they should win. Call <c>Observe</c> when
/// you dispatch, and pass its result in the reducer:
/// <code>
/// store.Dispatch(state => new TagRemoved(state.Tags.Observe("urgent")));
/// …
/// state with { Tags = state.Tags.Remove(action.Removal) }
/// </code>
/// </para>
/// <para>
/// <b>Order of dots:</b> a source must use its dots in ascending order. Call <c>Add</c> only on a set that has seen all earlier dots
/// of that source. This always holds on the source's own replica. It also holds in a reducer, because a feed's updates are applied in
/// order. The add can then tell other replicas which dots its source skipped, which keeps causal contexts compact. If the condition does
/// not hold, use <see cref="Delta.OfAdd"/>.
/// </para>
/// <para>
/// <b>Complexity,</b> for n elements and s sources: add, remove, lookup and merging one delta take O(log n + log s). Merging two sets that
/// share no source takes O(m log(n/m + 1)), where the smaller has m elements. Otherwise it takes O(n). Subtrees that both sides share are
/// skipped.
/// </para>
/// <para>
/// A. Bieniusa, M. Zawirski, N. Preguiça, M. Shapiro, C. Baquero, V. Balegas, S. Duarte, "An optimized conflict-free replicated set", INRIA
/// RR-8083, 2012; Shapiro et al. 2011 (OR-Set); Almeida, Shoker and Baquero 2018 (AWSet; its removals also carry only the removed dots).
/// </para>
/// </remarks>
/// <typeparam name="T">
/// The type of the elements: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
[DebuggerDisplay("{Printed,nq}")]
[DebuggerTypeProxy(typeof(ORSetDebugView<>))]
public sealed partial class ORSet<T> : IDeltaCrdt<ORSet<T>, ORSet<T>.Delta>, ICborCodec<ORSet<T>>, IReadOnlyCollection<T>
    where T : notnull
{
    private readonly HashTrie<T, DotSet, ElementOrder<T>> _elements;
    private readonly DotContext _context;

    private ORSet(HashTrie<T, DotSet, ElementOrder<T>> elements, DotContext context) => (_elements, _context) = (elements, context);

    /// <summary>The empty set, with an empty causal context.</summary>
    public static ORSet<T> Empty { get; } = new(default, default);

    /// <summary>How many elements are in the set.</summary>
    public int Count => _elements.Count;

    internal DotContext Context => _context;

    private string Printed => Printer.Set(this);

    /// <summary>The first elements, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Whether <paramref name="element"/> is in the set.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public bool Contains(T element)
    {
        ArgumentNullException.ThrowIfNull(element);
        return _elements.TryGetValue(element, out _);
    }

    /// <summary>
    /// Adds an element, even if it is already in the set. The new add survives removals that observed only the older adds.
    /// </summary>
    /// <param name="element">The element.</param>
    /// <param name="dot">
    /// A new dot for this add. It must be greater than all earlier dots of its source, and the set must have seen those. A dot that the set
    /// has already seen adds nothing: it is a duplicate, or its removal arrived first.
    /// </param>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<ORSet<T>, Delta> Add(T element, Dot dot)
    {
        ArgumentNullException.ThrowIfNull(element);
        dot.Validate(nameof(dot));
        EnsureSupported();
        var context = _context.WithPrefix(dot, out var before);
        var addition = new Addition(dot, before.Contains(dot.Position) ? default : new DotSet(before.Author, dot.Sequence, dot.N));
        var elements = _elements.Change(element, ref addition);
        if (addition.SaysNothing && before.Prefix >= dot.Position) return new(this, Delta.Empty);
        return new(new ORSet<T>(elements, context), Delta.ByAuthor(element, dot, addition.Alive, addition.Superseded, _context));
    }

    /// <summary>
    /// Prepares the removal of <paramref name="element"/>: collects the adds of it that this set holds now. Put the result into the action.
    /// </summary>
    /// <returns>The removal. If the element is not in the set, the removal has no dots and changes nothing.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public Removal Observe(T element)
    {
        ArgumentNullException.ThrowIfNull(element);
        return new Removal(element, DotsOf(element).ToArray());
    }

    /// <summary>
    /// Removes the adds that <paramref name="removal"/> observed. This includes adds that have not arrived yet. Concurrent adds stay.
    /// </summary>
    /// <returns>The new value, and a delta with only the removal's dots.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="removal"/> is <see langword="null"/>.</exception>
    public Mutation<ORSet<T>, Delta> Remove(Removal removal)
    {
        ArgumentNullException.ThrowIfNull(removal);
        if (removal.IsEmpty) return new(this, Delta.Empty);
        var delta = removal.ToDelta();
        return new(MergeDelta(delta), delta);
    }

    /// <summary>Removes <paramref name="element"/> by removing every add of it that this set holds.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the set may hold adds that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Remove(Removal)"/>.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="element"/> is <see langword="null"/>.</exception>
    public Mutation<ORSet<T>, Delta> Remove(T element) => Remove(Observe(element));

    /// <inheritdoc/>
    public ORSet<T> Merge(ORSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;
        var elements = _elements.Merge(other._elements, new ObservedRemoveRule(_context, other._context));
        var isKnown = other._context.IsSubsetOf(_context);
        if (isKnown && HashTrie<T, DotSet, ElementOrder<T>>.AreSame(elements, _elements)) return this;
        return new ORSet<T>(elements, isKnown ? _context : _context.Merge(other._context));
    }

    /// <inheritdoc/>
    public ORSet<T> MergeDelta(Delta delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        var elements = Apply(delta, _context);
        var isKnown = delta.Context.IsSubsetOf(_context);
        if (isKnown && HashTrie<T, DotSet, ElementOrder<T>>.AreSame(elements, _elements)) return this;
        return new ORSet<T>(elements, isKnown ? _context : _context.Merge(delta.Context));
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(ORSet<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return true;
        if (!_context.IsSubsetOf(other._context)) return false;

        // What they have and we do not, we must not have seen: else we saw it removed, and they did not.
        foreach (var entry in other._elements.InNoOrder)
        {
            var onlyTheirs = entry.Value.Except(DotsOf(entry.Key));
            if (onlyTheirs.Unseen(_context).Count != onlyTheirs.Count) return false;
        }

        return true;
    }

    /// <summary>Whether both have the same elements, with the same dots, and the same causal context.</summary>
    /// <remarks>
    /// Sets with the same elements can have different causal contexts, and then merge differently. To compare only the elements, use
    /// <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.
    /// </remarks>
    public bool Equals([NotNullWhen(true)] ORSet<T>? other)
    {
        if (ReferenceEquals(this, other)) return true;
        return other is not null && Count == other.Count && _context.SetEquals(other._context)
            && HashTrie<T, DotSet, ElementOrder<T>>.AreEqual(_elements, other._elements, default(OwnEquality<DotSet>));
    }

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ORSet<T>);

    /// <summary>Hashes the causal context and the count. Leaves out the elements, because their codec defines their equality.</summary>
    public override int GetHashCode() => HashCode.Combine(Count, _context.GetHashCode());

    /// <summary>
    /// Enumerates the elements in the order of their codec, which is the same on every peer. Only the first call sorts them all.
    /// </summary>
    public Enumerator GetEnumerator() => new(_elements.ToSortedArray());

    IEnumerator<T> IEnumerable<T>.GetEnumerator() => GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Whether both have the same elements, with the same dots, and the same causal context.</summary>
    public static bool operator ==(ORSet<T>? left, ORSet<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in elements, dots or causal context.</summary>
    public static bool operator !=(ORSet<T>? left, ORSet<T>? right) => !(left == right);

    internal DotSet DotsOf(T element) => _elements.TryGetValue(element, out var dots) ? dots : default;

    private HashTrie<T, DotSet, ElementOrder<T>> Apply(Delta delta, DotContext seen)
    {
        var elements = _elements;
        foreach (var entry in delta.Entries)
        {
            var application = new Application(entry.Value, seen);
            elements = elements.Change(entry.Key, ref application);
        }

        return elements;
    }

    /// <summary>Fails at the first add, not at the first comparison or when bytes are asked for.</summary>
    private static void EnsureSupported() => _ = ValueCodec<T>.Default;

    /// <summary>Enumerates a set's elements in the order of their codec.</summary>
    public struct Enumerator : IEnumerator<T>
    {
        private readonly (T Key, DotSet Value)[] _entries;
        private int _index;

        internal Enumerator((T Key, DotSet Value)[] entries) => (_entries, _index) = (entries, -1);

        /// <inheritdoc/>
        public readonly T Current => _entries[_index].Key;

        readonly object IEnumerator.Current => Current;

        /// <inheritdoc/>
        public bool MoveNext() => ++_index < _entries.Length;

        /// <inheritdoc/>
        public void Reset() => _index = -1;

        /// <inheritdoc/>
        public readonly void Dispose()
        {
        }
    }

    /// <summary>An add, made where the element is found.</summary>
    private struct Addition(Dot dot, DotSet alive) : IChange<DotSet>
    {
        private readonly Dot _dot = dot;

        /// <summary>The dot, unless it was seen before.</summary>
        public DotSet Alive { get; } = alive;

        public DotSet Superseded { get; private set; }

        public readonly bool SaysNothing => Alive.IsEmpty && Superseded.IsEmpty;

        public bool TryChange(bool isFound, DotSet old, out DotSet value)
        {
            Superseded = old.OwnEarlier(_dot);
            value = old.Except(Superseded).Union(Alive);
            return !value.IsEmpty;
        }
    }

    /// <summary>What a delta says of one element, to what a set has of it.</summary>
    private readonly struct Application(Delta.Change change, DotContext seen) : IChange<DotSet>
    {
        private readonly DotContext _seen = seen;

        public bool TryChange(bool isFound, DotSet old, out DotSet value)
        {
            value = old.Except(change.Removed).Union(change.Alive.Unseen(_seen).Sharing(_seen));
            return !value.IsEmpty;
        }
    }

    private readonly struct ObservedRemoveRule(DotContext left, DotContext right) : IMergeRule<T, DotSet>
    {
        private readonly DotContext _left = left;
        private readonly DotContext _right = right;

        public bool KeepsLeft { get; } = !left.SharesSourceWith(right);

        public bool KeepsRight => KeepsLeft;

        public bool TryLeft(T key, DotSet value, out DotSet kept)
        {
            kept = value.Unseen(_right);
            return !kept.IsEmpty;
        }

        public bool TryRight(T key, DotSet value, out DotSet kept)
        {
            kept = value.Unseen(_left);
            return !kept.IsEmpty;
        }

        public bool TryBoth(T key, DotSet left, DotSet right, out DotSet merged)
        {
            merged = DotSet.Merge(left, _left, right, _right);
            return !merged.IsEmpty;
        }
    }
}
