using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// A last-writer-wins (LWW) register. It holds the value with the latest logical time. All peers pick the same winner among concurrent
/// writes, and discard the others.
/// </summary>
/// <remarks>
/// <para>
/// <b>Merge:</b> the greater write wins. Writes are compared by logical time, then source, then value. Values are ordered by their
/// <see cref="ValueCodec{T}"/>, with <see langword="null"/> first. The value only decides between two writes with the same stamp. Correct
/// replicas never exchange such writes, but this step keeps the merge commutative for any input. The merge reads no wall clock.
/// </para>
/// <para>
/// Actions that were dispatched as one (an atomic batch) share a stamp. If several of them write the same register, each write replaces the
/// previous one.
/// </para>
/// <para>
/// <b>Stamps far in the future:</b> a write wins over all earlier writes, however far ahead its stamp is. So such a write must be held back
/// before the merge. In a store, <see cref="StoreOptions.MaxClockLead"/> does that. Outside a store, use a <see cref="LogicalClock"/>.
/// </para>
/// <para>
/// <b>Empty</b> is a register that was never written. It has no value, which differs from holding <see langword="null"/>. It loses to every
/// write.
/// </para>
/// <para><b>Deltas</b> are registers: the write itself, or the empty register if the write lost.</para>
/// <para><b>Complexity:</b> everything O(1).</para>
/// <para>Shapiro et al. 2011 (LWW-Register); P. Johnson, R. Thomas, "The Maintenance of Duplicate Databases", RFC 677, 1975.</para>
/// </remarks>
/// <typeparam name="T">The type of the value: one that <see cref="ValueCodec{T}"/> supports.</typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class LWWRegister<T> : IDeltaCrdt<LWWRegister<T>, LWWRegister<T>>, ICborCodec<LWWRegister<T>>
{
    private const int ItemCount = 3;

    private readonly T _value;

    private LWWRegister(T value, Stamp stamp) => (_value, Stamp) = (value, stamp);

    /// <summary>The register that was never written.</summary>
    public static LWWRegister<T> Empty { get; } = new(default!, default);

    /// <summary>Whether the register was never written.</summary>
    public bool IsEmpty => Stamp.Time == 0;

    /// <summary>The stamp of the write that won; <c>default</c> if <see cref="IsEmpty"/>.</summary>
    public Stamp Stamp { get; }

    /// <summary>The value written last.</summary>
    /// <exception cref="InvalidOperationException">The register was never written. Use <see cref="GetValueOrDefault"/>.</exception>
    public T Value => IsEmpty ? throw EmptyRegister.HasNoValue() : _value;

    /// <summary>The rule with which <see cref="MergeDelta"/> applies this as a delta. It is not encoded.</summary>
    private TieRule Ties { get; init; }

    private string Printed => IsEmpty ? Printer.NeverWritten : Printer.Value(_value);

    /// <summary>The value, shortened if long, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>The value written last, or <paramref name="fallback"/> if there is none.</summary>
    public T GetValueOrDefault(T fallback) => IsEmpty ? fallback : _value;

    /// <summary>Gets the value written last.</summary>
    /// <returns>Whether there is one.</returns>
    public bool TryGetValue([MaybeNullWhen(false)] out T value)
    {
        value = _value;
        return !IsEmpty;
    }

    /// <summary>Writes a value. If the register already holds a greater write, nothing changes.</summary>
    /// <param name="value">The value.</param>
    /// <param name="stamp">
    /// The stamp that orders the write. Outside a store, pass the writer's own source and a logical time greater than that of every write
    /// seen so far. In a reducer, pass the context itself, so that a second write is not lost.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">The stamp's logical time is 0: logical times begin at 1.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<LWWRegister<T>, LWWRegister<T>> Set(T value, Stamp stamp) => Put(value, stamp, TieRule.GreaterOrReport);

    internal Mutation<LWWRegister<T>, LWWRegister<T>> Put(T value, Stamp stamp, TieRule ties)
    {
        if (stamp.Time == 0) throw new ArgumentOutOfRangeException(nameof(stamp), "A stamp's logical time begins at 1.");
        // Here and not where bytes are first asked for, which may be on another machine.
        _ = ValueCodec<T>.Default;
        var write = new LWWRegister<T>(value, stamp);
        if (!GroupWrites.Replaces(Compare(write, this), stamp, Stamp, GroupWrites.RuleFor(stamp, ties))) return new(this, Empty);
        return new(write, ties == TieRule.Later ? new LWWRegister<T>(value, stamp) { Ties = ties } : write);
    }

    /// <inheritdoc/>
    public LWWRegister<T> Merge(LWWRegister<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Join(other, TieRule.Greater);
    }

    /// <inheritdoc/>
    public LWWRegister<T> MergeDelta(LWWRegister<T> delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Join(delta, delta.Ties);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(LWWRegister<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Compare(this, other) <= 0;
    }

    /// <summary>Whether both hold the same write: stamp and value.</summary>
    public bool Equals([NotNullWhen(true)] LWWRegister<T>? other) => other is not null && Compare(this, other) == 0;

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as LWWRegister<T>);

    /// <summary>Hashes the stamp. Leaves out the value, because its codec defines its equality.</summary>
    public override int GetHashCode() => Stamp.GetHashCode();

    /// <inheritdoc/>
    public static int GetMaxSize(LWWRegister<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        var valueSize = value._value is null ? 1 : ValueCodec<T>.Default.GetMaxSize(value._value);
        return checked(1 + 9 + CborSize.Source + valueSize);
    }

    /// <summary>Writes <c>[logical time, source, value]</c>, or <c>[]</c> if never written.</summary>
    /// <inheritdoc/>
    public static void Write(ref CborWriter writer, LWWRegister<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        if (value.IsEmpty)
        {
            writer.WriteArrayHeader(0);
            return;
        }

        writer.WriteArrayHeader(ItemCount);
        writer.WriteUInt64(value.Stamp.Time);
        writer.WriteSource(value.Stamp.Source);
        if (value._value is null) writer.WriteNull();
        else ValueCodec<T>.Default.Write(ref writer, value._value);
    }

    /// <inheritdoc/>
    public static LWWRegister<T> Read(ref CborReader reader)
    {
        var start = reader.Position;
        var count = reader.ReadArrayHeader();
        if (count == 0) return Empty;
        if (count != ItemCount) Refuse.OutOfRange(start, $"A register has {ItemCount} items or none, not {count}");
        start = reader.Position;
        var time = reader.ReadUInt64();
        if (time == 0) Refuse.OutOfRange(start, "Logical times begin at 1");
        var source = reader.ReadSource();
        reader.Enter();
        var value = default(T) is null && reader.TryReadNull() ? default! : ValueCodec<T>.Default.Read(ref reader);
        reader.Leave();
        return new LWWRegister<T>(value, new Stamp(time, source));
    }

    /// <summary>Whether both hold the same write: stamp and value.</summary>
    public static bool operator ==(LWWRegister<T>? left, LWWRegister<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they hold different writes.</summary>
    public static bool operator !=(LWWRegister<T>? left, LWWRegister<T>? right) => !(left == right);

    internal LWWRegister<T> Join(LWWRegister<T> other, TieRule ties)
    {
        if (!GroupWrites.Replaces(Compare(other, this), other.Stamp, Stamp, ties)) return this;

        // A state must not keep what its bytes lack.
        return other.Ties == TieRule.Later ? new LWWRegister<T>(other._value, other.Stamp) : other;
    }

    private static int Compare(LWWRegister<T> left, LWWRegister<T> right)
    {
        if (ReferenceEquals(left, right)) return 0;
        var order = left.Stamp.CompareTo(right.Stamp);
        return order != 0 || left.IsEmpty ? order : CompareValues(left._value, right._value);
    }

    private static int CompareValues(T left, T right) => left is null || right is null
        ? (left is null ? 0 : 1) - (right is null ? 0 : 1)
        : ValueCodec<T>.Default.Compare(left, right);
}
