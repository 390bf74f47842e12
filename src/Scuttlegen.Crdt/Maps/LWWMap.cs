using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A last-writer-wins (LWW) map. Each key holds the write with the latest logical time, and a removal counts as a write. All peers pick the
/// same winner among concurrent writes, and discard the others.
/// </summary>
/// <remarks>
/// <para>
/// <b>Merge:</b> for each key, the greater write wins. Writes are compared by logical time, then source, then content. A removal is the
/// least content, and values are ordered by their <see cref="ValueCodec{T}"/>. Content only decides between two writes with the same stamp.
/// Correct replicas never exchange such writes, but this step keeps the merge commutative for any input. The merge reads no wall clock.
/// </para>
/// <para>
/// Actions that were dispatched as one (an atomic batch) share a stamp. If several of them write the same key, each write replaces the
/// previous one. A write with a stamp far in the future wins like any other. Outside a store, use a <see cref="LogicalClock"/> to hold it
/// back.
/// </para>
/// <para><b>Deltas</b> of <c>Set</c> and <c>Remove</c> are maps with only the changed key.</para>
/// <para>
/// <b>No observation is needed.</b> A write or removal wins over every earlier write, even one that its author had not seen. If an unseen
/// write must survive a removal, use an <see cref="ORMap{TKey, TValue}"/> of <see cref="MVRegister{T}"/>s.
/// </para>
/// <para>
/// <b>Complexity,</b> for n keys: lookup, set and remove take O(log n). A merge takes O(m log(n/m + 1)), where the smaller side has m keys.
/// Subtrees that both sides share are skipped. The first read of <see cref="Count"/> takes O(n). A removed key and its stamp stay as a
/// tombstone until <see cref="EraseHidden"/> drops them.
/// </para>
/// <para>
/// Shapiro et al. 2011 (LWW-Register, LWW-element-Set). The entries follow P. Johnson, R. Thomas, "The Maintenance of Duplicate Databases",
/// RFC 677, 1975.
/// </para>
/// </remarks>
/// <typeparam name="TKey">
/// The type of the keys: one that <see cref="ValueCodec{T}"/> supports. The codec defines their equality and order.
/// </typeparam>
/// <typeparam name="TValue">The type of the values: one that <see cref="ValueCodec{T}"/> supports.</typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class LWWMap<TKey, TValue> : IDeltaCrdt<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>>, ICborCodec<LWWMap<TKey, TValue>>, IReadOnlyCollection<KeyValuePair<TKey, TValue>>
    where TKey : notnull
    where TValue : notnull
{
    private readonly HashTrie<TKey, Written, ElementOrder<TKey>> _entries;

    // Every key without an entry counts as removed at this stamp, so no entry is such a removal. Its time is 0 until keys are erased.
    private readonly Stamp _erased;
    private int _count = -1;

    private LWWMap(HashTrie<TKey, Written, ElementOrder<TKey>> entries, Stamp erased) => (_entries, _erased) = (entries, erased);

    /// <summary>The map that was never written.</summary>
    public static LWWMap<TKey, TValue> Empty { get; } = new(default, default);

    /// <summary>The keys, in the map's order.</summary>
    public IReadOnlyCollection<TKey> Keys => MapParts.KeysOf(this);

    /// <summary>The values, in the order of their keys.</summary>
    public IReadOnlyCollection<TValue> Values => MapParts.ValuesOf(this);

    /// <summary>How many keys have a value.</summary>
    public int Count
    {
        get
        {
            if (_count >= 0) return _count;
            return _count = _entries.CountWhere(static written => !written.IsRemoval);
        }
    }

    /// <summary>
    /// The greatest stamp of any write or removal; <c>default</c> if there is none. It takes O(n), so read it from deltas, for
    /// <see cref="LogicalClock.Admits"/>.
    /// </summary>
    public Stamp LatestStamp
    {
        get
        {
            var latest = _erased;
            foreach (var entry in _entries.InNoOrder)
            {
                if (entry.Value.Stamp.CompareTo(latest) > 0) latest = entry.Value.Stamp;
            }

            return latest;
        }
    }

    /// <summary>The value of <paramref name="key"/>.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    /// <exception cref="KeyNotFoundException">The key was never set, or removed since.</exception>
    public TValue this[TKey key] => TryGetValue(key, out var value) ? value : throw new KeyNotFoundException($"The key {key} is not in the map.");

    /// <summary>The rule with which <see cref="MergeDelta"/> applies this as a delta. It is not encoded.</summary>
    private TieRule Ties { get; init; }

    private string Printed => Printer.Map(this);

    /// <summary>The first entries, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Whether <paramref name="key"/> has a value.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public bool ContainsKey(TKey key) => TryGetValue(key, out _);

    /// <summary>Gets the value of <paramref name="key"/>.</summary>
    /// <returns>Whether there is one.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public bool TryGetValue(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        ArgumentNullException.ThrowIfNull(key);
        var isFound = _entries.TryGetValue(key, out var written) && !written.IsRemoval;
        value = isFound ? written!.Value : default;
        return isFound;
    }

    /// <summary>The value of a key, or the default of its type if the map lacks the key.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public TValue? GetValueOrDefault(TKey key) => TryGetValue(key, out var value) ? value : default;

    /// <summary>The value of a key, or <paramref name="defaultValue"/> if the map lacks the key.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    public TValue GetValueOrDefault(TKey key, TValue defaultValue) => TryGetValue(key, out var value) ? value : defaultValue;

    /// <summary>Writes the value of a key. If the map already holds a greater write of that key, nothing changes.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The value.</param>
    /// <param name="stamp">
    /// The stamp that orders the write. Outside a store, pass the writer's own source and a logical time greater than that of every write
    /// seen so far. In a reducer, pass the context itself, so that a second write is not lost.
    /// </param>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> or <paramref name="value"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The stamp's logical time is 0: logical times begin at 1.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="TKey"/> or <typeparamref name="TValue"/> has no codec.</exception>
    public Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Set(TKey key, TValue value, Stamp stamp)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(value);
        return Put(key, stamp, isRemoval: false, value, TieRule.GreaterOrReport);
    }

    /// <summary>
    /// Removes a key, even if it is not in the map. The removal also wins over earlier writes that arrive later. If the map already holds a
    /// greater write of that key, nothing changes.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="stamp">The stamp that orders the removal, as for <c>Set</c>.</param>
    /// <exception cref="ArgumentNullException"><paramref name="key"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The stamp's logical time is 0: logical times begin at 1.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="TKey"/> or <typeparamref name="TValue"/> has no codec.</exception>
    public Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Remove(TKey key, Stamp stamp)
    {
        ArgumentNullException.ThrowIfNull(key);
        return Put(key, stamp, isRemoval: true, default!, TieRule.GreaterOrReport);
    }

    /// <summary>Erases the removed keys, which the map otherwise keeps. Nothing visible changes. O(n log n).</summary>
    /// <remarks>
    /// <para>
    /// The map keeps only the stamp of the last removal. Merging a stale replica or an old delta does not bring an erased key back. But
    /// such a merge also drops its earlier writes of other keys that this map does not have.
    /// </para>
    /// <para>
    /// <c>Set</c> and <c>Remove</c> lose nothing: they write a key that is not in the map, whatever their stamp. So an update
    /// that follows a log compaction (<see cref="ReplayContext.FollowsCut"/>) takes effect, even if it names an erased key. If two replicas
    /// erase concurrently, a key that only one of them has removed may stay in the bytes until the next erasure.
    /// </para>
    /// </remarks>
    /// <returns>The new value. If keys were erased, the delta is the whole map.</returns>
    public Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> EraseHidden()
    {
        var (entries, erased) = (_entries, _erased);
        foreach (var (key, written) in _entries.InNoOrder)
        {
            if (!written.IsRemoval) continue;

            // A late removal stands above other removals with its stamp, so the stamp of the erasure has to be later.
            var removed = written is LateWritten ? new Stamp(checked(written.Stamp.Time + 1), written.Stamp.Source) : written.Stamp;
            (entries, erased) = (entries.Remove(key), Max(erased, removed));
        }

        if (entries.Count == _entries.Count) return new(this, Empty);
        var value = new LWWMap<TKey, TValue>(entries, erased);
        return new(value, value);
    }

    /// <inheritdoc/>
    public LWWMap<TKey, TValue> Merge(LWWMap<TKey, TValue> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Join(other, TieRule.Greater);
    }

    /// <inheritdoc/>
    public LWWMap<TKey, TValue> MergeDelta(LWWMap<TKey, TValue> delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Join(delta, delta.Ties);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(LWWMap<TKey, TValue> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both hold the same writes: stamps, values and removals.</summary>
    /// <remarks>To compare keys and values alone, use <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.</remarks>
    public bool Equals([NotNullWhen(true)] LWWMap<TKey, TValue>? other) =>
        other is not null && _erased == other._erased
        && HashTrie<TKey, Written, ElementOrder<TKey>>.AreEqual(_entries, other._entries, default(SameWrite));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as LWWMap<TKey, TValue>);

    /// <summary>Hashes the number of writes. Leaves out keys and values, because their codecs define their equality.</summary>
    public override int GetHashCode() => _entries.Count;

    /// <summary>
    /// Enumerates keys and values in the order of the keys' codec, which is the same on every peer. Only the first call sorts them all.
    /// </summary>
    public IEnumerator<KeyValuePair<TKey, TValue>> GetEnumerator()
    {
        foreach (var entry in _entries.ToSortedArray())
        {
            if (!entry.Value.IsRemoval) yield return new(entry.Key, entry.Value.Value);
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Whether both hold the same writes: stamps, values and removals.</summary>
    public static bool operator ==(LWWMap<TKey, TValue>? left, LWWMap<TKey, TValue>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in a write.</summary>
    public static bool operator !=(LWWMap<TKey, TValue>? left, LWWMap<TKey, TValue>? right) => !(left == right);

    internal Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Put(TKey key, Stamp stamp, bool isRemoval, TValue value, TieRule ties)
    {
        if (stamp.Time == 0) throw new ArgumentOutOfRangeException(nameof(stamp), "A stamp's logical time begins at 1.");
        // Here and not where keys are first compared, or bytes first asked for.
        _ = (ValueCodec<TKey>.Default, ValueCodec<TValue>.Default);
        var writing = new Writing(stamp, isRemoval, value, _erased, GroupWrites.RuleFor(stamp, ties));
        var with = With(_entries.Change(key, ref writing), _erased);
        if (ReferenceEquals(with, this)) return new(this, Empty);
        return new(with, new LWWMap<TKey, TValue>(Empty._entries.Set(key, writing.Offered!), default) { Ties = ties });
    }

    private LWWMap<TKey, TValue> Join(LWWMap<TKey, TValue> other, TieRule ties) =>
        With(_entries.Merge(other._entries, new LaterRule(_erased, other._erased, ties)), Max(_erased, other._erased));

    private LWWMap<TKey, TValue> With(HashTrie<TKey, Written, ElementOrder<TKey>> entries, Stamp erased) =>
        erased == _erased && HashTrie<TKey, Written, ElementOrder<TKey>>.AreSame(entries, _entries) ? this : new(entries, erased);

    private static Stamp Max(Stamp left, Stamp right) => left >= right ? left : right;

    private class Written(Stamp stamp, bool isRemoval, TValue value)
    {
        /// <summary>The place of the write in the order.</summary>
        public Stamp Stamp { get; } = stamp;

        /// <summary>The stamp that the writer gave.</summary>
        public Stamp OwnStamp => this is LateWritten late ? late.Original : Stamp;

        public bool IsRemoval { get; } = isRemoval;

        public TValue Value { get; } = value;

        // Under one stamp, late writes stand above the removal and below the values.
        private int Rank => this is LateWritten ? 1 : IsRemoval ? 0 : 2;

        public bool IsRemovalAt(Stamp erased) => Rank == 0 && Stamp == erased;

        public int CompareTo(Written other)
        {
            if (ReferenceEquals(this, other)) return 0;
            var order = Stamp.CompareTo(other.Stamp);
            if (order == 0) order = Rank - other.Rank;
            if (order == 0) order = OwnStamp.CompareTo(other.OwnStamp);
            if (order != 0) return order;
            if (IsRemoval || other.IsRemoval) return (IsRemoval ? 0 : 1) - (other.IsRemoval ? 0 : 1);
            return ValueCodec<TValue>.Default.Compare(Value, other.Value);
        }
    }

    /// <summary>
    /// A write of an absent key that was made after an erasure, with a stamp from before it. With its own stamp it would be lost. So it
    /// takes the stamp of the erasure, and its own stamp only orders it among other such writes.
    /// </summary>
    private sealed class LateWritten(Stamp erased, Stamp original, bool isRemoval, TValue value) : Written(erased, isRemoval, value)
    {
        public Stamp Original { get; } = original;
    }

    private struct Writing(Stamp stamp, bool isRemoval, TValue given, Stamp erased, TieRule ties) : IChange<Written>
    {
        /// <summary>The write that was offered to the map.</summary>
        public Written? Offered { get; private set; }

        public bool TryChange(bool isFound, Written? old, [MaybeNullWhen(false)] out Written value)
        {
            var floor = old is null ? erased : old is LateWritten ? old.Stamp : default;
            Offered = stamp < floor ? new LateWritten(floor, stamp, isRemoval, given) : new Written(stamp, isRemoval, given);
            value = old is null || GroupWrites.Replaces(Offered.CompareTo(old), stamp, old.OwnStamp, ties) ? Offered : old;
            return !value.IsRemovalAt(erased);
        }
    }

    /// <summary>Keeps the greater write of each key. A map without an entry for the key has removed it at its stamp of erasure.</summary>
    private readonly struct LaterRule(Stamp leftErased, Stamp rightErased, TieRule ties) : IMergeRule<TKey, Written>
    {
        public bool KeepsLeft => rightErased.Time == 0;

        public bool KeepsRight => leftErased.Time == 0;

        public bool TryLeft(TKey key, Written value, out Written kept) => TryAlone(value, rightErased, out kept);

        public bool TryRight(TKey key, Written value, out Written kept) => TryAlone(value, leftErased, out kept);

        public bool TryBoth(TKey key, Written left, Written right, out Written merged)
        {
            merged = GroupWrites.Replaces(right.CompareTo(left), right.OwnStamp, left.OwnStamp, ties) ? right : left;
            return !merged.IsRemovalAt(Max(leftErased, rightErased));
        }

        private bool TryAlone(Written value, Stamp removed, out Written kept)
        {
            kept = value.Stamp >= removed ? value : new Written(removed, isRemoval: true, default!);
            return !kept.IsRemovalAt(Max(leftErased, rightErased));
        }
    }

    private readonly struct SameWrite : IValueEquality<Written>
    {
        public bool AreEqual(Written left, Written right) => left.CompareTo(right) == 0;
    }
}
