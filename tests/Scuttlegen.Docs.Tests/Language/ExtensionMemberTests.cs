using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Emit;
using Scuttlegen.Docs.Tests.Tutorials;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Docs.Tests.Language;

/// <summary>Reducers, guards and actions may use the extension members of C# 14, whichever project declares them.</summary>
public sealed class ExtensionMemberTests
{
    private const string Library =
        """
        public sealed record Box(int N);
        public static class Texts
        {
            extension(string text)
            {
                public string Twice() => text + text + "method";
                public string Marked => text + "property";
                public string Called() => text + "static form";
                public static string Dash => "static property";
                public static string Of(int n) => "static method";
            }

            extension<T>(T[] items)
            {
                public T Head => items[0];
                public string With<TOther>(TOther other) => "generic";
            }

            extension(Box box)
            {
                public static string operator +(Box x, Box y) => "operator";
                public void Deconstruct(out string a, out string b) => (a, b) = ("deconstruction", "");
            }
        }
        """;

    private const string Application =
        """
        using Scuttlegen;
        [GossipAction] public sealed partial record Noted(string Text)
        {
            public string Title { get; init; } = string.Dash;
            public string Long => Text.Twice();
        }

        public sealed record Note(string Text) { public static Note Initial { get; } = new(string.Dash); }
        [GossipStore(typeof(Note))] public sealed partial class NoteStore
        {
            [Guard] public static bool IsShort(Note note, Noted action) => action.Text is { Marked.Length: < 99 };

            [Reducer] public static Note Write(Note note, Noted action)
            {
                System.Func<string> twice = action.Text.Twice;
                var (a, b) = new Box(1);
                return new(twice() + string.Of(1) + Texts.Called(a) + new[] { b }.Head + new[] { 1 }.With(a) + (new Box(1) + new Box(2)));
            }
        }
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("reference assembly")]
    [InlineData("assembly")]
    [InlineData("project in an editor")]
    [InlineData("same project")]
    public async Task Neither_the_generator_nor_an_analyzer_fails(string place)
    {
        var (library, application) = (Compile("Library", Library), Compile("Application", Application));
        using var image = new MemoryStream();
        var isWhole = place != "reference assembly";
        var options = new EmitOptions(metadataOnly: !isWhole, includePrivateMembers: isWhole);
        Assert.True(library.Emit(image, options: options, cancellationToken: Cancellation).Success);
        var whole = Generate(place switch
        {
            "same project" => application.AddSyntaxTrees(library.SyntaxTrees),
            "project in an editor" => application.AddReferences(library.ToMetadataReference()),
            _ => application.AddReferences(MetadataReference.CreateFromImage(image.ToArray())),
        });

        var found = await whole.WithAnalyzers(Compiler.Analyzers).GetAllDiagnosticsAsync(Cancellation);
        Assert.DoesNotContain(found, static finding => finding.Id == "AD0001" || finding.Severity == DiagnosticSeverity.Error);
    }

    [Fact]
    public void The_hash_of_the_rules_covers_each_member()
    {
        string[] members =
            ["method", "property", "static form", "static property", "static method", "generic", "operator", "deconstruction"];
        var before = RulesOf(Library);
        Assert.All(members, member => Assert.NotEqual(before, RulesOf(Library.Replace($"\"{member}\"", "\"\"", StringComparison.Ordinal))));

        static string RulesOf(string library) => Generate(Compile("Application", Application + library)).SyntaxTrees
            .Single(static tree => tree.FilePath.Contains(".Rules.", StringComparison.Ordinal)).ToString();
    }

    private static Compilation Generate(Compilation compilation)
    {
        CSharpGeneratorDriver.Create(new GossipGenerator())
            .RunGeneratorsAndUpdateCompilation(compilation, out var whole, out var crashes, Cancellation);
        Assert.Empty(crashes);
        return whole;
    }

    private static CSharpCompilation Compile(string name, string source) => CSharpCompilation.Create(
        name, [CSharpSyntaxTree.ParseText(source, cancellationToken: Cancellation)], Platform.References,
        new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable));
}
