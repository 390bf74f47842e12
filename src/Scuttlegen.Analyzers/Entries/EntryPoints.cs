using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Entries;

/// <summary>
/// The members that every peer must run to the same result: known by the attribute they carry, the merges of CRDTs, and what states begin with. Attributes are known by name
/// only, so that a consumer's version of the runtime need not be this one's. Safe for use by many threads.
/// </summary>
internal sealed class EntryPoints
{
    /// <summary>An attribute, and the kind of its methods. A new kind of entry point is one line here.</summary>
    private static readonly ImmutableArray<(string Attribute, EntryKind Kind)> Known =
    [
        (Attributes.Reducer, EntryKind.Reducer),
        (Attributes.Guard, EntryKind.Guard),
        (Attributes.Verifier, EntryKind.Verifier),
        (Attributes.StateMigration, EntryKind.Migration),
        (Attributes.Upcast, EntryKind.Upcast),
        (Attributes.Deterministic, EntryKind.Asserted),
    ];

    private static readonly ConditionalWeakTable<Compilation, EntryPoints> Found = new();

    private readonly ConcurrentDictionary<IMethodSymbol, EntryKind?> _kinds = new(SymbolEqualityComparer.Default);
    private readonly ImmutableArray<(INamedTypeSymbol Attribute, EntryKind Kind)> _resolved;
    private readonly ImmutableArray<INamedTypeSymbol> _assertions;
    private readonly INamedTypeSymbol? _crdt;
    private readonly Compilation _compilation;

    private EntryPoints(ImmutableArray<(INamedTypeSymbol Attribute, EntryKind Kind)> resolved, Compilation compilation)
    {
        _compilation = compilation;
        _resolved = resolved;
        _assertions = resolved.Where(static pair => pair.Kind == EntryKind.Asserted).Select(static pair => pair.Attribute).ToImmutableArray();
        _crdt = compilation.GetTypeByMetadataName("Scuttlegen.Crdt.ICrdt`1");
    }

    /// <summary>The entry points of this compilation, or <see langword="null"/> where it knows none: then there is nothing to do.</summary>
    public static EntryPoints? For(Compilation compilation) => Found.GetValue(compilation, In) is { _resolved.IsEmpty: false } entries ? entries : null;

    private static EntryPoints In(Compilation compilation)
    {
        var resolved = ImmutableArray.CreateBuilder<(INamedTypeSymbol, EntryKind)>();
        foreach (var (name, kind) in Known)
        {
            foreach (var attribute in compilation.GetTypesByMetadataName(Attributes.FullName(name)))
                resolved.Add((attribute, kind));
        }

        return new EntryPoints(resolved.ToImmutable(), compilation);
    }

    /// <summary>The kind of the method, or <see langword="null"/> where it is no entry point.</summary>
    public EntryKind? KindOf(IMethodSymbol method) => _kinds.TryGetValue(method, out var known) ? known : _kinds.GetOrAdd(method, FindKind(method));

    /// <summary>The kind of a static field that is one.</summary>
    public EntryKind? KindOf(IFieldSymbol field) => field is { IsImplicitlyDeclared: false } && IsInitial(field) ? EntryKind.Initial : null;

    /// <summary>The name of an entry point in messages: an accessor goes by its property.</summary>
    public static string NameOf(ISymbol entry) => entry switch
    {
        IMethodSymbol { AssociatedSymbol: { } owner } => $"{owner.ContainingType.Name}.{owner.Name}",
        IMethodSymbol { MethodKind: MethodKind.Ordinary } => entry.Name,
        _ => MemberNames.Of(entry),
    };

    private EntryKind? FindKind(IMethodSymbol method) =>
        KindOn(method) ?? KindOn(method.PartialDefinitionPart) ?? KindOn(method.PartialImplementationPart)
        ?? (IsMerge(method) ? EntryKind.Merge
            : IsAsserted(method) ? EntryKind.Asserted
            : method is { MethodKind: MethodKind.PropertyGet, AssociatedSymbol: { } property } && IsInitial(property) ? EntryKind.Initial
            : null);

    /// <summary>Where a store looks for the value that a state begins with: <c>Initial</c>, or else <c>Empty</c>.</summary>
    private bool IsInitial(ISymbol member)
    {
        if (member is not { IsStatic: true, Name: "Initial" or "Empty", ContainingType: { } type }
            || !SymbolEqualityComparer.Default.Equals(member is IPropertySymbol property ? property.Type : ((IFieldSymbol)member).Type, type)
            || (member.Name == "Empty" && type.GetMembers("Initial").Any(static other => other.IsStatic)))
        {
            return false;
        }

        return StateTypes.For(_compilation).Contains(type);
    }

    private EntryKind? KindOn(IMethodSymbol? method)
    {
        if (method is null)
            return null;
        foreach (var data in method.GetAttributes())
        {
            foreach (var (attribute, kind) in _resolved)
            {
                if (SymbolEqualityComparer.Default.Equals(data.AttributeClass, attribute))
                    return kind;
            }
        }

        return null;
    }

    /// <summary>A merge of a CRDT, or of a delta into one.</summary>
    private bool IsMerge(IMethodSymbol method)
    {
        if (_crdt is null || method is not { Name: "Merge" or "MergeDelta", IsStatic: false, Parameters.Length: 1, MethodKind: MethodKind.Ordinary })
            return false;
        foreach (var implemented in method.ContainingType.AllInterfaces)
        {
            if (SymbolEqualityComparer.Default.Equals(implemented.OriginalDefinition, _crdt))
                return true;
        }

        return false;
    }

    private bool IsAsserted(IMethodSymbol method)
    {
        if (_assertions.IsEmpty || method.MethodKind is MethodKind.LocalFunction or MethodKind.AnonymousFunction)
            return false;
        if (method.AssociatedSymbol is { } owner && Carries(owner))
            return true;
        for (var type = method.ContainingType; type is not null; type = type.ContainingType)
        {
            if (Carries(type))
                return true;
        }

        return HasAssertedContract(method) || (IsVisible(method) && Carries(method.ContainingAssembly));
    }

    /// <summary>Whether callers may know the method by a member that was asserted: one that it overrides or implements.</summary>
    private bool HasAssertedContract(IMethodSymbol method)
    {
        for (var overridden = method.OverriddenMethod; overridden is not null; overridden = overridden.OverriddenMethod)
        {
            if (IsAssertedItself(overridden))
                return true;
        }

        if (method.ExplicitInterfaceImplementations.Any(IsAssertedItself))
            return true;
        if (method is not { DeclaredAccessibility: Accessibility.Public, ContainingType: { TypeKind: TypeKind.Class or TypeKind.Struct } type })
            return false;
        foreach (var contract in type.AllInterfaces)
        {
            foreach (var member in contract.GetMembers(method.Name))
            {
                // Who implements a slot is dear to know, and hardly any slot is asserted.
                if (member is IMethodSymbol slot && IsAssertedItself(slot) && SymbolEqualityComparer.Default.Equals(type.FindImplementationForInterfaceMember(slot), method))
                    return true;
            }
        }

        return false;
    }

    private bool IsAssertedItself(IMethodSymbol contract) => Carries(contract) || (contract.AssociatedSymbol is { } slot && Carries(slot)) || Carries(contract.ContainingType);

    /// <summary>Whether another assembly can call it: what only helps is followed from there.</summary>
    private static bool IsVisible(IMethodSymbol method)
    {
        for (ISymbol symbol = method; symbol is not INamespaceSymbol; symbol = symbol.ContainingSymbol)
        {
            if (symbol.DeclaredAccessibility is not (Accessibility.Public or Accessibility.Protected or Accessibility.ProtectedOrInternal))
                return false;
        }

        return true;
    }

    private bool Carries(ISymbol symbol)
    {
        foreach (var data in symbol.GetAttributes())
        {
            if (_assertions.Contains(data.AttributeClass!, SymbolEqualityComparer.Default))
                return true;
        }

        return false;
    }
}
