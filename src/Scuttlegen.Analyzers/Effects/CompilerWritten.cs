using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>The members of a record that the compiler writes run members that the user may have written.</summary>
internal static class CompilerWritten
{
    /// <summary>The members that a compiler-written one runs; none for a member of the user's.</summary>
    public static IEnumerable<IMethodSymbol> Behind(IMethodSymbol method)
    {
        if (method is not { IsImplicitlyDeclared: true, ContainingType: { IsRecord: true } record })
            return [];
        return method.Name switch
        {
            WellKnownMemberNames.EqualityOperatorName or WellKnownMemberNames.InequalityOperatorName or WellKnownMemberNames.ObjectEquals
                => Written(record, WellKnownMemberNames.ObjectEquals, record),
            WellKnownMemberNames.ObjectToString => Printing(record),
            WellKnownMemberNames.DeconstructMethodName => Getters(record, property => method.Parameters.Any(parameter => parameter.Name == property.Name)),
            _ => [],
        };
    }

    /// <summary>Text is made of every public property, getters with code included; a base record prints its own first.</summary>
    private static IEnumerable<IMethodSymbol> Printing(INamedTypeSymbol record)
    {
        foreach (var type in record.WithBases().TakeWhile(static part => part.IsRecord))
        {
            var written = Written(type, "PrintMembers", null).ToList();
            foreach (var method in written.Count > 0 ? written : Getters(type, property => property.DeclaredAccessibility == Accessibility.Public))
                yield return method;
        }
    }

    private static IEnumerable<IMethodSymbol> Getters(INamedTypeSymbol record, Func<IPropertySymbol, bool> condition) => record.GetMembers()
        .OfType<IPropertySymbol>()
        .Where(property => property is { IsStatic: false, IsIndexer: false, GetMethod: not null } && condition(property))
        .Select(static property => property.GetMethod!);

    private static IEnumerable<IMethodSymbol> Written(INamedTypeSymbol record, string name, ITypeSymbol? parameter) =>
        record.GetMembers(name)
        .OfType<IMethodSymbol>()
        .Where(method => method is { IsImplicitlyDeclared: false, Parameters: [var only] }
            && (parameter is null || SymbolEqualityComparer.Default.Equals(only.Type, parameter)));
}
