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
    public async Task A_draft_becomes_clean_in_either_order(string name, bool fromBottom, string output)
    {
        var draft = Open(Path.Combine(AppContext.BaseDirectory, "CodeFixes", "Drafts", name + ".cs"));
        Assert.Equal(output, await draft.RunDraftAsync());
        await draft.AcceptEveryFixAsync(fromBottom);
        await draft.AssertCleanAsync();
        Assert.Equal(output, await draft.RunDraftAsync());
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
