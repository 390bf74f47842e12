using Scuttlegen;
using Scuttlegen.Ed25519;

namespace Board.Tests;

public sealed class UpgradeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-board-").FullName;

    [Fact]
    public async Task The_server_goes_on_with_a_board_from_before_it_had_a_host()
    {
        using var key = new FileKeyStore($"{_folder}/board.key").LoadOrCreate();
        var genesis = Genesis.Create(key.Peer, "Summer fair", nonce: new byte[Genesis.NonceSize]);
        await using (var earlier = await BoardStore.OpenAsync(
            o => o.UseEd25519(key).UseSqlite($"{_folder}/board.db") with { Genesis = genesis }, TestContext.Current.CancellationToken))
        {
            earlier.Dispatch(board => board.AddColumn("Last year"));
        }

        await using var server = SampleProcess.StartProject("Board/Board.Server", "--urls", "http://127.0.0.1:0", "--Data", _folder);
        var address = await server.ListensAsync();
        await using var carol = SampleProcess.StartProject("Board/Board.Terminal", address, "carol", $"{_folder}/carol");
        await carol.SeesAsync("Last year");
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
