using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Programs in mutable style become clean through fixes alone, and print what they printed before.</summary>
public sealed class DraftTests
{
    [Theory, Slow]
    [InlineData("Cards", false, "Ann 6,4 0; Bob 3 5; deck 2; top 5; turn 0")]
    [InlineData("Cards", true, "Ann 6,4 0; Bob 3 5; deck 2; top 5; turn 0")]
    [InlineData("Shop", false, "tea 3; 1 Ann tea 2 True; waiting 0")]
    [InlineData("Shop", true, "tea 3; 1 Ann tea 2 True; waiting 0")]
    [InlineData("Board", false, "todo 0: write more 0; done 3: read 1; 2 1 1")]
    [InlineData("Board", true, "todo 0: write more 0; done 3: read 1; 2 1 1")]
    public async Task A_draft_becomes_clean_in_either_order(string name, bool fromBottom, string output)
    {
        var draft = Open(Path.Combine(AppContext.BaseDirectory, "CodeFixes", "Drafts", name + ".cs"));
        Assert.Equal(output, await draft.RunDraftAsync());
        await draft.AcceptEveryFixAsync(fromBottom);
        await draft.AssertCleanAsync();
        Assert.Equal(output, await draft.RunDraftAsync());

        var source = await draft.ReadAsync(Application.DraftFile);
        var reducers = source[source.IndexOf("[Reducer]", StringComparison.Ordinal)..];
        Assert.DoesNotContain(reducers.Split('\n'), static line => line.Length > 120);
        Assert.DoesNotMatch(@"FindIndex(\(.*\));\s+var .*\1", reducers);
    }

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Void_reducers_late_assignments_and_sorts_become_clean(bool fromBottom)
    {
        var draft = Application.OfDraft("""
            using Scuttlegen;

            var first = new Add();
            first.Rank = 5; // the highest
            var board = new Board();
            foreach (var action in new[] { first, new Add { Rank = -1 }, new Add { Rank = 2 } })
                Rules.On(board, action);
            Console.WriteLine($"{string.Join(",", board.Items.Select(item => item.Rank))} {board.Turn}");

            sealed record Item(int Rank, int Turn);
            sealed record Board
            {
                public List<Item> Items { get; } = new();
                public int Turn { get; set; }
                public void Next() { Turn++; }
            }
            [GossipAction] sealed partial class Add { public int Rank { get; set; } }
            [GossipStore(typeof(Board))] sealed partial class BoardStore;
            static class Rules
            {
                [Reducer] public static void On(Board board, Add action)
                {
                    if (action.Rank < 0) return;
                    board.Items.Add(new(action.Rank, board.Turn)); board.Next();
                    board.Items.Sort((x, y) => x.Rank.CompareTo(y.Rank));
                }
            }
            """);
        Assert.Equal("2,5 2", await draft.RunDraftAsync());

        // A store does not open with a void reducer, so the first run called it directly.
        await draft.EditAsync(static text => text
            .Replace("var board = new Board();", "await using var store = await BoardStore.OpenAsync();", StringComparison.Ordinal)
            .Replace("Rules.On(board, action);", "store.Dispatch(action);\nvar board = store.State;", StringComparison.Ordinal));
        if (fromBottom)
            await draft.FixAsync("SCUT0005", "Return the state from 'On'");
        await draft.AcceptEveryFixAsync(fromBottom);
        await draft.AssertCleanAsync();
        Assert.Equal("2,5 2", await draft.RunDraftAsync());
        var source = await draft.ReadAsync(Application.DraftFile);
        Assert.Contains("var first = new Add { Rank = 5 }; // the highest\n", source, StringComparison.Ordinal);
        Assert.Contains("\n        return this with { Turn = Turn + 1 };\n    }", source, StringComparison.Ordinal);
    }

    /// <summary>Reads the folder <c>SCUTTLEGEN_DRAFTS</c>. <c>SCUTTLEGEN_DRAFTS_FROM_BOTTOM=1</c> reverses the fixes.</summary>
    [Fact, Trait("Run", "ByHand")]
    public async Task Report_on_a_folder_of_drafts()
    {
        var folder = Environment.GetEnvironmentVariable("SCUTTLEGEN_DRAFTS");
        Assert.SkipWhen(folder is null, "SCUTTLEGEN_DRAFTS names no folder.");
        foreach (var path in Directory.GetFiles(folder, "*.cs").Order(StringComparer.Ordinal))
        {
            var draft = Open(path);
            var first = await draft.FindWarningsAsync();
            var before = await draft.RunDraftAsync();
            var fixes = await draft.AcceptEveryFixAsync(Environment.GetEnvironmentVariable("SCUTTLEGEN_DRAFTS_FROM_BOTTOM") == "1");
            var left = await draft.FindWarningsAsync();
            var after = await draft.RunDraftAsync();
            Console.WriteLine($"""
                === {Path.GetFileName(path)}: {first.Count} findings, {fixes.Count} fixes, {left.Count} left, same output: {before == after}
                {string.Join('\n', fixes)}
                --- left
                {string.Join('\n', left)}
                --- source
                {await draft.ReadAsync(Application.DraftFile)}
                --- output before
                {before}
                --- output after
                {after}
                """);
        }
    }

    private static Application Open(string path) => Application.OfDraft(File.ReadAllText(path));
}
