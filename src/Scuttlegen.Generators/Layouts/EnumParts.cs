using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Layouts;

/// <summary>Lists the values of the enums in one action's layout.</summary>
internal sealed class EnumParts
{
    // A larger enum is listed only once, so that it leaves room for other parts.
    private const int MaxRepeatedValues = 32;

    private readonly HashSet<ISymbol> _listed = new(SymbolEqualityComparer.Default);

    public IEnumerable<LayoutPart> Of(LayoutPart part, INamedTypeSymbol type)
    {
        var values = type.GetMembers().OfType<IFieldSymbol>().Where(static field => field.HasConstantValue).ToList();
        var isRepeated = !_listed.Add(type);
        if (isRepeated && values.Count > MaxRepeatedValues)
            return [];
        return values
            .Where(static value => !IsCombination(value))
            .GroupBy(NumberOf)
            .Select(names => part.Child(names.Key, names.First().Name, type: null));
    }

    private static decimal NumberOf(IFieldSymbol value) => Convert.ToDecimal(value.ConstantValue, null);

    // A combination of flags such as 'All' gets another number with each new flag, and stored numbers keep their meaning.
    private static bool IsCombination(IFieldSymbol value) =>
        HasFlags(value.ContainingType)
        && !IsNumberedByCompiler(value)
        && HasSeveralBits((ulong)Math.Abs(NumberOf(value)));

    private static bool HasFlags(INamedTypeSymbol type) =>
        type.GetAttributes().Any(static data => data.AttributeClass?.Name == nameof(FlagsAttribute));

    private static bool IsNumberedByCompiler(IFieldSymbol value) =>
        value.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is EnumMemberDeclarationSyntax { EqualsValue: null };

    private static bool HasSeveralBits(ulong number) => (number & unchecked(number - 1)) != 0;
}
