using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Generators.Rules;

/// <summary>
/// Findings that Scuttlegen 0.6.0 has added to a released rule. The code compiled before, so they stay warnings where a preset makes the
/// rule an error. Only <c>ScuttlegenCheckLevel</c> raises them. A configuration can still lower them.
/// </summary>
internal static class AddedFindings
{
    // The compiler applies no dotnet_diagnostic setting to a finding with this tag.
    private const string Tag = WellKnownDiagnosticTags.CustomSeverityConfigurable;

    /// <summary>The descriptor for the added findings of a rule. An analyzer passes them through <see cref="Configure"/>.</summary>
    public static DiagnosticDescriptor Of(DiagnosticDescriptor rule, string? message = null) => new(
        rule.Id, rule.Title, message ?? rule.MessageFormat, rule.Category, DiagnosticSeverity.Warning, isEnabledByDefault: true,
        rule.Description, rule.HelpLinkUri, Tag);

    /// <summary>The finding with its severity in this project; <see langword="null"/> if its rule is turned off.</summary>
    public static Diagnostic? Configure(Diagnostic found, SymbolAnalysisContext context)
    {
        var rule = found.Descriptor;
        if (!rule.CustomTags.Contains(Tag)) return found;
        var setting = Reporting.SettingOf(found, context.Compilation, context.CancellationToken);
        var severity = setting switch
        {
            ReportDiagnostic.Hidden => DiagnosticSeverity.Hidden,
            ReportDiagnostic.Info => DiagnosticSeverity.Info,
            not ReportDiagnostic.Warn when CheckLevel.Of(context.Options.AnalyzerConfigOptionsProvider) >= 6 => DiagnosticSeverity.Error,
            _ => DiagnosticSeverity.Warning,
        };
        return setting == ReportDiagnostic.Suppress ? null : Diagnostic.Create(
            Of(rule, "{0}"), found.Location, severity, found.AdditionalLocations, found.Properties,
            found.GetMessage(CultureInfo.InvariantCulture));
    }
}
