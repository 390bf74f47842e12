using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT2007: the proof ends at a call, or at syntax that is newer than the analyzers.</summary>
internal sealed class UnverifiedRule() : EffectRule(
    Descriptor, EffectCategory.UnverifiedCall, "check it, then mark it [Deterministic] if it is yours, or list it in ScuttlegenApis.txt")
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.UnverifiedCall,
        "Call cannot be verified",
        "{0} calls '{1}' ({2}), which the analyzers cannot check; {3}",
        RuleDescriptor.Purity,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "The source of the member is elsewhere, and it is in none of the lists of verified members. If it is deterministic "
            + "and changes nothing, say so.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.UnverifiedCall));

    /// <summary>The message for code of a library in which the analyzers lose track of an object of the state or the action.</summary>
    public static readonly DiagnosticDescriptor OfArguments = Variant(
        Descriptor,
        static _ => "{0} passes its arguments to '{1}' ({2}), and the analyzers cannot tell whether that changes them; {3}",
        DiagnosticSeverity.Info);

    private static readonly DiagnosticDescriptor OfSyntax = Variant(
        Descriptor,
        static _ => "{0} uses '{1}' ({2}) with syntax that is newer than the analyzers, so they cannot check it; {3}",
        DiagnosticSeverity.Warning);

    private protected override DiagnosticDescriptor DescriptorOf(Trace trace) =>
        trace is { IsDoubtful: false, Effect.IsNewerSyntax: true } ? OfSyntax : base.DescriptorOf(trace);
}
