using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds the base types that have no wire form yet, and their cases.</summary>
internal static class Hierarchies
{
    private const string Derived = "System.Text.Json.Serialization.JsonDerivedTypeAttribute";
    private const string Union = "Scuttlegen.GossipUnionAttribute";

    /// <summary>The base types that a member, a type or the state of a store holds, however deep.</summary>
    public static List<INamedTypeSymbol> Below(ISymbol? start, Compilation compilation)
    {
        var found = new List<INamedTypeSymbol>();
        var seen = new HashSet<ITypeSymbol>(TypesWithDeclaredCodec(compilation), SymbolEqualityComparer.Default);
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
            if (Find(type, "Scuttlegen.GossipStoreAttribute").FirstOrDefault() is { } store) return TypesIn(store);

            // A concrete base type has a wire form already, which released actions may use. The fields include those of properties.
            if (!type.IsAbstract) return WithBases(type).SelectMany(static part => part.GetMembers()).Where(IsInstanceField);

            var cases = CasesOf(type);
            var isUnion = HasFixedCases(type, compilation) && cases.TrueForAll(static @case => @case.IsSealed);
            if (cases.Count > 0 && !isUnion) found.Add(type);
            return cases;
        }
    }

    private static IEnumerable<AttributeData> ListOf(INamedTypeSymbol type) => Find(type, Derived);

    public static AttributeData? MarkOf(INamedTypeSymbol type) => Find(type, Union).FirstOrDefault();

    /// <summary>Whether the generator knows the cases: <c>[GossipUnion]</c> lists them, or a closed type of the project has them.</summary>
    public static bool HasFixedCases(INamedTypeSymbol type, Compilation compilation) => Find(type, Union).SelectMany(TypesIn).Any()
        || (ClosedCases(type).Count > 0 && SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, compilation.Assembly));

    /// <summary>The concrete cases in the listed order. An abstract one stands for those that it lists itself.</summary>
    public static List<INamedTypeSymbol> CasesOf(INamedTypeSymbol union)
    {
        if (Find(union, Union).SelectMany(TypesIn).ToList() is { Count: > 0 } listed) return listed;

        // A closed type is a union in its own project, and must keep the indices that it has there.
        var cases = ClosedCases(union);
        var seen = new HashSet<INamedTypeSymbol>(cases, SymbolEqualityComparer.Default);
        Collect(union);
        return cases.Count > 0 ? cases : [.. DerivedFrom(union)];

        void Collect(INamedTypeSymbol parent)
        {
            foreach (var type in ListOf(parent).SelectMany(TypesIn).Where(seen.Add))
            {
                if (type.IsAbstract) Collect(type);
                else cases.Add(type);
            }
        }
    }

    private static IEnumerable<INamedTypeSymbol> DerivedFrom(INamedTypeSymbol union) => StateTypes
        .TypesIn(union.ContainingAssembly.GlobalNamespace)
        .Where(type => !type.IsAbstract && WithBases(type).Concat(type.AllInterfaces).Contains(union, SymbolEqualityComparer.Default))
        .OrderBy(static type => type.Locations[0].SourceTree?.FilePath, StringComparer.Ordinal)
        .ThenBy(static type => type.Locations[0].SourceSpan.Start);

    private static List<INamedTypeSymbol> ClosedCases(INamedTypeSymbol union)
    {
        var isClosed = union.InstanceConstructors.All(constructor => constructor.DeclaredAccessibility == Accessibility.Private
            || (constructor.Parameters is [var copied] && SymbolEqualityComparer.Default.Equals(copied.Type, union)));
        return isClosed
            ? [.. Nested(union).Where(type => !type.IsAbstract && WithBases(type).Contains(union, SymbolEqualityComparer.Default))]
            : [];

        static IEnumerable<INamedTypeSymbol> Nested(INamedTypeSymbol outer) =>
            outer.GetMembers().OfType<INamedTypeSymbol>().SelectMany(static type => Nested(type).Prepend(type));
    }

    private static bool IsInstanceField(ISymbol member) => member is IFieldSymbol { IsStatic: false };

    // The generator implements the interface for the types that have one of the runtime's attributes.
    private static bool HasOwnCodec(INamedTypeSymbol type) =>
        type.AllInterfaces.Any(static contract => contract.Name == "ICborCodec")
        && !type.GetAttributes().Any(static attribute => attribute.AttributeClass?.ContainingAssembly?.Name == "Scuttlegen.Runtime");

    private static IEnumerable<ITypeSymbol> TypesWithDeclaredCodec(Compilation compilation) =>
        from assembly in compilation.SourceModule.ReferencedAssemblySymbols.Prepend(compilation.Assembly)
        from attribute in assembly.GetAttributes()
        where attribute.AttributeClass is { Name: "GossipCodecAttribute", Arity: > 0 }
        select attribute.AttributeClass!.TypeArguments[0];

    private static IEnumerable<AttributeData> Find(INamedTypeSymbol type, string name) =>
        type.GetAttributes().Where(attribute => attribute.AttributeClass?.ToDisplayString() == name);

    private static IEnumerable<INamedTypeSymbol> TypesIn(AttributeData attribute) => attribute.ConstructorArguments
        .Where(static argument => !argument.IsNull)
        .SelectMany(static argument => argument.Kind == TypedConstantKind.Array ? argument.Values : [argument])
        .Select(static argument => argument.Value).OfType<INamedTypeSymbol>();

    private static IEnumerable<INamedTypeSymbol> WithBases(INamedTypeSymbol type) =>
        type.BaseType is { } parent ? WithBases(parent).Prepend(type) : [type];
}
