using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Libraries;

public sealed class LibraryCauseTests
{
    [Theory]
    [InlineData("new Random().Next(6)", "'context[\"name\"].Next'")]
    [InlineData("Guid.NewGuid()", "'context[\"id\"].NewGuid()'")]
    public async Task A_draw_in_a_library_gets_the_same_advice_as_in_the_source(string draw, string advice)
    {
        var library = $$"""public static class Dice { public static object Roll() => Draw(); static object Draw() => {{draw}}; }""";
        const string source = """
            public sealed record Rolled;
            public static class Game { [Reducer] public static bool Roll(bool state, Rolled action) => Dice.Roll() is 1; }
            """;
        using var folder = new LibraryFolder();
        var program = Programs.Compile(("Test.cs", source)).AddReferences(folder.Add(LibraryFolder.Library("Dice", library)));
        var found = Assert.Single(await Analysis.BuildAsync(program), static one => one.Id == "SCUT1002");
        Assert.Contains(advice, found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_build_reports_a_cause_in_a_library_once_and_an_editor_at_each_call()
    {
        const string library = """
            public static class Office
            {
                public static TimeZoneInfo Zone() => TimeZoneInfo.FindSystemTimeZoneById("Europe/Lisbon");
                public static int Hour(DateTimeOffset at) => TimeZoneInfo.ConvertTime(at, Zone()).Hour;
                public static int HourHere(DateTimeOffset at) => at.ToLocalTime().Hour;
            }
            """;
        const string source = """
            public static class Hours
            {
            #pragma warning disable SCUT1004
                [Deterministic] public static int Accepted(DateTimeOffset at) => Office.Hour(at);
            #pragma warning restore SCUT1004
                [Deterministic] public static int Opens(DateTimeOffset at) => Office.Hour(at); // SCUT1004
                [Deterministic] public static int Closes(DateTimeOffset at) => Helper(at);
                [Deterministic] public static string Name() => Office.Zone().Id;
                [Deterministic] public static int Here(DateTimeOffset at) => Office.HourHere(at); // SCUT1004
                [Deterministic] public static object Language() => new System.Globalization.CultureInfo("pt"); // SCUT1006
                private static int Helper(DateTimeOffset at) => Office.Hour(at);
            }
            """;
        using var folder = new LibraryFolder();
        var program = Programs.Compile(("Test.cs", source)).AddReferences(folder.Add(LibraryFolder.Library("Office", library)));
        var found = await Analysis.BuildAsync(program);
        Analysis.AssertMarked(source, found);
        Assert.Matches("like 'Hours.Closes' and 'Hours.Name'.*system's data for a time zone.*2 more places$", found[0].GetMessage(null));
        Assert.Contains("the machine's time zone", found[1].GetMessage(null), StringComparison.Ordinal);
        Assert.Contains("the operating system's data for a culture", found[2].GetMessage(null), StringComparison.Ordinal);
        Assert.Equal(5, (await Analysis.RunAsync(program, analyzers: [new EffectAnalyzer()])).Length);
    }
}
