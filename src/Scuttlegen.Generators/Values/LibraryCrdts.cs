using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>The types of the CRDT library that hold values, and the values that it has codecs for.</summary>
internal static class LibraryCrdts
{
    /// <summary>The name of its assembly and of its namespace.</summary>
    public const string Library = "Scuttlegen.Crdt";

    public const string Codec = "ValueCodec";
    public const string Provide = "Provide";

    /// <summary>How many type arguments of each are values. The second one of an <c>ORMap</c> is a CRDT.</summary>
    private static readonly Dictionary<string, int> Holders = new(StringComparer.Ordinal)
    {
        ["GSet"] = 1,
        ["TwoPhaseSet"] = 1,
        ["ORSet"] = 1,
        ["RWSet"] = 1,
        ["LWWRegister"] = 1,
        ["MVRegister"] = 1,
        ["MaxRegister"] = 1,
        ["MinRegister"] = 1,
        ["LWWMap"] = 2,
        ["ORMap"] = 1,
        ["ORMultiMap"] = 2,
        ["PNCounterMap"] = 1,
        ["ReplicatedList"] = 1,
        ["ReplicatedTree"] = 1,
        [Codec] = 1,
    };

    private static readonly HashSet<string> BuiltInScalars = new(StringComparer.Ordinal)
    {
        "bool", "char", "int8", "uint8", "int16", "uint16", "int32", "uint32", "int64", "uint64", "float16", "float32", "float64",
        "decimal", "uuid", "datetimeoffset", "date", "time", "duration", "peer", "source",
    };

    public static IEnumerable<string> Names => Holders.Keys;

    /// <summary>The base of generated codecs; <see langword="null"/> if the project does not use a library that has it.</summary>
    public static INamedTypeSymbol? FindCodecBase(Compilation compilation) => compilation.SourceModule.ReferencedAssemblySymbols
        .FirstOrDefault(static assembly => assembly.Name == Library)
        ?.GetTypeByMetadataName(Library + ".CompilerServices.GeneratedValueCodec`1");

    /// <summary>The referenced assemblies that use the library.</summary>
    public static IEnumerable<IAssemblySymbol> UsersIn(Compilation compilation) => compilation.SourceModule.ReferencedAssemblySymbols
        .Where(static assembly => !Namespaces.IsPlatformAssembly(assembly.Name))
        .Where(static assembly => assembly.Modules.First().ReferencedAssemblies.Any(static reference => reference.Name == Library));

    public static bool Declares(ISymbol symbol) => symbol.ContainingAssembly?.Name == Library;

    /// <summary>The first type arguments of a CRDT, or of the CRDT around its delta, as far as they are values.</summary>
    public static IReadOnlyList<ITypeSymbol> ValuesOf(INamedTypeSymbol type)
    {
        var crdt = type.ContainingType ?? type;
        return Declares(crdt) && Holders.TryGetValue(crdt.Name, out var count) ? [.. crdt.TypeArguments.Take(count)] : [];
    }

    /// <summary>How many type arguments of a CRDT are elements or keys, which it identifies by their bytes.</summary>
    public static int CountKeys(string? crdt) => crdt switch
    {
        "GSet" or "TwoPhaseSet" or "ORSet" or "RWSet" or "LWWMap" or "ORMap" or "PNCounterMap" => 1,

        // Its values are the elements of a set.
        "ORMultiMap" => 2,
        _ => 0,
    };

    public static bool NeedsOrder(INamedTypeSymbol crdt) => crdt.Name is "MaxRegister" or "MinRegister";

    public static bool NeedsCodec(ITypeSymbol value) => !IsBuiltIn(value) && RuntimeTypes.IsKnown(value);

    private static bool IsBuiltIn(ITypeSymbol type) => type switch
    {
        { SpecialType: SpecialType.System_String } or { TypeKind: TypeKind.Enum } => true,
        IArrayTypeSymbol { Rank: 1, ElementType.SpecialType: SpecialType.System_Byte } => true,
        INamedTypeSymbol { TypeArguments: [{ SpecialType: SpecialType.System_Byte }] } =>
            type.OriginalDefinition.Is("System.Collections.Immutable", "ImmutableArray`1"),
        _ when ScalarTypes.Find(type) is { } scalar => BuiltInScalars.Contains(scalar.Layout),
        _ => type.Is(Library, "Dot") || type.Is(Library, "TreeNodeId"),
    };
}
