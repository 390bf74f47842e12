using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Wire;
using Received = Scuttlegen.Crdt.Collections.SortedMap<Scuttlegen.Source, System.UInt128, Scuttlegen.Crdt.Collections.NaturalOrder<Scuttlegen.Source>>;
using Transfers = Scuttlegen.Crdt.Collections.SortedMap<Scuttlegen.Source, Scuttlegen.Crdt.GCounter, Scuttlegen.Crdt.Collections.NaturalOrder<Scuttlegen.Source>>;

namespace Scuttlegen.Crdt;

/// <summary>
/// A bounded (escrow) counter. It can be incremented and decremented, and never falls below zero, even with concurrent changes and no
/// coordination. Use it for stock, seats or money. For another bound, count the distance from that bound.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> an increment gives its source the right to decrement by the same amount. A source can spend only its own rights, or
/// transfer them to another source. The value is the sum of all rights, so it cannot become negative. A decrement fails if its source lacks
/// the rights, even if the value is large enough.
/// </para>
/// <para>
/// <b>Merge:</b> for each source, the maximum of its increments, of its decrements, and of its transfers to each other source. A source's
/// counts only grow, so there are no ties.
/// </para>
/// <para><b>Deltas</b> are counters with only the changed count.</para>
/// <para>
/// <b>Each source changes only its own counts and transfers,</b> and only on a counter that holds all its earlier ones. This holds on the
/// source's own replica, and in a reducer that passes its <see cref="ReplayContext"/>. Two writers that share a source can spend its
/// rights twice.
/// </para>
/// <para>
/// <b>In reducers,</b> a decrement that was allowed at dispatch is allowed in every replay. The reason: only a source itself can reduce its
/// rights, and all updates that the author had seen come earlier in the total order. A decrement without enough rights throws, and its
/// whole update becomes a no-op on every peer. Check <c>RightsOf</c> before you dispatch.
/// </para>
/// <para>
/// <b>Complexity,</b> for s sources: increment, decrement, transfer and reading rights take O(log s).
/// Reading the value takes O(1). A merge takes O(m log s), where the smaller side has m sources and transfers.
/// </para>
/// <para>
/// V. Balegas, D. Serra, S. Duarte, C. Ferreira, M. Shapiro, R. Rodrigues, N. Preguiça, "Extending Eventually Consistent Cloud Databases for Enforcing Numeric Invariants", SRDS 2015 (Bounded Counter);
/// P. O'Neil, "The Escrow Transactional Method", ACM TODS 11(4), 1986.
/// </para>
/// </remarks>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class BoundedCounter : IDeltaCrdt<BoundedCounter, BoundedCounter>, ICborCodec<BoundedCounter>
{
    private readonly PNCounter _counted;
    private readonly Transfers _given;

    // The same transfers, summed by receiver.
    private readonly Received _received;

    private BoundedCounter(PNCounter counted, Transfers given, Received received) => (_counted, _given, _received) = (counted, given, received);

    /// <summary>The initial counter: its value is zero, and no source has rights.</summary>
    public static BoundedCounter Empty { get; } = new(PNCounter.Empty, default, default);

    /// <summary>
    /// The sum of all increments minus the sum of all decrements, but never below zero. Decrements can arrive before the increments that
    /// they spend. If the difference is negative for that reason, the value is zero until those increments arrive.
    /// </summary>
    public UInt128 Value => _counted.Value is var value && value > 0 ? (UInt128)value : 0;

    private string Printed => Printer.Value(Value);

    /// <summary>The count, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>
    /// The amount that <paramref name="source"/> may decrement or transfer: its increments and received rights, minus its decrements and
    /// the rights that it gave away.
    /// </summary>
    /// <remarks>The result is exact for this replica's own source. Changes of other sources may not have arrived yet.</remarks>
    public UInt128 RightsOf(Source source)
    {
        var gained = _counted.Increments.CountOf(source) + (_received.TryGetValue(source, out var received) ? received : 0);
        var lost = _counted.Decrements.CountOf(source) + GivenBy(source).Value;
        return gained > lost ? gained - lost : 0;
    }

    /// <summary>Increments the counter, and gives the source the same amount of rights.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">The sum of the source's increments would exceed <see cref="ulong.MaxValue"/>.</exception>
    public Mutation<BoundedCounter, BoundedCounter> Increment(Source source, ulong by = 1) => Count(_counted.Increment(source, by));

    /// <summary>Decrements the counter, and spends the same amount of the source's rights.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="InsufficientRightsException">The source has too few rights (<c>RightsOf</c>).</exception>
    /// <exception cref="CounterOverflowException">The sum of the source's decrements would exceed <see cref="ulong.MaxValue"/>.</exception>
    public Mutation<BoundedCounter, BoundedCounter> Decrement(Source source, ulong by = 1)
    {
        EnsureRights(source, by);
        return Count(_counted.Decrement(source, by));
    }

    /// <summary>Transfers rights from one source to another. The value does not change.</summary>
    /// <param name="from">The giver: the writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="to">The receiver. A transfer to the giver itself changes nothing, but still needs the rights.</param>
    /// <param name="rights">The amount. Zero changes nothing.</param>
    /// <exception cref="InsufficientRightsException">The giver has too few rights (<c>RightsOf</c>).</exception>
    /// <exception cref="CounterOverflowException">
    /// The sum of all transfers from the giver to the receiver would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    public Mutation<BoundedCounter, BoundedCounter> Transfer(Source from, Source to, ulong rights)
    {
        EnsureRights(from, rights);
        if (rights == 0 || from == to) return new(this, Empty);
        var (given, delta) = GivenBy(from).Increment(to, rights);
        var received = _received.TryGetValue(to, out var before) ? before + rights : rights;
        return new(
            new BoundedCounter(_counted, _given.Set(from, given), _received.Set(to, received)),
            Of(PNCounter.Empty, default(Transfers).Set(from, delta)));
    }

    /// <inheritdoc/>
    public BoundedCounter Merge(BoundedCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var counted = _counted.Merge(other._counted);
        var given = _given.Merge(other._given, default(UnionRule<Source, GCounter, Joined>));
        if (!Transfers.AreSame(given, _given))
        {
            var (larger, smaller) = _given.Count + _received.Count < other._given.Count + other._received.Count
                ? (other, this)
                : (this, other);
            return new BoundedCounter(counted, given, larger.ReceivedWith(smaller._given));
        }

        return ReferenceEquals(counted, _counted) ? this : new BoundedCounter(counted, _given, _received);
    }

    /// <inheritdoc/>
    public BoundedCounter MergeDelta(BoundedCounter delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(BoundedCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (!_counted.IsSubsumedBy(other._counted)) return false;
        foreach (var entry in _given)
        {
            if (!entry.Value.IsSubsumedBy(other.GivenBy(entry.Key))) return false;
        }

        return true;
    }

    /// <summary>Whether both have the same counts and the same transfers, for every source.</summary>
    public bool Equals([NotNullWhen(true)] BoundedCounter? other) =>
        other is not null && _counted.Equals(other._counted) && Transfers.AreEqual(_given, other._given, default(OwnEquality<GCounter>));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as BoundedCounter);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_counted, _given.Count);

    /// <summary>Whether both have the same counts and the same transfers, for every source.</summary>
    public static bool operator ==(BoundedCounter? left, BoundedCounter? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in the counts or transfers of any source.</summary>
    public static bool operator !=(BoundedCounter? left, BoundedCounter? right) => !(left == right);

    private static BoundedCounter Of(PNCounter counted, Transfers given) => new(counted, given, Empty.ReceivedWith(given));

    /// <summary>The sums by receiver after a merge with these transfers.</summary>
    private Received ReceivedWith(Transfers transfers)
    {
        var received = _received;
        foreach (var (giver, gifts) in transfers)
        {
            var known = GivenBy(giver);
            foreach (var (receiver, total) in gifts.Exceeding(known).BySource)
            {
                received.TryGetValue(receiver, out var before);
                received = received.Set(receiver, before + (total - known.CountOf(receiver)));
            }
        }

        return received;
    }

    private GCounter GivenBy(Source source) => _given.TryGetValue(source, out var given) ? given : GCounter.Empty;

    private Mutation<BoundedCounter, BoundedCounter> Count(Mutation<PNCounter, PNCounter> counted) =>
        new(
            ReferenceEquals(counted.Value, _counted) ? this : new BoundedCounter(counted.Value, _given, _received),
            new BoundedCounter(counted.Delta, default, default));

    private void EnsureRights(Source source, ulong requested)
    {
        var rights = RightsOf(source);
        if (requested > rights) throw new InsufficientRightsException(source, rights, requested);
    }

    private readonly struct Joined : IJoin<GCounter>
    {
        public GCounter Join(GCounter left, GCounter right) => left.Merge(right);
    }
}
