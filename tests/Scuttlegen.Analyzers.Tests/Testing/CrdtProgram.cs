using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Moving;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Testing;

/// <summary>An application of one file that uses CRDTs, with its generated code.</summary>
internal static class CrdtProgram
{
    public const string File = "App.cs";

    private const string Usings = "using System; using System.Collections.Immutable; using System.Linq; using System.Threading.Tasks; "
        + "using Scuttlegen; using Scuttlegen.Crdt; using Scuttlegen.Testing; ";

    /// <param name="types">The declarations.</param>
    /// <param name="run">The statements that <see cref="RunAsync"/> runs. They return a string.</param>
    public static Application Of(string types, string run = "return await Task.FromResult(\"\");") =>
        new([(File, Usings + types), ("Run.cs", $"{Usings} static class Run {{ public static async Task<string> Go() {{ {run} }} }}")]);

    public static Task<object?> RunAsync(this Application application) => application.RunAsync("Run", "Go");

    public static async Task AssertCleanAsync(this Application application) =>
        Assert.Equal("", string.Join('\n', (await application.FindAsync()).Where(static one => one.Severity > DiagnosticSeverity.Info)));

    /// <summary>Asserts that the program gives the right result only after the fix of a rule, and that it is clean then.</summary>
    public static async Task AssertFixGivesAsync(this Application application, string rule, string right)
    {
        Assert.NotEqual(right, await application.RunAsync());
        Assert.NotEqual(0, await application.FixAllAsync(rule));
        await application.AssertCleanAsync();
        Assert.Equal(right, await application.RunAsync());
    }

    /// <summary>Asserts that the program compiles, and that the rules report exactly at the lines that end with their ids.</summary>
    public static async Task ReportsAtMarksAsync(string types, params string[] ids)
    {
        var found = Analysis.OfCompiledProgram(await Of(types).FindAsync()).Where(one => ids.Contains(one.Id) || one.Id == "AD0001");
        Analysis.AssertMarked(types, [.. found.OrderBy(Analysis.LineOf)]);
    }
}
