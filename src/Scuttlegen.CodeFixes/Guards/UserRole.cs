using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.Guards;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Replaces a check of the application's own user id by a check of the role <c>user:ID</c>. A store does not know such ids, but only owners
/// can give roles. So the state keeps the ids that it has.
/// </summary>
internal static class UserRole
{
    public const string Title = "Ask whether the author has the role 'user:ID', which your server must give";
    public const string Key = "Scuttlegen.AskUserRole";

    private const string Reminder = "/* TODO: give each user this role */";

    /// <param name="author">The expression for the person who signed the update.</param>
    /// <param name="claimed">The id that the guard trusts.</param>
    /// <returns><see langword="null"/> if a role cannot say the same, as in a comparison that ignores letter case.</returns>
    public static NodeEdit? Ask(string author, IOperation claimed)
    {
        var source = claimed is ILocalReferenceOperation local ? Locals.OnlyValueOf(local) : claimed;
        var user = claimed.Parent is IArgumentOperation argument ? argument.Parent : claimed.Parent;
        if (source is not IMemberReferenceOperation { Member.ContainingType: var holder } || GuardRule.IsOfRuntime(holder, "Person")
            || !IsId(claimed.Type) || user is not { ChildOperations.Count: 2 }
            || Check.In(user).FirstOrDefault(check => check.Value == claimed)?.Other is not { Syntax: var other, Type: var type })
            return null;

        var hasRole = HasRole(other is ConditionalExpressionSyntax or BinaryExpressionSyntax ? $"({other})" : $"{other}");
        return user switch
        {
            IBinaryOperation { OperatorKind: BinaryOperatorKind.NotEquals } when IsId(type) => Replace("!" + hasRole),
            IBinaryOperation or IInvocationOperation { TargetMethod.Name: "Equals" } when IsId(type) => Replace(hasRole),
            IInvocationOperation { TargetMethod.Name: "Contains" } when IsId(FlowTypes.ElementTypeOf(type)) => AnyOf($"{other}"),
            IInvocationOperation { TargetMethod.Name: "ContainsKey" } => AnyOf($"{other}.Keys"),
            _ => null,
        };

        string HasRole(string id) => $"{author}.IsInRole(\"user:\" + {id} {Reminder})";

        NodeEdit AnyOf(string ids) => Replace($"{ids}.Any(id => {HasRole("id")})") with
        {
            Usings = user.SemanticModel!.LookupNamespacesAndTypes(other.SpanStart, name: nameof(Enumerable)).IsEmpty ? ["System.Linq"] : [],
        };

        NodeEdit Replace(string text) => new(user.Syntax, current => SyntaxFactory.ParseExpression(text).WithTriviaFrom(current));
    }

    private static bool IsId(ITypeSymbol? type) => type is { SpecialType: SpecialType.System_String } or { Name: nameof(Guid) };
}
