using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>The record of a cut and its signature, both as the bytes that the cutter made.</summary>
internal sealed class SignedCut
{
    /// <exception cref="WireFormatException">The bytes are not a record.</exception>
    public SignedCut(ReadOnlyMemory<byte> bytes, ReadOnlyMemory<byte> signature)
    {
        (Bytes, Signature, Record, Hash) = (bytes, signature, CutRecord.Read(bytes.Span), CutRecord.HashOf(bytes.Span));
    }

    public CutRecord Record { get; }

    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>The signature; empty in a store that takes unsigned updates.</summary>
    public ReadOnlyMemory<byte> Signature { get; }

    /// <summary>The hash of the record.</summary>
    public ChainHash Hash { get; }
}
