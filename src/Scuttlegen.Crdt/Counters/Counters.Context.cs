using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class GCounter
{
    /// <summary>Raises the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<GCounter, GCounter> Increment(ReplayContext context, ulong by = 1) => Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<GCounter, GCounter> Increment(ReplayContext context, long by) => Increment(SourceOf(context), AmountOf(by));

    /// <summary>The count of the update's source; zero if it has none.</summary>
    [OverloadResolutionPriority(-1)]
    public ulong CountOf(ReplayContext context) => CountOf(SourceOf(context));
}

public sealed partial class PNCounter
{
    /// <summary>Raises the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounter, PNCounter> Increment(ReplayContext context, ulong by = 1) => Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounter, PNCounter> Increment(ReplayContext context, long by) => Increment(SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounter, PNCounter> Decrement(ReplayContext context, ulong by = 1) => Decrement(SourceOf(context), by);

    /// <summary>Lowers the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounter, PNCounter> Decrement(ReplayContext context, long by) => Decrement(SourceOf(context), AmountOf(by));

    /// <summary>Adds a positive or negative amount to the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<PNCounter, PNCounter> Add(long by, ReplayContext context) => Add(SourceOf(context), by);
}

public sealed partial class ResettableCounter
{
    /// <summary>Raises the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ResettableCounter, ResettableCounter> Increment(ReplayContext context, ulong by = 1) =>
        Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<ResettableCounter, ResettableCounter> Increment(ReplayContext context, long by) =>
        Increment(SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ResettableCounter, ResettableCounter> Decrement(ReplayContext context, ulong by = 1) =>
        Decrement(SourceOf(context), by);

    /// <summary>Lowers the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<ResettableCounter, ResettableCounter> Decrement(ReplayContext context, long by) =>
        Decrement(SourceOf(context), AmountOf(by));

    /// <summary>Adds a positive or negative amount to the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ResettableCounter, ResettableCounter> Add(long by, ReplayContext context) => Add(SourceOf(context), by);

    /// <summary>Takes back the counts that the author had observed.</summary>
    public Mutation<ResettableCounter, ResettableCounter> Reset(Observation observation, ReplayContext context) =>
        Checked(this, context).Reset(observation);

    /// <summary>
    /// Takes back all counts. It also affects changes that the author had not seen, so the build reports it (SCUT4010), with a fix.
    /// </summary>
    public Mutation<ResettableCounter, ResettableCounter> Reset(ReplayContext context) => Checked(this, context).Reset();
}

public sealed partial class BoundedCounter
{
    /// <summary>Raises the counter.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<BoundedCounter, BoundedCounter> Increment(ReplayContext context, ulong by = 1) => Increment(SourceOf(context), by);

    /// <summary>Raises the counter.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<BoundedCounter, BoundedCounter> Increment(ReplayContext context, long by) => Increment(SourceOf(context), AmountOf(by));

    /// <summary>Lowers the counter, with the rights of the update's source.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<BoundedCounter, BoundedCounter> Decrement(ReplayContext context, ulong by = 1) => Decrement(SourceOf(context), by);

    /// <summary>Lowers the counter, with the rights of the update's source.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="by"/> is negative.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<BoundedCounter, BoundedCounter> Decrement(ReplayContext context, long by) => Decrement(SourceOf(context), AmountOf(by));

    /// <summary>Gives rights of the update's source to another source.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<BoundedCounter, BoundedCounter> Transfer(Source to, ulong rights, ReplayContext context) =>
        Transfer(SourceOf(context), to, rights);

    /// <summary>The amount that the update's source may decrement or transfer.</summary>
    [OverloadResolutionPriority(-1)]
    public UInt128 RightsOf(ReplayContext context) => RightsOf(SourceOf(context));
}
