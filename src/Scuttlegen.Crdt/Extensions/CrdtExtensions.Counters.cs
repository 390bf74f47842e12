using Scuttlegen.Crdt;

namespace Scuttlegen.Extensions;

/// <content>Writes to counters.</content>
public static partial class CrdtExtensions
{
    /// <summary>Raises the counter.</summary>
    public static Mutation<GCounter, GCounter> Increment(this ICrdt<GCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<GCounter, GCounter> Increment(this ICrdt<GCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Increment(SourceOf(context), AmountOf(by));

    /// <summary>Raises the counter.</summary>
    public static Mutation<PNCounter, PNCounter> Increment(this ICrdt<PNCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<PNCounter, PNCounter> Increment(this ICrdt<PNCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Increment(SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter.</summary>
    public static Mutation<PNCounter, PNCounter> Decrement(this ICrdt<PNCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Decrement(SourceOf(context), by);

    /// <summary>Lowers the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<PNCounter, PNCounter> Decrement(this ICrdt<PNCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Decrement(SourceOf(context), AmountOf(by));

    /// <summary>Adds a positive or negative amount to the counter.</summary>
    public static Mutation<PNCounter, PNCounter> Add(this ICrdt<PNCounter> counter, long by, ReplayContext context) =>
        Of(counter, context).Add(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    public static Mutation<ResettableCounter, ResettableCounter> Increment(
        this ICrdt<ResettableCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<ResettableCounter, ResettableCounter> Increment(
        this ICrdt<ResettableCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Increment(SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter.</summary>
    public static Mutation<ResettableCounter, ResettableCounter> Decrement(
        this ICrdt<ResettableCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Decrement(SourceOf(context), by);

    /// <summary>Lowers the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<ResettableCounter, ResettableCounter> Decrement(
        this ICrdt<ResettableCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Decrement(SourceOf(context), AmountOf(by));

    /// <summary>Adds a positive or negative amount to the counter.</summary>
    public static Mutation<ResettableCounter, ResettableCounter> Add(
        this ICrdt<ResettableCounter> counter, long by, ReplayContext context) =>
        Of(counter, context).Add(SourceOf(context), by);

    /// <summary>Takes back the counts that the author had observed.</summary>
    public static Mutation<ResettableCounter, ResettableCounter> Reset(
        this ICrdt<ResettableCounter> counter, ResettableCounter.Observation observation, ReplayContext context) =>
        Of(counter, context).Reset(observation);

    /// <summary>
    /// Takes back all counts. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public static Mutation<ResettableCounter, ResettableCounter> Reset(this ICrdt<ResettableCounter> counter, ReplayContext context) =>
        Of(counter, context).Reset();

    /// <summary>Raises the counter.</summary>
    public static Mutation<BoundedCounter, BoundedCounter> Increment(
        this ICrdt<BoundedCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<BoundedCounter, BoundedCounter> Increment(this ICrdt<BoundedCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Increment(SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter, with the rights of the update's source.</summary>
    public static Mutation<BoundedCounter, BoundedCounter> Decrement(
        this ICrdt<BoundedCounter> counter, ReplayContext context, ulong by = 1) =>
        Of(counter, context).Decrement(SourceOf(context), by);

    /// <summary>Lowers the counter, with the rights of the update's source.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    public static Mutation<BoundedCounter, BoundedCounter> Decrement(this ICrdt<BoundedCounter> counter, ReplayContext context, long by) =>
        Of(counter, context).Decrement(SourceOf(context), AmountOf(by));

    /// <summary>Gives rights of the update's source to another source.</summary>
    public static Mutation<BoundedCounter, BoundedCounter> Transfer(
        this ICrdt<BoundedCounter> counter, Source to, ulong rights, ReplayContext context) =>
        Of(counter, context).Transfer(SourceOf(context), to, rights);
}
