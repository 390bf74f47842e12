using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Rewrites the uses of a dictionary that becomes a table. It leaves a use alone if the meaning might change, such as a row that is stored
/// under a key which may not be its own. The compiler then points at that use.
/// </summary>
/// <param name="member">The dictionary.</param>
/// <param name="key">The name of the row's key.</param>
internal sealed class TableUses(IParameterSymbol member, string key)
{
    public IEnumerable<NodeEdit> Edits(Compilation compilation, CancellationToken cancellation)
    {
        var empty =
            from found in References.CreationsOf(member.ContainingType, compilation, cancellation)
            from argument in (found.Model.GetOperation(found.Creation, cancellation) as IObjectCreationOperation)?.Arguments ?? []
            where SymbolEqualityComparer.Default.Equals(argument.Parameter, member)
            where argument.Value is IFieldReferenceOperation { Field.Name: "Empty" } or IInvocationOperation { TargetMethod.Name: "Create" }
            select Replace(argument.Value.Syntax, static _ => "[]");
        var property = member.ContainingType.GetMembers(member.Name)[0];
        return References.To(property, compilation, cancellation).SelectMany(found => EditsAround(found.Use)).Concat(empty);
    }

    private IEnumerable<NodeEdit> EditsAround(SyntaxNode use)
    {
        while (use.Parent is MemberAccessExpressionSyntax { Name.Identifier.Text: var name } access)
        {
            if (name == "Values") yield return Replace(access, static old => old.Expression.ToString());
            if (access.Parent is not InvocationExpressionSyntax call) break;
            if (EditOf(name, call) is { } edit) yield return edit;
            if (name is not ("Add" or "SetItem" or "Remove" or "RemoveRange")) break;
            use = call;
        }
    }

    private NodeEdit? EditOf(string name, InvocationExpressionSyntax call) => (name, call.ArgumentList.Arguments.Count) switch
    {
        ("Add", 2) when HasOwnKey(call) => Replace(call, static old => $"{Table(old)}.Add({Argument(old, 1)})"),
        ("SetItem", 2) when HasOwnKey(call) => Replace(call, static old => $"{Table(old)}.Set({Argument(old, 1)})"),
        ("GetValueOrDefault", 1) => Replace(call, static old => $"{Table(old)}.Find({Argument(old, 0)})"),
        ("Clear", 0) => Replace(call, static _ => "[]"),
        ("TryGetValue", 2) when Argument(call, 1) is DeclarationExpressionSyntax { Designation: var row } => Replace(call, old =>
        {
            var test = $"{Table(old)}.Find({Argument(old, 0)}) is {{ }} {row}";
            return call.Parent is PrefixUnaryExpressionSyntax ? $"({test})" : test;
        }),
        _ => null,
    };

    private bool HasOwnKey(InvocationExpressionSyntax call) => HasKey(Argument(call, 1), Argument(call, 0).ToString());

    private bool HasKey(ExpressionSyntax row, string given) => given == $"{row}.{key}" || row switch
    {
        BaseObjectCreationExpressionSyntax { Initializer: null } made => made.ArgumentList?.Arguments.FirstOrDefault()?.ToString() == given,
        WithExpressionSyntax copy => HasKey(copy.Expression, given)
            && copy.Initializer.Expressions.OfType<AssignmentExpressionSyntax>().All(set => set.Left.ToString() != key),
        ElementAccessExpressionSyntax stored => stored.ToString().EndsWith($"{member.Name}[{given}]", StringComparison.Ordinal),
        IdentifierNameSyntax => row.FirstAncestorOrSelf<MemberDeclarationSyntax>()!.ToString()
            .Contains($"{member.Name}.TryGetValue({given}, out var {row})"),
        _ => false,
    };

    private static ExpressionSyntax Table(InvocationExpressionSyntax call) => ((MemberAccessExpressionSyntax)call.Expression).Expression;

    private static ExpressionSyntax Argument(InvocationExpressionSyntax call, int index) => call.ArgumentList.Arguments[index].Expression;

    private static NodeEdit Replace<T>(T node, Func<T, string> code)
        where T : SyntaxNode => NodeEdit.Of(node, old => SyntaxFactory.ParseExpression(code(old)).WithTriviaFrom(old));
}
