using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>The edits that make a store begin with a given value of its state, or of one slice.</summary>
internal sealed class FirstStateEdits(INamedTypeSymbol state, FirstState first, Compilation compilation, CancellationToken cancellation)
{
    public INamedTypeSymbol State => state;

    public FirstState First => first;

    /// <summary>One for each state and slice of each store in the project.</summary>
    public static IEnumerable<FirstStateEdits> AllIn(Compilation compilation, CancellationToken cancellation) =>
        from store in StateTypes.For(compilation).FindStores()
        let found = FirstState.Of(store, compilation, cancellation)
        where found is not null && found.HasSource(found.Root)
        from type in found.MemberTypes.Prepend(found.Root)
        select new FirstStateEdits(type, found, compilation, cancellation);

    /// <summary>Adds a computed <c>Initial</c>. A stored one could read static fields before they are set.</summary>
    public NodeEdit Declare(string value) => NodeEdit.Of(
        (TypeDeclarationSyntax)state.DeclaringSyntaxReferences[0].GetSyntax(cancellation),
        old => InitialStateFix.WithFirstMember(old, $"public static {old.Identifier}{old.TypeParameterList} Initial => {value};"));

    /// <summary>Puts a value in place of each <c>new()</c>. If there is none, it initializes the root's properties.</summary>
    /// <param name="value">Makes the expression from the name that the state has at its place.</param>
    public List<NodeEdit> Use(Func<string, string> value)
    {
        var blanks = first.ValuesOf(state).Where(FirstState.IsBlank).Select(static blank => blank.Syntax).ToList();
        if (blanks.Count > 0)
            return blanks.ConvertAll(blank => new NodeEdit(blank, old => ValueAt(blank).WithTriviaFrom(old)));
        if (first.Asks(state))
            return [];
        return [.. Storage.Of(first.Root)
            .Where(held => SymbolEqualityComparer.Default.Equals(held.Type, state))
            .Select(held => held.Member.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax(cancellation))
            .OfType<PropertyDeclarationSyntax>()
            .Where(static property => property.Initializer is null)
            .Select(property => Replace(property, $"{property} = {ValueAt(property)};"))];

        ExpressionSyntax ValueAt(SyntaxNode place) => SyntaxFactory.ParseExpression(value(NameAt(place, state)));
    }

    public string NameInState(ITypeSymbol type) => NameAt(state.DeclaringSyntaxReferences[0].GetSyntax(cancellation), type);

    public static NodeEdit Replace(MemberDeclarationSyntax member, string code) =>
        new(member, old => SyntaxFactory.ParseMemberDeclaration(code)!.WithTriviaFrom(old));

    private string NameAt(SyntaxNode place, ITypeSymbol type) =>
        type.ToMinimalDisplayString(compilation.GetSemanticModel(place.SyntaxTree), place.SpanStart);
}
