using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tests.Support;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>A program whose stored past needs a fault can suppress its error, and then gets the whole store.</summary>
[AllCases]
public sealed class SuppressedErrorTests
{
    private const string Start = """
        using System.Collections.Generic;
        using Scuttlegen;
        [GossipAction] public sealed partial record A(int By);
        [GossipStore(typeof(S), Version = 3)] public sealed partial class Store1;

        """;

    private const string State = "public sealed record S(int V = 0);";
    private const string Reducer = "[Reducer] public static S On(S s, A a) => s;";

    [Theory]
    [InlineData(
        "SCUT0027",
        State,
        "[Reducer(Until = 1)] public static S Old(S s, A a) => s; [Reducer(Since = 3)] public static S New(S s, A a) => s;")]
    [InlineData("SCUT0028", State, Reducer + "[Guard(Since = 4)] public static bool May(S s, A a) => true;")]
    [InlineData("SCUT4001", "public sealed record S(object? Extra = null);", Reducer)]
    public async Task A_pragma_ends_the_error_and_leaves_no_outline(string id, string state, string methods)
    {
        var source = $"{Start}{state}\npublic static class R {{ {methods} }}";
        var (_, faulty) = GeneratorRun.Run(GeneratorRun.Compile(source));
        var found = Assert.Single(await GeneratorRun.Analyze(faulty));
        Assert.Equal((id, DiagnosticSeverity.Error), (found.Id, found.Severity));

        var (files, suppressed) = GeneratorRun.Run(GeneratorRun.Compile($"#pragma warning disable {id}\n{source}"));

        Assert.DoesNotContain(await GeneratorRun.Analyze(suppressed), static one => !one.IsSuppressed);
        Assert.DoesNotContain("NotSupportedException", string.Concat(files.Values), StringComparison.Ordinal);
    }
}
