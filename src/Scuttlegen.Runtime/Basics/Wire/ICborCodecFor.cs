namespace Scuttlegen.Wire;

/// <summary>
/// Writes and reads values of a type that you cannot change. Each value is written as one deterministic CBOR value (RFC 8949 §4.2.1).
/// Declare the codec with <see cref="GossipCodecAttribute{T, TCodec}"/>.
/// </summary>
/// <remarks>
/// An implementation must follow the rules of <see cref="ICborCodec{TSelf}"/>, including the one for nested arrays and maps. Equal values
/// have equal bytes, and different values have different bytes. <see cref="Read"/> returns a value that cannot be distinguished from the
/// one that was passed to <see cref="Write"/>. Do not write any value as the single item <c>null</c>, because that item stands for a
/// <c>T?</c> without a value.
/// </remarks>
/// <typeparam name="T">The type of the values.</typeparam>
public interface ICborCodecFor<T>
{
    /// <summary>Returns an upper bound for the number of bytes that <see cref="Write"/> writes for <paramref name="value"/>.</summary>
    static abstract int GetMaxSize(T value);

    /// <summary>Writes the value's canonical bytes: exactly one CBOR value.</summary>
    /// <exception cref="WireFormatException">
    /// The value has no canonical form, for example because it holds a string with a lone surrogate.
    /// </exception>
    static abstract void Write(ref CborWriter writer, T value);

    /// <summary>Reads exactly one value from its canonical bytes. Other values may follow it in the input.</summary>
    /// <exception cref="WireFormatException">The bytes are not the canonical form of any value of this type.</exception>
    static abstract T Read(ref CborReader reader);
}
