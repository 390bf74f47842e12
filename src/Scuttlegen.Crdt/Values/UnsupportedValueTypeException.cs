namespace Scuttlegen.Crdt;

/// <summary>A CRDT was asked to hold values of a type that has no canonical bytes.</summary>
public sealed class UnsupportedValueTypeException : NotSupportedException
{
    internal UnsupportedValueTypeException(Type valueType, string? reason)
        : base(
            $"This CRDT cannot hold values of type {valueType}: {reason ?? "the build has generated no codec for it"}. "
            + "See the build's warning SCUT3031. If there is none, name the type in a CRDT in your own code, "
            + $"such as typeof(GSet<{valueType.Name}>), or pass a codec to ValueCodec.Provide.")
        => ValueType = valueType;

    /// <summary>The type that has no codec.</summary>
    public Type ValueType { get; }
}
