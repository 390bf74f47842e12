using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A map of counters that can be incremented and decremented separately. Removing a key subtracts only the counts that were observed under
/// it, so concurrent counts stay. A key that is removed and used again starts from zero.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics and merge:</b> those of an <see cref="ORMap{TKey, TValue}"/> of <see cref="ResettableCounter"/>s. A key is in the map while
/// it has counts that were not removed, even if they add up to zero. There are no ties.
/// </para>
/// <para>
/// <b>In reducers, take the removal from the action.</b> A reducer runs at its update's position in the total order. There the map may hold
/// counts that the author had not seen. Call <c>Observe</c> when you dispatch: <c>new ItemRemoved(state.Cart.Observe(item))</c>. Pass its
/// result in the reducer: <c>state.Cart.Remove(action.Removal)</c>.
/// </para>
/// <para>
/// <b>Each source changes only its own counts,</b> and only on a map that holds all its earlier counts. This holds on the source's own
/// replica, and in a reducer that passes its <see cref="ReplayContext"/>. Any source may remove a key.
/// </para>
/// <para>
/// <b>Complexity,</b> for n keys and s sources: a lookup takes O(log n), an increment or decrement O(log n + log s), and a removal
/// O(log n + s log s). A merge takes O(m log(n/m + 1)) merges of counters, where the smaller side has m keys. The first read of
/// <see cref="Count"/> takes O(n).
/// </para>
/// <para>
/// <b>Tombstones:</b> a removed key remembers how much was removed for each source. Otherwise a count that arrives later would restore the
/// removed counts. <see cref="EraseHidden"/> drops removed keys.
/// </para>
/// <para>
/// C. Baquero, P. S. Almeida, C. Lerche, "The Problem with Embedded CRDT Counters and a Solution", PaPoC 2016, describes the anomalies that
/// this design avoids.
/// </para>
/// </remarks>
/// <typeparam name="TKey">
/// The type of the keys: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class PNCounterMap<TKey> : IDeltaCrdt<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta>, ICborCodec<PNCounterMap<TKey>>, IReadOnlyCollection<KeyValuePair<TKey, Int128>>
    where TKey : notnull
{
    private readonly ORMap<TKey, ResettableCounter> _counters;

    private PNCounterMap(ORMap<TKey, ResettableCounter> counters) => _counters = counters;

    /// <summary>The empty map.</summary>
    public static PNCounterMap<TKey> Empty { get; } = new(ORMap<TKey, ResettableCounter>.Empty);

    /// <summary>The keys, in the map's order.</summary>
    public IReadOnlyCollection<TKey> Keys => MapParts.KeysOf(this);

    /// <summary>The counts, in the order of their keys.</summary>
    public IReadOnlyCollection<Int128> Values => MapParts.ValuesOf(this);

    /// <summary>How many keys are in the map.</summary>
    public int Count => _counters.Count;

    /// <summary>The value of the counter under <paramref name="key"/>; zero if the key is not in the map.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public Int128 this[TKey key] => _counters[key].Value;

    private string Printed => Printer.Map(this);

    /// <summary>The first entries, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Whether <paramref name="key"/> has counts that were not removed.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public bool ContainsKey(TKey key) => _counters.ContainsKey(key);

    /// <summary>Increments the counter of a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's increments of the key, including removed ones, would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="TKey"/> has no codec.</exception>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Increment(TKey key, Source source, ulong by = 1) =>
        With(_counters.Update(key, counter => counter.Increment(source, by)));

    /// <summary>Decrements the counter of a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's decrements of the key, including removed ones, would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="TKey"/> has no codec.</exception>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Decrement(TKey key, Source source, ulong by = 1) =>
        With(_counters.Update(key, counter => counter.Decrement(source, by)));

    /// <summary>Increments the counter of a key, or decrements it if <paramref name="by"/> is negative.</summary>
    /// <param name="key">The key.</param>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's increments of the key, or of its decrements, including removed ones, would exceed
    /// <see cref="ulong.MaxValue"/>.
    /// </exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="TKey"/> has no codec.</exception>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Add(TKey key, Source source, long by) =>
        With(_counters.Update(key, counter => counter.Add(source, by)));

    /// <summary>
    /// Prepares the removal of <paramref name="key"/>: collects the counts that the key holds now. Put the result into the action.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public ORMap<TKey, ResettableCounter>.Removal Observe(TKey key) => _counters.Observe(key);

    /// <summary>
    /// Removes the counts that <paramref name="removal"/> observed. This includes counts that have not arrived yet. Concurrent counts stay,
    /// and keep the key in the map.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="removal"/> is <see langword="null"/>.</exception>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Remove(ORMap<TKey, ResettableCounter>.Removal removal) => With(_counters.Remove(removal));

    /// <summary>Removes <paramref name="key"/> with all counts that it holds now.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the map may hold counts that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Remove(ORMap{TKey, ResettableCounter}.Removal)"/>.
    /// </remarks>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Remove(TKey key) => With(_counters.Remove(key));

    /// <summary>Erases the removed keys, which the map otherwise keeps. Nothing visible changes. O(n log n).</summary>
    /// <inheritdoc cref="ORMap{TKey, TValue}.EraseHidden" path="/remarks|/returns"/>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> EraseHidden() => With(_counters.EraseHidden());

    /// <inheritdoc/>
    public PNCounterMap<TKey> Merge(PNCounterMap<TKey> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return With(_counters.Merge(other._counters));
    }

    /// <inheritdoc/>
    public PNCounterMap<TKey> MergeDelta(ORMap<TKey, ResettableCounter>.Delta delta) => With(_counters.MergeDelta(delta));

    /// <inheritdoc/>
    public bool IsSubsumedBy(PNCounterMap<TKey> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _counters.IsSubsumedBy(other._counters);
    }

    /// <summary>Whether both have the same counts and the same removed counts, for every key and source.</summary>
    public bool Equals([NotNullWhen(true)] PNCounterMap<TKey>? other) => other is not null && _counters.Equals(other._counters);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as PNCounterMap<TKey>);

    /// <inheritdoc/>
    public override int GetHashCode() => _counters.GetHashCode();

    /// <summary>Enumerates keys and counts in the order of the keys' codec, the same on every peer.</summary>
    public IEnumerator<KeyValuePair<TKey, Int128>> GetEnumerator()
    {
        foreach (var entry in _counters) yield return new(entry.Key, entry.Value.Value);
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <inheritdoc/>
    public static int GetMaxSize(PNCounterMap<TKey> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return ORMap<TKey, ResettableCounter>.GetMaxSize(value._counters);
    }

    /// <summary>Writes an <see cref="ORMap{TKey, TValue}"/> of <see cref="ResettableCounter"/>s.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, PNCounterMap<TKey> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        ORMap<TKey, ResettableCounter>.Write(ref writer, value._counters);
    }

    /// <inheritdoc/>
    public static PNCounterMap<TKey> Read(ref CborReader reader) => new(ORMap<TKey, ResettableCounter>.Read(ref reader));

    /// <summary>Whether both have the same counts and the same removed counts, for every key and source.</summary>
    public static bool operator ==(PNCounterMap<TKey>? left, PNCounterMap<TKey>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in counts or in removed counts.</summary>
    public static bool operator !=(PNCounterMap<TKey>? left, PNCounterMap<TKey>? right) => !(left == right);

    private PNCounterMap<TKey> With(ORMap<TKey, ResettableCounter> counters) => ReferenceEquals(counters, _counters) ? this : new PNCounterMap<TKey>(counters);

    private Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> With(Mutation<ORMap<TKey, ResettableCounter>, ORMap<TKey, ResettableCounter>.Delta> mutation) =>
        new(With(mutation.Value), mutation.Delta);
}
