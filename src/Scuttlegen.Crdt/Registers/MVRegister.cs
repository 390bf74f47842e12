using System.Collections;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Causality;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A multi-value register (MV-Register). It usually holds one value. After concurrent writes it holds all their values, until a write that
/// has observed them replaces them. Your code decides how to resolve the conflict.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> each write has a <see cref="Dot"/>. A write replaces only the writes that it has observed, and the earlier writes of
/// its own source.
/// </para>
/// <para>
/// <b>Merge:</b> a write stays if both sides have it, or if one side has it and the other side's causal context has not seen it. Different
/// dots never tie. A correct writer never gives two values the same dot. If that happens, the greater value in the order of their
/// <see cref="ValueCodec{T}"/> wins, and <see langword="null"/> is least. Replaced writes leave no tombstones; only the causal context
/// remains.
/// </para>
/// <para><b>Deltas</b> are registers that have seen only the changed dots.</para>
/// <para>
/// <b>In reducers, take the observed writes from the action.</b> A reducer runs at its update's position in the total order. There the
/// register may hold writes that the author had not seen. <see cref="Set(T, Dot)"/> would overwrite those. Call <c>Observe</c> when you
/// dispatch, and pass its result in the reducer:
/// <code>
/// store.Dispatch(state => new Renamed(name, state.Name.Observe()));
/// …
/// state with { Name = state.Name.Set(action.Name, action.Observed, context) }
/// </code>
/// </para>
/// <para>
/// <b>Order of dots:</b> a source must use its dots in ascending order, and the register must have seen all earlier dots of that source.
/// This always holds in a reducer and on the source's own replica. See <c>ORSet.Add</c>.
/// </para>
/// <para>
/// <b>Complexity,</b> for s sources and d ≤ s concurrent values (usually one): set takes O(d + log s). A merge takes
/// O(d log s + m log(s/m + 1)), where the smaller side has m sources.
/// </para>
/// <para>
/// Shapiro et al. 2011 (MV-Register); Almeida, Shoker and Baquero 2018 (the form with dots that is used here); G. DeCandia et al., "Dynamo:
/// Amazon's Highly Available Key-value Store", SOSP 2007.
/// </para>
/// </remarks>
/// <typeparam name="T">The type of the values: one that <see cref="ValueCodec{T}"/> supports.</typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class MVRegister<T> : IDeltaCrdt<MVRegister<T>, MVRegister<T>>, ICborCodec<MVRegister<T>>, IReadOnlyList<T>
{
    private readonly Dot[] _dots;
    private readonly T[] _values;
    private readonly DotContext _context;

    private MVRegister(Dot[] dots, T[] values, DotContext context) => (_dots, _values, _context) = (dots, values, context);

    /// <summary>The register without a value, with an empty causal context.</summary>
    public static MVRegister<T> Empty { get; } = new([], [], default);

    /// <summary>
    /// The number of values: usually one, more after concurrent writes, and zero if the register was never written or was cleared. Equal
    /// values from different writes count separately.
    /// </summary>
    public int Count => _values.Length;

    /// <summary>
    /// Whether the register holds several concurrent writes that no later write has replaced. Writes of equal values count as a conflict
    /// too. To ignore them, check <c>register.Distinct().Count() > 1</c> instead.
    /// </summary>
    public bool IsConflict => Count > 1;

    /// <summary>The value at <paramref name="index"/>. Values are ordered by their dots, so the order is the same on every peer.</summary>
    /// <exception cref="IndexOutOfRangeException"><paramref name="index"/> is below 0, or not below <see cref="Count"/>.</exception>
    public T this[int index] => _values[index];

    internal DotContext Context => _context;

    private string Printed => Printer.List(this);

    /// <summary>The first values, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Prepares a write: collects the dots of the writes that this register holds now. Put the result into the action.</summary>
    public ObservedDots Observe() => new(_dots);

    /// <summary>
    /// Writes a value that replaces the observed writes. This includes writes that have not arrived yet. Concurrent writes stay beside the
    /// new value.
    /// </summary>
    /// <param name="value">The value.</param>
    /// <param name="dot">
    /// A new dot for this write. It must be greater than all earlier dots of its source, and the register must have seen those. A dot that
    /// the register has already seen writes nothing.
    /// </param>
    /// <param name="observed">The writes to replace.</param>
    /// <exception cref="ArgumentNullException"><paramref name="observed"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<MVRegister<T>, MVRegister<T>> Set(T value, Dot dot, ObservedDots observed)
    {
        ArgumentNullException.ThrowIfNull(observed);
        dot.Validate(nameof(dot));
        // Here and not where bytes are first asked for, which may be on another machine.
        _ = ValueCodec<T>.Default;
        var isNew = !_context.Contains(dot);
        var added = _context.Added(dot);
        var replaced = DotSets.Union(DotSets.Except(observed.Array, [dot]), DotSets.OwnEarlier(_dots, dot));
        if (!isNew && replaced.Length == 0 && added.IsEmpty) return new(this, Empty);
        var delta = new MVRegister<T>(isNew ? [dot] : [], isNew ? [value] : [], added.With(replaced));
        return new(Merge(delta), delta);
    }

    /// <summary>Writes a value that replaces every write that this register holds.</summary>
    /// <remarks>
    /// Use this only outside a store. In a reducer, the register may hold writes that the action's author had not seen. There, use
    /// <see cref="Observe"/> and <see cref="Set(T, Dot, ObservedDots)"/>.
    /// </remarks>
    /// <param name="value">The value.</param>
    /// <param name="dot">
    /// A new dot for this write. It must be greater than all earlier dots of its source, and the register must have seen those.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence is 0.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<MVRegister<T>, MVRegister<T>> Set(T value, Dot dot) => Set(value, dot, Observe());

    /// <summary>
    /// Removes the observed writes without writing a new value. This includes writes that have not arrived yet. Concurrent writes stay.
    /// </summary>
    /// <exception cref="ArgumentNullException"><paramref name="observed"/> is <see langword="null"/>.</exception>
    public Mutation<MVRegister<T>, MVRegister<T>> Clear(ObservedDots observed)
    {
        ArgumentNullException.ThrowIfNull(observed);
        if (observed.IsEmpty) return new(this, Empty);
        var delta = new MVRegister<T>([], [], default(DotContext).With(observed.Array));
        return new(Merge(delta), delta);
    }

    /// <inheritdoc/>
    public MVRegister<T> Merge(MVRegister<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;
        var isKnown = other._context.IsSubsetOf(_context);
        var (dots, values) = Join(_context, other, other._context);
        return isKnown && ReferenceEquals(dots, _dots) && ReferenceEquals(values, _values) ? this : new MVRegister<T>(dots, values, isKnown ? _context : _context.Merge(other._context));
    }

    /// <inheritdoc/>
    public MVRegister<T> MergeDelta(MVRegister<T> delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Merge(delta);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(MVRegister<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return other.Merge(this).Equals(other);
    }

    /// <summary>Whether both hold the same writes, and the same causal context.</summary>
    /// <remarks>To compare the values alone, use <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.</remarks>
    public bool Equals([NotNullWhen(true)] MVRegister<T>? other) =>
        ReferenceEquals(this, other) || (other is not null && HasSameWrites(other) && _context.SetEquals(other._context));

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as MVRegister<T>);

    /// <summary>Hashes the causal context and the count. Leaves out the values, because their codec defines their equality.</summary>
    public override int GetHashCode() => HashCode.Combine(Count, _context.GetHashCode());

    /// <summary>Enumerates the values in the order of their dots, the same on every peer.</summary>
    public IEnumerator<T> GetEnumerator() => ((IEnumerable<T>)_values).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Whether both hold the same writes, and the same causal context.</summary>
    public static bool operator ==(MVRegister<T>? left, MVRegister<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in writes or causal context.</summary>
    public static bool operator !=(MVRegister<T>? left, MVRegister<T>? right) => !(left == right);

    /// <summary>The writes that stay of both sides; this register's own arrays if it holds just those.</summary>
    private (Dot[] Dots, T[] Values) Join(DotContext context, MVRegister<T> other, DotContext otherContext)
    {
        var dots = new List<Dot>(_dots.Length + other._dots.Length);
        var values = new List<T>(_dots.Length + other._dots.Length);
        var isOurs = true;
        for (int ours = 0, theirs = 0; ours < _dots.Length || theirs < other._dots.Length;)
        {
            var order = ours == _dots.Length ? 1 : theirs == other._dots.Length ? -1 : _dots[ours].CompareTo(other._dots[theirs]);
            if (order < 0 ? otherContext.Contains(_dots[ours]) : order > 0 && context.Contains(other._dots[theirs]))
            {
                // One side has seen it, and has it no more.
                isOurs &= order > 0;
            }
            else
            {
                var isTheirs = order > 0 || (order == 0 && CompareValues(_values[ours], other._values[theirs]) < 0);
                dots.Add(order <= 0 ? _dots[ours] : other._dots[theirs]);
                values.Add(isTheirs ? other._values[theirs] : _values[ours]);
                isOurs &= !isTheirs;
            }

            if (order <= 0) ours++;
            if (order >= 0) theirs++;
        }

        return isOurs ? (_dots, _values) : ([.. dots], [.. values]);
    }

    private bool HasSameWrites(MVRegister<T> other)
    {
        if (!DotSets.AreEqual(_dots, other._dots)) return false;
        for (var index = 0; index < _values.Length; index++)
        {
            if (CompareValues(_values[index], other._values[index]) != 0) return false;
        }

        return true;
    }

    private static int CompareValues(T left, T right)
    {
        if (left is null || right is null) return (left is null ? 0 : 1) - (right is null ? 0 : 1);
        return ValueCodec<T>.Default.Compare(left, right);
    }
}
