using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Causality;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// An enable-wins flag. It starts disabled, and can be enabled and disabled any number of times. A disable cancels only the enables that it
/// has observed, so an enable wins over a concurrent disable.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> each enable has a <see cref="Dot"/>. The flag is enabled while it has at least one dot. An enable replaces only the
/// earlier enables of its own source.
/// </para>
/// <para>
/// <b>Merge:</b> a dot stays if both sides have it, or if one side has it and the other side's causal context has not seen it. Dots are
/// unique, so there are no ties. A disable leaves no tombstone; only the causal context remains.
/// </para>
/// <para><b>Deltas</b> are flags that have seen only the changed dots.</para>
/// <para>
/// <b>In reducers, take the observed enables from the action.</b> A reducer runs at its update's position in the total order. There the
/// flag may hold enables that the author had not seen. Call <c>Observe</c> when you dispatch: <c>new Muted(state.Sound.Observe())</c>. Pass
/// its result in the reducer: <c>state.Sound.Disable(action.Observed)</c>.
/// </para>
/// <para>
/// <b>Order of dots:</b> a source must use its dots in ascending order, and the flag must have seen all earlier dots of that source. This
/// always holds in a reducer and on the source's own replica. See <c>ORSet.Add</c>.
/// </para>
/// <para>
/// <b>Complexity,</b> for s sources: a change takes O(log s), and as much for each observed dot. A merge takes
/// O(m log s), where the smaller side has m sources.
/// </para>
/// <para>Almeida, Shoker and Baquero 2018 (enable-wins flag).</para>
/// </remarks>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class EWFlag : IDeltaCrdt<EWFlag, EWFlag>, ICborCodec<EWFlag>
{
    private const int ItemCount = 2;

    private readonly DotSet _dots;
    private readonly DotContext _context;

    private EWFlag(DotSet dots, DotContext context) => (_dots, _context) = (dots, context);

    /// <summary>The initial flag: disabled, with an empty causal context.</summary>
    public static EWFlag Empty { get; } = new(default, default);

    /// <summary>Whether the flag is enabled.</summary>
    public bool IsEnabled => _dots.Count > 0;

    internal DotContext Context => _context;

    private string Printed => Printer.Value(IsEnabled);

    /// <summary><c>True</c> or <c>False</c>, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>
    /// Enables the flag, even if it is already enabled. The new enable survives disables that observed only the older enables.
    /// </summary>
    /// <param name="dot">
    /// A new dot for this enable. It must be greater than all earlier dots of its source, and the flag must have seen those. A dot that the
    /// flag has already seen enables nothing.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    public Mutation<EWFlag, EWFlag> Enable(Dot dot)
    {
        dot.Validate(nameof(dot));
        var isNew = !_context.Contains(dot);
        var context = _context.WithPrefix(dot, out _);
        var added = _context.Added(dot);
        var superseded = _dots.OwnEarlier(dot);
        if (!isNew && superseded.IsEmpty && added.IsEmpty) return new(this, Empty);

        var alive = isNew ? DotSet.Of(dot) : default;
        return new(
            new EWFlag(_dots.Except(superseded).Union(alive), context),
            new EWFlag(alive, added.With(superseded)));
    }

    /// <summary>Prepares a disable: collects the dots of the enables that this flag holds now. Put the result into the action.</summary>
    public ObservedDots Observe() => new(_dots.ToArray());

    /// <summary>
    /// Cancels the observed enables. This includes enables that have not arrived yet. Concurrent enables stay, and keep the flag enabled.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="observed"/> is <see langword="null"/>.</exception>
    public Mutation<EWFlag, EWFlag> Disable(ObservedDots observed)
    {
        ArgumentNullException.ThrowIfNull(observed);
        if (observed.IsEmpty) return new(this, Empty);
        var delta = new EWFlag(default, default(DotContext).With(observed.Array));
        return new(Merge(delta), delta);
    }

    /// <summary>Disables the flag by cancelling every enable that it holds.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the flag may hold enables that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Disable(ObservedDots)"/>.
    /// </remarks>
    public Mutation<EWFlag, EWFlag> Disable() => Disable(Observe());

    /// <inheritdoc/>
    public EWFlag Merge(EWFlag other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;
        var dots = DotSet.Merge(_dots, _context, other._dots, other._context);
        var isKnown = other._context.IsSubsetOf(_context);
        return isKnown && dots.Equals(_dots) ? this : new EWFlag(dots, isKnown ? _context : _context.Merge(other._context));
    }

    /// <inheritdoc/>
    public EWFlag MergeDelta(EWFlag delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(EWFlag other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both have the same enable operations, and the same causal context.</summary>
    /// <remarks>To compare the flags alone, compare <see cref="IsEnabled"/>.</remarks>
    public bool Equals([NotNullWhen(true)] EWFlag? other) =>
        ReferenceEquals(this, other) || (other is not null && _dots.Equals(other._dots) && _context.SetEquals(other._context));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as EWFlag);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_dots.Count, _context.GetHashCode());

    /// <inheritdoc/>
    public static int GetMaxSize(EWFlag value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(1 + DotContextCodec.GetMaxSize(value._context) + DotContextCodec.GetMaxSize(value._dots));
    }

    /// <summary>
    /// Writes <c>[context, [(source, sequence, n)*]]</c>. Dots ascend, and a dot's source is an index into the context's sources.
    /// </summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, EWFlag value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(ItemCount);
        DotContextCodec.Write(ref writer, value._context);
        DotContextCodec.Write(ref writer, value._dots, DotContextCodec.SourcesOf(value._context));
    }

    /// <inheritdoc/>
    public static EWFlag Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var context = DotContextCodec.Read(ref reader, out var sources);
        var dots = DotContextCodec.ReadSet(ref reader, context, sources);
        reader.Leave();
        return new EWFlag(dots, context);
    }

    /// <summary>Whether both have the same enable operations, and the same causal context.</summary>
    public static bool operator ==(EWFlag? left, EWFlag? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in enable operations or causal context.</summary>
    public static bool operator !=(EWFlag? left, EWFlag? right) => !(left == right);
}
