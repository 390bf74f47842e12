using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class RegisterFixTests
{
    private const string Usings = "using Scuttlegen;\nusing Scuttlegen.Crdt;\n\n";

    [Fact]
    public Task Writes_get_a_stamp_and_reads_the_initial_value() => Fixing.BecomesAsync(
        new RegisterFix(),
        Usings + """
            [CrdtState] public sealed partial record Note(GSet<string> Tags, string {|SCUT4005:Title|})
            {
                public static Note Initial { get; } = new(GSet<string>.Empty, "none");
                public int Length => Title.Length;
            }
            public static class R
            {
                [Reducer] public static Note Rename(Note s, Bumped a) =>
                    s with { Title = s.Title + a.Text };
                [Reducer] public static Note Tag(Note s, string a) => new(s.Tags.Add(a), s.Title);
            }
            """,
        Usings + """
            [CrdtState] public sealed partial record Note(GSet<string> Tags, LWWRegister<string> Title)
            {
                public static Note Initial { get; } = new(GSet<string>.Empty, LWWRegister<string>.Empty);
                public int Length => Title.GetValueOrDefault("none").Length;
            }
            public static class R
            {
                [Reducer] public static Note Rename(Note s, Bumped a, ReplayContext context) =>
                    s with { Title = s.Title.Set(s.Title.GetValueOrDefault("none") + a.Text, context) };
                [Reducer] public static Note Tag(Note s, string a) => new(s.Tags.Add(a), s.Title);
            }
            """);

    [Fact]
    public Task A_property_begins_empty() => Fixing.BecomesAsync(
        new RegisterFix(),
        Usings + "[CrdtState] public sealed partial record Note { public int {|SCUT4005:Size|} { get; init; } = 3; "
        + "public int Twice => 2 * Size; }",
        Usings + "[CrdtState] public sealed partial record Note { public LWWRegister<int> Size { get; init; } = LWWRegister<int>.Empty; "
        + "public int Twice => 2 * Size.GetValueOrDefault(3); }");

    [Theory]
    [InlineData("object", "=> s;")]
    [InlineData("string", "=> new(a.Text);")]
    [InlineData("string", "=> s is { Value: null } ? s : s with { Value = a.Text };")]
    public Task Nothing_where_a_register_would_behave_differently(string type, string body) => Fixing.IsNotOfferedAsync(
        new RegisterFix(),
        Usings + $"[CrdtState] public sealed partial record Note({type} {{|SCUT4005:Value|}});\n"
        + $"public static class R {{ [Reducer] public static Note Apply(Note s, Bumped a) {body} }}",
        key: "Scuttlegen.MakeRegister");
}
