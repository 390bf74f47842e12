using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>The compiler is the oracle: a call is reported if and only if it binds to another method without the import.</summary>
public sealed class CapturedCallTests
{
    private const string Import = "global using Scuttlegen.Extensions;";
    private const string Usings = "using System; using System.Collections.Generic; using System.Collections.Immutable; using System.Linq; ";

    private const string Body = "=> items.Select(item => match(item) ? change(item) : item);";
    private const string OnSequence = $"Update<T>(this IEnumerable<T> items, Func<T, bool> match, Func<T, T> change) {Body}";
    private const string Call = "list.Update(n => n < 3, n => n * 10)";

    private static readonly string[] OwnMethods =
    [
        OnSequence,
        $"Update<T>(this IReadOnlyList<T> items, Predicate<T> match, Func<T, T> change, int more = 0) {Body}",
        $"Update<T>(this IImmutableList<T> items, Func<T, bool> match, Func<T, T> change) {Body}",
        $"Update<T>(IEnumerable<T> items, Func<T, bool> match, Func<T, T> change) {Body}",
        $"Update<T>(this T[] items, Func<T, bool> match, Func<T, T> change) {Body}",
        "Update<T>(this IEnumerable<T> items, Func<T, T> change) => items.Select(change);",
        "Update<T>(this IEnumerable<T> items, Func<T, bool> match, T value) => items;",
        $"Update<T>(this IEnumerable<T> items, Func<T, bool> match, Func<T, T> change) where T : class {Body}",
    ];

    private static readonly string[] Uses =
    [
        Call,
        "array.Update(n => n < 3, n => n * 10)",
        "list.Update<int>(n => n < 3, n => n * 10)",
        "list.Update(change: n => n * 10, match: n => n < 3)",
        "(list ?? []).Add(4).Update(IsSmall, n => n * 10)",
        "list?.Update(n => n < 3, n => n * 10)",
        "list?.Add(4).Update(n => n < 3, n => n * 10)",
        "new[] { list }?[0].Update(n => n < 3, n => n * 10)",
        "((ImmutableArray<int>?)array)?.Update(n => n < 3, n => n * 10)",
        "list.Select(n => new { n }).ToImmutableList().Update(one => one.n < 3, one => one)",
        "(Func<Predicate<int>, Func<int, int>, IEnumerable<int>>)list.Update",
        "list.AsEnumerable().Update(n => n < 3, n => n * 10)",
        "Scuttlegen.Extensions.ImmutableExtensions.Update(list, n => n < 3, n => n * 10)",
    ];

    // {0} stands for the application's extension class, and {1} for the class that calls it.
    private static readonly string[] Layouts =
    [
        "using Own; namespace Own {{ {0} }} namespace App {{ {1} }}",
        "using static Own.Lists; namespace Own {{ {0} }} {1}",
        "{0} namespace App {{ {1} }}",
        "namespace App {{ {0} {1} }}",
        "namespace Own {{ {0} }} namespace App {{ using Own; {1} }}",
        "namespace Own {{ {0} }} namespace App {{ {1} }}",
        "using Own; using Scuttlegen.Extensions; namespace Own {{ {0} }} namespace App {{ {1} }}",
        "using Own; namespace Own {{ {0} }} namespace App {{ using static Scuttlegen.Extensions.ImmutableExtensions; {1} }}",
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_call_is_reported_exactly_if_the_import_changes_its_method()
    {
        var captured = 0;
        foreach (var (layout, method) in Layouts.SelectMany(static _ => OwnMethods, static (layout, method) => (layout, method)))
        {
            var source = Usings + string.Format(null, layout, ClassOf(method), UserOf(Uses));
            var without = Programs.Compile(("App.cs", source));
            var with = Programs.Compile(("App.cs", source), ("Usings.cs", Import));
            var expected = BindingsIn(without).Join(BindingsIn(with), static old => old.Line, static now => now.Line, ValueTuple.Create)
                .Where(static pair => pair.Item1.Method != pair.Item2.Method)
                .Select(static pair => pair.Item1.Line)
                .ToList();

            var found = await Analysis.RunAsync(with, analyzers: [new Usage.CapturedCallRule()]);
            Assert.True(expected.SequenceEqual(found.Select(Analysis.LineOf)), $"Expected {string.Join(", ", expected)}, found "
                + $"{string.Join(", ", found.Select(static one => $"{one.Id} at {Analysis.LineOf(one)}"))} in:\n{source}");
            captured += expected.Count;
        }

        Assert.InRange(captured, 50, int.MaxValue);
    }

    [Fact]
    public async Task A_call_is_also_reported_if_its_arguments_need_the_import()
    {
        var found = await ProgramOf("list.Update(n => n < 3, n => list.UpdateAt(0, _ => n)[0])").FindRuleAsync(RuleIds.CapturedCall);
        var message = Assert.Single(found).GetMessage(null);
        Assert.Contains("Scuttlegen's 'ImmutableExtensions.Update' in place of 'Lists.Update'", message, StringComparison.Ordinal);
    }

    [Theory, AllCases]
    [InlineData(Call, "Call 'Lists.Update'", "10,20,3")]
    [InlineData(Call, "Call 'ImmutableExtensions.Update' (changes old logs, if your method has written them)", "10,2,3")]
    [InlineData("list\n.Update( // first\nchange: n => -n, match: IsSmall)", "Call 'Lists.Update'", "-1,-2,3")]
    public async Task The_fix_names_the_method_that_a_person_chooses(string use, string title, string result)
    {
        var program = ProgramOf(use);
        await program.FixAsync(RuleIds.CapturedCall, title);

        await program.AssertCleanAsync();
        Assert.Equal(result, await program.RunAsync());
        Assert.Equal(use.Contains("//"), (await program.ReadAsync("App.cs")).Contains("// first\n"));
    }

    [Fact]
    public Task Fix_all_changes_each_call_of_a_chain() =>
        ProgramOf($"{Call}.Update(n => n > 5, n => n + 1)").AssertFixGivesAsync(RuleIds.CapturedCall, "11,21,3");

    [Fact]
    public async Task A_method_whose_result_does_not_fit_is_not_offered()
    {
        var offers = await ProgramOf($"{Call}.Add(4)").OffersAsync(RuleIds.CapturedCall);
        Assert.Equal("Call 'ImmutableExtensions.Update' (changes old logs, if your method has written them)", Assert.Single(offers).Title);
    }

    [Theory, AllCases]
    [InlineData("list?.Update(n => n < 3, n => n * 10) ?? []")]
    [InlineData("list /* all */.Update(n => n < 3, n => n * 10)")]
    [InlineData("list\n#if NEVER\n.Add(4)\n#endif\n.Update(n => n < 3, n => n * 10)")]
    public async Task No_fix_drops_a_check_for_null_a_comment_or_inactive_code(string use) =>
        Assert.Empty(await ProgramOf(use).OffersAsync(RuleIds.CapturedCall));

    private static Application ProgramOf(string use) => new(
    [
        ("Usings.cs", Import),
        ("App.cs", $$"""
            {{Usings}} using System.Threading.Tasks; using Own;
            namespace Own { {{ClassOf(OnSequence)}} }
            static class Run
            {
                static bool IsSmall(int n) => n < 3;
                static IEnumerable<int> Change(ImmutableList<int> list) => {{use}};
                public static Task<string> Go() => Task.FromResult(string.Join(',', Change([1, 2, 3])));
            }
            """),
    ]);

    private static string ClassOf(string method) => $"static class Lists {{ public static IEnumerable<T> {method} }}";

    private static string UserOf(string[] uses) => "class User(ImmutableList<int> list, ImmutableArray<int> array) {"
        + string.Concat(uses.Select(static (use, i) => $"\nobject? Use{i}() => {use};"))
        + "\nstatic bool IsSmall(int n) => n < 3; }";

    private static IEnumerable<(int Line, string Method)> BindingsIn(Compilation program)
    {
        var file = program.SyntaxTrees.Single(static tree => tree.FilePath == "App.cs");
        var model = program.GetSemanticModel(file);
        return
            from name in file.GetRoot(Cancel).DescendantNodes().OfType<SimpleNameSyntax>()
            where name.Identifier.Text == "Update"
            let method = model.GetSymbolInfo(name, Cancel).Symbol
            where method is not null
            select (name.GetLocation().GetLineSpan().StartLinePosition.Line + 1, method.ContainingType.Name);
    }
}
