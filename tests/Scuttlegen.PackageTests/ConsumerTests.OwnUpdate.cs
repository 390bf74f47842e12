namespace Scuttlegen.PackageTests;

/// <content>The package imports <c>Scuttlegen.Extensions</c> in every project, which must not silently take over a call.</content>
public sealed partial class ConsumerTests
{
    [Fact]
    public async Task An_own_Update_fails_the_build_without_any_property()
    {
        var build = await consumers.BuildAsync("OwnUpdate");

        Assert.NotEqual(0, build.ExitCode);
        Assert.Contains("error SCUT0055: This calls Scuttlegen's 'ImmutableExtensions.Update'", build.Output, StringComparison.Ordinal);
    }
}
