using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A counter that can be incremented, decremented and reset (observed-reset counter). A reset subtracts only the counts that it has
/// observed, so concurrent changes stay.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> for each source and direction, the counter stores the total count and the part of it that was reset. The value is the
/// difference. A source's total only grows, so one number says exactly how much of it a reset has observed.
/// </para>
/// <para>
/// A counter built on dots cannot do this. If each increment gave the source's total a new dot, a concurrent increment would restore
/// everything that was reset. If the total kept its dot, the reset would lose the concurrent increment.
/// </para>
/// <para>
/// <b>Merge:</b> for each source and direction, the greater count and the greater reset count. Both only grow, so there are no ties.
/// </para>
/// <para><b>Deltas</b> are counters with only the changed counts.</para>
/// <para>
/// <b>In reducers, take the observation from the action.</b> A reducer runs at its update's position in the total order. There the counter
/// may hold counts that the author had not seen. <see cref="Reset()"/> would reset those too. Call <c>Observe</c> when you dispatch, and
/// pass its result in the reducer:
/// <code>
/// store.Dispatch(state => new LikesReset(state.Likes.Observe()));
/// …
/// state with { Likes = state.Likes.Reset(action.Observation) }
/// </code>
/// </para>
/// <para>
/// <b>Each source changes only its own counts,</b> and only on a counter that holds all its earlier counts. This holds on the source's own
/// replica, and in a reducer that passes its <see cref="ReplayContext"/>. Any source may reset the counter.
/// </para>
/// <para>
/// <b>Complexity,</b> for s sources: increment and decrement take O(log s), reading the value O(1), and observing O(s log s).
/// Resetting the counts of m sources takes O(m log s). A merge takes O(m log(s/m + 1)), where the smaller side has m sources. The counter
/// keeps each source's counts and reset counts forever: about 100 bytes per source.
/// </para>
/// <para>
/// C. Baquero, P. S. Almeida, C. Lerche, "The Problem with Embedded CRDT Counters and a Solution", PaPoC 2016, describes the anomalies of
/// counters built on dots. This type uses two PN-Counters of Shapiro et al. 2011.
/// </para>
/// </remarks>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class ResettableCounter : IDeltaCrdt<ResettableCounter, ResettableCounter>, ICborCodec<ResettableCounter>
{
    private const int ItemCount = 2;

    private readonly PNCounter _counted;
    private readonly PNCounter _reset;

    private ResettableCounter(PNCounter counted, PNCounter reset) => (_counted, _reset) = (counted, reset);

    /// <summary>The initial counter, whose value is zero.</summary>
    public static ResettableCounter Empty { get; } = new(PNCounter.Empty, PNCounter.Empty);

    /// <summary>The sum of all increments minus the sum of all decrements, without those that were reset.</summary>
    public Int128 Value => _counted.Value - _reset.Value;

    private string Printed => Printer.Value(Value);

    /// <summary>The count, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Increments the counter.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's increments, including reset ones, would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    public Mutation<ResettableCounter, ResettableCounter> Increment(Source source, ulong by = 1) => Count(_counted.Increment(source, by));

    /// <summary>Decrements the counter.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's decrements, including reset ones, would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    public Mutation<ResettableCounter, ResettableCounter> Decrement(Source source, ulong by = 1) => Count(_counted.Decrement(source, by));

    /// <summary>Increments the counter, or decrements it if <paramref name="by"/> is negative.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's increments, or of its decrements, including reset ones, would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    public Mutation<ResettableCounter, ResettableCounter> Add(Source source, long by) => Count(_counted.Add(source, by));

    /// <summary>Prepares a reset: collects the counts that this counter holds now. Put the result into the action.</summary>
    /// <returns>The observation. If all counts were already reset, it is empty, and its reset changes nothing.</returns>
    public Observation Observe() => new(_counted.Exceeding(_reset));

    /// <summary>
    /// Resets the counts in <paramref name="observation"/>. This includes counts that have not arrived yet. Concurrent counts stay.
    /// </summary>
    /// <returns>The new value, and a delta with only the observed counts.</returns>
    /// <exception cref="ArgumentNullException"><paramref name="observation"/> is <see langword="null"/>.</exception>
    public Mutation<ResettableCounter, ResettableCounter> Reset(Observation observation)
    {
        ArgumentNullException.ThrowIfNull(observation);
        var delta = observation.ToDelta();
        return new(Merge(delta), delta);
    }

    /// <summary>Resets all counts that this counter holds.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the counter may hold counts that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Reset(Observation)"/>.
    /// </remarks>
    public Mutation<ResettableCounter, ResettableCounter> Reset() => Reset(Observe());

    /// <inheritdoc/>
    public ResettableCounter Merge(ResettableCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return With(_counted.Merge(other._counted), _reset.Merge(other._reset));
    }

    /// <inheritdoc/>
    public ResettableCounter MergeDelta(ResettableCounter delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(ResettableCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _counted.IsSubsumedBy(other._counted) && _reset.IsSubsumedBy(other._reset);
    }

    /// <summary>Whether both have the same counts and the same reset counts, for every source.</summary>
    public bool Equals([NotNullWhen(true)] ResettableCounter? other) =>
        other is not null && _counted.Equals(other._counted) && _reset.Equals(other._reset);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ResettableCounter);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_counted, _reset);

    /// <inheritdoc/>
    public static int GetMaxSize(ResettableCounter value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(1 + PNCounter.GetMaxSize(value._counted) + PNCounter.GetMaxSize(value._reset));
    }

    /// <summary>Writes <c>[counted, reset]</c>, each as a <see cref="PNCounter"/>.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, ResettableCounter value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(ItemCount);
        PNCounter.Write(ref writer, value._counted);
        PNCounter.Write(ref writer, value._reset);
    }

    /// <inheritdoc/>
    public static ResettableCounter Read(ref CborReader reader)
    {
        var start = reader.Position;
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var counted = PNCounter.Read(ref reader);
        var reset = PNCounter.Read(ref reader);
        reader.Leave();
        if (!reset.IsSubsumedBy(counted)) Refuse.NotAllowed(start, "More was reset than was counted");
        return Empty.With(counted, reset);
    }

    /// <summary>Whether both have the same counts and the same reset counts, for every source.</summary>
    public static bool operator ==(ResettableCounter? left, ResettableCounter? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in the counts or reset counts of any source.</summary>
    public static bool operator !=(ResettableCounter? left, ResettableCounter? right) => !(left == right);

    private Mutation<ResettableCounter, ResettableCounter> Count(Mutation<PNCounter, PNCounter> counted) =>
        new(With(counted.Value, _reset), Empty.With(counted.Delta, PNCounter.Empty));

    private ResettableCounter With(PNCounter counted, PNCounter reset) =>
        ReferenceEquals(counted, _counted) && ReferenceEquals(reset, _reset) ? this : new ResettableCounter(counted, reset);
}
