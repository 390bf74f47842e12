using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Removes <c>[CrdtState]</c>. The state of a store need not merge, so it may hold CRDTs beside plain members.</summary>
internal static class PlainRecord
{
    private const string Title = "Remove [CrdtState], which a store does not need";

    public static Offer? OfferFor(INamedTypeSymbol state, Compilation compilation, CancellationToken cancellation)
    {
        var mark = state.GetAttributes().FirstOrDefault(static data => CrdtTypes.IsInLibrary(data.AttributeClass));
        if (mark?.ApplicationSyntaxReference?.GetSyntax(cancellation)
            is not AttributeSyntax { Parent.Parent: TypeDeclarationSyntax declaration } written)
            return null;

        // The generated Empty was the initial state.
        var initial = state.GetMembers("Initial").IsEmpty ? InitialValues.Of(state, compilation, cancellation).FirstOrDefault() : null;
        var edits = ReplaceWithCalls(state, compilation, cancellation)
            .Append(NodeEdit.Of(declaration, old => Unmark(old, written, initial)));
        return new Offer(Title, "Scuttlegen.RemoveCrdtState", FixKind.NeedsChoice, [.. edits]) { MustCompile = [state.Name, "With"] };
    }

    private static TypeDeclarationSyntax Unmark(TypeDeclarationSyntax type, AttributeSyntax written, string? initial)
    {
        var mark = type.AttributeLists.SelectMany(static list => list.Attributes).First(one => one.IsEquivalentTo(written));
        var removed = mark.Parent is AttributeListSyntax { Attributes.Count: 1 } list ? list : (SyntaxNode)mark;
        var plain = type.RemoveNode(removed, SyntaxRemoveOptions.KeepNoTrivia)!.WithLeadingTrivia(type.GetLeadingTrivia());
        var property = $"public static {type.Identifier}{type.TypeParameterList} Initial {{ get; }} = {initial};";
        return initial is null ? plain : InitialStateFix.WithFirstMember(plain, property);
    }

    /// <summary>A call that is left as it is no longer compiles, which withdraws the offer.</summary>
    private static IEnumerable<NodeEdit> ReplaceWithCalls(
        INamedTypeSymbol state, Compilation compilation, CancellationToken cancellation) =>
        from model in References.FilesWith(compilation, cancellation, "With")
        from call in model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<InvocationExpressionSyntax>()
        where call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "With" } access
            && SymbolEqualityComparer.Default.Equals(model.GetTypeInfo(access.Expression, cancellation).Type?.OriginalDefinition, state)
        let members = call.ArgumentList.Arguments.Select(argument => MemberOf(argument, state)).ToList()
        where !members.Contains(null)
        select NodeEdit.Of(call, current => ChainedChangeFix.Rewrite(current, members));

    private static string? MemberOf(ArgumentSyntax argument, INamedTypeSymbol state) => state.GetMembers().OfType<IPropertySymbol>()
        .Select(static member => member.Name)
        .FirstOrDefault(name => string.Equals(name, argument.NameColon?.Name.Identifier.ValueText, StringComparison.OrdinalIgnoreCase));
}
