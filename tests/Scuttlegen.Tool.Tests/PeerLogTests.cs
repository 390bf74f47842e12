using ReleaseProgram;
using Scuttlegen.Streams;
using Scuttlegen.Tool.Logs;

namespace Scuttlegen.Tool.Tests;

/// <summary>The commands that read and write the log of a running peer.</summary>
public sealed class PeerLogTests : IAsyncLifetime
{
    private readonly Workplace _place = new();
    private readonly StreamTransport _transport = new(new StreamTransportOptions { Listen = new(System.Net.IPAddress.Loopback, 0) });
    private BoardStore _board = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Address => _transport.ListensOn!.ToString();

    public async ValueTask InitializeAsync()
    {
        _board = await BoardStore.OpenAsync(
            o => Log.Quick(o).UseEd25519(Identities.KeyOf(1)).UseSqlite(_place.CopyOfRelease("signed.sqlite")).UseTcp(_transport), Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await _board.DisposeAsync();
        await _transport.DisposeAsync();
        _place.Dispose();
    }

    [Fact]
    public async Task The_log_of_a_running_peer_is_shown_and_compared()
    {
        var copy = _place.CopyOfRelease("signed.sqlite", "copy.db");
        string[] peer = ["--peer", Address, "--store", "board"];
        Assert.Equal(await Workplace.LinesOfAsync("log", "show", copy), await Workplace.LinesOfAsync(["log", "show", .. peer]));
        await _board.DispatchAsync(new CardAdded("new"), Cancel);
        Assert.Equal(ExitCode.Finding, (await Workplace.RunAsync(["log", "diff", copy, .. peer])).Code);
    }

    [Fact]
    public async Task Tail_follows_a_running_peer()
    {
        await using var tail = new RunningCommand(
            "log", "tail", "-n", "1", "--follow", "--peer", Address, "--store", "board", "--contract", Workplace.Contract);
        await tail.SeesAsync("seat.taken");
        await _board.DispatchAsync(new CardAdded("just now"), Cancel);
        Assert.Contains("just now", await tail.SeesAsync("card.added"), StringComparison.Ordinal);
        Assert.Equal(2, tail.Lines.Length);
        Assert.Equal(ExitCode.Success, await tail.StopAsync());
    }

    [Fact]
    public async Task Actions_are_imported_into_a_running_peer()
    {
        await File.WriteAllTextAsync(_place["log.jsonl"], """{"kind":"card.added","action":{"Title":"imported","Priority":2}}""", Cancel);
        await Workplace.LinesOfAsync("keys", "create", _place["bot.key"]);
        await Workplace.LinesOfAsync(
            "log", "import", "--peer", Address, "--store", "board",
            "--input", _place["log.jsonl"], "--key", _place["bot.key"], "--contract", Workplace.Contract);
        await Eventually.Holds(() => _board.State.Cards.Any(static card => card.Title == "imported"));
        Assert.Equal("imported", _board.State.Cards[^1].Title);
    }

    [Fact]
    public async Task An_import_that_a_peer_takes_only_in_part_says_how_to_go_on()
    {
        await using var transport = new StreamTransport(new StreamTransportOptions { Listen = new(System.Net.IPAddress.Loopback, 0) });
        var quotas = new Quotas { Authors = [Identities.KeyOf(1).Peer] };
        await using var keeper = await StoreKeeper.OpenAsync(
            "board", o => o.UseEd25519(Identities.KeyOf(1)).UseMemory().UseTcp(transport) with { Quotas = quotas }, Cancel);
        var lines = "abc".Select(static title => $$$"""{"kind":"card.added","action":{"Title":"{{{title}}}","Priority":2}}""");
        await Workplace.LinesOfAsync("keys", "create", _place["bot.key"]);
        string[] import =
        [
            "log", "import", "--store", "board", "--input", _place.Write("in.jsonl", string.Join('\n', lines)),
            "--key", _place["bot.key"], "--contract", Workplace.Contract, "--skip", "1", "--peer",
        ];
        var error = await Workplace.ErrorOfAsync(ExitCode.Failure, [.. import, $"{transport.ListensOn}"]);
        Assert.Contains("The peer has 0 of 2 actions. Go on with --skip 1.", error, StringComparison.Ordinal);

        var before = _board.State.Cards.Count;
        await Workplace.LinesOfAsync([.. import, Address]);
        await Eventually.Holds(() => _board.State.Cards[^1].Title == "c");
        Assert.Equal(["b", "c"], _board.State.Cards.Skip(before).Select(static card => card.Title));
    }

    [Fact]
    public async Task Tail_ends_with_its_pipe_and_leaves_no_copy()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "A closed pipe is not noticed there.");
        var (tool, temporary) = (Path.Combine(AppContext.BaseDirectory, "Scuttlegen.Tool.dll"), Directory.CreateDirectory(_place["tmp"]));

        // The folder is listed while tail still follows.
        const string Script = """
            TMPDIR="$2" dotnet "$0" log tail --follow --peer "$1" --store board | { read -r line; echo "in the folder: $(ls "$2")"; }
            """;
        await using var shell = SampleProcess.Start("sh", "-c", Script, tool, Address, temporary.FullName);
        Assert.Equal(0, await shell.ExitAsync());
        Assert.StartsWith("in the folder", shell.Output[0], StringComparison.Ordinal);
        Assert.DoesNotContain(shell.Output, static line => line.Contains("scuttlegen-", StringComparison.Ordinal));
        Assert.Empty(shell.Errors);
    }

    /// <summary>Its connections stay open, so a command could wait for ever.</summary>
    [Fact]
    public async Task A_store_that_has_stopped_is_reported()
    {
        await using var transport = new StreamTransport(new StreamTransportOptions { Listen = new(System.Net.IPAddress.Loopback, 0) });
        await using var store = await BoardStore.OpenAsync(
            o => Log.Quick(o).UseEd25519(Identities.KeyOf(1)).UseTcp(transport) with
            {
                StorageFactory = _ => new BrokenDisk(static () => throw new IOException("The disk is full.")),
            },
            Cancel);
        await Assert.ThrowsAsync<StoreFaultedException>(async () => await store.DispatchAsync(new CardAdded("lost"), Cancel));
        await using var other = new StreamTransport();
        await using var keeper = await StoreKeeper.OpenAsync(
            "board", o => o.UseEd25519(Identities.KeyOf(3)).UseMemory().UseTcp(other), Cancel);
        var silent = await Assert.ThrowsAsync<IOException>(() => PeerSession.SynchroniseAsync(
            other, keeper, $"{transport.ListensOn}", StreamDirection.TakeOnly, _ => { }, Cancel, patience: TimeSpan.FromSeconds(2)));
        Assert.Contains("has sent nothing for 2 s", silent.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wrong_store_a_wrong_mode_and_a_missing_peer_are_explained()
    {
        Assert.Contains($"It has {_board.StoreId}", await ErrorOfAsync(Address, "--store", "other"), StringComparison.Ordinal);
        Assert.Contains("leave out --unsigned", await ErrorOfAsync(Address, "--store", "board", "--unsigned"), StringComparison.Ordinal);
        var address = Address;
        await _transport.DisposeAsync();
        Assert.Contains("cannot be reached", await ErrorOfAsync(address, "--store", "board"), StringComparison.Ordinal);

        static async Task<string> ErrorOfAsync(string address, params string[] options)
        {
            var result = await Workplace.RunAsync(["log", "show", "--peer", address, .. options]);
            Assert.Equal(ExitCode.Failure, result.Code);
            return result.Error;
        }
    }
}
