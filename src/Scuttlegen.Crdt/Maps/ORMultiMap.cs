using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// An observed-remove multimap: a map from keys to sets of values. You can remove one value, or a key with all its values. A removal
/// cancels only the adds that it has observed, so an add wins over a concurrent removal.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics and merge:</b> those of an <see cref="ORMap{TKey, TValue}"/> of <see cref="ORSet{T}"/>s. A key is in the map while it has a
/// value. Dots are unique, so there are no ties.
/// </para>
/// <para>
/// <b>In reducers, take the removal from the action.</b> A reducer runs at its update's position in the total order. There the map may hold
/// adds that the author had not seen. Call <c>Observe</c> when you dispatch: <c>new Left(state.Members.Observe(room, name))</c>. Pass its
/// result in the reducer: <c>state.Members.Remove(action.Removal)</c>.
/// </para>
/// <para>
/// <b>Order of dots:</b> as in <see cref="ORMap{TKey, TValue}"/>. A source's dots must ascend across all keys, and the map must have seen
/// all earlier dots of that source.
/// </para>
/// <para>
/// <b>Complexity,</b> for n keys and v values under a key: lookup, add and removal of one value take O(log n + log v). Removal of a key
/// takes O(log n + v log v). A merge costs the same as in <see cref="ORMap{TKey, TValue}"/>. Removals leave no tombstones.
/// </para>
/// <para>Almeida, Shoker and Baquero 2018, §8 (DotMap of DotSets).</para>
/// </remarks>
/// <typeparam name="TKey">
/// The type of the keys: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
/// <typeparam name="TValue">
/// The type of the values: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class ORMultiMap<TKey, TValue> : IDeltaCrdt<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta>, ICborCodec<ORMultiMap<TKey, TValue>>, IReadOnlyCollection<KeyValuePair<TKey, ORSet<TValue>>>
    where TKey : notnull
    where TValue : notnull
{
    private readonly ORMap<TKey, ORSet<TValue>> _sets;

    private ORMultiMap(ORMap<TKey, ORSet<TValue>> sets) => _sets = sets;

    /// <summary>The empty map, with an empty causal context.</summary>
    public static ORMultiMap<TKey, TValue> Empty { get; } = new(ORMap<TKey, ORSet<TValue>>.Empty);

    /// <summary>The keys, in the map's order.</summary>
    public IReadOnlyCollection<TKey> Keys => MapParts.KeysOf(this);

    /// <summary>The sets, in the order of their keys.</summary>
    public IReadOnlyCollection<ORSet<TValue>> Values => MapParts.ValuesOf(this);

    /// <summary>How many keys are in the map.</summary>
    public int Count => _sets.Count;

    /// <summary>The values of <paramref name="key"/>; none if the key is not in the map.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public ORSet<TValue> this[TKey key] => _sets[key];

    private string Printed => Printer.Map(this);

    /// <summary>The first entries, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Whether <paramref name="key"/> has any value.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public bool ContainsKey(TKey key) => _sets.ContainsKey(key);

    /// <summary>Whether <paramref name="key"/> has <paramref name="value"/>.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> or <paramref name="value"/> is <see langword="null"/>.</exception>
    public bool Contains(TKey key, TValue value) => _sets[key].Contains(value);

    /// <summary>
    /// Adds a value to a key, even if the key already has it. The new add survives removals that observed only the older adds.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value.</param>
    /// <param name="dot">
    /// A new dot for this add. It must be greater than all earlier dots of its source, under any key, and the map must have seen those. A
    /// dot that the map has already seen adds nothing.
    /// </param>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> or <paramref name="value"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="TKey"/> or <typeparamref name="TValue"/> has no codec.</exception>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Add(TKey key, TValue value, Dot dot) => With(_sets.Update(key, set => set.Add(value, dot)));

    /// <summary>
    /// Prepares the removal of <paramref name="key"/> with all its values: collects the adds that the key holds now. Put the result into
    /// the action.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public ORMap<TKey, ORSet<TValue>>.Removal Observe(TKey key) => _sets.Observe(key);

    /// <summary>
    /// Prepares the removal of one value of <paramref name="key"/>: collects the adds of that value that the key holds now. Put the result
    /// into the action.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> or <paramref name="value"/> is <see langword="null"/>.</exception>
    public ORMap<TKey, ORSet<TValue>>.Removal Observe(TKey key, TValue value) => new(key, _sets[key].Observe(value).ToDelta());

    /// <summary>
    /// Removes the adds that <paramref name="removal"/> observed. This includes adds that have not arrived yet. Concurrent adds stay.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="removal"/> is <see langword="null"/>.</exception>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Remove(ORMap<TKey, ORSet<TValue>>.Removal removal) => With(_sets.Remove(removal));

    /// <summary>Removes a key with all values that it holds now.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the map may hold adds that the action's author had not seen. There, use
    /// <see cref="Observe(TKey)"/> and <see cref="Remove(ORMap{TKey, ORSet{TValue}}.Removal)"/>.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Remove(TKey key) => Remove(Observe(key));

    /// <summary>Removes one value of a key, by removing every add of it that the key holds.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the map may hold adds that the action's author had not seen. There, use
    /// <see cref="Observe(TKey, TValue)"/> and <see cref="Remove(ORMap{TKey, ORSet{TValue}}.Removal)"/>.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> or <paramref name="value"/> is <see langword="null"/>.</exception>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Remove(TKey key, TValue value) => Remove(Observe(key, value));

    /// <inheritdoc/>
    public ORMultiMap<TKey, TValue> Merge(ORMultiMap<TKey, TValue> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return With(_sets.Merge(other._sets));
    }

    /// <inheritdoc/>
    public ORMultiMap<TKey, TValue> MergeDelta(ORMap<TKey, ORSet<TValue>>.Delta delta) => With(_sets.MergeDelta(delta));

    /// <inheritdoc/>
    public bool IsSubsumedBy(ORMultiMap<TKey, TValue> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _sets.IsSubsumedBy(other._sets);
    }

    /// <summary>Whether both have the same keys and values, with the same dots, and the same causal context.</summary>
    public bool Equals([NotNullWhen(true)] ORMultiMap<TKey, TValue>? other) => other is not null && _sets.Equals(other._sets);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ORMultiMap<TKey, TValue>);

    /// <inheritdoc/>
    public override int GetHashCode() => _sets.GetHashCode();

    /// <summary>Enumerates keys, and the values of each, in the orders of their codecs, the same on every peer.</summary>
    public IEnumerator<KeyValuePair<TKey, ORSet<TValue>>> GetEnumerator() => _sets.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    public static int GetMaxSize(ORMultiMap<TKey, TValue> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return ORMap<TKey, ORSet<TValue>>.GetMaxSize(value._sets);
    }

    /// <summary>Writes an <see cref="ORMap{TKey, TValue}"/> of <see cref="ORSet{T}"/>s.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, ORMultiMap<TKey, TValue> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        ORMap<TKey, ORSet<TValue>>.Write(ref writer, value._sets);
    }

    /// <inheritdoc/>
    public static ORMultiMap<TKey, TValue> Read(ref CborReader reader) => new(ORMap<TKey, ORSet<TValue>>.Read(ref reader));

    /// <summary>Whether both have the same keys and values, with the same dots, and the same causal context.</summary>
    public static bool operator ==(ORMultiMap<TKey, TValue>? left, ORMultiMap<TKey, TValue>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in keys, values, dots or causal context.</summary>
    public static bool operator !=(ORMultiMap<TKey, TValue>? left, ORMultiMap<TKey, TValue>? right) => !(left == right);

    private ORMultiMap<TKey, TValue> With(ORMap<TKey, ORSet<TValue>> sets) => ReferenceEquals(sets, _sets) ? this : new ORMultiMap<TKey, TValue>(sets);

    private Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> With(Mutation<ORMap<TKey, ORSet<TValue>>, ORMap<TKey, ORSet<TValue>>.Delta> mutation) =>
        new(With(mutation.Value), mutation.Delta);
}
