using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>The severity of a finding says how certain it is, and a build reports every cause.</summary>
public sealed class CertaintyTests
{
    private const string Helpers =
        """
        internal static class Shared
        {
            internal static int Count;
            internal static int[]? Table;
            internal static readonly List<int> Seen = [];
            internal static readonly Dictionary<int, int> Cache = [];
            internal static readonly List<object> Registry = [];
        }

        internal static class Plugin
        {
            internal static readonly int Id = Register();

            private static int Register() { Shared.Registry.Add(1); return 1; }
        }

        internal interface IRule { void Apply(); }
        internal sealed class Quiet : IRule { public void Apply() { } }
        internal sealed class Counting : IRule { public void Apply() => Shared.Count = 1; }
        internal sealed class OfTheScreen : IRule { public void Apply() => Console.Beep(); }
        internal static class Screen { internal static IRule Create() => new OfTheScreen(); }
        """;

    [Theory]
    [InlineData("Shared.Count++;", RuleIds.StaticWritten, DiagnosticSeverity.Error)]
    [InlineData("Shared.Seen.Add(1);", RuleIds.StaticWritten, DiagnosticSeverity.Error)]
    [InlineData("Shared.Table ??= [action.By];", RuleIds.StaticWritten, DiagnosticSeverity.Error)]
    [InlineData("Shared.Cache[action.By] = 1;", RuleIds.StaticWritten, DiagnosticSeverity.Error)]
    [InlineData("(action.By > 0 ? Shared.Seen : new List<int>()).Add(1);", RuleIds.StaticWritten, DiagnosticSeverity.Error)]
    [InlineData("(action.By > 0 ? (IRule)new Quiet() : new Counting()).Apply();", RuleIds.StaticWritten, DiagnosticSeverity.Error)]
    [InlineData("_ = Plugin.Id;", RuleIds.StaticWritten, DiagnosticSeverity.Info)]
    [InlineData("IRule rule = new Quiet(); rule.Apply();", RuleIds.InputOutput, DiagnosticSeverity.Info)]
    [InlineData("var b = System.Buffers.ArrayPool<int>.Shared.Rent(1); b[0] = 1;", RuleIds.UnsafeMemory, DiagnosticSeverity.Info)]
    [InlineData("var b = System.Buffers.ArrayPool<int>.Shared.Rent(1); _ = b[0];", RuleIds.UnsafeMemory, DiagnosticSeverity.Error)]
    public async Task Only_a_certain_finding_has_the_full_severity(string statement, string id, DiagnosticSeverity severity)
    {
        var found = await Analysis.BuildAsync(("Test.cs", Programs.Reducer($"{{ {statement} return state; }}", Helpers)));
        Assert.Equal(severity, Assert.Single(found, diagnostic => diagnostic.Id == id).Severity);
    }

    [Fact]
    public async Task A_build_reports_each_use_of_an_api_behind_one_call()
    {
        const string shop =
            """
            public static class Shop
            {
                public static Tally Open()
                {
                    var order = Guid.NewGuid();
                    var spare = Guid.NewGuid();
                    return new(Id: order == spare ? order : Invoice());
                }

                private static Guid Invoice() => Guid.NewGuid();
            }
            """;
        var found = await Analysis.BuildAsync(("Shop.cs", shop), ("Test.cs", Programs.Reducer("=> Shop.Open();")));
        Assert.Equal([5, 6, 10], found.Select(Analysis.LineOf));
    }
}
