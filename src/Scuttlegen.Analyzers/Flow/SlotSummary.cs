using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>
/// What any of the members that fill a slot may do, told in the slot's own parameters. It grows with each member, up to a bound: the first parts of an object, and the first types, are told apart; of more, the whole object
/// stands for its parts, and the first type for others.
/// </summary>
/// <param name="slot">The method that callers name.</param>
/// <param name="types">Which types are mutable: those are the ones to know of.</param>
internal sealed class SlotSummary(IMethodSymbol slot, FlowTypes types)
{
    private const int MaxParts = 16;
    private const int MaxMembers = 64;
    private const int MaxTypes = 8;

    private readonly Dictionary<ISymbol, HashSet<ISymbol>> _parts = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ISymbol> _members = new(SymbolEqualityComparer.Default);
    private readonly List<ITypeSymbol> _made = [];
    private ITypeSymbol? _mutable;
    private INamedTypeSymbol? _struct;

    public FlowSummary Summary { get; private set; } = FlowSummary.Nothing;

    /// <returns>Whether callers learn anything from it.</returns>
    public bool Add(Callee member, FlowSummary flow)
    {
        var method = (IMethodSymbol)member.Symbol;
        var told = Told(AutoAccessors.SummaryOf(method) ?? flow, method);
        if (Summary.Covers(told))
            return false;
        Summary = Summary.Or(told);
        return true;
    }

    private FlowSummary Told(FlowSummary flow, IMethodSymbol by) => new(
        Told(flow.Returns, by),
        [],
        [.. flow.Conditions.Select(condition => condition with { Root = Told(condition.Root, by) })],
        [.. flow.Stores.Select(store => Told(store, by))],
        [.. flow.Assigned.Select(pair => (Told(pair.Variable, by), Told(pair.Shape, by)))],
        [.. flow.Invocations.Select(invocation => new Invocation(
            Told(invocation.Root, by),
            [.. invocation.Arguments.Select(argument => Told(argument, by))],
            invocation.Order is { } order ? Told(order, by) : null))],
        flow.Draws);

    private ISymbol Told(ISymbol root, IMethodSymbol by) => root switch
    {
        IParameterSymbol parameter when SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, by) => slot.Parameters[parameter.Ordinal],
        ITypeParameterSymbol { TypeParameterKind: TypeParameterKind.Method } parameter => slot.TypeParameters[parameter.Ordinal],
        // Of a struct, the variable is changed that holds it.
        INamedTypeSymbol type => type.IsValueType ? _struct ??= type : slot.ContainingType,
        _ => root,
    };

    private RootPath Told(RootPath path, IMethodSymbol by)
    {
        var root = Told(path.Root, by);
        return path.Member is null || IsToldApart(root, path.Member) ? path with { Root = root } : new RootPath(root, RootDepth.Anywhere, null);
    }

    private bool IsToldApart(ISymbol root, ISymbol member)
    {
        if (!_parts.TryGetValue(root, out var parts))
            _parts.Add(root, parts = new HashSet<ISymbol>(SymbolEqualityComparer.Default));
        return parts.Contains(member) || (parts.Count < MaxParts && parts.Add(member));
    }

    private StoredValue Told(StoredValue store, IMethodSymbol by)
    {
        var (root, shape) = (Told(store.Root, by), Told(store.Shape, by));
        return store.Member is null || IsToldApart(root.Root, store.Member) ? store with { Root = root, Shape = shape } : new StoredValue(root, null, shape, IsAnyMember: true);
    }

    private Shape Told(Shape shape, IMethodSymbol by)
    {
        if (shape.IsNone)
            return shape;
        var elements = Shape.None;
        var members = new List<(ISymbol? Member, Shape Shape)>();
        foreach (var (member, held) in shape.Members)
        {
            // What no member is known for is among the elements.
            if (member is null || !(_members.Contains(member) || (_members.Count < MaxMembers && _members.Add(member))))
                elements = elements.Or(Told(held, by));
            else
                members.Add((member, Told(held, by)));
        }

        if (!elements.IsNone)
            members.Add((null, elements));
        return new Shape(
            [.. shape.RootsInOrder.Select(path => Told(path, by))],
            shape.Statics,
            TypesOf(shape),
            shape.IsLazy,
            shape.Taint is { } taint ? Told(taint, by) : null,
            [.. members])
        {
            IsFolded = shape.IsFolded,
        };
    }

    private ImmutableHashSet<ITypeSymbol?> TypesOf(Shape shape)
    {
        var told = shape.MadeInOrder.Select(Told).ToImmutableHashSet(shape.Made.KeyComparer);
        return told.IsSupersetOf(shape.Made) ? told : told.Add(null);
    }

    private ITypeSymbol? Told(ITypeSymbol? made)
    {
        if (made is null || _made.Contains(made, SymbolEqualityComparer.Default))
            return made;
        if (types.IsMutable(made))
            return _mutable ??= made;
        if (_made.Count == MaxTypes)
            return _made[0];
        _made.Add(made);
        return made;
    }

    // An order that came in down there: the trace begins with the member, not with the slot.
    private Taint Told(Taint taint, IMethodSymbol by) => taint.Root is { } root ? taint with { Root = Told(root, by) } : taint with { Rest = taint.From(by) };
}
