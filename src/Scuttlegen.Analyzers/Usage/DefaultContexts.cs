using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>Traces the context of a call back to a call of <c>ReplayContextFactory</c> without arguments.</summary>
internal sealed class DefaultContexts(CancellationToken cancellation)
{
    public static IOperation? ArgumentOf(IInvocationOperation call) =>
        call.Arguments.FirstOrDefault(static given => given.Parameter?.Type.Name == "ReplayContext")?.Value;

    public static bool IsFactory(IInvocationOperation call) => call.TargetMethod.ContainingType.Name == "ReplayContextFactory";

    /// <summary>The <c>Create()</c> or <c>CreateSequence()</c> that makes the context of a reducer, or of a helper around it.</summary>
    public IInvocationOperation? FactoryOf(IInvocationOperation call) => ContextsOf(call)
        .SelectMany(OriginsOf)
        .SelectMany(SequencesOrSelf)
        .Where(IsFactory)
        .FirstOrDefault(static factory => factory.Arguments is [{ ArgumentKind: ArgumentKind.DefaultValue }]);

    private IEnumerable<IOperation> ContextsOf(IInvocationOperation call)
    {
        if (ArgumentOf(call) is { } context)
            return [context];

        return ResultsOf(call).OfType<IInvocationOperation>().Select(ArgumentOf).OfType<IOperation>();
    }

    // The context 'next()' comes from the call that made 'next'.
    private IEnumerable<IInvocationOperation> SequencesOrSelf(IInvocationOperation call) =>
        call is { TargetMethod.MethodKind: MethodKind.DelegateInvoke, Instance: { } next } ? OriginsOf(next) : [call];

    private IEnumerable<IInvocationOperation> OriginsOf(IOperation use)
    {
        var value = Variables.Resolve(use);
        return ResultsOf(value).Prepend(value).OfType<IInvocationOperation>();
    }

    /// <summary>The values that a helper returns, or with which a field or property begins.</summary>
    private IEnumerable<IOperation> ResultsOf(IOperation use)
    {
        var member = use switch
        {
            IInvocationOperation call => call.TargetMethod,
            IMemberReferenceOperation reference => reference.Member,
            _ => null,
        };
        if (member is null)
            return [];

        return FirstValues.CodeOf(member, Bodies.For(use.SemanticModel!.Compilation), cancellation)
            .SelectMany(static root => root.Descendants())
            .Where(static value => value.Parent is IReturnOperation or IFieldInitializerOperation or IPropertyInitializerOperation);
    }
}
