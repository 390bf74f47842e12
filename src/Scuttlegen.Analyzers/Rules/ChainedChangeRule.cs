using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT4027: <c>With</c> and <c>ORMap.Update</c> apply the delta of one operation, and get the last of a chain.</summary>
internal sealed class ChainedChangeRule() : ReducerRule(Descriptor, needsCrdts: true)
{
    private const string Change = "change";
    private const string OncePerChange = "call 'Update' once for each change, as in 'map.Update(key, first).Value.Update(key, second)'";

    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.ChainedChange,
        "Only the last of several chained changes is applied",
        "{0} passes a chain of changes to '{1}' ({2}), which applies only the last one; {3}",
        RuleDescriptor.State,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "With and ORMap.Update merge the delta of the operation that they get. That lacks the operations before it.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.ChainedChange));

    public override void Visit(IOperation operation, Frame frame, Reading reading)
    {
        if (operation is not (IInvocationOperation or IWithOperation) || Reducers.IsForOldLogs(frame.Entry.Method))
            return;
        if (operation is IInvocationOperation call)
            VisitCall(call, frame, reading);
        else if (CrdtTypes.IsState(operation.Type!) && FindUpdateOfRecord(operation, frame) is { } update)
            reading.Report(operation, frame, update, "a 'with' expression makes no delta, so change the members in one call of 'With'");
    }

    private static void VisitCall(IInvocationOperation call, Frame frame, Reading reading)
    {
        var method = call.TargetMethod;
        var isWith = method.Name == "With" && CrdtTypes.IsState(method.ContainingType);
        if (!isWith && !IsUpdate(method))
            return;
        var changes = call.Arguments.Where(argument => isWith || argument.Parameter?.Name == Change);
        if (!changes.SelectMany(argument => ValuesOf(argument.Value, frame, reading)).Any(change => IsChain(change, reading)))
            return;
        var canUseExpression = isWith && FindUpdateOfRecord(call, frame) is null;
        reading.Report(call, frame, method, canUseExpression ? "use a 'with' expression" : OncePerChange);
    }

    private static bool IsUpdate(IMethodSymbol method) =>
        method.Name == "Update" && CrdtTypes.IsInLibrary(method.ContainingType);

    /// <summary>The <c>Update</c> of a map of records whose change contains the operation, or leads to it.</summary>
    private static IMethodSymbol? FindUpdateOfRecord(IOperation operation, Frame frame)
    {
        var around = AncestorsOf(operation).ToList();
        var functions = around.OfType<ILocalFunctionOperation>().Select(static function => function.Symbol);
        var references = functions.SelectMany(function => around[around.Count - 1].Descendants().OfType<IMethodReferenceOperation>()
            .Where(reference => SymbolEqualityComparer.Default.Equals(reference.Method, function)));
        foreach (var part in around.Concat(references.SelectMany(AncestorsOf)))
        {
            if (part is IArgumentOperation { Parameter.Name: Change, Parent: IInvocationOperation call } && IsUpdateOfRecord(call))
                return call.TargetMethod;
        }

        return frame is { Call: { } site, Caller: { } caller } ? FindUpdateOfRecord(site, caller) : null;
    }

    private static IEnumerable<IOperation> AncestorsOf(IOperation operation)
    {
        for (var around = operation; around is not null; around = around.Parent)
            yield return around;
    }

    private static bool IsUpdateOfRecord(IInvocationOperation call) =>
        IsUpdate(call.TargetMethod) && MapTypes.ValueOf(call.Instance?.Type) is { } value && CrdtTypes.IsState(value);

    /// <summary>Whether a write is made on the result of another one.</summary>
    private static bool IsChain(Found change, Reading reading) =>
        change.Value is IInvocationOperation { Instance: { } receiver } call
        && CrdtTypes.IsMutation(call.Type)
        && CrdtTypes.IsCrdt(receiver.Type)
        && ValuesOf(receiver, change.Frame, reading).Exists(static earlier => CrdtTypes.IsMutation(earlier.Value.Type));

    /// <summary>The operations whose results an expression may have, or a function may return.</summary>
    private static List<Found> ValuesOf(IOperation expression, Frame frame, Reading reading)
    {
        List<Found> values = [new(expression, frame)];
        HashSet<IOperation> seen = [expression];
        for (var index = 0; index < values.Count; index++)
        {
            var (value, inner) = values[index];
            var behind = Behind(value).Select(earlier => new Found(earlier, inner)).Concat(InOtherBodies(value, inner, reading));
            values.AddRange(behind.Where(found => seen.Add(found.Value)));
        }

        return values;
    }

    private static IEnumerable<IOperation> Behind(IOperation value) => value switch
    {
        IConversionOperation conversion => [conversion.Operand],
        IPropertyReferenceOperation { Property.Name: "Value", Instance: { } held } when CrdtTypes.IsMutation(held.Type) => [held],
        IConditionalOperation { WhenFalse: { } other } choice => [choice.WhenTrue, other],
        ISwitchExpressionOperation choice => choice.Arms.Select(static arm => arm.Value),
        ILocalReferenceOperation local => Locals.ValuesOf(local).Where(given => MayRunBefore(given, local)),
        IParameterReferenceOperation { Parameter: var parameter } => Body.Around(value).WritesOf(parameter)
            .OfType<ISimpleAssignmentOperation>()
            .Select(static write => write.Value)
            .Where(given => MayRunBefore(given, value)),
        IDelegateCreationOperation function => [function.Target],
        IAnonymousFunctionOperation lambda =>
            lambda.Descendants().OfType<IReturnOperation>().Select(static end => end.ReturnedValue).OfType<IOperation>(),
        _ => Callback.FoldIn(value) is { } fold ? [fold.Function.Value] : [],
    };

    /// <summary>Follows a value to the results of a helper, or to the arguments of the helper's caller.</summary>
    private static IEnumerable<Found> InOtherBodies(IOperation value, Frame frame, Reading reading) => value switch
    {
        IInvocationOperation or IMethodReferenceOperation => reading.CalleesOf(value, frame)
            .SelectMany(static callee => callee.Body.Returned, static (callee, result) => new Found(result, callee)),
        IParameterReferenceOperation { Parameter: var parameter }
            when frame.Declaring(parameter) is { Caller: { } caller } owner && owner.ArgumentFor(parameter) is { } given =>
            [new(given, caller)],
        _ => [],
    };

    /// <summary>A value that is assigned further down counts only in a loop around both, or in a local function.</summary>
    private static bool MayRunBefore(IOperation assigned, IOperation use) => assigned.Syntax.Span.End <= use.Syntax.SpanStart
        || AncestorsOf(assigned).Any(around => around is ILoopOperation && around.Syntax.Contains(use.Syntax))
        || AncestorsOf(assigned).Any(around => around is ILocalFunctionOperation && !around.Syntax.Contains(use.Syntax));

    private sealed record Found(IOperation Value, Frame Frame);
}
