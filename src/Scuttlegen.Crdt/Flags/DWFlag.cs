using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A disable-wins flag. It starts disabled, and can be enabled and disabled any number of times. An enable cancels only the disables that
/// it has observed, so a disable wins over a concurrent enable.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> each enable and each disable has a <see cref="Dot"/>. The flag is enabled if it was enabled at least once and all its
/// disables were cancelled by enables.
/// </para>
/// <para>
/// <b>Merge:</b> a dot stays if both sides have it, or if one side has it and the other side's causal context has not seen it. This applies
/// to enables and to disables. Dots are unique, so there are no ties.
/// </para>
/// <para><b>Deltas</b> are flags that have seen only the changed dots.</para>
/// <para>
/// <b>In reducers, take the observed disables from the action.</b> A reducer runs at its update's position in the total order. There the
/// flag may hold disables that the author had not seen. Those must win. Call <c>Observe</c> when you dispatch:
/// <c>new Reopened(state.Open.Observe())</c>. Pass its result in the reducer: <c>state.Open.Enable(action.Observed, context)</c>.
/// A disable needs no observation.
/// </para>
/// <para>
/// <b>Order of dots:</b> a source must use its dots in ascending order, and the flag must have seen all earlier dots of that source. This
/// always holds in a reducer and on the source's own replica. See <c>ORSet.Add</c>.
/// </para>
/// <para>
/// <b>Complexity,</b> for s sources: a change takes O(log s), and as much for each observed dot. A merge takes
/// O(m log s), where the smaller side has m sources. A disabled flag keeps one dot for each source that disabled it.
/// </para>
/// <para>Almeida, Shoker and Baquero 2018 (disable-wins flag). In the paper, the flag starts enabled.</para>
/// </remarks>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class DWFlag : IDeltaCrdt<DWFlag, DWFlag>, ICborCodec<DWFlag>
{
    private const int ItemCount = 2;

    private readonly EWFlag _enabled;
    private readonly EWFlag _disabled;

    private DWFlag(EWFlag enabled, EWFlag disabled) => (_enabled, _disabled) = (enabled, disabled);

    /// <summary>The initial flag: disabled, with an empty causal context.</summary>
    public static DWFlag Empty { get; } = new(EWFlag.Empty, EWFlag.Empty);

    /// <summary>Whether the flag is enabled.</summary>
    public bool IsEnabled => _enabled.IsEnabled && !_disabled.IsEnabled;

    private string Printed => Printer.Value(IsEnabled);

    /// <summary><c>True</c> or <c>False</c>, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Prepares an enable: collects the dots of the disables that this flag holds now. Put the result into the action.</summary>
    public ObservedDots Observe() => _disabled.Observe();

    /// <summary>
    /// Enables the flag, and cancels the observed disables. This includes disables that have not arrived yet. Concurrent disables stay, and
    /// win.
    /// </summary>
    /// <param name="dot">
    /// A new dot for this enable. It must be greater than all earlier dots of its source, and the flag must have seen those.
    /// </param>
    /// <param name="observed">The disables to cancel, from <see cref="Observe"/>.</param>
    /// <exception cref="ArgumentNullException"><paramref name="observed"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    public Mutation<DWFlag, DWFlag> Enable(Dot dot, ObservedDots observed)
    {
        var (enabled, enabling) = _enabled.Enable(dot);
        var (disabled, takingBack) = _disabled.Disable(observed);
        return new(With(enabled, disabled), Empty.With(enabling, takingBack));
    }

    /// <summary>Enables the flag, and cancels every disable that it holds.</summary>
    /// <param name="dot">
    /// A new dot for this enable. It must be greater than all earlier dots of its source, and the flag must have seen those.
    /// </param>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the flag may hold disables that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Enable(Dot, ObservedDots)"/>.
    /// </remarks>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    public Mutation<DWFlag, DWFlag> Enable(Dot dot) => Enable(dot, Observe());

    /// <summary>
    /// Disables the flag, even if it is already disabled. The new disable survives enables that observed only the older disables.
    /// </summary>
    /// <param name="dot">
    /// A new dot for this disable. It must be greater than all earlier dots of its source, and the flag must have seen those. A dot that
    /// the flag has already seen disables nothing.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    public Mutation<DWFlag, DWFlag> Disable(Dot dot)
    {
        var (disabled, disabling) = _disabled.Enable(dot);
        return new(With(_enabled, disabled), Empty.With(EWFlag.Empty, disabling));
    }

    /// <inheritdoc/>
    public DWFlag Merge(DWFlag other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return With(_enabled.Merge(other._enabled), _disabled.Merge(other._disabled));
    }

    /// <inheritdoc/>
    public DWFlag MergeDelta(DWFlag delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(DWFlag other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return _enabled.IsSubsumedBy(other._enabled) && _disabled.IsSubsumedBy(other._disabled);
    }

    /// <summary>Whether both have the same enable and disable operations, and the same causal context.</summary>
    /// <remarks>To compare the flags alone, compare <see cref="IsEnabled"/>.</remarks>
    public bool Equals([NotNullWhen(true)] DWFlag? other) => other is not null && _enabled.Equals(other._enabled) && _disabled.Equals(other._disabled);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as DWFlag);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(_enabled, _disabled);

    /// <inheritdoc/>
    public static int GetMaxSize(DWFlag value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return checked(1 + EWFlag.GetMaxSize(value._enabled) + EWFlag.GetMaxSize(value._disabled));
    }

    /// <summary>Writes <c>[enables, disables]</c>, each as an <see cref="EWFlag"/>.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, DWFlag value)
    {
        ArgumentNullException.ThrowIfNull(value);
        writer.WriteArrayHeader(ItemCount);
        EWFlag.Write(ref writer, value._enabled);
        EWFlag.Write(ref writer, value._disabled);
    }

    /// <inheritdoc/>
    public static DWFlag Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(ItemCount);
        reader.Enter();
        var enabled = EWFlag.Read(ref reader);
        var disabled = EWFlag.Read(ref reader);
        reader.Leave();
        return Empty.With(enabled, disabled);
    }

    /// <summary>Whether both have the same enable and disable operations, and the same causal context.</summary>
    public static bool operator ==(DWFlag? left, DWFlag? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in enable operations, disable operations or causal context.</summary>
    public static bool operator !=(DWFlag? left, DWFlag? right) => !(left == right);

    private DWFlag With(EWFlag enabled, EWFlag disabled) =>
        ReferenceEquals(enabled, _enabled) && ReferenceEquals(disabled, _disabled) ? this : new DWFlag(enabled, disabled);
}
