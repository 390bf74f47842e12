using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT1012: reducers must not compare references, nor ask the garbage collector.</summary>
internal sealed class IdentityRule() : EffectRule(Descriptor, EffectCategory.Identity, "compare values instead")
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.ObjectIdentity,
        "Reducer depends on object identity or the garbage collector",
        "{0} {1} ({2}), whose result differs from replay to replay; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Whether two references are the same object depends on how the state came about: by a replay, from a snapshot, or "
            + "as the result of the reducer before. When objects are collected depends on the machine.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.ObjectIdentity));

    private protected override string NameOf(Trace trace) =>
        $"{(IsOfMemory(trace) ? "depends on the garbage collector" : "compares references")} with '{trace.Effect.Name}'";

    private protected override Advice AdviceFor(Trace trace) =>
        IsOfMemory(trace) ? "decide by what the state and the action hold" : base.AdviceFor(trace);

    /// <summary>The table condemns a whole type where that is about memory. Everything else compares.</summary>
    private static bool IsOfMemory(Trace trace) => trace.Effect.Name.StartsWith("~", StringComparison.Ordinal)
        || (trace.Effect is { Api: not INamedTypeSymbol, Group: INamedTypeSymbol { Name: var type } }
            && type is not ("ReferenceEqualityComparer" or "ObjectIDGenerator"));
}
