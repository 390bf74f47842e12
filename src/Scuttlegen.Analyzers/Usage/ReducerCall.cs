using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>A call of a reducer whose context comes from <c>ReplayContextFactory.Create()</c> without arguments.</summary>
/// <param name="Call">The call of the reducer, or of a helper around it.</param>
/// <param name="State">The state that it gets.</param>
/// <param name="Context">The argument for the context, or <see langword="null"/> if a helper supplies it.</param>
internal sealed record ReducerCall(IInvocationOperation Call, IOperation State, IOperation? Context)
{
    public static List<ReducerCall> AllIn(IOperation body, CancellationToken cancellation)
    {
        var calls = new List<ReducerCall>();
        foreach (var call in body.Descendants().OfType<IInvocationOperation>())
        {
            if (StateOf(call) is not { } state)
                continue;
            var context = ContextOf(call);
            var contexts = context is null ? ResultsOf(call, cancellation).Select(ContextOf).OfType<IOperation>() : [context];
            if (contexts.Select(Variables.Resolve).Any(value => IsCreate(value) || ResultsOf(value, cancellation).Any(IsCreate)))
                calls.Add(new ReducerCall(call, state, context));
        }

        return calls;
    }

    /// <summary>Whether this call gets the result of another, or its own result from an earlier round of a loop.</summary>
    public bool Follows(ReducerCall earlier)
    {
        if (earlier == this)
            return IsInLoop() || IsInAggregate();
        if (IsSameUpdateOnPurpose(earlier))
            return false;
        return Variables.Resolve(State) == earlier.Call || LastAssignedState() == earlier.Call;
    }

    private bool IsInLoop() => Variables.AssignedFrom(Call) is { } state
        && SymbolEqualityComparer.Default.Equals(state, Variables.NamedBy(State))
        && Variables.LoopsAround(Call).Any(loop => !state.Locations.Any(declared => loop.Span.Contains(declared.SourceSpan)));

    private bool IsInAggregate() => State is IParameterReferenceOperation { Parameter.Ordinal: 0 }
        && Call.Parent is IReturnOperation { Parent.Parent: IAnonymousFunctionOperation lambda }
        && lambda.Parent?.Parent?.Parent is IInvocationOperation { TargetMethod.Name: "Aggregate" };

    // A test may give one action and its context to two reducers, or apply them twice.
    private bool IsSameUpdateOnPurpose(ReducerCall earlier) => Context is not null
        && OtherArguments().All(static variable => variable is not null)
        && OtherArguments().SequenceEqual(earlier.OtherArguments(), SymbolEqualityComparer.Default);

    private IEnumerable<ISymbol?> OtherArguments() =>
        Call.Arguments.Where(argument => argument.Value != State).Select(static argument => Variables.NamedBy(argument.Value));

    private IOperation? LastAssignedState() => Variables.NamedBy(State) is { } state
        ? Call.Root().Descendants()
            .Where(value => value.Syntax.Span.End <= Call.Syntax.SpanStart && !Locals.IsWritten(value))
            .LastOrDefault(value => SymbolEqualityComparer.Default.Equals(Variables.AssignedFrom(value), state))
        : null;

    private static IOperation? StateOf(IInvocationOperation call) => call.Arguments
        .Where(static argument => argument.Parameter?.Ordinal == 0)
        .FirstOrDefault(argument => SymbolEqualityComparer.Default.Equals(argument.Parameter!.Type, call.Type))?.Value;

    private static IOperation? ContextOf(IOperation call) =>
        (call as IInvocationOperation)?.Arguments.FirstOrDefault(static given => given.Parameter?.Type.Name == "ReplayContext")?.Value;

    private static bool IsCreate(IOperation value) => value is IInvocationOperation
    {
        TargetMethod: { Name: "Create", ContainingType.Name: "ReplayContextFactory" },
        Arguments: [{ ArgumentKind: ArgumentKind.DefaultValue }],
    };

    /// <summary>The values that a helper returns, or with which a field or property begins.</summary>
    private static IEnumerable<IOperation> ResultsOf(IOperation use, CancellationToken cancellation)
    {
        var member = (use as IInvocationOperation)?.TargetMethod ?? (use as IMemberReferenceOperation)?.Member;
        if (member is null)
            return [];
        return FirstValues.CodeOf(member, Bodies.For(use.SemanticModel!.Compilation), cancellation)
            .SelectMany(static root => root.Descendants())
            .Where(static value => value.Parent is IReturnOperation or IFieldInitializerOperation or IPropertyInitializerOperation);
    }
}
