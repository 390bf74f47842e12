using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Binding;

/// <summary>The symbols that can have <see cref="Findings"/>. For a file without any, an editor need not bind the stores.</summary>
internal sealed class FindingOwners(Compilation compilation)
{
    private readonly Lazy<HashSet<ISymbol>> _ofStores = new(() => FindOfStores(compilation));

    public static bool HasMarkedMembers(INamedTypeSymbol type) => type.GetMembers().Any(static member => member switch
    {
        IPropertySymbol property => Attributes.IsLocalSlice(property) || StoreTables.FindMark(property) is not null,
        IMethodSymbol method => Attributes.IsMarked(method),
        _ => false,
    });

    /// <summary>Finds the type in whose declaration a store's diagnostic stands. That may be its state or a row.</summary>
    public static INamedTypeSymbol Of(Diagnostic diagnostic, INamedTypeSymbol store, Compilation compilation) =>
        diagnostic.Location.SourceTree is { } tree && compilation.ContainsSyntaxTree(tree)
        && tree.GetRoot().FindNode(diagnostic.Location.SourceSpan).FirstAncestorOrSelf<TypeDeclarationSyntax>() is { } declaration
            ? compilation.GetSemanticModel(tree).GetDeclaredSymbol(declaration) as INamedTypeSymbol ?? store
            : store;

    public bool Contains(ISymbol symbol)
    {
        if (Attributes.IsMarked(symbol)) return true;
        if (symbol is not INamedTypeSymbol type) return false;
        return KeptAnswers.For(compilation).Ask(type, HasMarkedMembers) || _ofStores.Value.Contains(type);
    }

    private static HashSet<ISymbol> FindOfStores(Compilation compilation)
    {
        var kept = KeptAnswers.For(compilation);
        var owners = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        foreach (var store in ProjectTypes.In(compilation).Where(type => kept.Has(type, Attributes.Store)))
            kept.Extract(store, StoreExtractor.Extract, new Problems(found => owners.Add(Of(found, store, compilation))));
        return owners;
    }
}
