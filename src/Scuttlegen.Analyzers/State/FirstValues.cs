using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.State;

/// <summary>Follows the code that makes first states, to find out whether one member of a <c>[CrdtState]</c> begins empty.</summary>
internal sealed class FirstValues(IPropertySymbol member, Bodies bodies, CancellationToken cancellation)
{
    private readonly HashSet<ISymbol> _seen = new(SymbolEqualityComparer.Default);
    private readonly Queue<ISymbol> _waiting = new();

    /// <summary>Whether some of the code runs the member's initializer, or chooses another value on purpose.</summary>
    public bool GivesValue { get; private set; }

    /// <summary>The states that begin with <c>Empty</c>, each with the expression that says so. Without one, the generator chose.</summary>
    public List<(ITypeSymbol State, SyntaxNode? Expression)> Empties { get; } = [];

    /// <summary>Whether a store of this project was followed. Otherwise another project may still run the initializer.</summary>
    public bool IsOfStore { get; private init; }

    public static FirstValues Of(IPropertySymbol member, Compilation compilation, CancellationToken cancellation)
    {
        var bodies = Bodies.For(compilation);
        var ofStores = StateTypes.For(compilation).FindStores()
            .SelectMany(static store => store.GetAttributes())
            .Where(static data => data.Is(Attributes.Store))
            .Select(store => Follow(AuthorityStores.StatesOf(store).Take(1), isOfStore: true))
            .Where(static found => found.MakesState)
            .OrderBy(static found => found.GivesValue);
        if (ofStores.FirstOrDefault() is { } ofStore)
            return ofStore;

        var ofReducers = Follow(ReducersAndTheirStates(compilation), isOfStore: false);
        return ofReducers.MakesState ? ofReducers : Follow([member.ContainingType], isOfStore: false);

        FirstValues Follow(IEnumerable<ISymbol> roots, bool isOfStore)
        {
            var found = new FirstValues(member, bodies, cancellation) { IsOfStore = isOfStore };
            found.Read(roots);
            return found;
        }
    }

    /// <summary>The code that the user has written for a member: its body, getter or initializer.</summary>
    public static IEnumerable<IOperation> CodeOf(ISymbol symbol, Bodies bodies, CancellationToken cancellation)
    {
        if (symbol.ContainingType is not { } owner || !bodies.IsOurs(owner) || Attributes.IsGenerated(symbol))
            return [];
        var code = (symbol as IPropertySymbol)?.GetMethod ?? symbol;
        return bodies.Of(code.OriginalDefinition, cancellation);
    }

    private bool MakesState => GivesValue || Empties.Count > 0;

    private static IEnumerable<ISymbol> ReducersAndTheirStates(Compilation compilation) =>
        Reducers.In(compilation).SelectMany(static reducer => new ISymbol[] { reducer, reducer.Parameters[0].Type });

    private void Read(IEnumerable<ISymbol> roots)
    {
        foreach (var root in roots)
            Add(root);
        while (_waiting.Count > 0 && _seen.Count < ProjectSearch.MaxPlaces)
        {
            var next = _waiting.Dequeue();
            if (next is INamedTypeSymbol state)
                ReadState(state);
            else
                ReadCode(next);
        }

        // The code that was not read may give a value.
        GivesValue |= _waiting.Count > 0;
    }

    private void Add(ISymbol symbol)
    {
        if (_seen.Add(symbol))
            _waiting.Enqueue(symbol);
    }

    // The generator looks for a first value in this order.
    private void ReadState(INamedTypeSymbol state)
    {
        if (state.GetMembers("Initial").Concat(state.GetMembers("Empty")).FirstOrDefault(IsDeclaredValue) is { } declared)
            Add(declared);
        else if (CrdtTypes.IsState(state))
            NoteEmpty(state, expression: null);
        else
            ReadConstructor(state);
    }

    private static bool IsDeclaredValue(ISymbol value) =>
        value is { IsStatic: true, Kind: SymbolKind.Property or SymbolKind.Field, DeclaredAccessibility: not Accessibility.Private }
        && !Attributes.IsGenerated(value);

    private void ReadConstructor(INamedTypeSymbol state)
    {
        var constructor = state.InstanceConstructors.FirstOrDefault(made => made.Parameters.IsEmpty && state.IsReferenceType)
            ?? state.InstanceConstructors.FirstOrDefault(Bodies.IsPrimaryConstructor);
        if (constructor is null)
            return;
        Add(constructor);
        foreach (var part in constructor.Parameters.Where(static part => part.NullableAnnotation != NullableAnnotation.Annotated))
            Add(part.Type);
    }

    private void ReadCode(ISymbol symbol)
    {
        foreach (var operation in CodeOf(symbol, bodies, cancellation).SelectMany(static root => root.DescendantsAndSelf()))
        {
            GivesValue |= SetsMember(operation);
            switch (operation)
            {
                case IMemberReferenceOperation { Member: { Name: "Empty", ContainingType: var state } } when CrdtTypes.IsState(state):
                    NoteEmpty(state, operation.Syntax);
                    break;
                case IMemberReferenceOperation { Instance: null } reference:
                    Add(reference.Member);
                    break;
                case IInvocationOperation call:
                    Add(call.TargetMethod.OriginalDefinition);
                    break;
                case IObjectCreationOperation { Constructor: { } constructor }:
                    Add(constructor.OriginalDefinition);
                    break;
            }
        }
    }

    // A reducer that changes the member does not choose its first value.
    private bool SetsMember(IOperation operation) => operation switch
    {
        IObjectCreationOperation creation => IsOwner(creation.Type),
        ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } when IsOfStore =>
            SymbolEqualityComparer.Default.Equals(target.Property.OriginalDefinition, member),
        IArgumentOperation { ArgumentKind: ArgumentKind.Explicit, Parameter: { ContainingSymbol.Name: "With" } changed } when IsOfStore =>
            IsOwner(changed.ContainingType) && CrdtInitializers.Fills(changed, member),
        _ => false,
    };

    private void NoteEmpty(ITypeSymbol state, SyntaxNode? expression)
    {
        if (CrdtInitializers.StatesIn(state).Any(IsOwner))
            Empties.Add((state, expression));
    }

    private bool IsOwner(ITypeSymbol? type) => SymbolEqualityComparer.Default.Equals(type?.OriginalDefinition, member.ContainingType);
}
