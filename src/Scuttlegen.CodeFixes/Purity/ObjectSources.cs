using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Usage;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.CodeFixes;

/// <summary>Where a stored object comes from: it is new, or from a member of the state. If it is neither, nothing is known.</summary>
internal sealed record ObjectSource(bool IsNew = false, ISymbol? Member = null)
{
    /// <summary>The first local on the way from the store.</summary>
    public ILocalSymbol? Local { get; init; }

    /// <summary>Whether the stored value is a copy of a collection, to which the object was added.</summary>
    public bool IsAppended { get; init; }
}

/// <summary>Traces the objects of one type in a value back to their sources, through locals, calls and collections.</summary>
internal sealed class ObjectSources(ITypeSymbol type, CopyPlan plan, Compilation compilation)
{
    private static readonly ObjectSource[] New = [new(IsNew: true)];
    private static readonly ObjectSource[] Unknown = [new()];

    private readonly HashSet<IOperation> _seen = [];

    // The calls whose results are being traced, the innermost last.
    private readonly List<IInvocationOperation> _calls = [];

    /// <summary>Whether a value is an object of the type, or a collection of them. A class that holds one is checked itself.</summary>
    public static bool Holds(ITypeSymbol? value, ITypeSymbol held) => value switch
    {
        IArrayTypeSymbol array => Holds(array.ElementType, held),
        _ when held.WithBases().Concat(held.AllInterfaces).Contains(value, SymbolEqualityComparer.Default) => true,
        INamedTypeSymbol { DeclaringSyntaxReferences.IsEmpty: true } named => named.TypeArguments.Any(part => Holds(part, held)),
        _ => false,
    };

    public static bool Appends(string method) => method is "Add" or "TryAdd" or "AddRange" or "Insert" or "Enqueue" or "Push" or "Append";

    public IEnumerable<ObjectSource> Of(IOperation? value) => value is null || !_seen.Add(value) ? [] : value switch
    {
        IConversionOperation or IArgumentOperation or ISpreadOperation or IDelegateCreationOperation => PartsOf(value),
        IArrayInitializerOperation or IObjectOrCollectionInitializerOperation => PartsOf(value),
        IAnonymousFunctionOperation lambda => ResultsOf(lambda.Symbol),
        IInvocationOperation { Instance: IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver } } entry =>
            entry.Arguments.SelectMany(Of),
        IForEachLoopOperation loop => Of(loop.Collection),
        _ when !Holds(value.Type, type) => [],
        IDefaultValueOperation or ILiteralOperation or IThrowOperation or IMemberReferenceOperation { Instance: null } => [],
        IObjectCreationOperation or IWithOperation when value.Type!.DeclaringSyntaxReferences.Length > 0 => New,
        IConditionalOperation choice => Of(choice.WhenTrue).Concat(Of(choice.WhenFalse)),
        ISwitchExpressionOperation choice => choice.Arms.SelectMany(arm => Of(arm.Value)),
        IObjectCreationOperation or IArrayCreationOperation or ICoalesceOperation => PartsOf(value),
        // In newer compilers, the children also include a placeholder for the argument of the collection's builder.
        ICollectionExpressionOperation collection => collection.Elements.SelectMany(Of),
        ISimpleAssignmentOperation assignment => Of(assignment.Target is ILocalReferenceOperation local ? local : assignment.Value),
        IArrayElementReferenceOperation or IImplicitIndexerReferenceOperation => Of(value.ChildOperations.First()),
        ILocalReferenceOperation { Local: var local } => OfLocal(local, value).Select(source => source with { Local = local }),
        IParameterReferenceOperation input => OfParameter(input),
        IInstanceReferenceOperation when _calls is [.., { Instance: { } receiver }] => Of(receiver),
        IMemberReferenceOperation member => OfMember(member),
        IInvocationOperation call => OfCall(call),
        _ => Unknown,
    };

    private IEnumerable<ObjectSource> PartsOf(IOperation value) => value.ChildOperations.SelectMany(Of);

    private IEnumerable<ObjectSource> OfLocal(ILocalSymbol local, IOperation use) => ValuesAt(local, use)
        .SelectMany(given => given.Value switch
        {
            IArgumentOperation { Parent: IInvocationOperation call } => CollectionCalls.Changes(call.TargetMethod) ? [] : Of(call.Instance),
            { Parent: INegatedPatternOperation { Parent: IIsPatternOperation test } } => Of(test.Value),
            _ => given.IsWhole || given.Value is IForEachLoopOperation ? Of(given.Value) : Unknown,
        });

    // An assignment that always runs before the use hides the others, as in 'if (one is null) { one = new(); Players.Add(one); }'.
    private static IReadOnlyList<Body.Given> ValuesAt(ILocalSymbol local, IOperation use)
    {
        var all = Body.Around(use).AllGivenTo(local);
        var last = all.LastOrDefault(given => given.Value.Syntax.Span.End <= use.Syntax.SpanStart);
        var isCertain = last.Value?.Parent is ISimpleAssignmentOperation { Parent: IExpressionStatementOperation { Parent: { } block } }
            && block is IBlockOperation && block.Syntax.Contains(use.Syntax)
            && !Variables.LoopsAround(use).Any(loop => !loop.Contains(block.Syntax));
        return isCertain ? [last] : all;
    }

    private IEnumerable<ObjectSource> OfMember(IMemberReferenceOperation read)
    {
        if (read.Member.DeclaringSyntaxReferences.IsEmpty)
            return Of(read.Instance);
        if (read.Member is IPropertySymbol { GetMethod: { } getter } && !Sharing.IsStored(read.Member))
            return ResultsOf(getter);

        // The object in an action is not yet in the state.
        return plan.IsState(read.Member.ContainingType) ? [new(Member: read.Member)]
            : Attributes.Has(read.Member.ContainingType, Attributes.Action) ? New
            : Unknown;
    }

    private IEnumerable<ObjectSource> OfCall(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (!method.DeclaringSyntaxReferences.IsEmpty)
            return IsRemoving(method) ? [] : ResultsOf(call);
        if (CollectionCalls.Changes(method))
            return [];

        var receiver = PlaceReader.ReceiverOf(call);
        var kept = method.Name == "Select" ? [] : Of(receiver).ToList();
        var given = method.Name.StartsWith("Remove", StringComparison.Ordinal) || method.Name == "Except"
            ? []
            : call.Arguments.Skip(method.IsExtensionMethod ? 1 : 0).SelectMany(Of)
                .Select(source => source with { IsAppended = source.IsAppended || Appends(method.Name) });
        return kept.Concat(given);
    }

    private IEnumerable<ObjectSource> OfParameter(IParameterReferenceOperation input)
    {
        var (method, ordinal) = ((IMethodSymbol)input.Parameter.ContainingSymbol, input.Parameter.Ordinal);
        if (method.MethodKind == MethodKind.AnonymousFunction)
        {
            var lambda = Body.Around(input).Operations.OfType<IAnonymousFunctionOperation>().First(one => Sharing.Same(one.Symbol, method));
            return lambda.Parent?.Parent?.Parent is IInvocationOperation query ? Of(PlaceReader.ReceiverOf(query)) : Unknown;
        }

        if (_calls.FindLast(call => Sharing.Same(call.TargetMethod.OriginalDefinition, method)) is { } traced)
            return traced.Arguments.Where(given => given.Parameter?.Ordinal == ordinal).SelectMany(Of);

        var calls = method.MethodKind == MethodKind.Constructor
            ? References.CreationsOf(method.ContainingType, compilation, plan.Cancellation)
                .Select(found => found.Model.GetOperation(found.Creation, plan.Cancellation))
            : References.To(method, compilation, plan.Cancellation)
                .Select(found => found.Model.GetOperation(found.Use.Parent!, plan.Cancellation));
        return calls.SelectMany(call => call is IInvocationOperation or IObjectCreationOperation
            ? call.ChildOperations.OfType<IArgumentOperation>().Where(given => given.Parameter?.Ordinal == ordinal).SelectMany(Of)
            : Unknown);
    }

    private List<ObjectSource> ResultsOf(IInvocationOperation call)
    {
        _calls.Add(call);
        var results = ResultsOf(call.TargetMethod).ToList();
        _calls.RemoveAt(_calls.Count - 1);
        return results;
    }

    private IEnumerable<ObjectSource> ResultsOf(IMethodSymbol method) =>
        Bodies.For(compilation).HasSource(method) && !method.IsAbstract && !method.IsVirtual
            ? new Body(Bodies.For(compilation).Of(method.OriginalDefinition, plan.Cancellation)).Returned.SelectMany(Of)
            : Unknown;

    private static bool IsRemoving(IMethodSymbol method) => method.DeclaringSyntaxReferences
        .SelectMany(static code => code.GetSyntax().DescendantTokens())
        .Any(static token => token.Text is "Remove" or "RemoveAt" or "RemoveAll" or "RemoveRange" or "Pop" or "Dequeue");
}
