namespace Scuttlegen.Wire;

/// <summary>
/// Lets a type write and read itself as one deterministic CBOR value (RFC 8949 §4.2.1), so that actions can have members of this type.
/// Implement the interface for an immutable type for which the generator cannot write a codec.
/// </summary>
/// <remarks>
/// <para>
/// An implementation must follow three rules. Equal values have equal bytes. <see cref="Read"/> returns a value that cannot be
/// distinguished from the one that was passed to <see cref="Write"/>. No value is written as the single item <c>null</c>, because that item
/// stands for a <c>TSelf?</c> without a value.
/// </para>
/// <para>
/// If the value is an array or map whose items may be arrays, maps or tagged values, <see cref="Read"/> must call
/// <see cref="CborReader.Enter"/> before the items and <see cref="CborReader.Leave"/> after them. Otherwise deeply nested input from a
/// hostile peer could exhaust the stack. The calls also make all peers apply the same limit of nesting. A peer of an older version that
/// does not know the member skips its value, and counts every level in it. Without the calls, a peer that reads the value would count fewer
/// levels, and might accept bytes that the older peer refuses.
/// </para>
/// </remarks>
/// <typeparam name="TSelf">The type itself.</typeparam>
public interface ICborCodec<TSelf>
    where TSelf : ICborCodec<TSelf>
{
    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for <paramref name="value"/>.</summary>
    static abstract int GetMaxSize(TSelf value);

    /// <summary>Writes the value's canonical bytes: exactly one CBOR value.</summary>
    /// <exception cref="WireFormatException">
    /// The value has no canonical form, for example because it holds a string with a lone surrogate.
    /// </exception>
    static abstract void Write(ref CborWriter writer, TSelf value);

    /// <summary>Reads exactly one value from its canonical bytes. Other values may follow it in the input.</summary>
    /// <exception cref="WireFormatException">The bytes are not the canonical form of any value of this type.</exception>
    static abstract TSelf Read(ref CborReader reader);
}
