using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Records which declarations there are while the generator runs. Other generators of the same build add to them without being seen, and
/// <see cref="LateDeclarationAnalyzer"/> compares.
/// </summary>
internal static class SeenExtractor
{
    /// <summary>Of an action or a <c>[CrdtState]</c>, itself and the types that its data is made of.</summary>
    public static SeenModel? OfType(INamedTypeSymbol type, Compilation compilation, Problems problems) =>
        TypeNames.IsNamed(type) ? new SeenModel(Declarations(type, compilation).ToEquatableArray()) : null;

    /// <summary>Of a store, itself and the types that its state's data is made of.</summary>
    public static SeenModel? OfStore(INamedTypeSymbol store, Compilation compilation, Problems problems)
    {
        if (!TypeNames.IsNamed(store)) return null;
        var itself = new SeenDeclaration(
            TypeNames.Metadata(store), Parts(store), HasCodec: false, Data: default, EntriesOf(store, compilation));
        var state = StateOf(store) is { } type ? Declarations(type, compilation) : [];
        return new SeenModel(new[] { itself }.Concat(state).ToEquatableArray());
    }

    /// <summary>Of a reducer, guard or hook, that it is there and its signature is known.</summary>
    public static SeenModel? OfMethod(IMethodSymbol method, Compilation compilation, Problems problems) =>
        DirectCalls.IsBroken(method)
            ? null
            : new SeenModel(
                new[] { new SeenDeclaration(NameOf(method), 1, HasCodec: false, Data: default, EntriesOf(method, compilation)) }
                    .ToEquatableArray());

    public static ITypeSymbol? StateOf(INamedTypeSymbol store) =>
        StoreSymbols.StateOf(store) is { TypeKind: not TypeKind.Error } state
            ? state
            : null;

    public static string NameOf(IMethodSymbol method)
    {
        var parameters = string.Join("; ", method.Parameters.Select(p => TypeNames.InSignature(p.Type)));
        return $"{TypeNames.Metadata(method.ContainingType)}.{method.Name}({parameters})";
    }

    /// <summary>In how many declarations a type stands, those that this generator writes aside.</summary>
    public static int Parts(INamedTypeSymbol type) => type.DeclaringSyntaxReferences.Count(r => !GossipGenerator.IsGenerated(r.SyntaxTree));

    private static IEnumerable<SeenDeclaration> Declarations(ITypeSymbol root, Compilation compilation) =>
        DataTypes.Of(root, compilation).Select(found =>
            new SeenDeclaration(
                TypeNames.Metadata(found.Type), Parts(found.Type), LayoutExtractor.HasOwnCodec(found.Type),
                DataTypes.DataOf(found.Type).Select(d => d.Name).ToEquatableArray(), EntriesOf(found.Type, compilation)));

    private static EquatableArray<string> EntriesOf(ISymbol declared, Compilation compilation) =>
        SeenAttributes.EntriesOf(declared, compilation).ToEquatableArray();
}
