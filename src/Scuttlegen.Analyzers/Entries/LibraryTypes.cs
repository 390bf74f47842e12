using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>
/// Checks the types of other assemblies that actions and states hold. Generated code runs their constructors and accessors. They have no
/// source to report in, so a finding stands at the member that holds the type.
/// </summary>
internal sealed class LibraryTypes(GeneratedCalls generated, Bodies bodies, CancellationToken cancellation)
{
    private const string Advice = "correct that type, whose code runs on every peer, or keep its plain values instead";

    private readonly HashSet<ISymbol> _opened = new(SymbolEqualityComparer.Default);

    /// <summary>The effects of decoding the types of other assemblies in a type's members, or in a store's state.</summary>
    public IEnumerable<Finding> HeldBy(INamedTypeSymbol holder)
    {
        foreach (var (member, type) in Storage.Of(holder))
        {
            if (Storage.IsLocalSlice(member) || member.DeclaringSyntaxReferences is not [var declaration, ..])
                continue;
            foreach (var finding in FindingsIn(type, member, declaration).Where(_ => generated.Creates(holder)))
                yield return finding;
        }

        foreach (var mark in holder.GetAttributes())
        {
            foreach (var finding in TypesIn(mark).SelectMany(type => FindingsIn(type, holder, mark.ApplicationSyntaxReference!)))
                yield return finding;
        }
    }

    /// <summary>The state of a store, or the cases of a union.</summary>
    private static IEnumerable<ITypeSymbol> TypesIn(AttributeData mark) =>
        Marks.Is(mark, "GossipStoreAttribute") || Marks.Is(mark, "GossipUnionAttribute")
            ? mark.ConstructorArguments
                .SelectMany(static argument => argument is { Kind: TypedConstantKind.Array, IsNull: false } ? argument.Values : [argument])
                .Where(static argument => argument.Kind == TypedConstantKind.Type)
                .Select(static argument => argument.Value)
                .OfType<ITypeSymbol>()
            : [];

    private static bool IsReported(Effect effect, ITypeSymbol type) =>
        effect.Api is IPropertySymbol or IFieldSymbol or IMethodSymbol { MethodKind: MethodKind.Constructor }
        && (effect.Category & (EntryKind.Member.Allowed | EffectCategory.UnverifiedCall)) == 0
        && Subtypes.Bases(type).Any(one => SymbolEqualityComparer.Default.Equals(one.OriginalDefinition, effect.Api.ContainingType));

    private IEnumerable<Finding> FindingsIn(ITypeSymbol held, ISymbol member, SyntaxReference place) =>
        from type in LibraryTypesIn(held)
        from effect in generated.EffectsAround(type, cancellation)
        where IsReported(effect, type)
        let advised = new Effect(effect.Category, effect.Api, effect.Group, Advice, effect.Sink, effect.Name, effect.IsDoubtful)
        {
            IsImplicit = effect.IsImplicit,
        }
        select new Finding(place.GetSyntax(cancellation), new Trace(member, advised), $"{member.Name} → {effect.Path}");

    /// <summary>The search stops at a type of this project, which reports its own members.</summary>
    private IEnumerable<ITypeSymbol> LibraryTypesIn(ITypeSymbol? type)
    {
        if (type is not INamedTypeSymbol named)
            return type is IArrayTypeSymbol array ? LibraryTypesIn(array.ElementType) : [];

        var inArguments = named.TypeArguments.SelectMany(LibraryTypesIn);
        if (bodies.IsOurs(named) || named.TypeKind is TypeKind.Enum or TypeKind.Error || ForeignLibraries.LibraryOf(named) == "System"
            || named.ContainingAssembly.Name is "Scuttlegen.Runtime" or "Scuttlegen.Crdt"
            || !generated.Names(named) || !_opened.Add(named.OriginalDefinition))
            return inArguments;

        var parts = Subtypes.Bases(named).SelectMany(static one => one.GetMembers())
            .Where(static member => member is IPropertySymbol or IFieldSymbol && !member.IsStatic && !Storage.IsLocalSlice(member))
            .Select(FlowTypes.TypeOf)
            .Concat(named.GetAttributes().SelectMany(TypesIn));
        return [named, .. inArguments, .. parts.SelectMany(LibraryTypesIn)];
    }
}
