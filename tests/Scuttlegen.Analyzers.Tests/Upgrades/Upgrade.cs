using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>The findings that a project gains by going from a release to this checkout, with and without the strict preset.</summary>
internal sealed class Upgrade
{
    /// <param name="project">The project.</param>
    /// <param name="release">The release.</param>
    /// <param name="level">The project's level.</param>
    /// <param name="then">What a build with the release reports.</param>
    /// <param name="now">What a build with this checkout reports.</param>
    public Upgrade(SampleProject project, Toolkit release, string level, List<Diagnostic> then, List<Diagnostic> now)
    {
        Name = $"from {release.Version} at level '{level}'";

        // A program that only the release cannot compile uses newer API. If a rule of the release rejects a program, it is still
        // compared, because its author may have suppressed that error.
        var usesNewerApi = then.Where(IsCompilerError).ExceptBy(now.Select(KeyOf), KeyOf).Select(PathOf).ToHashSet();
        LeftOut = [.. project.Files.Select(static file => file.FilePath).Where(usesNewerApi.Contains)];
        Compared = project.Files.Count - LeftOut.Count;

        var known = then.ToLookup(KeyOf);
        var (strictThen, strictNow) = (release.SeveritiesAt(level, isStrict: true), Toolkit.Current.SeveritiesAt(level, isStrict: true));
        foreach (var found in now.Where(one => !LeftOut.Contains(PathOf(one)) && !IsCompilerHint(one)))
        {
            var earlier = known[KeyOf(found)];
            var mayBeNew = MayBeNew(found, release);
            var plain = FaultOf(found.Severity, earlier.Select(static one => one.Severity), mayBeNew);
            var strict = FaultOf(Under(strictNow, found, level), earlier.Select(one => Under(strictThen, one, level)), mayBeNew);
            if (plain is null && strict is null)
                continue;
            var fault = plain ?? $"{strict} under the strict preset";
            Faults.Add($"{PathOf(found)}, line {Analysis.LineOf(found)}, {Name}: {found.Id} {fault}: {found.GetMessage(null)}");
        }
    }

    public string Name { get; }

    /// <summary>The number of programs, without those that are left out.</summary>
    public int Compared { get; }

    public List<string> LeftOut { get; }

    public List<string> Faults { get; } = [];

    private static string? FaultOf(DiagnosticSeverity severity, IEnumerable<DiagnosticSeverity> earlier, bool mayBeNew)
    {
        if (earlier.Any())
            return severity > earlier.Max() ? $"rose from {earlier.Max()} to {severity}" : null;
        if (!mayBeNew)
            return "is new";
        return severity == DiagnosticSeverity.Error ? "is a new error" : null;
    }

    // The package's targets exempt these ids from TreatWarningsAsErrors.
    private static bool MayBeNew(Diagnostic found, Toolkit release) =>
        found.Id == RuleIds.NewFinding || (!IsOfCompiler(found) && !release.Ids.Contains(found.Id));

    /// <summary>The severity that a preset would give to a finding. A second build would double the time.</summary>
    private static DiagnosticSeverity Under(ImmutableDictionary<string, ReportDiagnostic> preset, Diagnostic found, string level)
    {
        if (found.Descriptor.CustomTags.Contains(WellKnownDiagnosticTags.CustomSeverityConfigurable))
            return found.Severity;
        var isLimited = level.Length == 0 && found.Properties.ContainsKey(AddedEffects.Property);
        return preset.GetValueOrDefault(found.Id) switch
        {
            ReportDiagnostic.Error => isLimited ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error,
            ReportDiagnostic.Warn => DiagnosticSeverity.Warning,
            ReportDiagnostic.Info => DiagnosticSeverity.Info,
            ReportDiagnostic.Hidden or ReportDiagnostic.Suppress => DiagnosticSeverity.Hidden,
            _ => found.Severity,
        };
    }

    // Messages may change. Generated code does too, so there the position is left out.
    private static (string Id, string Path, int Start) KeyOf(Diagnostic found) =>
        (found.Id, PathOf(found), PathOf(found).EndsWith(".g.cs", StringComparison.Ordinal) ? 0 : found.Location.SourceSpan.Start);

    private static string PathOf(Diagnostic found) => found.Location.GetLineSpan().Path ?? "";

    private static bool IsOfCompiler(Diagnostic found) => found.Id.StartsWith("CS", StringComparison.Ordinal);

    private static bool IsCompilerError(Diagnostic found) => IsOfCompiler(found) && found.Severity == DiagnosticSeverity.Error;

    private static bool IsCompilerHint(Diagnostic found) => IsOfCompiler(found) && found.Severity == DiagnosticSeverity.Hidden;
}
