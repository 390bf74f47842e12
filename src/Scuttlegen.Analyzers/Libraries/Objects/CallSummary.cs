using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>The effects of a library's method on the objects that it is given. The receiver is the first input.</summary>
/// <param name="Result">The objects that it returns.</param>
/// <param name="Changes">The caller's objects that it changes.</param>
/// <param name="Stores">The values that it leaves in the caller's objects, and in the new objects that the caller can reach.</param>
/// <param name="Callbacks">The caller's delegates that it runs.</param>
internal sealed record CallSummary(
    ObjectSet Result, ObjectChange[] Changes, (IlObject Address, ObjectSet Value)[] Stores,
    (IlObject Code, ObjectSet[] Arguments)[] Callbacks);

/// <summary>A change of one of the caller's objects.</summary>
/// <param name="Target">The object.</param>
/// <param name="Type">A type that the object must have. For <see cref="ChangeKind.IfOverridden"/>, that of the virtual method.</param>
/// <param name="Name">The field or method that changes it.</param>
/// <param name="Kind">How certain it is.</param>
internal sealed record ObjectChange(IlObject Target, IlType Type, string Name, ChangeKind Kind);

internal enum ChangeKind
{
    Seen,

    /// <summary>The object is given to code that cannot be read.</summary>
    Unknown,

    /// <summary>The object is given to a virtual method, which the caller's project may override.</summary>
    IfOverridden,
}
