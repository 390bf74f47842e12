using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.State;

/// <summary>
/// The types that the states of a compilation are made of. The search begins at the states of stores and reducers, and follows members,
/// type arguments, base types and derived types. It does not follow local slices, or properties that no code sets.
/// </summary>
internal sealed class StateTypes
{
    private static readonly ConditionalWeakTable<Compilation, StateTypes> Known = new();

    private static readonly ConditionalWeakTable<SyntaxTree, StrongBox<bool>> TreesWithStores = new();

    private readonly Compilation _compilation;
    private readonly IAssemblySymbol _assembly;
    private readonly CreatedTypes _created;
    private readonly UnsetMembers _unset;
    private readonly Lazy<HashSet<INamedTypeSymbol>> _stored;
    private readonly Lazy<HashSet<INamedTypeSymbol>> _all;
    private readonly Lazy<List<INamedTypeSymbol>> _aliased;

    private StateTypes(Compilation compilation)
    {
        _compilation = compilation;
        _assembly = compilation.Assembly;
        (_created, _unset) = (new CreatedTypes(compilation), new UnsetMembers(compilation));
        _stored = new(FindStored);
        _all = new(FindAll);
        _aliased = new(FindAliasedStores);
    }

    /// <summary>The stores that <see cref="FindStores"/> overlooks, because their attribute has an alias.</summary>
    public IReadOnlyList<INamedTypeSymbol> AliasedStores => _aliased.Value;

    private NameGraph Names => NameGraph.For(_compilation);

    /// <summary>The state types of <paramref name="compilation"/>, found when first asked for.</summary>
    public static StateTypes For(Compilation compilation) => Known.GetValue(compilation, static key => new StateTypes(key));

    /// <summary>Whether the type is one of them. Where a store leads there straight, that is known without looking at the whole program, as an editor wants it after each key stroke.</summary>
    public bool Contains(ITypeSymbol? type) =>
        type is INamedTypeSymbol { OriginalDefinition: var definition } && SymbolEqualityComparer.Default.Equals(definition.ContainingAssembly, _assembly)
        && (_stored.Value.Contains(definition) || (Names.MayBeReached(definition) && _all.Value.Contains(definition)));

    /// <summary>A quick test that holds for all state types, and for a few others.</summary>
    public bool MayContain(INamedTypeSymbol type) => _stored.Value.Contains(type) || Names.MayBeReached(type);

    /// <summary>
    /// Whether the member is part of a state, so that SCUT4002 looks at it. Private members are left out, and so are members of private
    /// classes that serve only inside their outer type. Only that type can change them, and SCUT2002 reports a reducer that makes it do so.
    /// </summary>
    public bool Exposes(ISymbol member) =>
        member.DeclaredAccessibility != Accessibility.Private && !IsInternalDetail(member.ContainingType)
        && Contains(member.ContainingType) && !Storage.IsLocalSlice(member);

    // Other code can hold an object of a private class only as a base class or an interface.
    private static bool IsInternalDetail(INamedTypeSymbol type) =>
        type.DeclaredAccessibility == Accessibility.Private
        && type.BaseType?.SpecialType is SpecialType.System_Object or SpecialType.System_ValueType
        && type.Interfaces.All(static contract => contract.Name == "IEquatable");

    /// <summary>Some of the state types: those that stores hold, as far as their attributes go by their own names and no derived type comes in between.</summary>
    private HashSet<INamedTypeSymbol> FindStored()
    {
        var waiting = new Stack<Held>();
        foreach (var store in FindStores())
            AddStored(store, waiting);
        return Reach(waiting, new(SymbolEqualityComparer.Default), member => !_unset.IsNeverSet(member));
    }

    /// <summary>The classes of stores, found by the attribute's name in the source. Only their files are bound.</summary>
    public IEnumerable<INamedTypeSymbol> FindStores()
    {
        foreach (var tree in _compilation.SyntaxTrees)
        {
            if (!TreesWithStores.GetValue(tree, static key => new(DeclarationsIn(key).Any(NamesStore))).Value)
                continue;
            foreach (var declaration in DeclarationsIn(tree).Where(NamesStore))
            {
                if (Bodies.For(_compilation).ModelOf(tree).GetDeclaredSymbol(declaration) is { } type)
                    yield return type;
            }
        }
    }

    private HashSet<INamedTypeSymbol> FindAll()
    {
        var waiting = new Stack<Held>();
        var actions = new Stack<Held>();
        var derived = new Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>>(SymbolEqualityComparer.Default);
        foreach (var type in TypesIn(_assembly.GlobalNamespace))
        {
            if (Names.MayUse(type, Attributes.Store))
                AddStored(type, waiting);
            if (Names.MayUse(type, Attributes.Reducer))
                AddReduced(type, waiting, actions);
            if (type.BaseType is { } parent)
                AddDerived(derived, parent, type);
            foreach (var contract in type.Interfaces)
                AddDerived(derived, contract, type);
        }

        // Only reducers make the states themselves. Other objects may be read from JSON, and so may a state that an action carries.
        var roots = new HashSet<ISymbol>(waiting.Select(static held => held.Type.OriginalDefinition), SymbolEqualityComparer.Default);
        var carried = new Lazy<HashSet<INamedTypeSymbol>>(() => Reach(actions, derived, static _ => true));
        return Reach(
            waiting,
            derived,
            member => !roots.Contains(member.ContainingType) || !_unset.IsNeverSet(member)
                || carried.Value.Contains(member.ContainingType));
    }

    private List<INamedTypeSymbol> FindAliasedStores()
    {
        if (!Names.HasAlias(Attributes.Store))
            return [];
        var types = _compilation.GetSymbolsWithName(static _ => true, SymbolFilter.Type).OfType<INamedTypeSymbol>();
        var stores = types.Where(static type => Attributes.Has(type, Attributes.Store));
        return [.. stores.Except<INamedTypeSymbol>(FindStores(), SymbolEqualityComparer.Default)];
    }

    private static IEnumerable<BaseTypeDeclarationSyntax> DeclarationsIn(SyntaxTree tree) => tree.GetRoot()
        .DescendantNodes(static node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax)
        .OfType<BaseTypeDeclarationSyntax>();

    private static bool NamesStore(BaseTypeDeclarationSyntax declaration)
    {
        foreach (var list in declaration.AttributeLists)
        {
            foreach (var attribute in list.Attributes)
            {
                var name = attribute.Name is QualifiedNameSyntax qualified ? qualified.Right : attribute.Name is AliasQualifiedNameSyntax aliased ? aliased.Name : attribute.Name;
                if (name is SimpleNameSyntax simple && Attributes.IsSpelled(simple.Identifier.ValueText, Attributes.Store))
                    return true;
            }
        }

        return false;
    }

    private static void AddStored(INamedTypeSymbol type, Stack<Held> waiting)
    {
        foreach (var data in type.GetAttributes())
        {
            if (data.Is(Attributes.Store) && StoreSymbols.StateOf(data) is { } state)
                waiting.Push(new(state));
        }
    }

    private void AddReduced(INamedTypeSymbol type, Stack<Held> waiting, Stack<Held> actions)
    {
        foreach (var member in type.GetMembers())
        {
            if (member is IMethodSymbol { IsStatic: true, MethodKind: MethodKind.Ordinary, Parameters: [var state, var action, ..] } method
                && Attributes.Has(member, Attributes.Reducer) && !IsLocal(action.Type) && !HasStateLast(method))
            {
                waiting.Push(new(state.Type));
                actions.Push(new(action.Type));
            }
        }
    }

    private bool IsLocal(ITypeSymbol action) =>
        Names.MayUse(action, Attributes.LocalAction) && Attributes.Has(action, Attributes.LocalAction);

    // Apply(Paid action, Account state): the generator reports this order. Until it is mended, do not take the action for a state.
    private static bool HasStateLast(IMethodSymbol reducer) =>
        !SymbolEqualityComparer.Default.Equals(reducer.ReturnType, reducer.Parameters[0].Type)
        && SymbolEqualityComparer.Default.Equals(reducer.ReturnType, reducer.Parameters[1].Type);

    private HashSet<INamedTypeSymbol> Reach(
        Stack<Held> waiting, Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>> derived, Func<ISymbol, bool> mayHold)
    {
        var reached = new HashSet<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        var open = new HashSet<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        while (waiting.Count > 0)
        {
            var held = waiting.Pop();
            Reach(held, reached, waiting, mayHold);
            // A member of the type may hold any case of it; the base of a type that is held stands for no other case.
            if (!held.IsBase && held.Type is INamedTypeSymbol { OriginalDefinition: var definition } && reached.Contains(definition)
                && open.Add(definition) && derived.TryGetValue(definition, out var cases))
            {
                // If the class can stand for itself, a subclass counts only if the program creates one.
                var isComplete = definition is { TypeKind: TypeKind.Class, IsAbstract: false };
                foreach (var each in cases.Where(each => !isComplete || each.IsAbstract || _created.MayBeCreated(each)))
                    waiting.Push(new(each));
            }
        }

        return reached;
    }

    private void Reach(Held held, HashSet<INamedTypeSymbol> reached, Stack<Held> waiting, Func<ISymbol, bool> mayHold)
    {
        var type = held.Type;
        if (type is IArrayTypeSymbol array)
            waiting.Push(new(array.ElementType));
        // A CRDT holds its elements by their bytes. A query of a database holds none.
        if (type is not INamedTypeSymbol named || named.TypeKind is TypeKind.Delegate or TypeKind.Enum || CrdtTypes.IsInLibrary(named)
            || named.Name == nameof(IQueryable))
            return;
        var definition = named.OriginalDefinition;

        // A subclass could hold a value of any type argument.
        var isExact = held.IsBase || definition.IsSealed;
        foreach (var argument in named.TypeArguments.Where((_, index) => !isExact || !IsOnlyLabel(definition.TypeParameters[index])))
            waiting.Push(new(argument));

        if (!SymbolEqualityComparer.Default.Equals(definition.ContainingAssembly, _assembly) || !reached.Add(definition))
            return;
        foreach (var (member, stored) in Storage.Of(definition))
        {
            if (!Storage.IsLocalSlice(member) && (stored.SpecialType != SpecialType.None || mayHold(member)))
                waiting.Push(new(stored));
        }

        if (definition.BaseType is { } parent)
            waiting.Push(new(parent, IsBase: true));
    }

    /// <summary>Whether a type parameter of ours only labels its type, as in <c>Id&lt;Order&gt;</c>, which holds no order.</summary>
    private bool IsOnlyLabel(ITypeParameterSymbol parameter)
    {
        var owner = parameter.ContainingType;
        return SymbolEqualityComparer.Default.Equals(owner.ContainingAssembly, _assembly)
            && !Mentions(owner.BaseType)
            && !Storage.Of(owner).Any(held => held.Type.SpecialType == SpecialType.System_Object || Mentions(held.Type));

        bool Mentions(ITypeSymbol? type) => type switch
        {
            IArrayTypeSymbol array => Mentions(array.ElementType),
            INamedTypeSymbol named => named.TypeArguments.Any(Mentions) || Mentions(named.ContainingType),
            _ => SymbolEqualityComparer.Default.Equals(type, parameter),
        };
    }

    private void AddDerived(Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>> derived, INamedTypeSymbol parent, INamedTypeSymbol type)
    {
        var key = parent.OriginalDefinition;
        if (!SymbolEqualityComparer.Default.Equals(key.ContainingAssembly, _assembly))
            return;
        if (!derived.TryGetValue(key, out var types))
            derived.Add(key, types = []);
        types.Add(type);
    }

    /// <summary>A type that a state holds values of.</summary>
    /// <param name="Type">The type.</param>
    /// <param name="IsBase">Whether it is only what a type that is held inherits from.</param>
    private readonly record struct Held(ITypeSymbol Type, bool IsBase = false);

    public static IEnumerable<INamedTypeSymbol> TypesIn(INamespaceOrTypeSymbol holder)
    {
        // The compiler can list nested types without creating the other members.
        foreach (var member in holder is INamespaceSymbol space ? space.GetMembers() : holder.GetTypeMembers())
        {
            if (member is INamedTypeSymbol type)
                yield return type;
            foreach (var nested in TypesIn(member))
                yield return nested;
        }
    }
}
