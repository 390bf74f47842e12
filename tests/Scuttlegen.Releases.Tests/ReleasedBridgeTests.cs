using System.Text.Json.Nodes;
using ReleaseProgram;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Releases.Tests;

/// <summary>A client repeats a command after the bridge was upgraded.</summary>
/// <remarks>It runs alone, because tests that run hosts would starve the client's handshake.</remarks>
[CollectionDefinition(nameof(ReleasedBridgeTests), DisableParallelization = true)]
[Collection(nameof(ReleasedBridgeTests))]
public sealed class ReleasedBridgeTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-commands-");

    public static TheoryData<string> Versions => [.. Release.Owning(CommandLog.FileName)];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task A_command_that_a_release_has_stored_counts_once(string version)
    {
        var path = Path.Combine(_folder.FullName, CommandLog.FileName);
        File.Copy(new Release(version).PathOf(CommandLog.FileName), path);
        await using var server = await NatsServer.StartAsync();
        await using var store = await CommandLog.OpenAsync(path, server.Url);

        Assert.True((bool?)(await SendAsync(CommandLog.Id, CommandLog.Request))["repeated"]);
        Assert.Equal("Conflict", (string?)(await SendAsync(CommandLog.Id, """{"Title":"Dust"}"""))["error"]);
        Assert.Equal([new Chore("Sweep", 5)], store.State.Items);

        Assert.False((bool?)(await SendAsync("second", CommandLog.Request))["repeated"]);
        Assert.Equal(2, store.State.Items.Count);

        async Task<JsonNode> SendAsync(string id, string request) => JsonNode.Parse(await CommandLog.SendAsync(server.Url, id, request))!;
    }
}
