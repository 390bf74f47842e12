using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Scuttlegen.PackageTests;

/// <content>The check level, as people write it. The consumer has a finding wherever the level's import applies.</content>
public sealed partial class ConsumerTests
{
    [Theory]
    [InlineData("ScuttlegenCheckLevel=0.7", "")]
    [InlineData("ScuttlegenCheckLevel=0.8", "warning SCUT0055")]
    [InlineData("ScuttlegenCheckLevel=0.9", "error SCUT0055")]
    [InlineData("LateLevel=0.7", "")]
    [InlineData("LateLevel=0.9", "error SCUT0055")]
    [InlineData("ScuttlegenCheckLevel=.7", "warning ScuttlegenCheckLevel")]
    [InlineData("ScuttlegenCheckLevel=0.80", "warning SCUT0055, warning ScuttlegenCheckLevel")]
    [InlineData("LateLevel=%0A  0.8%0A", "warning ScuttlegenCheckLevel")]
    [InlineData("ScuttlegenCheckLevel=0.90", "error ")]
    [InlineData("ScuttlegenCheckLevel=%0A0.9", "error ")]
    [InlineData("ScuttlegenCheckLevel=0.9.0", "error ")]
    public async Task Only_the_newest_level_or_an_unknown_one_fails_a_released_build(string level, string findings)
    {
        var build = await consumers.BuildAsync("OwnUpdate", "-warnaserror", $"-p:{level}", "-t:Rebuild");
        var found = Finding().Matches(build.Output).Select(static match => match.Groups[1].Value).Distinct().Order(StringComparer.Ordinal);
        Assert.Equal(findings, string.Join(", ", found));
        Assert.Equal(findings.StartsWith("error", StringComparison.Ordinal), build.ExitCode != 0);
    }

    [Theory]
    [InlineData("0.8", "SCUT0050 SCUT0055")]
    [InlineData("0.9", "SCUT0050")]
    public async Task Only_findings_that_are_newer_than_the_level_are_exempt_from_warnings_as_errors(string level, string exempt)
    {
        var build = await consumers.BuildAsync(
            "OwnUpdate",
            $"-p:ScuttlegenCheckLevel={level}",
            "-t:_KeepNewScuttlegenWarnings",
            "-getProperty:WarningsNotAsErrors,MSBuildWarningsNotAsErrors");
        Assert.All(JsonNode.Parse(build.Output)!["Properties"]!.AsObject(), list =>
        {
            var ids = ((string)list.Value!).Split(';').Where(static id => id.StartsWith("SCUT", StringComparison.Ordinal));
            Assert.Equal(exempt, string.Join(' ', ids.Order(StringComparer.Ordinal)));
        });
    }

    [GeneratedRegex(@": ((?:warning|error) \w*):")]
    private static partial Regex Finding();
}
