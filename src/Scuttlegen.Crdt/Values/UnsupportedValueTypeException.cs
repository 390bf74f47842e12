namespace Scuttlegen.Crdt;

/// <summary>A CRDT was asked to hold values of a type that has no canonical bytes.</summary>
public sealed class UnsupportedValueTypeException : NotSupportedException
{
    private const string NotGenerated = "the build has generated no codec for it. If it gave no warning, it did not see this use: "
        + "name the type in a CRDT in your own code, as in typeof(GSet<YourType>)";

    internal UnsupportedValueTypeException(Type valueType, string? reason)
        : base($"This CRDT cannot hold values of type {valueType}: {reason ?? NotGenerated}. The rule SCUT3031 has the ways out.")
        => ValueType = valueType;

    /// <summary>The type that has no codec.</summary>
    public Type ValueType { get; }
}
