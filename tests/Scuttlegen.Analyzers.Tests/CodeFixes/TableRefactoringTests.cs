using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeRefactorings;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>A dictionary of rows becomes a table.</summary>
public sealed class TableRefactoringTests
{
    private const string Source = """
        using System.Collections.Immutable;
        using System.Linq;
        using Scuttlegen;

        public record Card(int Id, string Title);

        public sealed record Board(ImmutableDictionary<int, Card> Cards, int Moves = 0)
        {
            public static Board Initial { get; } = new(ImmutableDictionary<int, Card>.Empty);

            public string Name { get; init; } = "";

            public int Letters => Cards.Values.Sum(card => card.Title.Length);

            [Reducer]
            public static Board Apply(Board board, Named action) => !board.Cards.TryGetValue(action.Id, out var card)
                ? board with { Cards = board.Cards.Remove(0).Add(action.Id, new(action.Id, action.Title)) }
                : board with { Cards = board.Cards.SetItem(action.Id, card with { Title = action.Title }) };
        }

        [GossipAction]
        public sealed partial record Named(int Id, string Title);

        [GossipStore(typeof(Board), StateVersion = 2)]
        public sealed partial class BoardStore;

        """;

    private const string Earlier = """
        BoardStore
        {
            [StateMigration(From = 1)]
            internal static Board FromV1(int moves) => new Board(ImmutableDictionary<int, Card>.Empty, moves);
        }
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("BoardStore;")]
    [InlineData(Earlier)]
    public async Task The_result_builds_and_migrates_its_snapshots(string store)
    {
        var changed = (await ConvertAsync(Source.Replace("BoardStore;", store)))!;
        Assert.Contains("[Row]\npublic sealed partial record Card", changed);
        Assert.Contains("StateVersion = 3", changed);
        Assert.Contains("\n\ninternal sealed record BoardV2(ImmutableDictionary<int, Card> Cards, int Moves = 0)\n{\n", changed);
        Assert.EndsWith("Board FromV2(BoardV2 old) => new([.. old.Cards.Values], old.Moves) { Name = old.Name };\n}\n", changed);

        var compilation = CSharpCompilation.Create(
            "Converted", [CSharpSyntaxTree.ParseText(changed, cancellationToken: Cancel)], Programs.References,
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable)
                .WithSpecificDiagnosticOptions(Programs.SdkSeverities));
        CSharpGeneratorDriver.Create(new GossipGenerator()).RunGeneratorsAndUpdateCompilation(compilation, out var output, out _, Cancel);
        var found = await output.WithAnalyzers([new GossipAnalyzer(), .. Analysis.Analyzers]).GetAllDiagnosticsAsync(Cancel);
        Assert.Equal("", string.Concat(found.Where(static finding => finding.Severity >= DiagnosticSeverity.Warning)));
    }

    [Fact]
    public async Task A_store_without_snapshots_gets_no_migration() =>
        Assert.EndsWith("class BoardStore;\n", await ConvertAsync(Source.Replace(", StateVersion = 2", "")));

    [Fact]
    public async Task A_row_under_another_key_is_left_for_the_compiler() =>
        Assert.Contains("SetItem(7, card", await ConvertAsync(Source.Replace("SetItem(action.Id", "SetItem(7")));

    [Fact]
    public async Task A_value_that_does_not_begin_with_its_key_gets_no_offer() =>
        Assert.Null(await ConvertAsync(Source.Replace("Card(int Id, string Title)", "Card(string Title, int Id)")));

    private static async Task<string?> ConvertAsync(string source)
    {
        using var workspace = new AdhocWorkspace();
        var project = workspace.AddProject("Board", LanguageNames.CSharp).AddMetadataReferences(Programs.References);
        var document = project.AddDocument("Board.cs", source);
        CodeAction? offer = null;
        var caret = new TextSpan(source.IndexOf("Cards", StringComparison.Ordinal), 0);
        await new TableRefactoring().ComputeRefactoringsAsync(new CodeRefactoringContext(document, caret, made => offer = made, Cancel));
        if (offer is null) return null;
        var solution = (await offer.GetOperationsAsync(Cancel)).OfType<ApplyChangesOperation>().Single().ChangedSolution;
        return (await solution.GetDocument(document.Id)!.GetTextAsync(Cancel)).ToString();
    }
}
