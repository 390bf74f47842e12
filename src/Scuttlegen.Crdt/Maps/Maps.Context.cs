using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class ORMap<TKey, TValue>
{
    /// <summary>Changes the value of a key with one operation. A missing key begins with the empty value.</summary>
    public Mutation<ORMap<TKey, TValue>, Delta> Update<TDelta>(
        TKey key, Func<TValue, Mutation<TValue, TDelta>> change, ReplayContext context)
        where TDelta : ICrdt<TDelta> => Checked(this, context).Update(key, change);

    /// <summary>Removes what the author had observed.</summary>
    public Mutation<ORMap<TKey, TValue>, Delta> Remove(Removal removal, ReplayContext context) => Checked(this, context).Remove(removal);

    /// <summary>
    /// Removes a key. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<ORMap<TKey, TValue>, Delta> Remove(TKey key, ReplayContext context) => Checked(this, context).Remove(key);
}

public sealed partial class ORMultiMap<TKey, TValue>
{
    /// <summary>Adds a value to the set of a key.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Add(
        TKey key, TValue value, ReplayContext context, long n = 0) => Add(key, value, DotOf(context, n));

    /// <summary>Adds values to the set of a key, in their order. They take the numbers from <paramref name="n"/> on, one each.</summary>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> AddRange(
        TKey key, IEnumerable<TValue> values, ReplayContext context, long n = 0) =>
        AddEach(Checked(this, context), values, (held, value, index) => held.Add(key, value, context, n + index));

    /// <summary>Removes what the author had observed.</summary>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Remove(
        ORMap<TKey, ORSet<TValue>>.Removal removal, ReplayContext context) => Checked(this, context).Remove(removal);

    /// <summary>
    /// Removes a key. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Remove(TKey key, ReplayContext context) =>
        Checked(this, context).Remove(key);

    /// <summary>
    /// Removes one value of a key. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<ORMultiMap<TKey, TValue>, ORMap<TKey, ORSet<TValue>>.Delta> Remove(TKey key, TValue value, ReplayContext context) =>
        Checked(this, context).Remove(key, value);
}

public sealed partial class PNCounterMap<TKey>
{
    /// <summary>Raises the counter of a key.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Increment(TKey key, ReplayContext context, ulong by = 1) =>
        Increment(key, SourceOf(context), by);

    /// <summary>Raises the counter of a key.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Increment(TKey key, ReplayContext context, long by) =>
        Increment(key, SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter of a key.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Decrement(TKey key, ReplayContext context, ulong by = 1) =>
        Decrement(key, SourceOf(context), by);

    /// <summary>Lowers the counter of a key.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Decrement(TKey key, ReplayContext context, long by) =>
        Decrement(key, SourceOf(context), AmountOf(by));

    /// <summary>Adds a positive or negative amount to the counter of a key.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Add(TKey key, long by, ReplayContext context) =>
        Add(key, SourceOf(context), by);

    /// <summary>Removes what the author had observed.</summary>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Remove(
        ORMap<TKey, ResettableCounter>.Removal removal, ReplayContext context) => Checked(this, context).Remove(removal);

    /// <summary>
    /// Removes a key. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<PNCounterMap<TKey>, ORMap<TKey, ResettableCounter>.Delta> Remove(TKey key, ReplayContext context) =>
        Checked(this, context).Remove(key);
}

public sealed partial class LWWMap<TKey, TValue>
{
    /// <summary>Writes the value of a key, unless a later update has written or removed it. An update's last write wins.</summary>
    /// <remarks>Bytes and <c>Merge</c> do not keep the order within an update. So send or keep only the delta of its last write.</remarks>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException">The keys or the values have no codec.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Set(TKey key, TValue value, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(value);
        return Put(key, StampOf(context), isRemoval: false, value, TieRule.Later);
    }

    /// <summary>Removes a key, even if it is not in the map, unless a later update has written it. An update's last write wins.</summary>
    /// <exception cref="ArgumentNullException">An argument is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException">The keys or the values have no codec.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<LWWMap<TKey, TValue>, LWWMap<TKey, TValue>> Remove(TKey key, ReplayContext context)
    {
        ArgumentNullException.ThrowIfNull(key);
        return Put(key, StampOf(context), isRemoval: true, default!, TieRule.Later);
    }
}
