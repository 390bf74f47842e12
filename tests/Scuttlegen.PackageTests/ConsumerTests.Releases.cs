namespace Scuttlegen.PackageTests;

/// <content>The first release of a project that never heard of contract files, and what they hold it to afterwards.</content>
public sealed partial class ConsumerTests
{
    private const string Contract =
        "# wire contract 3\n\"CardAdded\" Released.CardAdded [Text:text]\n"
        + "*CALLS*\"BoardStore\" \"CardAdded\" 1 \"Released.BoardReducers.Add(CardAdded)\" NewGuid:Id\n"
        + "*DRAWS*\"BoardStore\" \"Released.BoardReducers.Add(CardAdded)\"\n*STORE*\"BoardStore\"\n";

    [Fact, Slow]
    public async Task One_command_at_a_release_protects_kinds_and_ids()
    {
        Assert.Empty(consumers.Diagnostics("Released"));
        foreach (var said in new[] { "Shipped 4 line(s)", "nothing to ship" })
        {
            var shipping = await consumers.BuildAsync("Released", "-t:ShipWireContract");
            Assert.True(shipping.ExitCode == 0, shipping.Output);
            Assert.Contains(said, shipping.Output, StringComparison.Ordinal);
            Assert.Equal(Contract, await consumers.ReadAsync("Released", "WireContract.Shipped.txt"));
        }

        var source = await consumers.ReadAsync("Released", "Board.cs");
        await consumers.WriteAsync("Released", "Board.cs", source.Replace("Board Add(", "Board AddCard(", StringComparison.Ordinal));
        var renamed = await consumers.BuildAsync("Released");
        Assert.NotEqual(0, renamed.ExitCode);
        Assert.Contains("error SCUT3022: 'BoardReducers.AddCard' draws under another name than the release did", renamed.Output, StringComparison.Ordinal);

        // A release that would forget the name does not write over it.
        var shippedAgain = await consumers.BuildAsync("Released", "-t:ShipWireContract");
        Assert.Contains("was not shipped, because it is incompatible with an earlier release", shippedAgain.Output, StringComparison.Ordinal);
        Assert.Equal(Contract, await consumers.ReadAsync("Released", "WireContract.Shipped.txt"));
    }

    [Fact]
    public void A_warning_that_is_newer_than_the_check_level_fails_no_build()
    {
        Assert.Contains(": warning SCUT1020: ", Assert.Single(consumers.Diagnostics("NewWarning")), StringComparison.Ordinal);
        Assert.True(consumers.IsBuilt("NewWarning"), consumers.Output);
    }

    [Theory]
    [InlineData("-p:WarningsAsErrors=SCUT1020")]
    [InlineData("-p:ScuttlegenCheckLevel=0.8")]
    [InlineData("-p:ScuttlegenCheckLevel=0.7;IsImplicitlyTriggeredBuild=true;TreatWarningsAsErrors=false")]
    public async Task A_project_can_make_an_error_of_a_new_warning(string property)
    {
        var build = await consumers.CompileAgainAsync("NewWarning", property, "-p:MSBuildTreatWarningsAsErrors=false");
        Assert.Contains(": error SCUT1020: ", build.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "error")]
    [InlineData("SCUT1020", "warning")]
    public async Task A_configuration_file_can_make_an_error_of_a_new_warning(string ownExemption, string severity)
    {
        var build = await consumers.CompileAgainAsync("NewWarning", "-p:HasErrorConfig=true", $"-p:WarningsNotAsErrors={ownExemption}");
        Assert.Contains($": {severity} SCUT1020: ", build.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("OlderCrdt", "Scuttlegen.Crdt 0.0.1")]
    [InlineData("OlderHost", "Scuttlegen.Rooms 0.0.1")]
    public void The_build_names_a_package_of_another_release(string consumer, string package)
    {
        var finding = Assert.Single(consumers.Diagnostics(consumer));
        Assert.Contains(": error ScuttlegenVersions: ", finding, StringComparison.Ordinal);
        Assert.Contains(package, finding, StringComparison.Ordinal);
        Assert.False(consumers.IsBuilt(consumer));
    }
}
