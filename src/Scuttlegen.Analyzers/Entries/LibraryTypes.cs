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

    private readonly HashSet<ISymbol> _checked = new(SymbolEqualityComparer.Default);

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
        mark.Is(Attributes.Store) || mark.Is(Attributes.Union) ? mark.Types() : [];

    private static IEnumerable<ITypeSymbol> MembersAndCasesOf(INamedTypeSymbol type) => Subtypes.Bases(type)
        .SelectMany(static one => one.GetMembers())
        .Where(static member => member is IPropertySymbol or IFieldSymbol && !member.IsStatic && !Storage.IsLocalSlice(member))
        .Select(static member => FlowTypes.TypeOf(member)!)
        .Concat(type.GetAttributes().SelectMany(TypesIn));

    private static bool IsReported(Effect effect, ITypeSymbol type) =>
        effect.Api is IPropertySymbol or IFieldSymbol or IMethodSymbol { MethodKind: MethodKind.Constructor }
        && (effect.Category & (EntryKind.Member.Allowed | EffectCategory.UnverifiedCall)) == 0
        && Subtypes.Bases(type).Any(one => SymbolEqualityComparer.Default.Equals(one.OriginalDefinition, effect.Api.ContainingType));

    private IEnumerable<Finding> FindingsIn(ITypeSymbol held, ISymbol member, SyntaxReference place) =>
        from type in LibraryTypesIn(held)
        from effect in generated.EffectsAround(type, cancellation)
        where IsReported(effect, type)
        let advised = new Effect(effect.Category, effect.Api, effect.Group, Advice, effect.Sink, effect.Name, effect.IsDoubtful)
        select new Finding(place.GetSyntax(cancellation), new Trace(member, advised), $"{member.Name} → {effect.Path}");

    private IEnumerable<ITypeSymbol> LibraryTypesIn(ITypeSymbol held) => HeldTypes.DepthFirst(held, PartsOf)
        .Select(static part => part.Type)
        .Where(type => IsOfLibrary(type) && _checked.Add(type.OriginalDefinition));

    /// <summary>The search stops at a type of this project, which reports its own members.</summary>
    private IEnumerable<HeldTypes.Part> PartsOf(HeldTypes.Part part) => part.Holding(part.Type switch
    {
        IArrayTypeSymbol array => [array.ElementType],
        INamedTypeSymbol named when IsOfLibrary(named) => named.TypeArguments.Concat(MembersAndCasesOf(named)),
        INamedTypeSymbol named => named.TypeArguments,
        _ => [],
    });

    private bool IsOfLibrary(ITypeSymbol type) =>
        type is INamedTypeSymbol { TypeKind: not (TypeKind.Enum or TypeKind.Error) } named
        && !bodies.IsOurs(named)
        && !named.IsOfDotNet()
        && named.ContainingAssembly.Name is not ("Scuttlegen.Runtime" or "Scuttlegen.Crdt")
        && generated.Names(named);
}
