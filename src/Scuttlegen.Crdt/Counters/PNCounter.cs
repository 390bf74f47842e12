using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A positive-negative counter (PN-Counter), which can be incremented and decremented. Each source counts its own increments and
/// decrements. The value is the sum of all increments minus the sum of all decrements, so no concurrent change is lost.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> two <see cref="GCounter"/>s. The value has no lower bound. If you need one, use <see cref="BoundedCounter"/>.
/// </para>
/// <para><b>Merge:</b> the greater count for each source and direction. A source's counts only grow, so there are no ties.</para>
/// <para><b>Deltas</b> are counters with only the changed count.</para>
/// <para>
/// <b>Each source changes only its own counts,</b> and only on a counter that holds all its earlier counts. This holds on the source's own
/// replica, and in a reducer that passes its <see cref="ReplayContext"/>. Two writers that share a source lose counts.
/// </para>
/// <para>
/// <b>Complexity,</b> for s sources: increment, decrement and lookup take O(log s), and reading the value O(1). A merge takes
/// O(m log(s/m + 1)), where the smaller side has m sources.
/// </para>
/// <para>Shapiro et al. 2011 (PN-Counter); the deltas are those of Almeida, Shoker and Baquero 2018.</para>
/// </remarks>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class PNCounter : IDeltaCrdt<PNCounter, PNCounter>, ICborCodec<PNCounter>
{
    private const int ItemsPerSource = 3;

    private PNCounter(GCounter increments, GCounter decrements) => (Increments, Decrements) = (increments, decrements);

    /// <summary>The initial counter, whose value is zero.</summary>
    public static PNCounter Empty { get; } = new(GCounter.Empty, GCounter.Empty);

    /// <summary>The increments of each source.</summary>
    public GCounter Increments { get; }

    /// <summary>The decrements of each source.</summary>
    public GCounter Decrements { get; }

    /// <summary>
    /// The sum of all increments minus the sum of all decrements. It cannot overflow: there are fewer than 2³² sources, and each count is
    /// below 2⁶⁴.
    /// </summary>
    public Int128 Value => (Int128)Increments.Value - (Int128)Decrements.Value;

    private string Printed => Printer.Value(Value);

    /// <summary>The count, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Increments the counter.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">The sum of the source's increments would exceed <see cref="ulong.MaxValue"/>.</exception>
    public Mutation<PNCounter, PNCounter> Increment(Source source, ulong by = 1)
    {
        var (increments, delta) = Increments.Increment(source, by);
        return new(With(increments, Decrements), Of(delta, GCounter.Empty));
    }

    /// <summary>Decrements the counter.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">The sum of the source's decrements would exceed <see cref="ulong.MaxValue"/>.</exception>
    public Mutation<PNCounter, PNCounter> Decrement(Source source, ulong by = 1)
    {
        var (decrements, delta) = Decrements.Increment(source, by);
        return new(With(Increments, decrements), Of(GCounter.Empty, delta));
    }

    /// <summary>Increments the counter, or decrements it if <paramref name="by"/> is negative.</summary>
    /// <param name="source">The writer's own source. In a reducer, use the overload that takes the context.</param>
    /// <param name="by">The amount. Zero changes nothing.</param>
    /// <exception cref="CounterOverflowException">
    /// The sum of the source's increments, or of its decrements, would exceed <see cref="ulong.MaxValue"/>.
    /// </exception>
    public Mutation<PNCounter, PNCounter> Add(Source source, long by) =>
        by >= 0 ? Increment(source, (ulong)by) : Decrement(source, unchecked((ulong)-by));

    /// <inheritdoc/>
    public PNCounter Merge(PNCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return With(Increments.Merge(other.Increments), Decrements.Merge(other.Decrements));
    }

    /// <inheritdoc/>
    public PNCounter MergeDelta(PNCounter delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(PNCounter other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Increments.IsSubsumedBy(other.Increments) && Decrements.IsSubsumedBy(other.Decrements);
    }

    /// <summary>Whether every source has the same counts in both.</summary>
    /// <remarks>Counters with equal values can have different counts. To compare only the values, compare <see cref="Value"/>.</remarks>
    public bool Equals([NotNullWhen(true)] PNCounter? other) =>
        other is not null && Increments.Equals(other.Increments) && Decrements.Equals(other.Decrements);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as PNCounter);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Increments, Decrements);

    /// <inheritdoc/>
    public static int GetMaxSize(PNCounter value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(5 + ((CborSize.Source + 9 + 9) * (value.Increments.SourceCount + value.Decrements.SourceCount)));
    }

    /// <summary>Writes <c>[(source, counted up, counted down)*]</c>, sources ascending.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, PNCounter value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var sources = value.BySource();
        writer.WriteArrayHeader(checked(ItemsPerSource * sources.Count));
        foreach (var entry in sources)
        {
            writer.WriteSource(entry.Source);
            writer.WriteUInt64(entry.Up);
            writer.WriteUInt64(entry.Down);
        }
    }

    /// <inheritdoc/>
    public static PNCounter Read(ref CborReader reader)
    {
        var count = reader.ReadGroupsHeader(ItemsPerSource);
        List<(Source Key, ulong Value)> increments = [], decrements = [];
        Source? previous = null;
        for (var index = 0; index < count; index++)
        {
            var start = reader.Position;
            var source = reader.ReadSource();
            if (previous >= source) Refuse.OutOfOrder(start, "A counter's sources");
            previous = source;
            var (up, down) = (reader.ReadUInt64(), reader.ReadUInt64());
            if (up == 0 && down == 0) Refuse.NotCanonical(start, "A source that counted nothing is left out");
            if (up > 0) increments.Add((source, up));
            if (down > 0) decrements.Add((source, down));
        }

        return Of(GCounter.FromSorted(increments), GCounter.FromSorted(decrements));
    }

    /// <summary>Whether every source has the same counts in both.</summary>
    public static bool operator ==(PNCounter? left, PNCounter? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether any source has different counts in them.</summary>
    public static bool operator !=(PNCounter? left, PNCounter? right) => !(left == right);

    /// <summary>The counts that exceed those in <paramref name="other"/>.</summary>
    internal PNCounter Exceeding(PNCounter other) => Of(Increments.Exceeding(other.Increments), Decrements.Exceeding(other.Decrements));

    /// <summary>Divides the sources. The increments and decrements of one source stay together.</summary>
    internal IEnumerable<PNCounter> Halve() => RemovalParts.Halve(BySource().ToArray()).Select(static half => Of(
        GCounter.FromSorted([.. half.Where(static count => count.Up > 0).Select(static count => (count.Source, count.Up))]),
        GCounter.FromSorted([.. half.Where(static count => count.Down > 0).Select(static count => (count.Source, count.Down))])));

    internal static PNCounter Of(GCounter increments, GCounter decrements) => Empty.With(increments, decrements);

    /// <summary>Who counted, ascending, and how much in either direction.</summary>
    private List<(Source Source, ulong Up, ulong Down)> BySource()
    {
        var sources = new List<(Source Source, ulong Up, ulong Down)>(Math.Max(Increments.SourceCount, Decrements.SourceCount));
        var (up, down) = (Increments.BySource.GetEnumerator(), Decrements.BySource.GetEnumerator());
        var (isUp, isDown) = (up.MoveNext(), down.MoveNext());
        while (isUp || isDown)
        {
            var order = !isDown ? -1 : !isUp ? 1 : up.Current.Key.CompareTo(down.Current.Key);
            sources.Add(order <= 0 ? (up.Current.Key, up.Current.Value, order == 0 ? down.Current.Value : 0) : (down.Current.Key, 0, down.Current.Value));
            if (order <= 0) isUp = up.MoveNext();
            if (order >= 0) isDown = down.MoveNext();
        }

        return sources;
    }

    private PNCounter With(GCounter increments, GCounter decrements) =>
        ReferenceEquals(increments, Increments) && ReferenceEquals(decrements, Decrements) ? this : new PNCounter(increments, decrements);
}
