using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT4010: a reducer takes what an operation observed from the state at the replay position.</summary>
internal sealed class ObservedFromStateRule() : ReducerRule(Descriptor, needsCrdts: true)
{
    private const Roots Harmless = Roots.Action | Roots.Context | Roots.Static | Roots.Fresh;

    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.ObservedFromState,
        "Observation is taken from the state instead of the action",
        "{0} observes the state while it runs '{1}' ({2}), which then overwrites changes that the author had not seen; "
            + "give the action a member of type '{3}', fill it with '{4}' in 'Dispatch(state => …)', and pass it to '{5}'; "
            + "if the arguments are cleaned or checked on their way to this call, do the same before you observe",
        RuleDescriptor.State,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A reducer runs at the update's place in the one order, where the state holds more than its author had seen when it dispatched. An operation that takes back what was observed must take that from the action.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.ObservedFromState));

    public override bool Concerns(EntryKind kind) => kind == EntryKind.Reducer;

    public override void Visit(IOperation operation, Frame frame, Reading reading)
    {
        if (operation is not IInvocationOperation call || !CrdtTypes.IsMutation(call.Type))
            return;
        var write = ContextForms.Resolve(call.TargetMethod);
        if (!CrdtTypes.IsInLibrary(write.ContainingType) || call.Instance is not { } receiver)
            return;

        // SCUT4021 reports this removal. An observation would not help.
        if (MapTypes.RefusesRemovals(write.ContainingType))
            return;

        // On a CRDT that the reducer has made, a write may observe by itself.
        if (Observation.For(write) is { } steps && IsOfState(receiver, frame, reading))
            Report(steps.Observe, steps.Apply);
        else if (FindObservingOfState(call, frame, reading) is { } observe)
            Report(observe, write);

        void Report(IMethodSymbol observe, IMethodSymbol apply) => reading.Report(
            call, frame, call.TargetMethod, observe.ReturnType.ToDisplayString(SymbolDisplayFormat.CSharpShortErrorMessageFormat).TrimEnd('?'),
            $"{observe.Name}({string.Join(", ", observe.Parameters.Select(static parameter => parameter.Name))})", apply.Name);
    }

    private static IMethodSymbol? FindObservingOfState(IInvocationOperation call, Frame frame, Reading reading)
    {
        var given = call.Arguments.FirstOrDefault(static argument => CrdtTypes.IsObservation(argument.Parameter?.OriginalDefinition.Type));
        foreach (var (source, inner) in given is null ? [] : reading.SourcesOf(given.Value, frame))
        {
            if (source is IInvocationOperation { TargetMethod: var observe, Instance: { } observed }
                && Observation.IsObserving(observe) && IsOfState(observed, inner, reading))
                return observe;
        }

        return null;
    }

    private static bool IsOfState(IOperation value, Frame frame, Reading reading) => (reading.RootsOf(value, frame) & ~Harmless) != 0;
}
