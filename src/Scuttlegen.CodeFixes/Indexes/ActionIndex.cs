using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>An index that is a parameter of an action's record, and that only one reducer reads.</summary>
internal sealed record ActionIndex(ParameterSyntax Declaration, MethodDeclarationSyntax Reducer, IReadOnlyList<ExpressionSyntax> Uses)
{
    public string State => Reducer.ParameterList.Parameters[0].Identifier.Text;

    public string Action => Reducer.ParameterList.Parameters[1].Identifier.Text;

    /// <summary>The member's new name: <c>NoteIndex</c> becomes <c>NoteId</c>.</summary>
    public string IdName => Stem + "Id";

    /// <summary>The name of the local that replaces the member in the reducer, such as <c>noteIndex</c>.</summary>
    public string LocalName => Stem.Length == 0 ? "index" : $"{char.ToLowerInvariant(Stem[0])}{Stem.Substring(1)}Index";

    private string Stem => Regex.Replace(Declaration.Identifier.ValueText, "([Ii]ndex|[Pp]osition)$", "");

    /// <summary>The index that a value reads; <see langword="null"/> if an id cannot replace it.</summary>
    public static ActionIndex? Of(IOperation value, CancellationToken cancellation)
    {
        if (value is not IPropertyReferenceOperation { Instance: IParameterReferenceOperation action, Property: var member })
            return null;
        if (!Attributes.Has(action.Parameter.ContainingSymbol, Attributes.Reducer))
            return null;
        if (member is not { ContainingType.IsSealed: true, DeclaringSyntaxReferences: [var declared] })
            return null;
        if (declared.GetSyntax(cancellation) is not ParameterSyntax { Default: null } declaration)
            return null;

        var compilation = value.SemanticModel!.Compilation;
        if (!compilation.ContainsSyntaxTree(declaration.SyntaxTree))
            return null;

        var uses = References.To(member, compilation, cancellation).Select(static found => found.Use).ToList();
        var index = new ActionIndex(declaration, value.Syntax.FirstAncestorOrSelf<MethodDeclarationSyntax>()!, uses);
        var isReplaceable = index.HasFreeNames(member.ContainingType) && uses.TrueForAll(index.IsReplaceable);
        return isReplaceable ? index : null;
    }

    private bool HasFreeNames(INamedTypeSymbol action) =>
        References.WithBases(action).All(type => type.GetMembers(IdName).IsEmpty)
        && Reducer.DescendantTokens().All(token => token.Text != LocalName);

    private bool IsReplaceable(ExpressionSyntax use)
    {
        var isOfThisAction = Reducer.Contains(use)
            && use is MemberAccessExpressionSyntax access
            && access.Expression.ToString() == Action;
        if (!isOfThisAction)
            return false;

        // A range check can stay. But no id can stand for a special index, such as -1 for "add an item".
        return use.Ancestors().First(static node => !IsOperator(node)) switch
        {
            ArgumentSyntax => true,
            IfStatementSyntax check => KeepsState(check.Statement),
            ConditionalExpressionSyntax check => KeepsState(check.WhenTrue) || KeepsState(check.WhenFalse),
            _ => false,
        };
    }

    private static bool IsOperator(SyntaxNode node) =>
        node is BinaryExpressionSyntax or ParenthesizedExpressionSyntax or CastExpressionSyntax;

    private bool KeepsState(SyntaxNode? branch) => branch switch
    {
        BlockSyntax { Statements: [var only] } => KeepsState(only),
        ReturnStatementSyntax exit => KeepsState(exit.Expression),
        IdentifierNameSyntax name => name.Identifier.Text == State,
        _ => false,
    };
}
