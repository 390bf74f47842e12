using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Usage;
using Scuttlegen.Docs.Tests.Tutorials;
using Xunit;

namespace Scuttlegen.Docs.Tests.Language;

/// <summary>SCUT0055 for extension properties, which need C# 14.</summary>
public sealed class CapturedPropertyTests
{
    [Theory]
    [InlineData("map.Keys", 1)]
    [InlineData("map?.Keys", 1)]
    [InlineData("map is { Keys: var keys } ? keys : null", 1)]
    [InlineData("map is { Keys.Count: 1 }", 1)]
    [InlineData("(map, 1) is { Item1.Keys: not null }", 1)]
    [InlineData("(object)map is LWWMap<int, int> { Keys: not null }", 1)]
    [InlineData("map is { Values: not null }", 0)]
    [InlineData("Maps.get_Keys(map)", 0)]
    public async Task Each_use_of_a_hidden_property_is_reported(string use, int findings)
    {
        var source = $$"""
            using Own;
            using Scuttlegen.Crdt;

            var map = LWWMap<int, int>.Empty;
            Console.WriteLine({{use}});

            namespace Own
            {
                static class Maps { extension(object map) { public List<int> Keys => []; } }
            }
            """;
        var cancel = TestContext.Current.CancellationToken;
        var (program, _) = Compiler.Generate([new("Program.cs", source)], cancel);
        var found = await program.WithAnalyzers([new CapturedCallRule()]).GetAllDiagnosticsAsync(cancel);
        var shown = found.Where(static one => one.Severity >= Microsoft.CodeAnalysis.DiagnosticSeverity.Warning);
        Assert.Equal(Enumerable.Repeat("SCUT0055", findings), shown.Select(static one => one.Id));
    }
}
