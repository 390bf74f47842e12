using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>
/// Runs one member once on abstract objects, and returns what its callers have to know. This class evaluates expressions. It creates the
/// other parts of a run, and each of these keeps what it knows itself.
/// </summary>
internal sealed partial class Interpreter
{
    private readonly Stack<Value> _implicitReceivers = new();
    private readonly MemberRun _run;
    private readonly KnownObjects _objects;
    private readonly SummaryBuilder _output;
    private readonly Exits _exits;
    private readonly StaticAccess _statics;
    private readonly OrderTracker _orders;
    private readonly Mutations _mutations;
    private readonly IdentityChecker _identities;
    private readonly EscapeChecker _escapes;

    public Interpreter(MemberRun run)
    {
        _run = run;
        _objects = new KnownObjects(run);
        _output = new SummaryBuilder(run);
        _exits = new Exits();
        _statics = new StaticAccess(run, _objects, _output);
        _orders = new OrderTracker(run, _objects, _output, _statics);
        var loops = new LoopChecker(run, _output, _exits, _orders);
        _mutations = new Mutations(run, _output, _statics, loops);
        _identities = new IdentityChecker(run, _output);
        _escapes = new EscapeChecker(run, _objects, _output);
        var recursion = new RecursionChecker(run, _output);
        Statements = new StatementRunner(this, run, _objects, _mutations, _exits, _orders, loops);
        Assignments = new Assignments(this, run, _objects, _output, _statics, _mutations, _exits, _orders, loops, _identities, _escapes);
        Calls = new SourceCalls(
            this, run, _objects, _output, _statics, _mutations, _exits, _orders, loops, _identities, _escapes, recursion);
        Libraries = new ReadCalls(this, run, _objects, _mutations);
        External = new ExternalCalls(this, run, _objects, _mutations, _orders, loops);
    }

    public StatementRunner Statements { get; }

    public Assignments Assignments { get; }

    public SourceCalls Calls { get; }

    public ReadCalls Libraries { get; }

    public ExternalCalls External { get; }

    public FlowSummary Run()
    {
        var state = new FlowState(new Effort(_run.Budget));
        if (_run.Member is not IMethodSymbol method || (method.IsStatic && AutoAccessors.IsAccessor(method)))
            return RunInitializer(state);
        foreach (var (condition, effect) in _run.Facts.Conditional)
            _identities.NoteTypeCondition(condition.Parameter, condition.Use, effect.Sink, new Trace(_run.Member, effect));
        var sequence = IsIterator(method)
            ? _objects.MadeAt(method.DeclaringSyntaxReferences[0].GetSyntax(_run.Cancellation), "yields", method.ReturnType) : null;
        if (sequence is not null)
            sequence.IsLazy = true;
        _exits.Push(new Exit(ExitKind.Function, null, state) { Sequence = sequence });
        EnterConstructor(method, state);
        // Initialisers run before the constructor's body, which may replace what they wrote.
        foreach (var root in _run.Bodies.Of(method, _run.Cancellation)
            .OrderBy(static root => root is IFieldInitializerOperation or IPropertyInitializerOperation ? 0 : 1))
        {
            var value = Statements.Visit(root is ILocalFunctionOperation function ? function.Body : root, state);
            if (root is not (IMethodBodyBaseOperation or IBlockOperation or ILocalFunctionOperation))
                Statements.Return(value, state);
        }

        _identities.NoteCalledBack();
        var exit = _exits.Pop();
        if (sequence is not null)
            exit.Returned = exit.Returned.Or(Value.Of(sequence));
        exit.State.Join(state);
        exit.State.IsUnreachable = false;
        var returns = Shape.Of(exit.Returned, exit.State);
        if (method.MethodKind is not MethodKind.Constructor)
            _escapes.NoteEscapes(exit.Returned, exit.State);
        foreach (var parameter in method.Parameters)
        {
            if (parameter.RefKind is RefKind.Ref or RefKind.Out && exit.State.Find(parameter) is { } left)
                _output.Assigned(parameter, left, exit.State);
        }

        return _output.Build(returns);
    }

    /// <summary>What was found before the run was stopped.</summary>
    public FlowSummary FoundSoFar() => _output.Build(Shape.None);

    /// <summary>The initializer of a static runs when the static is first read.</summary>
    private FlowSummary RunInitializer(FlowState state)
    {
        _exits.Push(new Exit(ExitKind.Function, null, state));
        var value = Value.None;
        foreach (var initializer in _run.Bodies.Of(_run.Member, _run.Cancellation).OfType<ISymbolInitializerOperation>())
            value = Eval(initializer.Value, state);
        _identities.NoteCalledBack();
        var isFrozen =
            state.Reach(value).All(node => node is { Kind: NodeKind.Fresh, IsFolded: false, HasOtherTypes: false, Type: { } type }
            && _run.Types.IsFrozen(type));
        return new FlowSummary(Shape.None, FoundSoFar().Findings, [], [], [], []) { IsFrozen = isFrozen };
    }

    /// <summary>A positional record's properties, and a primary constructor's captured parameters, are written without an operation that says so.</summary>
    private void EnterConstructor(IMethodSymbol method, FlowState state)
    {
        if (method.MethodKind != MethodKind.Constructor)
            return;
        foreach (var parameter in method.Parameters)
        {
            if (parameter.DeclaringSyntaxReferences is not [var reference, ..]
                || reference.GetSyntax(_run.Cancellation).Parent?.Parent is not TypeDeclarationSyntax)
            {
                continue;
            }

            var property = method.ContainingType.GetMembers(parameter.Name).OfType<IPropertySymbol>().FirstOrDefault();
            _mutations.WriteMember(_objects.This, (ISymbol?)property ?? parameter, _objects.ReadParameter(parameter, state), state);
        }
    }

    private static bool IsIterator(IMethodSymbol method) =>
        FlowTypes.IsLazySequence(method.ReturnType) && method.DeclaringSyntaxReferences is [var reference, ..]
            && ContainsYield(reference.GetSyntax());

    private static bool ContainsYield(SyntaxNode syntax) => syntax
        .DescendantNodes(static node => node is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax)
            || node.Parent is null)
        .Concat(syntax is LocalFunctionStatementSyntax { Body: { } body } ? body.DescendantNodes() : [])
        .Any(static node => node is YieldStatementSyntax);
}
