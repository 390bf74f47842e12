using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Puts the parameters of a reducer or guard in order: state, action, context.</summary>
internal static class ParameterOrder
{
    /// <summary>The offer; <see langword="null"/> if the order is right, or if the role of a parameter is unclear.</summary>
    public static Offer? Correct(
        MethodDeclarationSyntax declaration, IMethodSymbol method, Compilation compilation, CancellationToken cancellation)
    {
        var contexts = method.Parameters.Where(static parameter => parameter.Type.Name == "ReplayContext").ToList();
        var order = method.Parameters.RemoveRange(contexts).ToList();
        if (order is not [var first, var second] || contexts.Count > 1)
            return null;

        if (RankOf(first.Type) > RankOf(second.Type))
            order.Reverse();
        order.AddRange(contexts);
        if (order is [{ Ordinal: 0 }, { Ordinal: 1 }, ..])
            return null;

        var reorder = NodeEdit.Of(declaration.ParameterList, old => old.ReplaceNodes(
            old.Parameters, (place, _) => old.Parameters[order[old.Parameters.IndexOf(place)].Ordinal].WithTriviaFrom(place)));
        var calls = References.To(method, compilation, cancellation)
            .Select(static found => found.Use.Parent)
            .OfType<InvocationExpressionSyntax>()
            .SelectMany(call => call.ArgumentList.Arguments.Zip(declaration.ParameterList.Parameters, Name));
        var names = string.Join(", ", order.Select(static parameter => parameter.Name));
        return new Offer($"Reorder the parameters to ({names})", "Scuttlegen.ReorderParameters", FixKind.Safe, [reorder, .. calls])
        {
            MustCompile = [method.Name],
        };

        int RankOf(ITypeSymbol type) => type switch
        {
            _ when ActionMark.IsAction(type) => 2,
            _ when IsState(type, method, compilation) => 0,
            _ => 1,
        };
    }

    /// <summary>Whether the method returns the type, or a store holds it.</summary>
    public static bool IsState(ITypeSymbol type, IMethodSymbol method, Compilation compilation) =>
        SymbolEqualityComparer.Default.Equals(type, method.ReturnType)
        || Declarations.StoresIn(compilation).Any(store => StoreSymbols.IsPartOf(type, StoreSymbols.StateOf(store)!));

    // Named arguments are still evaluated in the order in which they are written.
    private static NodeEdit Name(ArgumentSyntax argument, ParameterSyntax parameter) => NodeEdit.Of(argument, old => old.NameColon is null
        ? SyntaxFactory.ParseArgumentList($"({parameter.Identifier.Text}: {old})").Arguments[0].WithTriviaFrom(old)
        : old);
}
