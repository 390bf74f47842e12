using System.Reflection;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>Classifies the types that the code of a library uses.</summary>
internal sealed class IlTypeFacts(Linker linker)
{
    private readonly Dictionary<LibraryType, bool> _immutable = [];

    /// <summary>Whether the tables and the signature stand for the code of the type.</summary>
    public static bool IsPlatform(IlType type) =>
        type.Assembly.Length == 0
        || type.Name.StartsWith("System.", StringComparison.Ordinal)
        || type.Name.StartsWith("<PrivateImpl", StringComparison.Ordinal)
        || type.Assembly.StartsWith("Scuttlegen.", StringComparison.Ordinal);

    /// <summary>Whether a value of the type is followed as if it were its contents.</summary>
    public static bool IsPair(IlType type) => type.Name is "System.Collections.Generic.KeyValuePair`2" or PlatformCalls.Nullable;

    public LibraryType? DeclarationOf(IlType type) => IsPlatform(type) ? null : linker.Find(type);

    /// <summary>Whether a value of the type leads to nothing that can change.</summary>
    public bool IsScalar(IlType type)
    {
        if (type.IsPrimitiveOrString)
            return true;
        if (type is { Name: PlatformCalls.Nullable, Arguments: [var inner] })
            return IsScalar(inner);
        if (!type.Arguments.IsEmpty)
            return false;
        if (DeclarationOf(type) is { Base.Name: not "System.Enum" } declared)
            return IsImmutable(declared);
        return type.IsValueType;
    }

    public bool InvokesDelegate(IlMember callee)
    {
        if (callee is not { Name: "Invoke", Signature.HasThis: true })
            return false;
        if (IsPlatform(callee.Owner))
            return !callee.Owner.Name.StartsWith("System.Reflection", StringComparison.Ordinal);
        return DeclarationOf(callee.Owner) is { IsDelegate: true };
    }

    private bool IsImmutable(LibraryType type)
    {
        if (_immutable.TryGetValue(type, out var known))
            return known;

        // A type that holds itself is followed like any other.
        _immutable[type] = false;
        var inheritsNothing = type.IsStruct || type.Base.Name == "System.Object";
        var isImmutable = HasNoSubclass(type)
            && inheritsNothing
            && HasOnlyReadOnlyFields(type)
            && type.FieldTypes.All(IsScalar);
        _immutable[type] = isImmutable;
        return isImmutable;
    }

    /// <summary>Records are seldom sealed, so a record is taken as final if its own library does not derive from it.</summary>
    private static bool HasNoSubclass(LibraryType type)
    {
        if (type.IsSealed)
            return true;
        var isConcreteRecord = type.Methods.Contains("<Clone>$") && !type.IsAbstract;
        return isConcreteRecord && !type.Library.DerivedFrom(type.Name.Name).Any();
    }

    private static bool HasOnlyReadOnlyFields(LibraryType type) => type.Fields
        .SelectMany(static named => named)
        .All(static one => (one & (FieldAttributes.InitOnly | FieldAttributes.Static)) != 0);
}
