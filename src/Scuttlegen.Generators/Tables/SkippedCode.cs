using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Tables;

/// <summary>Reports code of a row that checks an editable member, or derives another from it. A patch does not run that code.</summary>
internal static class SkippedCode
{
    private const string Reason =
        "a patch copies the row with 'with', which does not run it (a derived value needs a computed property or a reducer)";

    public static void Report(INamedTypeSymbol row, RowShape shape, Problems problems)
    {
        var editable = shape.Members.Where((member, position) => member.Parameter is not null && shape.IsEditable(position)).ToList();
        var constructor = editable.FirstOrDefault()?.Parameter!.ContainingSymbol;
        foreach (var symbol in row.WithBases().SelectMany(static type => type.GetMembers()).Where(static part => !part.IsStatic))
        {
            foreach (var code in symbol.DeclaringSyntaxReferences.Select(static reference => reference.GetSyntax()))
            {
                var (what, name) = code switch
                {
                    ConstructorDeclarationSyntax when SymbolEqualityComparer.Default.Equals(symbol, constructor)
                        && Calls(code) && editable.Exists(member => Reads(code, member)) => ("the constructor", row.Name),
                    PropertyDeclarationSyntax { Initializer: { } value } when editable.Exists(member =>
                        Reads(value, member) && (member.Symbol.Name != symbol.Name || Calls(value))) => ("the initializer", symbol.Name),
                    _ => (null, ""),
                };
                if (what is not null)
                    problems.Add(Descriptors.UncheckedValidation, row.Locations[0], what, name, Reason, ValidationRules.WriteGuard);
            }
        }
    }

    private static bool Calls(SyntaxNode code) =>
        code.DescendantNodes().Any(static node => node is InvocationExpressionSyntax or ThrowExpressionSyntax or ThrowStatementSyntax);

    // In 'Size.Small', the first name may be that of the type.
    private static bool Reads(SyntaxNode code, ShapeMember member) => code.DescendantNodes().OfType<IdentifierNameSyntax>().Any(name =>
        name.Identifier.ValueText == member.Parameter!.Name
        && (name.Parent is not MemberAccessExpressionSyntax access || (access.Name != name && member.Type.Name != member.Parameter.Name)));
}
