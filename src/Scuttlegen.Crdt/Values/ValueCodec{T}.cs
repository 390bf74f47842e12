using System.IO.Hashing;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt;

/// <summary>
/// Encodes and compares the values that a CRDT holds. It defines their canonical bytes, and a total order that is the same on every peer.
/// </summary>
/// <remarks>
/// <para>
/// <see cref="Compare"/> must return zero if and only if the canonical bytes are equal. CRDTs compare values with it, never with
/// <see cref="object.Equals(object)"/>. So −0.0 and 0.0 are different values. So are 1.0m and 1.00m, and one instant at two offsets.
/// </para>
/// <para>
/// Built in: <see cref="string"/> (ordinal order), <see cref="bool"/>, <see cref="char"/>, the integers up to 64 bits, <see cref="Half"/>, <see cref="float"/>, <see cref="double"/>,
/// <see cref="decimal"/>, enums, <see cref="Guid"/> (the order of its text), <see cref="DateTimeOffset"/> (by instant, then offset), <see cref="DateOnly"/>, <see cref="TimeOnly"/>, <see cref="TimeSpan"/>,
/// <see cref="byte"/> arrays (never change one that a CRDT holds), immutable arrays of <see cref="byte"/>, <see cref="PeerId"/>, <see cref="Source"/>, <see cref="Dot"/> and <see cref="TreeNodeId"/>.
/// For other types, the build generates a codec, which orders values by their bytes.
/// </para>
/// </remarks>
/// <typeparam name="T">The type of the values.</typeparam>
public abstract class ValueCodec<T> : IComparer<T>
{
    private const int StackBytes = 256;

    private static readonly ValueCodec<T>? BuiltIn = BuiltInCodecs.TryCreate<T>();

    /// <summary>The one codec of <typeparamref name="T"/> in this process: the built-in, the provided or the generated one.</summary>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public static ValueCodec<T> Default => BuiltIn ?? CodecChoice<T>.Use();

    /// <summary>The codec for CRDTs that keep the greatest or the least value.</summary>
    internal static ValueCodec<T> Ordered => Default is { HasOrder: true } codec
        ? codec
        : throw new UnsupportedValueTypeException(typeof(T), "the register knows no order of its values");

    internal virtual bool HasOrder => true;

    /// <summary>Whether <see cref="Compare"/> encodes both values, and compares their bytes.</summary>
    internal virtual bool ComparesBytes => false;

    /// <summary>An upper bound, in bytes, of what <see cref="Write"/> writes for <paramref name="value"/>.</summary>
    public abstract int GetMaxSize(T value);

    /// <summary>Writes the value's canonical bytes: one CBOR item, and never <c>null</c>.</summary>
    /// <exception cref="WireFormatException">A string of the value holds a lone surrogate and has no UTF-8 form.</exception>
    public abstract void Write(ref CborWriter writer, T value);

    /// <summary>Reads a value from its canonical bytes.</summary>
    /// <exception cref="WireFormatException">The bytes are not the canonical form of any value.</exception>
    public abstract T Read(ref CborReader reader);

    /// <summary>Compares two values, neither of them <see langword="null"/>, in a total order that depends on nothing but their bytes.</summary>
    public abstract int Compare(T? x, T? y);

    /// <summary>The order for the greatest or the least value. It is zero where <see cref="Compare"/> does.</summary>
    internal virtual int CompareValues(T x, T y) => Compare(x, y);

    /// <summary>Whether <see cref="Compare"/> gives zero.</summary>
    internal virtual bool AreEqual(T x, T y) => Compare(x, y) == 0;

    /// <summary>The same for values that <see cref="Compare"/> finds equal: of what they are in memory, or else of their canonical bytes.</summary>
    internal virtual ulong Hash(T value)
    {
        var size = GetMaxSize(value);
        var writer = new CborWriter(size <= StackBytes ? stackalloc byte[StackBytes] : new byte[size]);
        Write(ref writer, value);
        return XxHash3.HashToUInt64(writer.Written);
    }

    internal static void Provide(ValueCodec<T> codec, bool isOfTypeItself = false)
    {
        var current = BuiltIn ?? CodecChoice<T>.Provide(codec, isOfTypeItself);
        if (current.GetType() == codec.GetType()) return;
        throw new InvalidOperationException(current is CompilerServices.GeneratedValueCodec<T>
            ? $"A CRDT has used the generated codec of {typeof(T)} already. Call ValueCodec.Provide earlier, best in a [ModuleInitializer]."
            : $"Values of type {typeof(T)} have the codec {current.GetType()} already: all peers, and all parts of one process, must agree on it.");
    }
}
