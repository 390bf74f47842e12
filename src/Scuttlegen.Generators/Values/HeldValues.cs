using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

internal enum ValueRole
{
    /// <summary>A CRDT holds the type.</summary>
    Held,

    /// <summary>A <c>MaxRegister</c> or a <c>MinRegister</c> holds it.</summary>
    Ordered,

    /// <summary><c>ValueCodec.Provide&lt;T&gt;()</c> registers the type's own codec.</summary>
    ProvidedItself,

    /// <summary><c>ValueCodec.Provide(codec)</c> registers another one.</summary>
    ProvidedCodec,
}

/// <param name="Type">A result of <see cref="RuntimeTypes"/>.</param>
internal sealed record ValueUse(ITypeSymbol Type, ValueRole Role)
{
    public bool IsHeld => Role is ValueRole.Held or ValueRole.Ordered;
}

/// <summary>Collects the values of the CRDTs in a type's data, at any depth and in any project, unless they are built in.</summary>
internal sealed class HeldValues(Compilation compilation)
{
    private readonly HashSet<ITypeSymbol> _visited = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ITypeSymbol> _open = new(SymbolEqualityComparer.Default);
    private readonly SourceView _view = new(compilation.Assembly);

    public List<ValueUse> Uses { get; } = [];

    public static IReadOnlyList<ValueUse> OfStore(INamedTypeSymbol store, Compilation compilation)
    {
        var held = new HeldValues(compilation);
        held.Visit(SeenExtractor.StateOf(store));
        return held.Uses;
    }

    public void Add(ITypeSymbol value, ValueRole role)
    {
        if (LibraryCrdts.NeedsCodec(value)) Uses.Add(new ValueUse(RuntimeTypes.Of(value, compilation), role));
    }

    public void Visit(ITypeSymbol? type)
    {
        if (type is IArrayTypeSymbol array) Visit(array.ElementType);
        if (type is not INamedTypeSymbol { TypeKind: not TypeKind.Delegate } named || !_visited.Add(named)) return;
        foreach (var value in LibraryCrdts.ValuesOf(named)) Add(value, LibraryCrdts.NeedsOrder(named) ? ValueRole.Ordered : ValueRole.Held);
        foreach (var argument in named.TypeArguments) Visit(argument);
        if (TypeNames.IsOfScuttlegen(named) || TypeNames.Assembly(named).IsPlatform) return;

        // A type may hold itself with ever larger type arguments.
        if (!_open.Add(named.OriginalDefinition)) return;
        Visit(named.BaseType);
        foreach (var member in named.GetMembers().Where(IsData)) Visit(DataMembers.TypeOf(member));
        foreach (var @case in Unions.PossibleCases(named)) Visit(@case);
        _open.Remove(named.OriginalDefinition);
    }

    private bool IsData(ISymbol member) => member is IPropertySymbol or IFieldSymbol && !member.IsStatic && _view.Has(member);
}
