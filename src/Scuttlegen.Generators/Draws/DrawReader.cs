using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Draws;

/// <summary>Lists the draws of a reducer or guard in the order of evaluation. It follows the context into the project's helpers.</summary>
internal sealed class DrawReader
{
    // Helpers are read once for each call, which can take exponential time. Calls beyond this number are not followed.
    private const int MaxHelperCalls = 500;

    // Deeper code is not read, so that a chain of thousands of operators cannot overflow the stack.
    private const int MaxDepth = 300;

    private readonly Func<SyntaxTree, SemanticModel?> _modelOf;
    private readonly List<DrawCall> _calls = [];
    private readonly Dictionary<ISymbol, IOperation> _delegates = new(SymbolEqualityComparer.Default);
    private ImmutableHashSet<DrawCall> _earlier = [];
    private ImmutableHashSet<DrawCall> _returned = [];
    private DrawScope _scope;
    private int _helperCalls;
    private int _depth;

    private DrawReader(IMethodSymbol method, Func<SyntaxTree, SemanticModel?> modelOf)
    {
        _modelOf = modelOf;
        _scope = new DrawScope(method);
        _scope.Set(method.Parameters.Last(), "");
    }

    /// <param name="method">A reducer or guard that takes a context.</param>
    /// <param name="modelOf">Returns <see langword="null"/> for a file of another project.</param>
    public static IReadOnlyList<DrawCall> Read(IMethodSymbol method, Func<SyntaxTree, SemanticModel?> modelOf)
    {
        method = DefinitionOf(method);
        var reader = new DrawReader(method, modelOf);
        reader.Visit(reader.BodyOf(method));
        return reader._calls;
    }

    private void Visit(IOperation? operation)
    {
        if (operation is null or ILocalFunctionOperation or INameOfOperation || _depth == MaxDepth) return;
        _depth++;
        if (!TryVisitControlFlow(operation)) VisitValue(operation);
        _depth--;
    }

    private void VisitChildren(IOperation operation)
    {
        foreach (var child in operation.ChildOperations) Visit(child);
    }

    private bool TryVisitControlFlow(IOperation operation)
    {
        switch (operation)
        {
            case IConditionalOperation choice:
                VisitBranches(choice.Condition, [choice.WhenTrue, choice.WhenFalse]);
                return true;
            case ISwitchExpressionOperation choice:
                VisitBranches(choice.Value, choice.Arms);
                return true;
            case ISwitchOperation choice:
                VisitBranches(choice.Value, [.. choice.Cases, null]);
                return true;
            case IForEachLoopOperation loop:
                Visit(loop.Collection);
                Repeat(() => Visit(loop.Body));
                return true;
            case ILoopOperation:
                Repeat(() => VisitChildren(operation));
                return true;
            case IAnonymousFunctionOperation lambda:
                VisitBody(lambda.Body);
                return true;
            case IDelegateCreationOperation { Parent.Parent: IVariableDeclaratorOperation variable } creation:
                _delegates[variable.Symbol] = creation.Target;
                return true;
            case IDelegateCreationOperation creation:
                Repeat(() => Visit(creation.Target));
                return true;
            case IReturnOperation { Kind: OperationKind.Return }:
                VisitChildren(operation);
                _returned = _returned.Union(_earlier);
                _earlier = [];
                return true;
            default:
                return false;
        }
    }

    private void VisitValue(IOperation operation)
    {
        VisitChildren(operation);
        switch (operation)
        {
            case IVariableDeclaratorOperation variable:
                _scope.Set(variable.Symbol, _scope.ValueOf(variable.Initializer?.Value));
                break;
            case ILocalReferenceOperation read when _delegates.TryGetValue(read.Local, out var target) && _helperCalls < MaxHelperCalls:
                _helperCalls++;
                Repeat(() => Visit(target));
                break;
            case IInvocationOperation call:
                Call(call, call.TargetMethod, call.Instance, call.Arguments);
                break;
            case IObjectCreationOperation { Constructor: { } constructor } creation:
                Call(creation, constructor, instance: null, creation.Arguments);
                break;
            case IMethodReferenceOperation group:
                Call(group, group.Method, group.Instance, []);
                break;
            case IPropertyReferenceOperation { Property.GetMethod: { } getter } read when !DrawScope.IsContext(getter.ContainingType):
                Call(read, getter, read.Instance, read.Arguments);
                break;
        }

        if (_scope.PathOf(operation) is { } path && !IsFollowed(operation.Parent)) Add(path, DrawCall.Unseen, operation);
    }

    /// <summary>Whether the reader knows what an operation does with a context among its operands.</summary>
    private static bool IsFollowed(IOperation? user) => user switch
    {
        IInvocationOperation or IMemberReferenceOperation or IArgumentOperation or IConditionalAccessOperation => true,
        IVariableInitializerOperation or IIsPatternOperation or IBinaryOperation => true,
        IConversionOperation conversion => conversion.Conversion.IsIdentity || IsNullCheck(conversion.Parent),
        _ => false,
    };

    private static bool IsNullCheck(IOperation? user) =>
        user is IBinaryOperation or IArgumentOperation { Parameter.ContainingType.Name: nameof(ArgumentNullException) };

    private void VisitBranches(IOperation condition, IEnumerable<IOperation?> branches)
    {
        Visit(condition);
        var before = _earlier;
        ImmutableHashSet<DrawCall> after = [];
        foreach (var branch in branches)
        {
            _earlier = before;
            Visit(branch);
            after = after.Union(_earlier);
        }

        _earlier = after;
    }

    private void Repeat(Action visit)
    {
        var before = _earlier;
        var first = _calls.Count;
        visit();
        MarkLoop(first);
        _earlier = _earlier.Union(before);
    }

    private void MarkLoop(int first)
    {
        var loop = _calls.GetRange(first, _calls.Count - first);
        foreach (var call in loop) call.Loop = loop;
    }

    private void VisitBody(IOperation body)
    {
        var outer = _returned;
        _returned = [];
        VisitChildren(body);
        _earlier = _earlier.Union(_returned);
        _returned = outer;
    }

    private void Call(IOperation site, IMethodSymbol method, IOperation? instance, ImmutableArray<IArgumentOperation> arguments)
    {
        var receiver = _scope.PathOf(instance);
        if (receiver is not null && DrawScope.IsContext(method.ContainingType))
        {
            Add(receiver, method.Name, site);
            return;
        }

        var paths = arguments.Select(argument => _scope.PathOf(argument.Value)).Append(receiver).OfType<string>().ToList();
        if (paths.Count == 0 && method.MethodKind != MethodKind.LocalFunction) return;
        method = DefinitionOf(method);
        if (_scope.FindCallOf(method) is { } running)
        {
            running.IsRecursive = true;
        }
        else if (BodyOf(method) is { } body)
        {
            var inner = new DrawScope(method, _scope, site) { Receiver = receiver };
            if (method.IsExtensionMethod) inner.Set(method.Parameters[0], receiver);
            foreach (var argument in arguments.Where(static argument => argument.Parameter is not null))
                inner.Set(method.Parameters[argument.Parameter!.Ordinal], _scope.ValueOf(argument.Value));
            VisitHelper(body, inner);
        }
        else if (!TypeNames.IsOfScuttlegen(method))
        {
            foreach (var path in paths) Add(path, DrawCall.Unseen, site);
        }
    }

    private void VisitHelper(IOperation body, DrawScope inner)
    {
        var outer = _scope;
        var first = _calls.Count;
        _helperCalls++;
        _scope = inner;
        VisitBody(body);
        _scope = outer;
        if (inner.IsRecursive) MarkLoop(first);
    }

    private IOperation? BodyOf(IMethodSymbol method)
    {
        if (method.IsVirtual || method.IsOverride || _helperCalls >= MaxHelperCalls) return null;
        var syntax = method.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax();
        return syntax is null or TypeDeclarationSyntax ? null : _modelOf(syntax.SyntaxTree)?.GetOperation(syntax);
    }

    private static IMethodSymbol DefinitionOf(IMethodSymbol method)
    {
        var definition = (method.ReducedFrom ?? method).OriginalDefinition;
        return definition.PartialImplementationPart ?? definition;
    }

    private void Add(string path, string method, IOperation site)
    {
        var target = string.Join(".", _scope.TargetsOf(site));
        var call = new DrawCall(path, target.Length == 0 ? method : $"{method}:{target}", site.Syntax.GetLocation(), _earlier);
        _calls.Add(call);
        _earlier = _earlier.Add(call);
    }
}
