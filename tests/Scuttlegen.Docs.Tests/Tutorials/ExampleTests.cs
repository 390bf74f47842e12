using System.Text.RegularExpressions;
using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>Examples of other pages compile without a warning, with a store such as readers have.</summary>
public sealed partial class ExampleTests
{
    private const string Board =
        """
        using Scuttlegen;

        [GossipAction] public sealed partial record CardAdded(string Text);

        public sealed record Board(int Cards, AccessControl Access)
        {
            public static Board Initial { get; } = new(0, AccessControl.Initial);
        }

        public static class BoardReducers
        {
            [Reducer] public static Board Add(Board state, CardAdded action) => state with { Cards = unchecked(state.Cards + 1) };
        }

        [GossipStore(typeof(Board))] public sealed partial class BoardStore;
        """;

    [Theory]
    [InlineData("how-to/avoid-conflicts.md", "Counters, registers, sets and maps")]
    [InlineData("reference/options.md")]
    [InlineData("reference/events.md")]
    [InlineData("how-to/guards-and-hooks.md")]
    [InlineData("how-to/local-actions.md")]
    [InlineData("how-to/make-things-final.md")]
    [InlineData("how-to/people.md")]
    [InlineData("how-to/presence.md")]
    [InlineData("how-to/protect.md")]
    [InlineData("how-to/read-state.md")]
    [InlineData("how-to/sync-status.md")]
    [InlineData("how-to/tables.md")]
    [InlineData("how-to/test.md", "Simulated networks")]
    [InlineData("how-to/undo.md")]
    [InlineData("how-to/test-a-server.md", "With an authority", "how-to/test.md")]
    [InlineData("reference/testing.md", "Replay a real log", "how-to/test.md")]
    [InlineData("reference/testing.md", "Try an upgrade", "how-to/test.md")]
    [InlineData("reference/protection.md", null, "how-to/protect.md")]
    public async Task It_compiles(string page, string? section = null, string? pageWithTypes = null)
    {
        var text = Repository.Read($"docs/{page}");
        if (section is not null) text = text.Split("\n## ").Single(part => part.StartsWith(section, StringComparison.Ordinal));
        var examples = Example().Matches(text).Select(static example => example.Groups[1].Value).ToList();
        Assert.NotEmpty(examples);

        // A page may declare types of its own, and stores.
        var declarations = examples.FindAll(Declaration().IsMatch);
        if (pageWithTypes is not null)
        {
            var earlier = Example().Matches(Repository.Read($"docs/{pageWithTypes}")).Select(static example => example.Groups[1].Value);
            declarations.Insert(0, earlier.First(Declaration().IsMatch));
        }

        var declared = string.Join('\n', declarations);
        var stores = declared.Contains("[GossipStore(", StringComparison.Ordinal) ? "" : Board;
        foreach (var example in examples.Except(declarations))
        {
            var opening = example.Contains("var store = ", StringComparison.Ordinal)
                ? ""
                : $"await using var store = await {StoreName().Match(declared + stores).Groups[1].Value}.OpenAsync();\n";
            var program = Prepend("using Scuttlegen;\nusing Scuttlegen.Testing;\n" + opening, example);
            var files = new Dictionary<string, string> { ["Board.cs"] = stores, ["Types.cs"] = declared, ["Program.cs"] = program };
            var (_, findings) = await Compiler.CompileAsync(files, runAnalyzers: false, TestContext.Current.CancellationToken);
            Assert.Empty(findings);
        }
    }

    [Fact]
    public async Task The_examples_of_a_service_on_NATS_compile_with_the_store_of_the_template()
    {
        var page = Example().Matches(Repository.Read("docs/how-to/services-on-nats.md")).Select(static it => it.Groups[1].Value).ToList();
        var template = Repository.Read("src/Scuttlegen.Templates/templates/application/common/Scuttlegen-App/ShoppingList.cs");
        var state = page[4] + page[0]
            .Replace("Access)", "Access, ImmutableList<Receipt> Receipts)", StringComparison.Ordinal)
            .Replace("Initial)", "Initial, [])", StringComparison.Ordinal);
        var files = new Dictionary<string, string>
        {
            ["List.cs"] = Regex.Replace(
                template, @"public sealed record ShoppingList.*?\n}", state, RegexOptions.Singleline, Timeout.InfiniteTimeSpan),
            ["Program.cs"] = $$"""
                using Microsoft.AspNetCore.Builder; using Scuttlegen; using Scuttlegen.Nats.Bridge; using Shopping;
                var (settings, app) = (new { Site = args[0] }, WebApplication.Create());
                await using var store = await ShoppingStore.OpenAsync(o => o{{page[2]}});
                {{page[1]}}{{page[3]}}{{page[5]}}
                async Task WriteAsync(IGossipAction action) => await store.DispatchAsync([action]);
                static class ApiJson { public static System.Text.Json.Serialization.JsonSerializerContext Default => null!; }
                """,
        };
        Assert.Empty((await Compiler.CompileAsync(files, runAnalyzers: false, TestContext.Current.CancellationToken)).Findings);
    }

    [Fact]
    public async Task The_examples_of_a_host_compile()
    {
        const string Globals = """
            global using Microsoft.AspNetCore.Builder; global using Microsoft.EntityFrameworkCore;
            global using Microsoft.Extensions.DependencyInjection; global using Scuttlegen.Sync;
            public sealed class Mailer { public Task SendAsync(string room, string text, string idempotencyKey) => Task.CompletedTask; }
            """;
        const string Opening = """
            using Scuttlegen;
            using Scuttlegen.Rooms;
            var rooms = new ServiceCollection().AddRooms<SiteStore, Site>(SiteStore.OpenAsync, o => o);
            await using var store = await SiteStore.OpenAsync();

            """;
        var pages = Repository.Read("docs/how-to/host-rooms.md") + Repository.Read("docs/how-to/effects-and-projections.md");
        var examples = Example().Matches(pages).Select(static example => example.Groups[1].Value).ToList();
        var deleting = Example().Matches(Repository.Read("docs/how-to/delete-data.md")).Select(static example => example.Groups[1].Value);
        examples.Add($"RoomHost<Site> host = null!; RoomSet<SiteStore> sites = null!;\n{string.Concat(deleting)}");
        const string Given = "RoomHost<Site> host = null!; PeerId phoneKey = default; GC.KeepAlive((host, phoneKey)); "
            + "var builder = WebApplication.CreateBuilder(); var app = builder.Build();\n";
        foreach (var guide in (string[])["users", "deploy-a-server"])
            examples.Add(Prepend(Given, Example().Match(Repository.Read($"docs/how-to/{guide}.md")).Groups[1].Value));
        foreach (var program in examples.Skip(2).Select(static example => Prepend(Opening, example)).Append(examples[1]))
        {
            var files = new Dictionary<string, string> { ["Globals.cs"] = Globals, ["Site.cs"] = examples[0], ["Program.cs"] = program };
            var (_, findings) = await Compiler.CompileAsync(files, runAnalyzers: false, TestContext.Current.CancellationToken);
            Assert.Empty(findings);
        }
    }

    [Fact]
    public async Task Server_and_device_of_the_tutorial_for_an_existing_application_compile()
    {
        var page = Repository.Read("docs/tutorials/existing-application.md");
        var examples = Example().Matches(page).Select(static example => example.Groups[1].Value).ToList();
        var decision = Fragment().Match(Repository.Read("docs/how-to/beside-a-database.md")).Groups[1].Value;
        const string Rooms = "var rooms = new ServiceCollection().AddRooms<DepotStore, Depot>(DepotStore.OpenAsync, o => o);";
        foreach (var program in (string[])[examples[2], examples[4], Prepend(Rooms, decision)])
        {
            var files = new Dictionary<string, string>
            {
                ["Office.cs"] = examples[0],
                ["Depot.cs"] = examples[1],
                ["Program.cs"] = "using Microsoft.AspNetCore.Builder; using Microsoft.Extensions.DependencyInjection;\n" + program,
            };
            Assert.Empty((await Compiler.CompileAsync(files, runAnalyzers: true, TestContext.Current.CancellationToken)).Findings);
        }
    }

    [Fact]
    public async Task The_server_of_that_tutorial_compiles_with_the_changes_for_the_browser()
    {
        var first = Example().Matches(Repository.Read("docs/tutorials/existing-application.md")).Select(CodeOf).ToList();
        var next = Fragment().Matches(Repository.Read("docs/tutorials/existing-application-browser.md")).Select(CodeOf).ToList();
        var office = Replace(first[0], "protected override void OnModelCreating.*", $"public DbSet<RepairJob> Jobs => null!; {next[1]}");
        var depot = Replace(first[1], @"(?s)public sealed record Depot\(.*?\n}", next[3]);
        var files = new Dictionary<string, string>
        {
            ["Office.cs"] = $"using Scuttlegen.Attachments;\n{office}{next[0]}",
            ["Depot.cs"] = "using System.ComponentModel.DataAnnotations;\n"
                + Replace(Replace(depot, "StateVersion = 1", "StateVersion = 2"), @"class DepotStore\n{", $"$0{next[4]}"),
            ["Program.cs"] = "using Microsoft.AspNetCore.Builder; using Microsoft.AspNetCore.Http; using Microsoft.AspNetCore.Rewrite;\n"
                + "using Microsoft.Extensions.DependencyInjection; using System.Security.Claims; using Scuttlegen.Tables;\n"
                + Replace(Replace(first[2], @"\.Schedule\(", $"{next[5]}$0"), @"app\.Run\(", $"{next[6]}$0"),
        };
        Assert.Empty((await Compiler.CompileAsync(files, runAnalyzers: true, TestContext.Current.CancellationToken)).Findings);

        static string CodeOf(Match example) => example.Groups[1].Value;

        static string Replace(string code, string pattern, string replacement)
        {
            Assert.Matches(pattern, code);
            return Regex.Replace(code, pattern, replacement, RegexOptions.None, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Puts statements before an example. The usings of both come first, each once.</summary>
    private static string Prepend(string opening, string example)
    {
        var usings = (Usings().Match(opening).Value + Usings().Match(example).Value).Split('\n').Distinct(StringComparer.Ordinal);
        return string.Join('\n', [.. usings, Usings().Replace(opening, ""), Usings().Replace(example, "")]);
    }

    [GeneratedRegex(@"^```cs\n(.*?)^```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Fragment();

    [GeneratedRegex(@"^ *```csharp\n(.*?)^ *```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Example();

    [GeneratedRegex(@"\A(using [\w.]+;\n)*")]
    private static partial Regex Usings();

    [GeneratedRegex(@"\[(GossipStore\(|Presence\])")]
    private static partial Regex Declaration();

    [GeneratedRegex(@"partial class (\w+Store)")]
    private static partial Regex StoreName();
}
