using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class FilledCopyTests
{
    private const string Usings =
        "using System;\nusing System.Collections.Generic;\nusing System.Collections.Immutable;\nusing Scuttlegen;\n\n";
    private const string Filled = "var copy = new Dictionary<string, int>(state.Counts); copy.Add(action.Text, 1); ";

    [Theory]
    [InlineData(
        Filled + "return state with { Counts = copy };",
        Filled + "return state with { Counts = copy.ToImmutableSortedDictionary(StringComparer.Ordinal) };")]
    [InlineData(
        "return new(new(state.Counts) { [action.Text] = 1, [\"all\"] = 2 });",
        "return new(state.Counts.SetItem(action.Text, 1).SetItem(\"all\", 2));")]
    public Task Reducers_in_other_files_follow_the_member(string before, string after) => Fixing.BecomesAsync(
        new ImmutableMemberFix(),
        Usings + "public sealed record State(Dictionary<string, int> {|SCUT4002:Counts|});",
        Usings + "public sealed record State(ImmutableSortedDictionary<string, int> Counts);",
        beside: (Reducer(before), Reducer(after)));

    [Theory]
    [InlineData("string", "var copy = new Dictionary<string, int>(state.Counts.Comparer); return new(copy);")]
    [InlineData("Bumped", "return new(new(state.Counts) { [action] = 1 });")]
    public Task Nothing_for_keys_that_a_sorted_dictionary_would_treat_differently(string key, string body) => Fixing.IsNotOfferedAsync(
        new ImmutableMemberFix(), Reducer(body) + $"public sealed record State(Dictionary<{key}, int> {{|SCUT4002:Counts|}});");

    private static string Reducer(string body) =>
        Usings + $"public static class R {{ [Reducer] public static State Apply(State state, Bumped action) {{ {body} }} }}\n";
}
