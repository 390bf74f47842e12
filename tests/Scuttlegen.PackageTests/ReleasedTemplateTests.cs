namespace Scuttlegen.PackageTests;

/// <summary>Applications from the templates of earlier releases work with these packages, unchanged.</summary>
/// <remarks>They run alone, because their builds would starve the tests that wait for a browser.</remarks>
[Collection(nameof(ReleasedTemplateTests))]
[CollectionDefinition(nameof(ReleasedTemplateTests), DisableParallelization = true)]
public sealed class ReleasedTemplateTests(Packages packages)
{
    private static readonly string Scripts = Path.Combine(SampleProcess.RepositoryRoot, "eng");

    public static TheoryData<string> LastTwoReleases =>
        [.. File.ReadLines(Path.Combine(Scripts, "releases.txt")).TakeLast(2).Select(static line => line.Split(' ')[0])];

    [Theory]
    [MemberData(nameof(LastTwoReleases))]
    public async Task All_templates_of_a_release_build_and_pass_their_tests(string release)
    {
        QuickRun.LeaveOut("need npm");
        var check = await Dotnet.RunAsync(
            "bash", Scripts, new Dictionary<string, string>(), ["check-releases.sh", "--templates", "--packages", packages.Feed, release]);
        Assert.True(check.ExitCode == 0, check.Output);
        Assert.Contains($"The template offline of {release} works", check.Output, StringComparison.Ordinal);
    }
}
