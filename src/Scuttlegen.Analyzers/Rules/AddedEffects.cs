using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>
/// Findings that Scuttlegen 0.6.0 has added to a released rule on effects. The code compiled before, so they are at most warnings. With
/// <c>ScuttlegenCheckLevel</c>, they are as severe as the other findings of their rule.
/// </summary>
internal static class AddedEffects
{
    public const string Property = "Added";

    /// <summary>The first properties of a diagnostic that stands for these findings.</summary>
    public static ImmutableDictionary<string, string?> Mark(IEnumerable<EntryFinding> findings) => findings.All(static one => one.IsAdded)
        ? ImmutableDictionary<string, string?>.Empty.Add(Property, "")
        : ImmutableDictionary<string, string?>.Empty;

    /// <summary>Makes a warning of a marked diagnostic that would be an error. The check level makes an error of SCUT1020.</summary>
    public static Diagnostic Limit(Diagnostic found, Compilation compilation, AnalyzerOptions options, CancellationToken cancellation)
    {
        // A line in the level's configuration would also make errors of this rule's suggestions.
        if (CheckLevel.Of(options.AnalyzerConfigOptionsProvider) >= 6)
        {
            return found is { Id: RuleIds.RuntimeVersion, Severity: DiagnosticSeverity.Warning }
                ? As(found, DiagnosticSeverity.Error) : found;
        }

        if (!found.Properties.ContainsKey(Property)
            || !ShownSeverities.Of([found], compilation, options, cancellation).ContainsValue(DiagnosticSeverity.Error))
            return found;

        // The compiler applies no dotnet_diagnostic setting to a finding with this tag.
        return As(found, DiagnosticSeverity.Warning, WellKnownDiagnosticTags.CustomSeverityConfigurable);
    }

    private static Diagnostic As(Diagnostic found, DiagnosticSeverity severity, params string[] tags) => Diagnostic.Create(
        EffectRule.Variant(found.Descriptor, static _ => "{0}", severity, null, tags),
        found.Location, found.AdditionalLocations, found.Properties, found.GetMessage(CultureInfo.InvariantCulture));
}
