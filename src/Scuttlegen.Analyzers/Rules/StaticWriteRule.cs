using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT2003: reducers must not write static state.</summary>
internal sealed class StaticWriteRule() : EffectRule(Descriptor, EffectCategory.StaticWrite, "keep it in the state")
{
    private const string Written = "static state with '{1}' ({2}), which still has the new value in the next replay; {3}";

    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.StaticWritten,
        "Reducer writes static state",
        "{0} writes " + Written,
        RuleDescriptor.Purity,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A static is not rewound: after a replay it holds what earlier runs left there. That includes caches that are filled lazily, "
            + "counters, and registrations of handlers.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.StaticWritten));

    private static readonly DiagnosticDescriptor Uncertain =
        Variant(Descriptor, static _ => "{0} may write " + Written, DiagnosticSeverity.Error);

    /// <summary>An error stops the build, so only a certain write is one.</summary>
    private protected override DiagnosticDescriptor DescriptorOf(Trace trace) =>
        trace is { IsUncertain: true, IsDoubtful: false } ? Uncertain : base.DescriptorOf(trace);

    /// <summary>A library's method that returns nothing is taken to change its object, unless the project says otherwise.</summary>
    private protected override Advice AdviceFor(Trace trace) =>
        trace.Effect is { Api: { IsStatic: true, ContainingAssembly: var owner }, Sink: InvocationExpressionSyntax } && !SymbolEqualityComparer.Default.Equals(owner, trace.CauseMember.ContainingAssembly)
            ? $"{base.AdviceFor(trace).Text}, or, if the call changes nothing, say so with 'Reads' in {AllowList.FileName}"
            : base.AdviceFor(trace);
}
