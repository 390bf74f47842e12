namespace Scuttlegen.PackageTests;

/// <content>A state that changes twice after its first release.</content>
public sealed partial class ConsumerTests
{
    private const string FirstState = "*STATE*\"BoardStore\" 1 Upgraded.Board[Cards:[text]]\n";
    private const string SecondState = "*STATE*\"BoardStore\" 2 Upgraded.Board[Count:int32]\n";
    private const string ThirdState = "*STATE*\"BoardStore\" 3 Upgraded.Board[Name:text]\n";

    [Fact, Slow]
    public async Task A_state_is_upgraded_over_two_versions()
    {
        Assert.Empty(consumers.Diagnostics("Upgraded"));
        await ShipStatesAsync(FirstState);

        // Another layout under the same version.
        await ChangeAsync("int Count", "0", "state.Count + 1");
        await FailsAsync("error SCUT3011: 'Cards' of \"BoardStore\" was shipped and is gone");
        await ChangeStoreAsync(2, "");
        await FailsAsync("error SCUT3024: Snapshots of \"BoardStore\" that version 1 has written cannot be read");
        const string First = "public sealed record BoardV1(System.Collections.Immutable.ImmutableList<string> Cards);";
        await ChangeStoreAsync(2, "[StateMigration(From = 1)] private static Board Count(BoardV1 old) => new(old.Cards.Count);", First);
        await ShipStatesAsync(FirstState + SecondState);

        await ChangeAsync("string Name", "\"\"", "action.Text");
        await ChangeStoreAsync(
            3,
            "[StateMigration(From = 1)] private static BoardV2 Count(BoardV1 old) => new(old.Cards.Count); "
            + "[StateMigration(From = 2)] private static Board Name(BoardV2 old) => new($\"{old.Count} cards\");",
            First + " public sealed record BoardV2(int Count);");
        await ShipStatesAsync(FirstState + SecondState + ThirdState);
        var build = await consumers.BuildAsync("Upgraded");
        Assert.True(build.ExitCode == 0, build.Output);
    }

    private async Task ShipStatesAsync(string states)
    {
        var shipping = await consumers.BuildAsync("Upgraded", "-t:ShipWireContract");
        Assert.True(shipping.ExitCode == 0, shipping.Output);
        Assert.Equal(
            "# wire contract 3\n\"CardAdded\" Upgraded.CardAdded [Text:text]\n" + states
                + "*STORE*\"BoardStore\"\n*STORE*\"BoardStore\" OrdersByClock\n",
            await consumers.ReadAsync("Upgraded", "WireContract.Shipped.txt"));
    }

    private async Task FailsAsync(string error)
    {
        var build = await consumers.BuildAsync("Upgraded");
        Assert.NotEqual(0, build.ExitCode);
        Assert.Contains(error, build.Output, StringComparison.Ordinal);
    }

    private Task ChangeAsync(string member, string initial, string added) => consumers.WriteAsync("Upgraded", "Board.cs", $$"""
        using Scuttlegen;

        namespace Upgraded;

        [GossipAction]
        public sealed partial record CardAdded(string Text);

        public sealed record Board({{member}}) { public static Board Initial { get; } = new({{initial}}); }

        public static class BoardReducers
        {
            [Reducer]
            public static Board Add(Board state, CardAdded action) => new({{added}});
        }
        """);

    private Task ChangeStoreAsync(int version, string migrations, string states = "") => consumers.WriteAsync("Upgraded", "BoardStore.cs", $$"""
        using Scuttlegen;

        namespace Upgraded;

        {{states}}

        [GossipStore(typeof(Board), StateVersion = {{version}})]
        public sealed partial class BoardStore { {{migrations}} }
        """);
}
