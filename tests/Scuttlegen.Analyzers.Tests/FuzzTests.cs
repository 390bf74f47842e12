using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

/// <summary>
/// Programs as they are while someone types: each with tokens missing. An analyzer must not throw on any.
/// </summary>
public sealed class FuzzTests
{
    /// <summary>More take their time: SCUTTLEGEN_DELETIONS=20 asks for so many.</summary>
    private static readonly int DeletionsPerFile =
        int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_DELETIONS"), CultureInfo.InvariantCulture, out var count) ? count : 1;

    private static readonly IReadOnlyList<string[]> Groups = CorpusGroups.Of(Corpus.AllFiles);

    public static TheoryData<int> GroupNumbers => [.. QuickRun.Sample(Enumerable.Range(0, Groups.Count))];

    [Theory, Slow]
    [MemberData(nameof(GroupNumbers))]
    public async Task No_analyzer_throws_on_broken_programs(int group)
    {
        for (var round = 0; round < DeletionsPerFile; round++)
        {
            var broken = Groups[group]
                .Select((file, i) => (Path: file, Source: CorpusGroups.Apart(Break(Corpus.Read(file), round), i)))
                .ToList();
            var thrown = new List<string>();
            var analysis = Programs.CompileWithHints([.. broken]).WithAnalyzers(
                Analysis.Analyzers,
                new CompilationWithAnalyzersOptions(
                    new AnalyzerOptions([]), (exception, _, _) => thrown.Add(exception.ToString()), concurrentAnalysis: false, logAnalyzerExecutionTime: false));
            var found = await analysis.GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
            Assert.True(
                thrown.Count == 0 && found.All(static diagnostic => diagnostic.Id != "AD0001"),
                $"{string.Join('\n', thrown)}\n"
                + string.Join('\n', broken.Select(static program => $"==== {program.Path}\n{program.Source}")));
        }
    }

    /// <summary>The program without a token, or without the rest of a line, as when one is about to write it.</summary>
    private static string Break(string source, int round)
    {
        // Seeded by the text: the same deletions every time, others in every file.
        var random = new Random(source.Length + round);
        var tokens = CSharpSyntaxTree.ParseText(source, Programs.ParseOptions).GetRoot().DescendantTokens()
            .Where(static token => token.Span.Length > 0)
            .ToList();
        var token = tokens[random.Next(tokens.Count)];
        var end = random.Next(2) == 0 ? token.Span.End : Math.Max(token.Span.End, source.IndexOf('\n', token.SpanStart));
        return source.Remove(token.SpanStart, end - token.SpanStart);
    }
}
