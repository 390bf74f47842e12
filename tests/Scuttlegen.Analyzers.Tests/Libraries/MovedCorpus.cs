using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Libraries;

/// <summary>Moves each type of the corpus that has no entry point into a library, and compares the lines with changes in place.</summary>
[Trait("Run", "ByHand")]
public sealed class MovedCorpus(ITestOutputHelper output)
{
    private const int KnownDifferences = 2;

    [Fact]
    public async Task A_library_gets_the_verdicts_of_its_source()
    {
        var verdicts = new List<(string File, string Source, string Library)>();
        foreach (var file in Corpus.AllFiles)
        {
            var source = Corpus.Read(file);
            if (Split(source) is not { } split)
                continue;
            var expected = source.Contains(RuleIds.InputMutated, StringComparison.Ordinal)
                ? await ChangedLinesAsync(Programs.Compile((file, source)))
                : "";
            verdicts.Add((file, expected, await ChangedLinesAsync(split)));
        }

        var different = verdicts.FindAll(static one => one.Source != one.Library);
        output.WriteLine($"{different.Count} of {verdicts.Count} differ; {verdicts.Count(static one => one.Source != "")} have changes");
        output.WriteLine(string.Join('\n', different));
        Assert.Equal(KnownDifferences, different.Count);
    }

    /// <returns><see langword="null"/> if nothing can be moved, or the parts do not compile alone.</returns>
    private static CSharpCompilation? Split(string source)
    {
        var types = SyntaxFactory.ParseCompilationUnit(source, options: Programs.ParseOptions).Members.ToLookup(HasEntryPoint);
        if (types.Count < 2)
            return null;
        const string friend = """[assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Consumer")]""";
        var library = Programs.Compile(("Moved.cs", Without(source, types[true])), ("Friend.cs", friend)).WithAssemblyName("Moved");
        var usings = Programs.Prelude.Split("public")[0];
        var program = Programs.Compile(("Test.cs", Without(source, types[false])), ("Usings.cs", usings));
        program = program.RemoveSyntaxTrees(program.SyntaxTrees[0]).AddReferences(library.ToMetadataReference());
        return Compiles(library) && Compiles(program) ? program : null;
    }

    private static bool HasEntryPoint(MemberDeclarationSyntax type) => type.DescendantNodes().OfType<AttributeSyntax>()
        .Any(static mark => mark.Name.ToString() is "Reducer" or "Guard" or "Verifier" or "StateMigration" or "GossipStore");

    private static bool Compiles(Compilation part) => !part.GetDiagnostics().Any(static one => one.Severity == DiagnosticSeverity.Error);

    /// <summary>Blanks the types out, so that all lines keep their numbers.</summary>
    private static string Without(string source, IEnumerable<MemberDeclarationSyntax> types) =>
        string.Concat(source.Select((letter, at) => letter != '\n' && types.Any(type => type.Span.Contains(at)) ? ' ' : letter));

    private static async Task<string> ChangedLinesAsync(CSharpCompilation program) => string.Join(
        ' ',
        (await Analysis.RunAsync(program, analyzers: [new EffectAnalyzer()]))
            .Where(static found => found.Id == RuleIds.InputMutated).Select(Analysis.LineOf).Distinct());
}
