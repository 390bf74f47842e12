using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.IO.Hashing;
using System.Reflection;
using Scuttlegen.Wire;

namespace Scuttlegen.Crdt.CompilerServices;

/// <summary>The base of the codecs that the generator writes for values of CRDTs. It compares values by their bytes.</summary>
/// <typeparam name="T">The type of the values.</typeparam>
/// <param name="signature">Equal for codecs that write the same bytes. Empty if the bytes are those of the type's own codec.</param>
/// <param name="hasOrder">Whether <see cref="CompareParts"/>, and then the bytes, sort as the values do.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class GeneratedValueCodec<T>(string signature, bool hasOrder) : ValueCodec<T>
{
    private const BindingFlags OwnFields = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // FieldAttributes.NotSerialized, by a name that is not obsolete.
    private const FieldAttributes NotSerialized = (FieldAttributes)0x80;

    internal string Signature => signature;

    /// <summary>Why this codec would lose data; <see langword="null"/> if it loses none.</summary>
    internal string? Fault { get; private set; }

    internal override bool HasOrder => hasOrder;

    internal override bool ComparesBytes => true;

    /// <summary>Offers this codec as the fallback of <typeparamref name="T"/>. Never throws.</summary>
    public void Register() => CodecChoice<T>.Offer(this);

    /// <inheritdoc/>
    public sealed override int GetMaxSize(T value)
    {
        using var scratch = ScratchBuffer.Rent();
        var writer = scratch.CreateWriter();
        Write(ref writer, value);

        // A negative BigInteger needs one more byte while it is written.
        return writer.Length + 1;
    }

    /// <inheritdoc/>
    public sealed override int Compare(T? x, T? y)
    {
        if (x is null || y is null) return (x is not null).CompareTo(y is not null);
        if (!typeof(T).IsValueType && ReferenceEquals(x, y)) return 0;

        using var scratch = ScratchBuffer.Rent();
        var writer = scratch.CreateWriter();
        Write(ref writer, x);
        var middle = writer.Length;
        Write(ref writer, y);
        var both = writer.Written;
        return both[..middle].SequenceCompareTo(both[middle..]);
    }

    internal override ulong Hash(T value)
    {
        using var scratch = ScratchBuffer.Rent();
        var writer = scratch.CreateWriter();
        Write(ref writer, value);
        return XxHash3.HashToUInt64(writer.Written);
    }

    internal override int CompareValues(T x, T y) => CompareParts(x, y) is not 0 and var order ? order : Compare(x, y);

    /// <summary>Compares values whose bytes sort in another order. If it returns zero, the bytes decide.</summary>
    protected virtual int CompareParts(T x, T y) => 0;

    /// <summary>Compares one member of two values, the same in every culture.</summary>
    protected static int ComparePart<TPart>(TPart x, TPart y) =>
        typeof(TPart) == typeof(string) ? string.CompareOrdinal(x as string, y as string) : Comparer<TPart>.Default.Compare(x, y);

    /// <summary>Refuses a <c>null</c> in the place of a value. CRDTs give it a meaning of their own, such as a removal.</summary>
    /// <exception cref="WireFormatException">The next item is <c>null</c>.</exception>
    protected static void RefuseNull(ref CborReader reader)
    {
        var start = reader.Position;
        if (reader.TryReadNull()) Refuse.NotAllowed(start, "A value of a CRDT is never null");
    }

    /// <summary>Disables this codec if a type of another project has more fields than the codec writes.</summary>
    /// <param name="type">The type.</param>
    /// <param name="written">How many of its members the codec writes.</param>
    protected void CheckFields([DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.AllFields)] Type type, int written)
    {
        ArgumentNullException.ThrowIfNull(type);
        var fields = 0;
        for (var part = type; part is not null; part = part.BaseType)
            fields += part.GetFields(OwnFields).Count(static field => (field.Attributes & NotSerialized) == 0);
        if (fields > written) Fault = $"{type} has data that is not public, which the generated codec would lose";
    }
}
