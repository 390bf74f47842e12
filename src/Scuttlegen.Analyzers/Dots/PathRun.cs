using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.FlowAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Dots;

/// <summary>
/// Runs a reducer symbolically along one path, and reports dots or stamps that collide. Paths are never joined, so exclusive branches do
/// not collide, and a counter has one value. This part chooses the path.
/// </summary>
internal sealed partial class PathRun(
    Collision sought, ReducerRule.Reading reading, Dictionary<Body, ControlFlowGraph?> graphs, List<bool> choices)
{
    private const int MaxPaths = 64;
    private const int MaxDepth = 10;

    private readonly Dictionary<object, bool> _conditions = [];
    private readonly HashSet<object> _matched = [];
    private readonly Dictionary<object, long> _lowerBounds = [];
    private int _stepsLeft = 2000;
    private int _chosen;
    private int _depth;
    private bool _preferred;

    /// <summary>Each implementation of a virtual call gets paths of its own. Those of the reducer reach only the first few.</summary>
    public static bool BeginsAt(Frame frame) => frame.Caller is null || frame.IsChosen;

    /// <summary>Runs the path that repeats each loop, and then the paths that differ least from it.</summary>
    public static void Explore(Frame entry, Collision sought, ReducerRule.Reading reading)
    {
        var graphs = new Dictionary<Body, ControlFlowGraph?>();
        List<List<bool>> paths = [[]];
        for (var index = 0; index < paths.Count; index++)
        {
            var (path, given) = (paths[index], paths[index].Count);
            new PathRun(sought, reading, graphs, path).Run(entry, Term.Unknown(), []);
            for (var at = given; at < path.Count && paths.Count < MaxPaths; at++)
                paths.Add([.. path.Take(at), !path[at]]);
        }
    }

    private Term Run(Frame frame, Term self, Term[] arguments)
    {
        if (!graphs.TryGetValue(frame.Body, out var graph))
        {
            var root = frame.Body.Operations[0];
            while (root.Parent is { } parent)
                root = parent;
            graphs[frame.Body] = graph = root is IMethodBodyOperation body ? ControlFlowGraph.Create(body, reading.Cancellation) : null;
        }

        return graph is null ? Term.Unknown() : Run(new Scope(frame, self, graph), frame.Method, arguments);
    }

    private Term Run(Scope scope, IMethodSymbol method, Term[] arguments)
    {
        reading.Cancellation.ThrowIfCancellationRequested();
        foreach (var parameter in method.Parameters.Take(arguments.Length))
            _variables[parameter] = arguments[parameter.Ordinal];
        var (visits, result) = (new int[scope.Graph.Blocks.Length], Term.Unknown());
        var block = ++_depth > MaxDepth ? null : scope.Graph.Blocks[0];
        while (block is { Kind: not BasicBlockKind.Exit } && --_stepsLeft > 0)
        {
            foreach (var operation in block.Operations)
                Evaluate(operation, scope);

            // Falling through enters a loop. Each third visit jumps, so that a loop runs twice.
            var jumpsIf = block.ConditionKind == ControlFlowConditionKind.WhenTrue;
            _preferred = ++visits[block.Ordinal] % 3 == 0 ? jumpsIf : !jumpsIf;
            result = Evaluate(block.BranchValue, scope);
            var branch = block.ConditionalSuccessor is { } jump && Holds(result.Id) == jumpsIf ? jump : block.FallThroughSuccessor;
            block = branch?.Destination;
        }

        _depth--;
        if (block is null)
            _stepsLeft = 0;
        return result;
    }

    /// <summary>Decides a condition once for the path. Two tests of one subject may exclude each other, so only one holds.</summary>
    private bool Holds(object condition, params object[] subjects)
    {
        if (condition is bool holds || _conditions.TryGetValue(condition, out holds))
            return holds;
        if (subjects.Any(_matched.Contains))
            return false;
        if (_chosen == choices.Count)
            choices.Add(_preferred);
        if (choices[_chosen])
            _matched.UnionWith(subjects.Where(static subject => subject is not IConvertible));
        return _conditions[condition] = choices[_chosen++];
    }

    private bool AreEqual(object left, object right) => left.Equals(right)
        || (left is not IConvertible || right is not IConvertible)
            && (right is bool flag ? Holds(left) == flag : Holds((left, right), left, right));

    private bool IsLess(object left, object right) => (left, right) switch
    {
        (long x, long y) => x < y,
        (long bound, _) => Exceeds(right, bound),
        _ => Holds((left, '<', right), left, right),
    };

    // Lower bounds do not exclude each other. A loop tests its count again with each index, often after a guard has tested it.
    private bool Exceeds(object value, long bound)
    {
        var isBounded = _lowerBounds.TryGetValue(value, out var known);
        if (isBounded && bound <= known)
            return true;
        if (!Holds((bound, '<', value), isBounded ? [] : [value]))
            return false;
        _lowerBounds[value] = bound;
        return true;
    }

    private bool Matches(Term value, IPatternOperation pattern, Scope scope)
    {
        var declared = (pattern as IDeclarationPatternOperation)?.DeclaredSymbol ?? (pattern as IRecursivePatternOperation)?.DeclaredSymbol;
        if (declared is not null)
            _variables[declared] = value;
        return pattern switch
        {
            IDiscardPatternOperation or IDeclarationPatternOperation { MatchesNull: true } => true,
            INegatedPatternOperation negated => !Matches(value, negated.Pattern, scope),
            IConstantPatternOperation constant => AreEqual(value.Id, Evaluate(constant.Value, scope).Id),
            _ => Holds((value.Id, pattern), value.Id),
        };
    }

    private sealed record Scope(Frame Frame, Term Self, ControlFlowGraph Graph)
    {
        public Dictionary<CaptureId, (IOperation Source, Term Value)> Captures { get; } = [];
    }
}
