namespace Scuttlegen.PackageTests;

// A plain dotnet format, on a shipped project that has a stored log and a finding for each fix of code that compiles.
public sealed partial class ConsumerTests
{
    private const string Formatted = "Formatted";

    private static readonly string[] SafelyFixed =
        ["SCUT0045", "SCUT0046", "SCUT2005", "SCUT3006", "SCUT3007", "SCUT3010", "SCUT3026", "SCUT4002"];

    private static readonly string[] LeftToPerson =
    [
        "SCUT0006", "SCUT0042", "SCUT0043", "SCUT0044", "SCUT0048", "SCUT0049", "SCUT1001", "SCUT1002", "SCUT1006", "SCUT1008", "SCUT1009",
        "SCUT1012", "SCUT1019", "SCUT1020", "SCUT4001", "SCUT4007", "SCUT4008", "SCUT4016", "SCUT4018", "SCUT4022", "SCUT4023", "SCUT4024",
        "SCUT4025", "SCUT4026", "SCUT4027",
    ];

    [Fact, Slow]
    public async Task Dotnet_format_applies_safe_fixes_and_leaves_stored_data_alone()
    {
        var found = string.Join('\n', consumers.Diagnostics(Formatted));
        Assert.All(SafelyFixed.Concat(LeftToPerson), id => Assert.Contains($"warning {id}:", found, StringComparison.Ordinal));
        Assert.Equal("new: taxes (done), milk; home", (await consumers.RunAsync(Formatted)).Output.Trim());

        // The author renames a shipped member, and has not confirmed that.
        var todos = await consumers.ReadAsync(Formatted, "Todos.cs");
        var renamed = todos.Replace("Added(string Title)", "Added(string Name)").Replace("action.Title", "action.Name");
        await consumers.WriteAsync(Formatted, "Todos.cs", renamed);
        var before = await ReadProtectedFilesAsync();

        var formatting = await consumers.DotnetAsync(Formatted, "format", "--no-restore");
        Assert.True(formatting.ExitCode == 0, formatting.Output);
        Assert.Equal(before, await ReadProtectedFilesAsync());

        // It names each rule that it has tried to fix in vain.
        Assert.All(LeftToPerson.Append("SCUT3011"), id => Assert.Contains(id, formatting.Output, StringComparison.Ordinal));

        await consumers.WriteAsync(Formatted, "Todos.cs", todos);
        var build = await consumers.BuildAsync(Formatted, "--configuration", "Release");
        Assert.True(build.ExitCode == 0, build.Output);
        Assert.All(SafelyFixed, id => Assert.DoesNotMatch($@"Safe\.cs\S+ warning {id}:", build.Output));
        Assert.Equal("taxes (done), milk; home", (await consumers.RunAsync(Formatted)).Output.Trim());
    }

    private Task<string[]> ReadProtectedFilesAsync() => Task.WhenAll(
        consumers.ReadAsync(Formatted, "Todos.cs"),
        consumers.ReadAsync(Formatted, "NeedsChoice.cs"),
        consumers.ReadAsync(Formatted, "WireContract.Shipped.txt"));
}
