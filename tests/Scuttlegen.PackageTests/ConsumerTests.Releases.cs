namespace Scuttlegen.PackageTests;

/// <content>The first release of a project that never heard of contract files, and what they hold it to afterwards.</content>
public sealed partial class ConsumerTests
{
    private const string Contract =
        "# wire contract 3\n\"CardAdded\" Released.CardAdded [Text:text]\n"
        + "*CALLS*\"BoardStore\" \"CardAdded\" 1 \"Released.BoardReducers.Add(CardAdded)\" NewGuid:Id\n"
        + "*DRAWS*\"BoardStore\" \"Released.BoardReducers.Add(CardAdded)\"\n"
        + "*STORE*\"BoardStore\"\n*STORE*\"BoardStore\" OrdersByClock\n";

    [Fact, Slow]
    public async Task One_command_at_a_release_protects_kinds_and_ids()
    {
        Assert.Empty(consumers.Diagnostics("Released"));
        foreach (var said in new[] { "Shipped 5 line(s)", "nothing to ship" })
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
    public async Task A_result_that_differs_between_runtimes_is_an_error_also_in_the_build_before_a_run()
    {
        Assert.Contains(": error SCUT1020: ", Assert.Single(consumers.Diagnostics("Rounding")), StringComparison.Ordinal);

        var build = await consumers.CompileAgainAsync("Rounding", "-p:IsImplicitlyTriggeredBuild=true");
        Assert.Contains(": error SCUT1020: ", build.Output, StringComparison.Ordinal);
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
