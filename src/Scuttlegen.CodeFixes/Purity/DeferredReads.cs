using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A local function, a stored lambda or a lazy query reads its variables when it runs. A statement can then see a change without naming
/// the variable, so no change may be put off.
/// </summary>
internal static class DeferredReads
{
    public static bool AreIn(CopyScope scope) =>
        scope.Body.DescendantNodes().Any(node => RunsLater(node, scope) && MayCaptureState(node, scope));

    private static bool RunsLater(SyntaxNode node, CopyScope scope) => node switch
    {
        LocalFunctionStatementSyntax or AnonymousFunctionExpressionSyntax { Parent: not ArgumentSyntax } => true,
        AnonymousFunctionExpressionSyntax or QueryExpressionSyntax => node.Ancestors().Any(outer => StoresLazyValue(outer, scope)),
        _ => false,
    };

    private static bool StoresLazyValue(SyntaxNode node, CopyScope scope) =>
        ((node as EqualsValueClauseSyntax)?.Value ?? (node as AssignmentExpressionSyntax)?.Right) is { } value
        && scope.TypeOf(value) is { TypeKind: TypeKind.Interface or TypeKind.Delegate } or { Name: "Lazy" };

    private static bool MayCaptureState(SyntaxNode function, CopyScope scope) =>
        !scope.Method.IsStatic || function.DescendantNodes().OfType<IdentifierNameSyntax>().Select(scope.SymbolOf)
            .Where(static variable => variable is ILocalSymbol or IParameterSymbol)
            .Where(variable => !variable!.DeclaringSyntaxReferences.Any(declared => function.Span.Contains(declared.Span)))
            .Any(static variable => !Sharing.IsScalar(Sharing.TypeOf(variable!)));
}
