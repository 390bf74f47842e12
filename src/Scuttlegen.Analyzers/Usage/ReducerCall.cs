using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>A call of a reducer whose context comes from a call of <c>ReplayContextFactory</c> without arguments.</summary>
/// <param name="Call">The call of the reducer, or of a helper around it.</param>
/// <param name="State">The state that it gets.</param>
/// <param name="Factory">The call of <c>Create()</c> or <c>CreateSequence()</c>.</param>
internal sealed record ReducerCall(IInvocationOperation Call, IOperation State, IInvocationOperation Factory)
{
    /// <summary>The argument for the context, or <see langword="null"/> if a helper supplies it.</summary>
    public IOperation? Context => DefaultContexts.ArgumentOf(Call);

    private bool IsOfSequence => Factory.TargetMethod.Name == "CreateSequence";

    public static List<ReducerCall> AllIn(IOperation body, CancellationToken cancellation)
    {
        var contexts = new DefaultContexts(cancellation);
        var calls = new List<ReducerCall>();
        foreach (var call in body.Descendants().OfType<IInvocationOperation>())
        {
            if (StateOf(call) is not { } state)
                continue;
            if (contexts.FactoryOf(call) is { } factory)
                calls.Add(new ReducerCall(call, state, factory));
        }

        return calls;
    }

    /// <summary>Whether this call gets the update and the result of another, or its own from an earlier round of a loop.</summary>
    public bool Follows(ReducerCall earlier)
    {
        if (IsOfSequence || earlier.IsOfSequence)
            return false;
        if (earlier == this)
            return IsInLoop() || IsInAggregate();
        if (IsSameUpdateOnPurpose(earlier))
            return false;

        return Variables.ValueAt(State, Call) == earlier.Call;
    }

    /// <summary>Whether this call can be meant as the work of a second peer, if its result is merged with that of another call.</summary>
    public bool IsSecondPeerOf(ReducerCall earlier)
    {
        if (earlier.Call.Syntax.Span.End > Call.Syntax.SpanStart)
            return false;
        if (IsOfSequence)
            return Factory.Syntax != earlier.Factory.Syntax;

        return !IsSameUpdateOnPurpose(earlier) && !Follows(earlier);
    }

    private bool IsInLoop()
    {
        if (Variables.AssignedFrom(Call) is not { } state)
            return false;
        if (!SymbolEqualityComparer.Default.Equals(state, Locals.NamedBy(State)))
            return false;

        return Variables.LoopsAround(Call).Any(loop => !Declares(loop, state));
    }

    private bool IsInAggregate()
    {
        if (State is not IParameterReferenceOperation { Parameter.Ordinal: 0 })
            return false;
        if (Call.Parent is not IReturnOperation { Parent.Parent: IAnonymousFunctionOperation lambda })
            return false;

        return lambda is { Parent.Parent.Parent: IInvocationOperation { TargetMethod.Name: "Aggregate" } };
    }

    // A test may give one action and its context to two reducers, or apply them twice.
    private bool IsSameUpdateOnPurpose(ReducerCall earlier) =>
        Context is not null
        && OtherArguments().All(static variable => variable is not null)
        && OtherArguments().SequenceEqual(earlier.OtherArguments(), SymbolEqualityComparer.Default);

    private IEnumerable<ISymbol?> OtherArguments() => Call.Arguments
        .Where(argument => argument.Value != State)
        .Select(static argument => Locals.NamedBy(argument.Value));

    private static bool Declares(SyntaxNode loop, ISymbol variable) =>
        variable.Locations.Any(declared => loop.Span.Contains(declared.SourceSpan));

    private static IOperation? StateOf(IInvocationOperation call)
    {
        var first = call.Arguments.FirstOrDefault(static argument => argument.Parameter?.Ordinal == 0);
        if (first is null)
            return null;

        var returnsSameType = SymbolEqualityComparer.Default.Equals(first.Parameter!.Type, call.Type);
        return returnsSameType ? first.Value : null;
    }
}
