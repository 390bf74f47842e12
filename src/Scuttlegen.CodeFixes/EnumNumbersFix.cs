using System.Collections.Immutable;
using System.Composition;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives the values of an enum the numbers with which they were shipped, and new values numbers that are still free.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(EnumNumbersFix))]
[Shared]
public sealed class EnumNumbersFix() : FixProvider(IncompatibleLayout)
{
    private const string IncompatibleLayout = "SCUT3011";

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var (solution, properties) = (request.Solution, request.Diagnostic.Properties);
        if (!properties.TryGetValue("Enum", out var name) || name is null) return [];
        var compilation = await request.Project.GetCompilationAsync(cancellation).ConfigureAwait(false);

        // The enum may be declared in another project of the solution. One of a package cannot be changed.
        if (compilation?.GetTypeByMetadataName(name) is not { DeclaringSyntaxReferences: [var reference] } type
            || solution.GetDocument(reference.SyntaxTree) is not { } document
            || await reference.GetSyntaxAsync(cancellation).ConfigureAwait(false) is not EnumDeclarationSyntax declaration
            || NumbersFor(type, Parse(properties["Numbers"]!)) is not { } numbers) return [];
        var root = await reference.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        return [Proposal.Of($"Give the values of '{type.Name}' their shipped numbers", nameof(EnumNumbersFix), FixKind.Safe, Apply)];

        Solution Apply() =>
            solution.WithDocumentSyntaxRoot(document.Id, root.ReplaceNodes(declaration.Members, (member, _) => Pin(member, type, numbers)));
    }

    private static Dictionary<string, decimal> Parse(string values)
    {
        var numbers = new Dictionary<string, decimal>(StringComparer.Ordinal);
        foreach (var value in values.Split(',').Select(static value => value.Trim().Split('=')))
            numbers[value[0]] = decimal.Parse(value[1], CultureInfo.InvariantCulture);
        return numbers;
    }

    /// <summary>The number of each value; <see langword="null"/> if the underlying type has no room for the new ones.</summary>
    private static Dictionary<string, decimal>? NumbersFor(INamedTypeSymbol type, Dictionary<string, decimal> shipped)
    {
        var isFlags = type.GetAttributes().Any(static attribute => attribute.AttributeClass?.ToDisplayString() == "System.FlagsAttribute");
        var added = type.GetMembers().OfType<IFieldSymbol>()
            .Where(field => field.HasConstantValue && !shipped.ContainsKey(field.Name) && !IsCombination(field)).ToList();
        var numbers = new Dictionary<string, decimal>(shipped, StringComparer.Ordinal);
        foreach (var field in added.Where(field => !shipped.ContainsValue(NumberOf(field)))) numbers[field.Name] = NumberOf(field);
        foreach (var field in added.Where(field => !numbers.ContainsKey(field.Name)))
        {
            var greatest = numbers.Values.Max();
            var free = isFlags ? 1 : greatest + 1;
            while (free <= greatest) free *= 2;
            numbers[field.Name] = free;
        }

        return numbers.Values.Max() <= GreatestOf(type.EnumUnderlyingType!.SpecialType) ? numbers : null;
    }

    // A new combination of flags follows the numbers of its parts.
    private static bool IsCombination(IFieldSymbol field) => field.DeclaringSyntaxReferences.Any(static reference =>
        reference.GetSyntax() is EnumMemberDeclarationSyntax { EqualsValue.Value.RawKind: (int)SyntaxKind.BitwiseOrExpression });

    private static decimal NumberOf(IFieldSymbol field) => Convert.ToDecimal(field.ConstantValue, CultureInfo.InvariantCulture);

    private static decimal GreatestOf(SpecialType type) => type switch
    {
        SpecialType.System_SByte => sbyte.MaxValue,
        SpecialType.System_Byte => byte.MaxValue,
        SpecialType.System_Int16 => short.MaxValue,
        SpecialType.System_UInt16 => ushort.MaxValue,
        SpecialType.System_Int32 => int.MaxValue,
        SpecialType.System_UInt32 => uint.MaxValue,
        SpecialType.System_Int64 => long.MaxValue,
        _ => ulong.MaxValue,
    };

    private static EnumMemberDeclarationSyntax Pin(
        EnumMemberDeclarationSyntax member, INamedTypeSymbol type, Dictionary<string, decimal> numbers)
    {
        var name = member.Identifier.ValueText;
        if (!numbers.TryGetValue(name, out var number)) return member;

        // An expression that has the right number stays, unless it names another value, whose number may change.
        var isRight = member.EqualsValue is { } written && !written.DescendantNodes().OfType<IdentifierNameSyntax>().Any()
            && type.GetMembers(name).OfType<IFieldSymbol>().Any(field => field.HasConstantValue && NumberOf(field) == number);
        if (isRight) return member;

        var value = SyntaxFactory.EqualsValueClause(
            SyntaxFactory.Token([SyntaxFactory.Space], SyntaxKind.EqualsToken, [SyntaxFactory.Space]),
            SyntaxFactory.ParseExpression(number.ToString(CultureInfo.InvariantCulture)));
        return member.WithIdentifier(member.Identifier.WithTrailingTrivia()).WithEqualsValue(value)
            .WithTrailingTrivia(member.GetTrailingTrivia());
    }
}
