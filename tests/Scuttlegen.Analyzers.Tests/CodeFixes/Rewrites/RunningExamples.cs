using Scuttlegen.CodeFixes;

namespace Scuttlegen.Analyzers.Tests.CodeFixes.Rewrites;

/// <summary>Programs whose result on one peer a fix must not change. Their inputs are untrimmed, fractional, or out of range.</summary>
internal static class RunningExamples
{
    private const string Usings = "using System.Collections.Immutable;\nusing Scuttlegen.Crdt;\nusing Scuttlegen.Extensions;\n";

    public static readonly FixExample[] All =
    [
        Of(
            nameof(ObservationFix), "SCUT4010", "S(ORSet<string> M);",
            """
            [Reducer] public static S On(S s, Put a, ReplayContext c) => s with { M = s.M.Add("red", c) };
            [Reducer] public static S Off(S s, Act a, ReplayContext c) => s with { M = s.M.Remove(a.Key, c) };
            """,
            "string Key", "_ = await store.TryDispatchAsync(new Act(\" red\"));"),
        Of(
            nameof(ObservationFix), "SCUT4010", "S(ORSet<decimal> M);",
            """
            [Reducer] public static S On(S s, Put a, ReplayContext c) => s with { M = s.M.Add(0.05m, c) };
            [Reducer] public static S Off(S s, Act a, ReplayContext c) => s with { M = s.M.Remove(a.Key / 100, c) };
            """,
            "decimal Key", "store.Dispatch(new Act(5));"),
        Of(
            nameof(ObservationFix), "SCUT4010", "S(ReplicatedList<string> M) { public bool Has(int key) => key < M.Count; }",
            """
            [Reducer]
            public static S On(S s, Put a, ReplayContext c) =>
                s with { M = s.M.Apply(ReplicatedList<string>.Empty.PrepareInsert(0, "a"), c) };
            [Reducer] public static S Off(S s, Act a, ReplayContext c) => s with { M = s.M.Remove(a.Key, c) };
            """,
            "int Key", "store.Dispatch(new Act(0));", outOfRange: "new Act(0)"),
        Of(
            nameof(ObservationFix), "SCUT4010",
            """
            S(ImmutableSortedDictionary<int, ORSet<string>> M)
            {
                public static S Initial => new(ImmutableSortedDictionary<int, ORSet<string>>.Empty);
                public bool Has(int key) => M.ContainsKey(key);
            }
            """,
            """
            [Reducer] public static S On(S s, Put a, ReplayContext c) => new(s.M.Add(1, ORSet<string>.Empty.Add("a", c)));
            [Reducer] public static S Off(S s, Act a) => new(s.M.SetItem(a.Key, s.M[a.Key].Remove("a")));
            """,
            "int Key", "store.Dispatch(new Act(1));", outOfRange: "new Act(2)"),
        Of(
            nameof(CopyFix), "CS8852",
            """
            S(ImmutableList<Todo> M) { public static S Initial => new S(ImmutableList<Todo>.Empty); }
            public sealed record Todo(string Text, bool Done);
            """,
            """
            [Reducer] public static S On(S s, Put a) => s with { M = s.M.Add(new Todo("red", false)) };
            [Reducer]
            public static S Off(S s, Act a)
            {
                var todo = s.M.First(one => one.Text == a.Text);
                todo.Done = true;
                return s;
            }
            """,
            "string Text", "store.Dispatch(new Act(\"red\"));"),
        Of(
            nameof(ImmutableMemberFix), "SCUT4002", "S(List<string> M) { public static S Initial => new S(new List<string>()); }",
            "[Reducer] public static S On(S s, Act a) => new S(s.M.Append(a.Text).Prepend(a.Text + 1).ToList());",
            "string Text", "store.Dispatch(new Act(\" red\"));"),
        Of(
            nameof(CultureFix), "SCUT1006", "S(ImmutableList<string> M) { public static S Initial => new S(ImmutableList<string>.Empty); }",
            "[Reducer] public static S On(S s, Act a) => new S(s.M.Add(a.Text.ToUpper()).Add(int.Parse(\"7\").ToString(\"D2\")));",
            "string Text", "store.Dispatch(new Act(\" red\"));"),
    ];

    // The action that is out of range has a method of its own, because that has a result only in a variant with a guard.
    private static FixExample Of(
        string fix, string rule, string state, string reducers, string members, string dispatch, string? outOfRange = null) => new(
        fix,
        rule,
        $$"""
        {{Usings}}
        public sealed record {{state}}
        [GossipAction] public sealed partial record Put;
        [GossipAction("act")] public sealed partial record Act({{members}});

        [GossipStore(typeof(S), OrdersByClock = true)]
        public sealed partial class TheStore
        {
        {{reducers}}
        }

        public static class Run
        {
        {{Method("Go", reducers, dispatch)}}
        {{(outOfRange is null ? "" : Method("GoOn", reducers, $"{dispatch} {Attempt(outOfRange)}"))}}
        }
        """);

    private static string Attempt(string action) =>
        $"try {{ store.Dispatch({action}); }} catch (ActionRefusedException refused) when (refused.InnerException is null) {{ }}";

    private static string Method(string name, string reducers, string dispatch) => $$"""
            public static async Task<string> {{name}}()
            {
                await using var store = await TheStore.OpenAsync();
                {{(reducers.Contains("Put a", StringComparison.Ordinal) ? "store.Dispatch(new Put());" : "")}}
                {{dispatch}}
                return string.Join('|', store.State.M);
            }
        """;
}
