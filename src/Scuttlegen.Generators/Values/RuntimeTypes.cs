using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>
/// Types as the runtime tells them apart. <c>(string Name, int Age)</c> and <c>(string?, int)</c> are one type there, and share one codec.
/// So elements of tuples lose their names, and type arguments may be null wherever their parameters allow it.
/// </summary>
internal static class RuntimeTypes
{
    public static readonly ImmutableDictionary<ISymbol, ITypeSymbol> NoArguments =
        ImmutableDictionary.Create<ISymbol, ITypeSymbol>(SymbolEqualityComparer.Default);

    private static readonly SymbolDisplayFormat InMessages = SymbolDisplayFormat.CSharpShortErrorMessageFormat
        .RemoveMiscellaneousOptions(SymbolDisplayMiscellaneousOptions.IncludeNullableReferenceTypeModifier);

    public static ITypeSymbol Of(ITypeSymbol type, Compilation compilation) => Of(type, NoArguments, compilation);

    /// <param name="type">The type.</param>
    /// <param name="arguments">The types that take the places of type parameters.</param>
    /// <param name="compilation">The compilation.</param>
    public static ITypeSymbol Of(ITypeSymbol type, ImmutableDictionary<ISymbol, ITypeSymbol> arguments, Compilation compilation)
    {
        return Convert(type).WithNullableAnnotation(NullableAnnotation.NotAnnotated);

        ITypeSymbol Convert(ITypeSymbol part) => part switch
        {
            ITypeParameterSymbol => arguments.GetValueOrDefault(part, part),
            IArrayTypeSymbol array => CreateArray(Convert(array.ElementType), array.Rank),
            INamedTypeSymbol { IsGenericType: true, IsUnboundGenericType: false, TypeKind: not TypeKind.Error } named => Construct(named),
            _ => part,
        };

        ITypeSymbol CreateArray(ITypeSymbol element, int rank) => compilation.CreateArrayTypeSymbol(element, rank, Widest(element));

        INamedTypeSymbol Construct(INamedTypeSymbol named)
        {
            var definition = named.ContainingType is { IsGenericType: true } outer
                ? Construct(outer).GetTypeMembers(named.Name, named.Arity)[0]
                : named.OriginalDefinition;
            if (named.Arity == 0) return definition;
            var types = named.TypeArguments.Select(Convert).ToImmutableArray();
            return definition.Construct(types, [.. types.Zip(named.TypeParameters, Widest)]);
        }
    }

    /// <summary>The name by which all projects know a result of <see cref="Of(ITypeSymbol, Compilation)"/>.</summary>
    public static string KeyOf(ITypeSymbol type) => TypeNames.InContract(TypeNames.InSignature(type));

    public static string InMessage(ITypeSymbol type) => type.ToDisplayString(InMessages);

    /// <summary>Whether the type has no type parameter in it, and no name that the compiler cannot find.</summary>
    public static bool IsKnown(ITypeSymbol type) =>
        PartsOf(type).All(static part => part.TypeKind is not (TypeKind.TypeParameter or TypeKind.Error) || CrdtTypes.IsDelta(part));

    /// <summary>The type, and all types that its name is made of.</summary>
    public static IEnumerable<ITypeSymbol> PartsOf(ITypeSymbol? type) => type switch
    {
        null => [],
        IArrayTypeSymbol array => [type, .. PartsOf(array.ElementType)],
        INamedTypeSymbol named => [type, .. PartsOf(named.ContainingType), .. named.TypeArguments.SelectMany(PartsOf)],
        _ => [type],
    };

    private static NullableAnnotation Widest(ITypeSymbol argument, ITypeParameterSymbol? parameter = null) =>
        argument.IsReferenceType && parameter?.HasNotNullConstraint != true
            ? NullableAnnotation.Annotated
            : NullableAnnotation.NotAnnotated;
}
