using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Effects;

/// <summary>Which lines of <c>ScuttlegenApis.txt</c> name something.</summary>
public sealed class ListedMembersTests
{
    [Theory]
    [InlineData("Pure M:System.Text.Json.JsonSerializer.Serialize")]
    [InlineData("Pure M:System.Text.Json.JsonSerializer.Serialize``1")]
    [InlineData("Pure M:System.String.Concat(System.String,System.String)")]
    [InlineData("Pure M:System.String.Con*")]
    [InlineData("Pure M:System.Random.#ctor")]
    [InlineData("Pure P:System.DateTime.UtcNow")]
    [InlineData("Pure T:System.Collections.Generic.List`1")]
    [InlineData("Pure T:System.Collections.Generic.List`1.Enumerator")]
    [InlineData("Pure T:System.Coll*")]
    [InlineData("Pure N:System.Text.Json")]
    [InlineData("Pure T:Tally")]
    [InlineData("Pure M:Tally.#ctor")]
    public async Task A_line_that_names_something_is_silent(string line) => Assert.Empty(await FindAsync(line));

    [Theory]
    [InlineData("Pure M:System.Text.Json.JsonSerializer.Serialise")]
    [InlineData("Pure M:System.String.Concat(System.Strong)")]
    [InlineData("Pure M:System.String.Konc*")]
    [InlineData("Pure M:System.DateTime.UtcNow")]
    [InlineData("Pure T:System.Collections.Generic.List")]
    [InlineData("Pure N:Sistem.Text")]
    [InlineData("Pure T:Contoso.Money")]
    public async Task A_line_that_names_nothing_is_reported(string line) => Assert.Equal([RuleIds.AllowListUnknown], await FindAsync(line));

    [Fact]
    public async Task The_case_of_the_name_and_the_kind_of_blanks_do_not_matter()
    {
        var file = new ListFile("\t# A note.\r\nPure\tT:Contoso.Money\u00a0\r\n", "ScuttlegenApis.TXT");
        var found = await Analysis.RunAsync(Programs.Compile(), new AnalyzerOptions([file]));
        Assert.Equal(RuleIds.AllowListUnknown, Assert.Single(found).Id);
    }

    private static async Task<IEnumerable<string>> FindAsync(string line) =>
        (await Analysis.RunAsync(Programs.Compile(), new AnalyzerOptions([new ListFile("# One line.\n" + line)]))).Select(diagnostic => diagnostic.Id);

    [Fact]
    public async Task A_line_without_parameters_names_generic_overloads_too()
    {
        const string source =
            """
            public static class Notes
            {
                [Reducer]
                public static Tally Keep(Tally state, Bumped action) =>
                    state with { Text = System.Text.Json.JsonSerializer.Serialize(action) };
            }
            """;
        Assert.NotEmpty(await Analysis.RunAsync(Programs.Compile(("Notes.cs", source))));
        var list = new ListFile("Pure M:System.Text.Json.JsonSerializer.Serialize");
        Assert.Empty(await Analysis.RunAsync(Programs.Compile(("Notes.cs", source)), new AnalyzerOptions([list])));
    }
}
