using System.Text.Json.Nodes;

namespace Scuttlegen.Samples.Tests;

/// <summary>A build passes without its linters too, so no other test would notice that they are off.</summary>
public sealed class LintTests
{
    [Theory]
    [InlineData("src/Scuttlegen.Runtime", "CI=true", true, true)]
    [InlineData("src/Scuttlegen.Runtime", "DesignTimeBuild=true", true, true)]
    [InlineData("src/Scuttlegen.Runtime", "CI=false", false, false)]
    [InlineData("samples/Counter", "CI=false", true, false)]
    public async Task Linters_run_in_CI_and_editors_and_samples_are_always_analysed(
        string project, string property, bool runsAnalyzers, bool hasLinters)
    {
        var cleared = new Dictionary<string, string> { ["CI"] = "", ["Lint"] = "", ["RunAnalyzers"] = "", ["AnalyzeMerges"] = "" };
        var evaluation = await Dotnet.RunAsync(
            SampleProcess.RepositoryRoot,
            cleared,
            "msbuild", project, $"-p:{property}", "-getProperty:RunAnalyzers,Features,EnableNETAnalyzers,EnforceCodeStyleInBuild");
        Assert.True(evaluation.ExitCode == 0, evaluation.Output);

        var properties = JsonNode.Parse(evaluation.Output)!["Properties"]!;
        Assert.Equal(runsAnalyzers, Read("RunAnalyzers") != "false");
        Assert.Equal(runsAnalyzers, !Read("Features").Contains("run-nullable-analysis", StringComparison.Ordinal));
        Assert.Equal(hasLinters, Read("EnableNETAnalyzers") == "true");
        Assert.Equal(hasLinters, Read("EnforceCodeStyleInBuild") == "true");

        string Read(string name) => properties[name]!.GetValue<string>();
    }
}
