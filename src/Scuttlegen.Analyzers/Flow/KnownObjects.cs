using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>The abstract objects of one run: one for each parameter, each static, and each place that creates an object.</summary>
internal sealed class KnownObjects(MemberRun run)
{
    private readonly Dictionary<ISymbol, Node> _roots = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, Node> _statics = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<(SyntaxNode Place, OperationKind Kind, string Path), Node> _made = [];

    private ISymbol ThisSymbol => (run.Member.ContainingType ?? (ISymbol)run.Member).OriginalDefinition;

    public Node This => RootOf(ThisSymbol);

    public Node RootOf(ISymbol symbol) => _roots.TryGetValue(symbol, out var node) ? node : _roots[symbol] = Node.Root(symbol);

    public Node StaticOf(ISymbol symbol)
    {
        run.Note(LibraryUse.ReadsStatic);
        return _statics.TryGetValue(symbol, out var node) ? node : _statics[symbol] = Node.Static(symbol);
    }

    /// <summary>The one object that a place makes.</summary>
    public Node MadeAt(SyntaxNode site, string path, ITypeSymbol? type, bool isLazy = false, OperationKind kind = OperationKind.None) =>
        _made.TryGetValue((site, kind, path), out var node) ? node : _made[(site, kind, path)] = Node.Fresh(type, site, isLazy);

    /// <summary>The object that an operation makes, empty as at its making.</summary>
    public Node Make(IOperation operation, FlowState state, ITypeSymbol? type = null, string path = "", bool isLazy = false)
    {
        var node = MadeAt(operation.Syntax, path, type ?? operation.Type, isLazy, operation.Kind);
        state.Forget(node);
        return node;
    }

    public static Value ElementsAndSelf(Value value, FlowState state) => value.IsNone ? value : value.Or(state.Read(value, null));

    /// <summary>Another name for objects that this member did not make, which remembers that they can be changed.</summary>
    public Value SeenAs(ITypeSymbol type, Value value, SyntaxNode site, FlowState state, string path = "kept as")
    {
        var view = MadeAt(site, path, type);
        view.IsAlias = true;
        state.SetOriginals(view, value);
        return Value.Of(view);
    }

    public Value ReadLocal(ILocalReferenceOperation reference, FlowState state)
    {
        var local = reference.Local;
        var value = state.Find(local);
        if (value is null)
        {
            if (reference.IsDeclaration || run.Types.IsScalar(local.Type))
                return Value.None;
            // Captured from the member around this local function.
            return run.IsOuter(local) ? Value.Of(RootOf(local)) : Value.None;
        }

        return local.IsRef ? ElementsAndSelf(value, state) : value;
    }

    public Value ReadParameter(IParameterSymbol parameter, FlowState state)
    {
        if (state.Find(parameter) is { } known)
            return known;
        if (parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor } constructor
            && !SymbolEqualityComparer.Default.Equals(constructor, run.Member))
            return state.Read(This, parameter);
        if (run.Types.IsScalar(parameter.Type))
            return Value.None;
        var root = RootOf(parameter);
        return Value.Of(parameter.RefKind is RefKind.Ref or RefKind.Out && !parameter.Type.IsValueType ? root.Step(null) : root);
    }

    public Value ReadMember(Value instance, ISymbol member, FlowState state)
    {
        var value = state.Read(instance, Slots.KeyOf(member));
        // An object that is being constructed has held nothing but what was written to it.
        return run.Member is IMethodSymbol { MethodKind: MethodKind.Constructor } && value.Nodes.Any(IsHeldBefore)
            ? Value.Of(value.Nodes.Where(node => !IsHeldBefore(node))).Or(value.CallbacksOnly()) : value;

        bool IsHeldBefore(Node node) =>
            node is { Kind: NodeKind.Root, IsItself: false } && SymbolEqualityComparer.Default.Equals(node.Symbol, ThisSymbol);
    }

    /// <summary>The elements of a sequence; a value that holds others holds them in the same way.</summary>
    public Value ElementsOf(Value value, ITypeSymbol? type, FlowState state)
    {
        if (value.Nodes.IsEmpty || (FlowTypes.ElementTypeOf(type) is { } element && run.Types.IsScalar(element)))
            return Value.None;
        return FlowTypes.IsPair(type) ? ElementsAndSelf(value.NodesOnly(), state) : state.Read(value, null);
    }
}
