namespace Scuttlegen.Tool.Tests;

/// <summary>Keys and invitations.</summary>
public sealed class KeyTests : IDisposable
{
    private readonly Workplace _place = new();

    public void Dispose() => _place.Dispose();

    [Fact]
    public async Task A_key_is_created_once_and_never_printed()
    {
        var file = _place["alice.key"];
        var created = await Workplace.RunAsync("keys", "create", file, "--json");
        Assert.Equal(created.Output, (await Workplace.RunAsync("keys", "show", file, "--json")).Output);
        Assert.True(PeerId.TryParse(created.Json.GetProperty("peer").GetString(), null, out _));
        Assert.DoesNotContain(
            (await File.ReadAllLinesAsync(file, TestContext.Current.CancellationToken))[1], created.Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Failure, (await Workplace.RunAsync("keys", "create", file)).Code);
        Assert.Equal(ExitCode.Usage, (await Workplace.RunAsync("keys", "show", _place["missing.key"])).Code);
        Assert.False(File.Exists(_place["missing.key"]));
    }

    [Theory]
    [InlineData("kitchen", "Room = \"kitchen\"", "serve 'my board' --room kitchen --genesis")]
    [InlineData("Bob's", "Room = \"Bob's\"", @"--room 'Bob'\''s' --genesis")]
    [InlineData("\"$a\" \\", """Room = "\"$a\" \\", """, """--room '"$a" \' --genesis""")]
    public async Task An_invitation_quotes_names_for_CSharp_and_for_the_shell(string room, string code, string command)
    {
        var genesis = ReleaseProgram.Identities.Genesis.ToString();
        var lines = await Workplace.LinesOfAsync("genesis", "invite", genesis, "--store", "my board", "--room", room);
        Assert.Contains(code, lines[^2], StringComparison.Ordinal);
        Assert.Contains(command, lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_command_creates_the_key_and_the_genesis_and_overwrites_neither()
    {
        var key = _place["office/site.key"];
        var created = await Workplace.LinesOfAsync("genesis", "create", "--new-key", key, "--output", _place["genesis.txt"]);

        var sameKey = await Workplace.RunAsync("genesis", "create", "--new-key", key, "--output", _place["other.txt"]);
        var sameText = await Workplace.RunAsync("genesis", "create", "--new-key", _place["other.key"], "--output", _place["genesis.txt"]);
        var twoKeys = await Workplace.RunAsync("genesis", "create", "--new-key", _place["other.key"], "--key", key);
        Assert.DoesNotContain(ExitCode.Success, new[] { sameKey.Code, sameText.Code, twoKeys.Code });
        Assert.False(File.Exists(_place["other.txt"]));
        Assert.False(File.Exists(_place["other.key"]));

        var owner = (await Workplace.RunAsync("keys", "show", key, "--json")).Json.GetProperty("peer").GetString();
        Assert.Equal(owner, Genesis.Parse(Assert.Single(created)).Owner.ToString());
    }

    [Fact]
    public async Task A_genesis_names_the_owner_and_invites()
    {
        var peer = (await Workplace.RunAsync("keys", "create", _place["alice.key"], "--json")).Json.GetProperty("peer").GetString();
        var created = await Workplace.LinesOfAsync(
            "genesis", "create", "--key", _place["alice.key"], "--name", "Alice's board", "--role", "writer",
            "--output", _place["invitation.txt"]);
        var genesis = Genesis.Parse(Assert.Single(created));
        Assert.Equal((peer, "Alice's board", AccessRole.Writer), (genesis.Owner.ToString(), genesis.Name, genesis.DefaultRole));
        var shown = await Workplace.LinesOfAsync("genesis", "show", created[0]);
        Assert.Equal(shown, await Workplace.LinesOfAsync("genesis", "show", _place["invitation.txt"]));
        var invited = await Workplace.RunAsync(
            "genesis", "invite", _place["invitation.txt"], "--store", "board", "--room", "kitchen", "--json");
        Assert.Equal(StoreId.Create("board", "kitchen", genesis).ToString(), invited.Json.GetProperty("storeId").GetString());
        Assert.Contains(created[0], await Workplace.LinesOfAsync("genesis", "invite", created[0], "--store", "board"));

        // Everybody who was invited has the first text, so it must stay.
        Assert.Equal(
            ExitCode.Failure, (await Workplace.RunAsync("genesis", "create", "--owner", peer!, "--output", _place["invitation.txt"])).Code);
    }
}
