using Microsoft.CodeAnalysis.Testing;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class PassContextFixTests
{
    private const string Usings = "using System;\nusing Scuttlegen;\n\n";

    // A build reports at the cause, which may lie outside the reducer.
    private const CodeFixTestBehaviors AtCause = CodeFixTestBehaviors.SkipLocalDiagnosticCheck;

    private const string Todo =
        """
        public abstract record Entity { public Guid Id { get; init; } = Guid.NewGuid(); }
        public sealed record Todo(string Text) : Entity
        {
            public DateTime Day { get; init; } = DateTime.UtcNow.Date;
            public int Rank { get; init; }
        }
        public sealed record Todos(Todo? Last);
        public static class Page { public static Todo Draft() => new("draft"); }

        """;

    [Fact]
    public Task Helpers_get_the_context_from_all_their_callers() => Fixing.BecomesAsync(
        new PassContextFix(),
        Usings + """
            public static class R
            {
                [Reducer]
                public static Tally Apply(Tally state, Bumped action) => Touch(state: state);

                [Reducer]
                public static Tally Other(Tally state, string action, ReplayContext replay) => state with { At = Clock.Now() };

                private static Tally Touch(Tally state) => state with { At = Clock.Now() };
            }
            """,
        Usings + """
            public static class R
            {
                [Reducer]
                public static Tally Apply(Tally state, Bumped action, ReplayContext context) => Touch(state: state, context: context);

                [Reducer]
                public static Tally Other(Tally state, string action, ReplayContext replay) => state with { At = Clock.Now(replay) };

                private static Tally Touch(Tally state, ReplayContext context) => state with { At = Clock.Now(context) };
            }
            """,
        beside: (
            "using System;\npublic static class Clock { public static DateTime Now() => {|SCUT1001:DateTime.UtcNow|}; }",
            "using System;\nusing Scuttlegen;\n"
            + "public static class Clock { public static DateTime Now(ReplayContext context) => context.Timestamp.UtcDateTime; }"),
        behaviors: AtCause);

    [Theory]
    [InlineData("public static DateTime Shown() => Now();")]
    [InlineData("public static Func<DateTime> Later(ReplayContext context) => Now;")]
    public Task Nothing_for_a_helper_that_others_use(string other) => Fixing.IsNotOfferedAsync(
        new PassContextFix(),
        Usings + "public static class R { [Reducer] public static Tally Apply(Tally s, Bumped a) => s with { At = Now() }; "
        + "static DateTime Now() => {|SCUT1001:DateTime.UtcNow|}; " + other + " }");

    [Theory]
    [InlineData("new Todo(a.Text)", "new Todo(a.Text) { Id = context[\"Todo.Id\"].NewGuid(), Day = context.Timestamp.UtcDateTime.Date }")]
    [InlineData(
        "new(a.Text) { Rank = 1 }",
        "new(a.Text) { Id = context[\"Todo.Id\"].NewGuid(), Day = context.Timestamp.UtcDateTime.Date, Rank = 1 }")]
    public Task Members_that_draw_are_set_where_reducers_create_the_object(string before, string after) => Fixing.BecomesAsync(
        new PassContextFix(),
        Creating(before, "")
            .Replace("Guid.NewGuid()", "{|SCUT1002:Guid.NewGuid()|}", StringComparison.Ordinal)
            .Replace("DateTime.UtcNow", "{|SCUT1001:DateTime.UtcNow|}", StringComparison.Ordinal),
        Creating(after, ", ReplayContext context"),
        behaviors: AtCause);

    [Theory]
    [InlineData("", "")]
    [InlineData("private init;", "")]
    [InlineData("init;", "public Guid Key { get; } public Item() { Key = Id; }")]
    public Task Nothing_for_a_member_that_cannot_be_set_again(string setter, string other) => Fixing.IsNotOfferedAsync(
        new PassContextFix(),
        Usings + $$"""
            public sealed record Item { public Guid Id { get; {{setter}} } = {|SCUT1002:Guid.NewGuid()|}; {{other}} }
            public static class R { [Reducer] public static Item Apply(Item s, Bumped a) => new Item(); }
            """);

    private static string Creating(string creation, string context) => Usings + Todo
        + $"public static class R {{ [Reducer] public static Todos Apply(Todos s, Bumped a{context}) => s with {{ Last = {creation} }}; }}";
}
