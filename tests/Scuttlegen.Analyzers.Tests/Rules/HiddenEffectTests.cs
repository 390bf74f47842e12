using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>Effects in code that looks pure.</summary>
public sealed class HiddenEffectTests
{
    private const string Helpers = """
        using System.Collections.Immutable;
        using System.Globalization;
        using System.Text.RegularExpressions;
        static partial class Helpers
        {
            public static readonly Func<int> Next = Counter(0);
            static Func<int> Counter(int last) => () => last ^= 1;
            public static int Year(string text) => DateOnly.ParseExact(text, "MM-dd", CultureInfo.InvariantCulture).Year;
            public static int Hash(string text) => System.Net.IPAddress.Parse(text).GetHashCode();
            public static int Last(double[] all) { var last = 0; foreach (byte one in all) last = one; return last; }
            public static int Whole(double share) => (int)share;
            public static int Cents<T>(T price) where T : System.Numerics.INumber<T> => (int)decimal.CreateChecked(price);
            public static List<char> Letters(string text) => text.ToHashSet().ToList();
            public static char Last(IEnumerable<char> all) =>
                ImmutableDictionary<int, char>.Empty.SetItems(all.Select(one => KeyValuePair.Create(0, one)))[0];
            public static int Copy() => Merge(new Dictionary<int, int> { [1] = 2 });
            static int Merge(IEnumerable<KeyValuePair<int, int>> pairs) => ImmutableDictionary<int, int>.Empty.SetItems(pairs)[1];
            [GeneratedRegex("a+", RegexOptions.None, 50)] public static partial Regex Slow();
            public static partial Regex Slow() => null!;
        }
        """;

    [Theory]
    [InlineData("Next()")]
    [InlineData("Cents(1.1)")]
    [InlineData("Hash(action.Text)")]
    [InlineData("Last([300.0])")]
    [InlineData("Year(action.Text)")]
    [InlineData("Last(Helpers.Letters(action.Text))")]
    [InlineData("Slow().Count(action.Text)")]
    public async Task The_strict_preset_makes_an_error_of_it(string call) =>
        Assert.Equal([DiagnosticSeverity.Error, DiagnosticSeverity.Error], await InEditorAndBuildAsync(call));

    [Fact]
    public async Task A_generic_helper_may_convert_an_integer() => Assert.Empty(await InEditorAndBuildAsync("Cents(1)"));

    [Fact]
    public async Task A_cast_that_differs_only_in_browsers_stays_a_suggestion() =>
        Assert.Equal([DiagnosticSeverity.Info, DiagnosticSeverity.Info], await InEditorAndBuildAsync("Whole(0.5)"));

    [Fact]
    public async Task A_helper_may_set_the_entries_of_a_map() => Assert.Empty(await InEditorAndBuildAsync("Copy()"));

    private static async Task<IEnumerable<DiagnosticSeverity>> InEditorAndBuildAsync(string call)
    {
        var program = Presets.Apply("Strict", Programs.Compile(("Test.cs", Helpers + Programs.Reducer($"=> new(Helpers.{call});"))));
        var shown = await Analysis.RunAsync(program, analyzers: [new EffectAnalyzer()]);
        return shown.Concat(await Analysis.BuildAsync(program)).Select(static found => found.Severity);
    }
}
