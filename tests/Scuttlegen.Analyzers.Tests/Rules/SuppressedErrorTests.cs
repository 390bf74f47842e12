using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>A program whose stored past needs a fault can suppress its error at its line.</summary>
public sealed class SuppressedErrorTests
{
    // These examples need more than one file, or a setting of the project.
    private static readonly string[] NeedProject = [RuleIds.AllowListUnknown, RuleIds.OverflowContext];

    private static readonly ImmutableDictionary<string, ReportDiagnostic> Relaxed =
        Presets.Read([Repository.PathOf("src/Scuttlegen.Runtime/build/Scuttlegen.Relaxed.globalconfig")]);

    /// <summary>The errors that the preset for old code lowers.</summary>
    public static TheoryData<string> Ids =>
    [
        .. from rule in Analysis.Analyzers.SelectMany(static analyzer => analyzer.SupportedDiagnostics).Distinct()
           where Relaxed.GetValueOrDefault(rule.Id, ReportDiagnostic.Error) != ReportDiagnostic.Error
           where rule.DefaultSeverity == DiagnosticSeverity.Error
           where !NeedProject.Contains(rule.Id) && !ViolationOf(rule.Id).Contains(ExampleTest.EndOfLibrary, StringComparison.Ordinal)
           orderby rule.Id
           select rule.Id,
    ];

    [Theory, AllCases]
    [MemberData(nameof(Ids))]
    public async Task A_pragma_around_its_line_ends_the_error(string id)
    {
        var source = ViolationOf(id);
        var errors = await FindAsync(source, id);
        Assert.NotEmpty(errors);
        Assert.All(errors, static error => Assert.Equal(DiagnosticSeverity.Error, error.Severity));

        var lines = errors.Select(Analysis.LineOf).ToHashSet();
        var suppressed = string.Join('\n', source.Split('\n').Select((line, index) =>
            lines.Contains(index + 1) ? $"#pragma warning disable {id}\n{line}\n#pragma warning restore {id}" : line));

        Assert.Empty(await FindAsync(suppressed, id));
    }

    private static string ViolationOf(string id) => RulePages.Examples(id, "Violation")[0];

    private static async Task<List<Diagnostic>> FindAsync(string source, string id) =>
        [.. (await Analysis.RunAsync(("Example.cs", source))).Where(found => found.Id == id)];
}
