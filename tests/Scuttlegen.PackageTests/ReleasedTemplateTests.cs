namespace Scuttlegen.PackageTests;

/// <summary>Applications from the templates of the last release work with these packages, after the changelog's steps.</summary>
/// <remarks>They run alone, because their builds would starve the tests that wait for a browser.</remarks>
[Collection(nameof(ReleasedTemplateTests))]
[CollectionDefinition(nameof(ReleasedTemplateTests), DisableParallelization = true)]
public sealed class ReleasedTemplateTests(Packages packages)
{
    private static readonly string Scripts = Path.Combine(SampleProcess.RepositoryRoot, "eng");

    [Fact]
    public async Task All_templates_of_the_last_release_build_and_pass_their_tests()
    {
        QuickRun.LeaveOut("need npm");
        var release = File.ReadLines(Path.Combine(Scripts, "releases.txt")).Last().Split(' ')[0];
        string[] arguments = ["check-releases.sh", "--templates", "--packages", packages.Feed, "--cache", packages.Cache];
        var variables = new Dictionary<string, string> { ["NUGET_FALLBACK_PACKAGES"] = Packages.Fallback };
        var check = await Dotnet.RunAsync("bash", Scripts, variables, arguments);
        Assert.True(check.ExitCode == 0, check.Output);
        Assert.Contains($"offline of {release} works", check.Output, StringComparison.Ordinal);
    }
}
