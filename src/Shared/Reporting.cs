using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen;

/// <summary>
/// Analyzers report through these methods, so that an <c>.editorconfig</c> can make an error of a rule that is newer than the check level.
/// The package's targets put such rules into <c>WarningsNotAsErrors</c>, and the compiler then ignores that setting.
/// </summary>
internal static class Reporting
{
    public static void Report(this SymbolAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.Compilation, context.Options, context.CancellationToken));

    public static void Report(this OperationAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.Compilation, context.Options, context.CancellationToken));

    public static void Report(this OperationBlockAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.Compilation, context.Options, context.CancellationToken));

    public static void Report(this SyntaxNodeAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.Compilation, context.Options, context.CancellationToken));

    public static void Report(this CompilationAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.Compilation, context.Options, context.CancellationToken));

    public static void Report(this AdditionalFileAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.Compilation, context.Options, context.CancellationToken));

    public static void Report(this SemanticModelAnalysisContext context, Diagnostic found) =>
        context.ReportDiagnostic(AsConfigured(found, context.SemanticModel.Compilation, context.Options, context.CancellationToken));

    /// <summary>Whether the project has made an error of this warning, and the compiler would ignore that.</summary>
    public static bool IsIgnoredError(Diagnostic found, Compilation compilation, AnalyzerOptions options, CancellationToken cancellation) =>
        found.Severity == DiagnosticSeverity.Warning
        && SettingOf(found, compilation, cancellation) == ReportDiagnostic.Error
        && IsKeptWarning(found.Id, options);

    /// <summary>The severity that configuration files set for the finding's id, at its place.</summary>
    public static ReportDiagnostic SettingOf(Diagnostic found, Compilation compilation, CancellationToken cancellation)
    {
        if (compilation.Options.SyntaxTreeOptionsProvider is not { } settings)
            return ReportDiagnostic.Default;
        if (found.Location.SourceTree is { } file && settings.TryGetDiagnosticValue(file, found.Id, cancellation, out var own))
            return own;
        return settings.TryGetGlobalDiagnosticValue(found.Id, cancellation, out var all) ? all : ReportDiagnostic.Default;
    }

    private static bool IsKeptWarning(string id, AnalyzerOptions options) =>
        options.AnalyzerConfigOptionsProvider.GlobalOptions.TryGetValue("build_property._ScuttlegenKeptWarnings", out var ids)
        && ids.Split(' ').Contains(id);

    private static Diagnostic AsConfigured(
        Diagnostic found, Compilation compilation, AnalyzerOptions options, CancellationToken cancellation)
    {
        if (!IsIgnoredError(found, compilation, options, cancellation))
            return found;
        var rule = found.Descriptor;
        return Diagnostic.Create(
            rule.Id, rule.Category, found.GetMessage(CultureInfo.InvariantCulture), DiagnosticSeverity.Error, rule.DefaultSeverity,
            rule.IsEnabledByDefault, warningLevel: 0, rule.Title, rule.Description, rule.HelpLinkUri, found.Location,
            found.AdditionalLocations, rule.CustomTags, found.Properties);
    }
}
