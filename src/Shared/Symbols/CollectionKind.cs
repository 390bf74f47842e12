namespace Scuttlegen.Symbols;

/// <summary>How the code fixes for mutations address the elements of a collection.</summary>
internal enum CollectionShape
{
    None,
    List,
    Map,
    Set,
    Queue,
    Stack,
}

/// <summary>One row of <see cref="KnownCollections"/>. Other collections are given by their names, without type arguments.</summary>
/// <param name="Namespace">The namespace of the type.</param>
/// <param name="MetadataName">Its name and arity, as in <c>List`1</c>.</param>
/// <param name="Shape">How fixes address its elements.</param>
internal sealed record CollectionKind(string Namespace, string MetadataName, CollectionShape Shape = CollectionShape.None)
{
    /// <summary>The replacement that messages recommend. It is set only for collections that can be changed in place.</summary>
    public string? Advice { get; init; }

    /// <summary>The immutable collection that a code fix puts in its place.</summary>
    public string? Replacement { get; init; }

    /// <summary>The immutable collection that a code fix makes of a new one, if that is only read afterwards.</summary>
    public string? Frozen { get; init; }

    /// <summary>Whether it keeps its elements in the order of a comparer.</summary>
    public bool IsSorted { get; init; }

    /// <summary>If its order is not defined, the sorted collection of the same mutability.</summary>
    public string? Sorted { get; init; }

    /// <summary>If actions may hold it and states may not, the immutable collection whose bytes it has. Stored logs depend on it.</summary>
    public string? OnWire { get; init; }

    /// <summary>The class that a reader fills in place of <see cref="OnWire"/>, if any.</summary>
    public string? ReadAs { get; init; }

    /// <summary>Whether the type's constructor then takes the filled collection.</summary>
    public bool IsWrapper { get; init; }
}
