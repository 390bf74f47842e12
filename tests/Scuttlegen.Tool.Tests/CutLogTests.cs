using System.Net;
using ReleaseProgram;
using Scuttlegen.Sqlite;
using Scuttlegen.Streams;
using Noted = ReleaseProgram.Noted;

namespace Scuttlegen.Tool.Tests;

/// <summary>Logs that begin with a snapshot of two updates.</summary>
public sealed class CutLogTests : IAsyncDisposable
{
    private readonly Workplace _place = new();
    private readonly InMemoryNetwork _network = new();
    private readonly StreamTransport _transport = new(new StreamTransportOptions { Listen = new(IPAddress.Loopback, 0) });

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static string[] Store => ["--store", "shared notebook", "--genesis", Identities.Genesis.ToString()];

    private string[] Peer => ["--peer", _transport.ListensOn!.ToString(), .. Store];

    public async ValueTask DisposeAsync()
    {
        await _transport.DisposeAsync();
        _place.Dispose();
    }

    [Fact]
    public async Task The_updates_after_a_cut_are_read_from_a_running_peer()
    {
        await using (var closed = await CutAsync()) await closed.DispatchAsync(new Noted("after"), Cancel);
        File.Copy(_place["log.db"], _place["copy.db"]);
        await using var running = await OpenAsync();
        Assert.Contains("after", Assert.Single(await Workplace.LinesOfAsync(["log", "show", .. Peer])), StringComparison.Ordinal);
        Assert.Equal(["Both logs have the same updates."], await Workplace.LinesOfAsync(["log", "diff", _place["copy.db"], .. Peer]));
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 0)]
    public async Task An_export_says_how_many_updates_only_the_snapshot_has(bool forgets, int missing)
    {
        await using (var closed = await CutAsync(forgets: forgets)) await closed.DispatchAsync(new Noted("after"), Cancel);
        var printed = await Workplace.RunAsync("log", "export", _place["log.db"]);
        Assert.Equal(3 - missing, printed.Lines.Length);
        Assert.Equal(forgets, printed.Error.Contains("2 earlier updates are missing", StringComparison.Ordinal));
        var written = await Workplace.RunAsync("log", "export", _place["log.db"], "-o", _place["out.jsonl"], "--json");
        Assert.Equal((printed.Error, missing), (written.Error, written.Json.GetProperty("missing").GetInt32()));
    }

    /// <summary>At first the log holds no update, so only the snapshot shows that the room has a key.</summary>
    [Fact]
    public async Task An_encrypted_snapshot_of_a_running_peer_needs_the_room_key()
    {
        await using var notebook = await CutAsync(isEncrypted: true);
        Assert.Contains("--room-key", await Workplace.ErrorOfAsync(ExitCode.Usage, ["log", "verify", .. Peer]), StringComparison.Ordinal);
        Assert.Contains("--room-key", await Workplace.ErrorOfAsync(ExitCode.Usage, Import(Peer)), StringComparison.Ordinal);

        string[] keyed = [.. Peer, "--room-key", _place.RoomKey(1)];
        await using var tail = new RunningCommand(["log", "tail", "--follow", .. keyed]);
        await Workplace.LinesOfAsync(Import(keyed));
        await Eventually.Holds(() => notebook.State.Text == "abimported");
        await notebook.DispatchAsync(new Noted("later"), Cancel);
        await tail.SeesAsync("imported");
        await tail.SeesAsync("later");
        await notebook.DisposeAsync();
        Assert.Equal(-1, (await File.ReadAllBytesAsync(_place["log.db"], Cancel)).AsSpan().IndexOf("imported"u8));
    }

    [Fact]
    public async Task An_import_needs_the_room_key_if_only_the_snapshot_is_encrypted()
    {
        await (await CutAsync(isEncrypted: true)).DisposeAsync();
        var error = await Workplace.ErrorOfAsync(ExitCode.Usage, Import([_place["log.db"], .. Store]));
        Assert.Contains("--room-key", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_import_needs_the_room_key_if_a_running_peer_has_encrypted_updates()
    {
        await using var notebook = await OpenAsync(isEncrypted: true);
        await notebook.DispatchAsync(new Noted("a"), Cancel);
        Assert.Contains("--room-key", await Workplace.ErrorOfAsync(ExitCode.Usage, Import(Peer)), StringComparison.Ordinal);
        Assert.Equal("a", notebook.State.Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_updates_after_a_damaged_cut_are_exported_and_recovered(bool isInRecord)
    {
        var log = _place["log.db"];
        await using (var closed = await CutAsync()) await closed.DispatchAsync(new Noted("after"), Cancel);
        StoredCut cut;
        using (var reader = LogReader.Open(log)) cut = reader.ReadCut()!;
        var bytes = await File.ReadAllBytesAsync(log, Cancel);
        "wrong"u8.CopyTo(bytes.AsSpan(bytes.AsSpan().IndexOf((isInRecord ? cut.Record : cut.Snapshot).Span) + 10));
        await File.WriteAllBytesAsync(log, bytes, Cancel);
        await ExpectExportAsync(isInRecord ? "earlier updates may be missing" : "2 earlier updates are missing");
        Assert.Contains("log recover", (await Workplace.RunAsync("log", "verify", log)).Output, StringComparison.Ordinal);

        var recovered = await Workplace.RunAsync("log", "recover", log, "--json");
        Assert.Equal((ExitCode.Finding, true), (recovered.Code, recovered.Json.GetProperty("isCutLost").GetBoolean()));
        Assert.Equal(1, recovered.Json.GetProperty("feeds")[0].GetProperty("waiting").GetInt32());
        await ExpectExportAsync("2 earlier updates are missing");
        var verified = await Workplace.RunAsync("log", "verify", log);
        Assert.Equal(ExitCode.Finding, verified.Code);
        Assert.Contains("The log is incomplete.", verified.Output, StringComparison.Ordinal);

        async Task ExpectExportAsync(string note)
        {
            var exported = await Workplace.RunAsync("log", "export", log, "--contract", Workplace.Contract);
            Assert.Contains("after", Assert.Single(exported.Lines), StringComparison.Ordinal);
            Assert.Contains(note, exported.Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Signed_updates_after_a_lost_cut_reach_the_peer_that_gives_it_back()
    {
        var log = _place["log.db"];
        await (await CutAsync(isEncrypted: true)).DisposeAsync();
        await using var other = await SharedNotebookStore.OpenAsync(
            o => Log.Quick(o with { Genesis = Identities.Genesis }).UseEd25519(Identities.KeyOf(2)).UseRoomKey(Identities.RoomKey())
                .UseTransport(_ => _network.Connect()),
            Cancel);
        await using (await OpenAsync(isEncrypted: true, meets: true)) await Eventually.Holds(() => other.State.Text == "ab");
        await using (var offline = await OpenAsync(isEncrypted: true)) await offline.DispatchAsync(new Noted("c"), Cancel);
        using (var file = LogFile.Open(log, other.StoreId)) file.Execute("UPDATE cut SET checksum = 0 WHERE kind = 1");
        await Workplace.ErrorOfAsync(ExitCode.Finding, "log", "recover", log);

        await using (var healed = await OpenAsync(isEncrypted: true, meets: true))
            await Eventually.Holds(() => healed.State.Text == "abc" && other.State.Text == "abc");
        await Workplace.LinesOfAsync("log", "verify", log);
    }

    /// <summary>A peer stores earlier batches after later ones if its cut is replaced by one that covers less.</summary>
    [Theory]
    [InlineData(new[] { 2, 3, 0, 1 }, "abcdef", 0)]
    [InlineData(new[] { 2, 0, 1, 2, 3 }, "abcdef", 0)]
    [InlineData(new[] { 2, 3, 0 }, "abc", 2)]
    public async Task Batches_out_of_order_are_no_damage_in_a_cut_log(int[] order, string text, int waiting)
    {
        var log = _place["log.db"];
        await using (var closed = await CutAsync())
        {
            foreach (var letter in "cdef") await closed.DispatchAsync(new Noted($"{letter}"), Cancel);
        }

        File.Move(log, _place["ordered.db"]);
        using (var ordered = LogReader.Open(_place["ordered.db"]))
        {
            var batches = ordered.ReadBatches().ToList();
            await using var storage = new SqliteFeedStorage(log);
            await storage.OpenAsync(ordered.Store, Cancel);
            await storage.RecordAsync(ordered.Self, [], Cancel);
            await storage.WriteCutAsync(ordered.ReadCut()!, new Dictionary<Source, ulong>(), Cancel);
            await storage.AppendAsync([.. order.Select(index => batches[index])], Cancel);
        }

        var verified = await Workplace.RunAsync("log", "verify", log, "--json");
        Assert.Equal((ExitCode.Success, waiting), (verified.Code, verified.Json.GetProperty("feeds")[0].GetProperty("waiting").GetInt32()));
        Assert.Equal(order.Distinct().Count(), (await Workplace.LinesOfAsync("log", "export", log)).Length);
        await Workplace.LinesOfAsync("log", "recover", log);
        Assert.Equal(order.Distinct().Count(), (await Workplace.LinesOfAsync("log", "export", log)).Length);
        await using var recovered = await OpenAsync();
        Assert.Equal(text, recovered.State.Text);
    }

    private string[] Import(string[] target) =>
    [
        "log", "import", .. target, "--contract", Workplace.Contract,
        "--input", _place.Write("in.jsonl", """{"kind":"noted","action":{"Text":"imported"}}"""),
        "--key", _place.CopyOfRelease("author.key", $"{Guid.NewGuid()}.key"),
    ];

    [Fact]
    public async Task A_damaged_index_is_reported_and_a_recovery_rebuilds_it()
    {
        var log = _place["log.db"];
        await using (var closed = await CutAsync()) await closed.DispatchAsync(new Noted("after"), Cancel);

        // The third page is the index of the sources. Its last byte belongs to the only entry.
        var bytes = await File.ReadAllBytesAsync(log, Cancel);
        bytes[(3 * DamagedPages.PageSize) - 1] ^= 1;
        await File.WriteAllBytesAsync(log, bytes, Cancel);
        var verified = await Workplace.RunAsync("log", "verify", log);
        Assert.Equal(ExitCode.Finding, verified.Code);
        Assert.Contains("No update is lost.", verified.Output, StringComparison.Ordinal);
        Assert.Equal(bytes, await File.ReadAllBytesAsync(log, Cancel));

        await Workplace.RunAsync("log", "recover", log);
        Assert.Contains("The log is intact.", await Workplace.LinesOfAsync("log", "verify", log));
    }

    private async Task<SharedNotebookStore> CutAsync(bool isEncrypted = false, bool forgets = true)
    {
        var notebook = await OpenAsync(isEncrypted);
        await notebook.DispatchAsync(new Noted("a"), Cancel);
        await notebook.DispatchAsync(new Noted("b"), Cancel);
        var cut = new CutOptions { OlderThan = TimeSpan.Zero };
        await notebook.CutAsync(forgets ? cut with { Remember = TimeSpan.Zero } : cut, Cancel);
        return notebook;
    }

    private ValueTask<SharedNotebookStore> OpenAsync(bool isEncrypted = false, bool meets = false) => SharedNotebookStore.OpenAsync(
        o =>
        {
            o = Log.Quick(o with { Genesis = Identities.Genesis }).UseEd25519(Identities.KeyOf(1));
            o = (isEncrypted ? o.UseRoomKey(Identities.RoomKey()) : o).UseSqlite(_place["log.db"]);
            return meets ? o.UseTransport(_ => _network.Connect()) : o.UseTcp(_transport);
        },
        Cancel);
}
