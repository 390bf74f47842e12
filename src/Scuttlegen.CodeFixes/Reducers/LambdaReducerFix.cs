using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Turns a lambda in a field or property that was marked <c>[Reducer]</c> into the method that the attribute needs.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(LambdaReducerFix))]
[Shared]
public sealed class LambdaReducerFix() : SinkFix(AttributeNotValidHere)
{
    private const string AttributeNotValidHere = "CS0592";

    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.Location;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink.FirstAncestorOrSelf<AttributeSyntax>() is not { } attribute
            || model.GetTypeInfo(attribute, cancellation).Type is not { Name: Attributes.Reducer, ContainingNamespace.Name: "Scuttlegen" }
            || attribute.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not { } member
            || ValueOf(member) is not var (name, type, lambda)
            || type is not GenericNameSyntax { TypeArgumentList.Arguments: [var state, var action, var result] }
            || !IsOneType(state, result, model, cancellation)
            || NamesOf(lambda) is not var (first, second))
        {
            yield break;
        }

        var method = $"{result} {name}({state} {first}, {action} {second})";
        var edit = NodeEdit.Of(member, old => ToMethod(old, method, lambda));
        yield return new Offer($"Make '{name}' a method", "Scuttlegen.LambdaToMethod", FixKind.Safe, [edit]) { MustCompile = [name] };
    }

    private static bool IsOneType(TypeSyntax left, TypeSyntax right, SemanticModel model, CancellationToken cancellation) =>
        SymbolEqualityComparer.Default.Equals(model.GetTypeInfo(left, cancellation).Type, model.GetTypeInfo(right, cancellation).Type);

    private static (string Name, TypeSyntax Type, LambdaExpressionSyntax Lambda)? ValueOf(MemberDeclarationSyntax member) => member switch
    {
        FieldDeclarationSyntax { Declaration: { Variables: [{ Initializer.Value: LambdaExpressionSyntax lambda } variable], Type: var type } } =>
            (variable.Identifier.Text, type, lambda),
        PropertyDeclarationSyntax { Initializer.Value: LambdaExpressionSyntax lambda } property =>
            (property.Identifier.Text, property.Type, lambda),
        PropertyDeclarationSyntax { ExpressionBody.Expression: LambdaExpressionSyntax lambda } property =>
            (property.Identifier.Text, property.Type, lambda),
        _ => null,
    };

    private static (string First, string Second)? NamesOf(LambdaExpressionSyntax lambda) =>
        lambda is ParenthesizedLambdaExpressionSyntax { ParameterList.Parameters: [var first, var second] }
            ? (first.Identifier.Text, second.Identifier.Text)
            : null;

    private static MethodDeclarationSyntax ToMethod(MemberDeclarationSyntax old, string method, LambdaExpressionSyntax lambda)
    {
        var modifiers = old.Modifiers.Where(static modifier => modifier.Kind() is not (SyntaxKind.ReadOnlyKeyword or SyntaxKind.StaticKeyword));
        var head = string.Concat(modifiers.Select(static modifier => modifier.Text + " ")) + "static " + method;
        var made = lambda.ExpressionBody is { } expression
            ? $"{head} => {expression};"
            : $"{head}{Layout.NewLineOf(old)}{Layout.IndentationOf(old)}{lambda.Block}";
        var declared = (MethodDeclarationSyntax)SyntaxFactory.ParseMemberDeclaration(made)!;

        // Attributes keep their lines; the declaration begins where the old one began.
        var begin = old.AttributeLists.Last().GetLastToken().GetNextToken().LeadingTrivia;
        return declared.WithLeadingTrivia(begin).WithAttributeLists(old.AttributeLists).WithTrailingTrivia(old.GetTrailingTrivia());
    }
}
