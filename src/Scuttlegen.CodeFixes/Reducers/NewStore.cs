using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Writes a store for a reducer's state, or for a record that has this state as a slice.</summary>
internal static class NewStore
{
    public static IEnumerable<Offer> ForReducer(SyntaxNode reducer, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetDeclaredSymbol(reducer, cancellation) is not IMethodSymbol { Parameters: [{ Type: var reduced }, ..] } method)
            yield break;

        var outermost = reducer.Ancestors().OfType<TypeDeclarationSyntax>().Last();
        foreach (var state in RootsOf(reduced, model.Compilation))
        {
            var name = NameFor(state);
            var existing = model.LookupNamespacesAndTypes(outermost.SpanStart, name: name).FirstOrDefault();
            var unmarked = new[] { method.ContainingType, existing }.OfType<INamedTypeSymbol>().FirstOrDefault(LacksOnlyAttribute);
            if (unmarked is not null && Mark(unmarked, state, model.Compilation, cancellation) is { } mark)
                yield return OfferOf($"Make '{unmarked.Name}' the store of '{state.Name}'", mark);
            else if (existing is null)
                yield return OfferOf($"Create store '{name}'", AddAfter(outermost, state, model));
        }
    }

    private static Offer OfferOf(string title, NodeEdit edit) => new(title, title, FixKind.NeedsChoice, [edit]);

    private static IEnumerable<ITypeSymbol> RootsOf(ITypeSymbol reduced, Compilation compilation) => StateTypes
        .TypesIn(compilation.Assembly.GlobalNamespace)
        .Where(type => type.IsRecord && !ActionMark.IsAction(type) && !SymbolEqualityComparer.Default.Equals(type, reduced))
        .Where(type => StoreSymbols.IsPartOf(reduced, type))
        .Append(reduced.WithNullableAnnotation(NullableAnnotation.NotAnnotated))
        .Where(static type => type is INamedTypeSymbol { IsGenericType: false, SpecialType: SpecialType.None });

    private static string NameFor(ITypeSymbol state) => state.Name switch
    {
        "State" => "AppStore",
        var name when name.EndsWith("State", StringComparison.Ordinal) => name.Remove(name.Length - "State".Length) + "Store",
        var name => name + "Store",
    };

    private static bool LacksOnlyAttribute(INamedTypeSymbol type) => type.Name.EndsWith("Store", StringComparison.Ordinal)
        && type is { IsRecord: false, BaseType.SpecialType: SpecialType.System_Object }
        && type.InstanceConstructors.All(static constructor => constructor.IsImplicitlyDeclared)
        && StoreSymbols.StateOf(type) is null;

    private static NodeEdit? Mark(INamedTypeSymbol store, ITypeSymbol state, Compilation compilation, CancellationToken cancellation)
    {
        if (Declarations.Of(store, cancellation).FirstOrDefault() is not TypeDeclarationSyntax declaration
            || !compilation.ContainsSyntaxTree(declaration.SyntaxTree))
        {
            return null;
        }

        var model = compilation.GetSemanticModel(declaration.SyntaxTree);
        var attribute = TypeReference.At(declaration.SpanStart, "Scuttlegen", Attributes.Store, model);
        var arguments = $"(typeof({state.ToMinimalDisplayString(model, declaration.SpanStart)}))";
        return NodeEdit.Of(declaration, old => AttributeMark.AddWithArguments(TypeForm.SealedPartial(old), attribute.Name, arguments))
            .With(attribute);
    }

    private static NodeEdit AddAfter(TypeDeclarationSyntax neighbour, ITypeSymbol state, SemanticModel model)
    {
        var parent = neighbour.Parent!;
        var attribute = TypeReference.At(neighbour.SpanStart, "Scuttlegen", Attributes.Store, model);
        var stateName = state.ToMinimalDisplayString(model, neighbour.SpanStart);
        var line = Layout.NewLineOf(parent);
        var indented = $"{line}{Layout.IndentationOf(neighbour)}";
        var store = SyntaxFactory.ParseMemberDeclaration(
            $"{indented}[{AttributeMark.Short(attribute.Name)}(typeof({stateName}))]"
            + $"{indented}{Visibility.For(state)} sealed partial class {NameFor(state)};{line}")!;
        return new NodeEdit(parent, _ => parent.InsertNodesAfter(neighbour, [store])).With(attribute);
    }
}
