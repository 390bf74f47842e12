using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds the base types that have no wire form yet, and their cases.</summary>
internal static class Hierarchies
{
    /// <summary>The base types that a member, a type or the state of a store holds, however deep.</summary>
    public static List<INamedTypeSymbol> Below(ISymbol? start, Compilation compilation)
    {
        var found = new List<INamedTypeSymbol>();
        var seen = new HashSet<ITypeSymbol>(Attributes.TypesWithDeclaredCodec(compilation), SymbolEqualityComparer.Default);
        Visit(start);
        return found;

        void Visit(ISymbol? symbol)
        {
            IEnumerable<ISymbol> parts = symbol switch
            {
                IParameterSymbol parameter => [parameter.Type],
                IFieldSymbol field => [field.Type],
                IPropertySymbol property => [property.Type],
                IArrayTypeSymbol array => [array.ElementType],
                INamedTypeSymbol type => type.TypeArguments.Concat(Enter(type.OriginalDefinition)),
                _ => [],
            };
            foreach (var part in parts) Visit(part);
        }

        IEnumerable<ISymbol> Enter(INamedTypeSymbol type)
        {
            if (!seen.Add(type) || type.DeclaringSyntaxReferences.IsEmpty || HasOwnCodec(type)) return [];
            if (Attributes.Find(type, Attributes.Store) is { } store) return store.Types().OfType<INamedTypeSymbol>();

            // A concrete base type has a wire form already, which released actions may use. The fields include those of properties.
            if (!type.IsAbstract) return type.WithBases().SelectMany(static part => part.GetMembers()).Where(IsInstanceField);

            var cases = CasesOf(type);
            var isUnion = HasFixedCases(type, compilation) && cases.TrueForAll(static @case => @case.IsSealed);
            if (cases.Count > 0 && !isUnion) found.Add(type);
            return cases;
        }
    }

    public static AttributeData? MarkOf(INamedTypeSymbol type) => Attributes.Find(type, Attributes.Union);

    /// <summary>Whether the generator knows the cases: <c>[GossipUnion]</c> lists them, or a closed type of the project has them.</summary>
    public static bool HasFixedCases(INamedTypeSymbol type, Compilation compilation) => Unions.ListedCases(type).Any()
        || (ClosedCases(type).Count > 0 && SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, compilation.Assembly));

    /// <summary>The concrete cases in the listed order. An abstract one stands for those that it lists itself.</summary>
    public static List<INamedTypeSymbol> CasesOf(INamedTypeSymbol union)
    {
        if (Unions.ListedCases(union).ToList() is { Count: > 0 } listed) return listed;

        // A closed type is a union in its own project, and must keep the indices that it has there.
        var cases = ClosedCases(union);
        var seen = new HashSet<INamedTypeSymbol>(cases, SymbolEqualityComparer.Default);
        Collect(union);
        return cases.Count > 0 ? cases : [.. DerivedFrom(union)];

        void Collect(INamedTypeSymbol parent)
        {
            foreach (var type in JsonCasesOf(parent).Where(seen.Add))
            {
                if (type.IsAbstract) Collect(type);
                else cases.Add(type);
            }
        }
    }

    private static IEnumerable<INamedTypeSymbol> DerivedFrom(INamedTypeSymbol union) => StateTypes
        .TypesIn(union.ContainingAssembly.GlobalNamespace)
        .Where(type => !type.IsAbstract && type.WithBases().Concat(type.AllInterfaces).Contains(union, SymbolEqualityComparer.Default))
        .OrderBy(static type => type.Locations[0].SourceTree?.FilePath, StringComparer.Ordinal)
        .ThenBy(static type => type.Locations[0].SourceSpan.Start);

    private static List<INamedTypeSymbol> ClosedCases(INamedTypeSymbol union) =>
        Unions.IsClosed(union) ? Unions.NestedCases(union).FindAll(static type => !type.IsAbstract) : [];

    private static bool IsInstanceField(ISymbol member) => member is IFieldSymbol { IsStatic: false };

    // The generator implements the interface for the types that have one of the runtime's attributes.
    private static bool HasOwnCodec(INamedTypeSymbol type) =>
        type.AllInterfaces.Any(static contract => contract.Name == "ICborCodec")
        && !type.GetAttributes().Any(static attribute => attribute.AttributeClass?.ContainingAssembly?.Name == "Scuttlegen.Runtime");

    private static IEnumerable<INamedTypeSymbol> JsonCasesOf(INamedTypeSymbol type) => type.GetAttributes()
        .Where(static data => data.AttributeClass.Is("System.Text.Json.Serialization", "JsonDerivedTypeAttribute"))
        .SelectMany(static data => data.Types())
        .OfType<INamedTypeSymbol>();
}
