using System.Globalization;
using System.Text.Json;
using ReleaseProgram;

namespace Scuttlegen.Tool.Tests;

/// <summary>The commands that read closed logs. The logs, and what they hold, were written by a release.</summary>
public sealed class LogTests : IDisposable
{
    private readonly Workplace _place = new();

    public static TheoryData<string> Logs => ["plain", "signed", "encrypted", "forked", "roles", "witness"];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData("plain")]
    [InlineData("signed")]
    [InlineData("roles")]
    public async Task All_updates_are_shown_in_their_order(string name)
    {
        var shown = await Workplace.LinesOfAsync(
            "log", "show", _place.CopyOfRelease($"{name}.sqlite"), "--json", "--contract", Workplace.Contract);
        var expected = File.ReadLines(Workplace.PathOfRelease($"{name}.log.txt"))
            .Where(static line => line.StartsWith("update ", StringComparison.Ordinal))
            .Select(static line => line.Split(' ', 6))
            .ToList();
        Assert.Equal(expected.Select(static update => $"{update[1]} {update[2]} {update[3]}"), shown.Select(static line =>
        {
            var json = JsonSerializer.Deserialize<JsonElement>(line);
            var time = json.GetProperty("time").GetDateTimeOffset().ToUnixTimeMilliseconds();
            return string.Create(
                CultureInfo.InvariantCulture, $"{json.GetProperty("stamp").GetString()} {json.GetProperty("sequence")} {time}");
        }));

        // CRDTs have a JSON of their own, which only their code can write.
        var readable = expected.Zip(shown).Where(static pair => pair.First[4] is "card.added" or "seat.taken" or "noted").ToList();
        Assert.NotEmpty(readable);
        Assert.All(readable, static pair => Assert.Contains(
            $"\"kind\":\"{pair.First[4]}\",\"action\":{pair.First[5]}", pair.Second, StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Logs))]
    public async Task Reading_changes_no_file(string name)
    {
        var log = _place.CopyOfRelease($"{name}.sqlite");
        var before = await File.ReadAllBytesAsync(log, Cancel);
        foreach (var command in (string[])["show", "tail", "export", "stats", "verify"]) await Workplace.LinesOfAsync("log", command, log);
        Assert.Equal(before, await File.ReadAllBytesAsync(log, Cancel));
        Assert.Empty(Directory.GetFiles(_place[""], "*-wal"));
    }

    [Fact]
    public async Task Tail_shows_the_last_updates_and_filters_select()
    {
        var log = _place.CopyOfRelease("plain.sqlite");
        var all = await Workplace.LinesOfAsync("log", "show", log);
        for (var count = 0; count <= all.Length + 1; count++)
            Assert.Equal(all.TakeLast(count), await Workplace.LinesOfAsync("log", "tail", log, "-n", $"{count}"));
        foreach (var kind in (string[])["card.added", "seat.taken", "board.sketched"])
        {
            var selected = await Workplace.LinesOfAsync("log", "show", log, "--kind", kind);
            for (var count = 0; count <= selected.Length + 1; count++)
                Assert.Equal(selected.TakeLast(count), await Workplace.LinesOfAsync("log", "tail", log, "-n", $"{count}", "--kind", kind));
        }

        Assert.Equal(ExitCode.Usage, (await Workplace.RunAsync("log", "tail", log, "-n", "-1")).Code);
        Assert.Equal(all.Take(3), await Workplace.LinesOfAsync("log", "show", log, "-n", "3"));
        Assert.Equal(2, (await Workplace.LinesOfAsync("log", "show", log, "--kind", "card.added")).Length);
        Assert.Equal(7, (await Workplace.LinesOfAsync("log", "show", log, "--author", "e9981892")).Length);
    }

    [Fact]
    public async Task Stats_count_kinds_and_authors()
    {
        var log = _place.CopyOfRelease("plain.sqlite");
        var stats = (await Workplace.RunAsync("log", "stats", log, "--json")).Json;
        Assert.Equal(16, stats.GetProperty("updates").GetInt32());
        Assert.Equal(16, stats.GetProperty("kinds").EnumerateArray().Sum(static kind => kind.GetProperty("updates").GetInt32()));
        Assert.Equal(
            [8, 7, 1], stats.GetProperty("authors").EnumerateArray().Select(static author => author.GetProperty("updates").GetInt32()));
        Assert.Contains(
            await Workplace.LinesOfAsync("log", "stats", log), static line => line.StartsWith("card.added", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Exported_actions_can_be_imported_into_another_log()
    {
        var (contract, lines, key) = (Workplace.Contract, _place["log.jsonl"], _place.CopyOfRelease("author.key"));
        await Workplace.LinesOfAsync("log", "export", _place.CopyOfRelease("plain.sqlite"), "--contract", contract, "--output", lines);
        string[] import = ["log", "import", _place["new.db"], "--input", lines, "--store", "board", "--key", key];
        Assert.Contains("--contract", (await Workplace.RunAsync(import)).Error, StringComparison.Ordinal);
        Assert.Equal(["Imported 16 actions."], await Workplace.LinesOfAsync([.. import, "--contract", contract]));
        Assert.Equal(await ActionsInAsync("plain.sqlite"), await ActionsInAsync("new.db"));
        await Workplace.LinesOfAsync("log", "verify", _place["new.db"]);

        // The application reads them like its own.
        await using var board = await BoardStore.OpenAsync(o => o.UseEd25519(key).WithoutOwner().UseSqlite(_place["new.db"]), Cancel);
        Assert.Equal(["Paint the fence", "Last card"], board.State.Cards.Select(static card => card.Title));

        async Task<IEnumerable<string>> ActionsInAsync(string log) =>
            (await Workplace.LinesOfAsync("log", "export", _place[log])).Select(static line => line.Split("\"kind\"")[1]);
    }

    [Fact]
    public async Task A_wrong_line_is_named_and_nothing_is_imported()
    {
        await File.WriteAllTextAsync(
            _place["log.jsonl"],
            """
            {"kind":"card.added","action":{"Title":"one"}}
            {"kind":"card.added","action":{"Name":"two"}}
            """,
            Cancel);
        var result = await Workplace.RunAsync(
            "log", "import", _place["new.db"], "--input", _place["log.jsonl"], "--store", "board",
            "--unsigned", "--contract", Workplace.Contract);
        Assert.Equal(ExitCode.Usage, result.Code);
        Assert.Contains("line 1", result.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(_place["new.db"]));
    }

    [Fact]
    public async Task Damage_is_found_and_recovered()
    {
        var log = _place.CopyOfRelease("signed.sqlite");
        var bytes = await File.ReadAllBytesAsync(log, Cancel);
        var text = bytes.AsSpan().LastIndexOf("Ann's card"u8);
        Assert.True(text > 0);
        bytes[text] ^= 1;
        await File.WriteAllBytesAsync(log, bytes, Cancel);

        var found = await Workplace.RunAsync("log", "verify", log);
        Assert.Equal(ExitCode.Finding, found.Code);
        Assert.Contains("checksum", found.Output, StringComparison.Ordinal);
        var recovered = await Workplace.RunAsync("log", "recover", log, "--json");
        Assert.Equal(ExitCode.Finding, recovered.Code);
        Assert.True(File.Exists(recovered.Json.GetProperty("backup").GetString()));
        await Workplace.LinesOfAsync("log", "verify", log);
    }

    [Fact]
    public async Task An_incomplete_copy_is_reported_as_damage()
    {
        var log = _place.CopyOfRelease("signed.sqlite");
        await using (var file = new FileStream(log, FileMode.Open)) file.SetLength(file.Length / 2);
        var found = await Workplace.RunAsync("log", "verify", log, "--json");
        Assert.Equal(ExitCode.Finding, found.Code);
        Assert.False(found.Json.GetProperty("isIntact").GetBoolean());
        Assert.Contains("is damaged", found.Json.GetProperty("problems")[0].GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_recovery_tells_that_the_end_of_an_incomplete_copy_is_lost()
    {
        var log = _place.CopyOfRelease("signed.sqlite");
        await using (var file = new FileStream(log, FileMode.Open)) file.SetLength(file.Length / 2);
        var recovered = await Workplace.RunAsync("log", "recover", log, "--store", "board");
        Assert.Equal(ExitCode.Finding, recovered.Code);
        Assert.Contains("of its pages were missing", recovered.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Nothing is known to be lost", recovered.Output, StringComparison.Ordinal);
    }

    /// <summary>The checksum fits, and the chain too, so that only the signature tells.</summary>
    [Fact]
    public async Task A_forged_signature_is_found()
    {
        // Both have the store's id, but not the same key.
        var log = _place["log.db"];
        await using (var board = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseSqlite(log), Cancel))
            await board.DispatchAsync(new CardAdded("unsigned"), Cancel);
        await Workplace.LinesOfAsync("log", "verify", log);
        await using (var database = new Microsoft.Data.Sqlite.SqliteConnection($"Data Source={log};Pooling=False"))
        {
            await database.OpenAsync(Cancel);
            await using var read = database.CreateCommand();
            read.CommandText =
                "SELECT source.source, chain_before, header, body, first_sequence FROM batch JOIN source ON source.id = batch.source";
            await using var row = await read.ExecuteReaderAsync(Cancel);
            Assert.True(await row.ReadAsync(Cancel));
            var forged = new StoredBatch(
                new Source((byte[])row[0]), unchecked((ulong)row.GetInt64(1)), (byte[])row[2], (byte[])row[3], new byte[64]);
            var checksum = Sqlite.BatchChecksum.Of(forged, unchecked((ulong)row.GetInt64(4)));
            await row.CloseAsync();
            await using var write = database.CreateCommand();
            write.CommandText = "UPDATE batch SET signature = zeroblob(64), checksum = $checksum";
            write.Parameters.AddWithValue("$checksum", checksum);
            Assert.Equal(1, await write.ExecuteNonQueryAsync(Cancel));
        }

        var found = await Workplace.RunAsync("log", "verify", log);
        Assert.Equal(ExitCode.Finding, found.Code);
        Assert.Contains("not that of its author", found.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Logs_are_compared()
    {
        var (one, other) = (_place.CopyOfRelease("signed.sqlite", "one.db"), _place.CopyOfRelease("signed.sqlite", "other.db"));
        Assert.Equal(["Both logs have the same updates."], await Workplace.LinesOfAsync("log", "diff", one, other));
        await using (var ann = await BoardStore.OpenAsync(o => Log.Signed(o).UseSqlite(other), Cancel))
            await ann.DispatchAsync(new CardAdded("new"), Cancel);
        var result = await Workplace.RunAsync("log", "diff", one, other, "--json");
        Assert.Equal(ExitCode.Finding, result.Code);
        var feed = Assert.Single(result.Json.GetProperty("feeds").EnumerateArray());
        Assert.Equal((0, 1), (feed.GetProperty("onlyFirst").GetInt32(), feed.GetProperty("onlySecond").GetInt32()));
        var line = Assert.Single((await Workplace.RunAsync("log", "diff", one, other, "--updates")).Lines);
        Assert.Matches("^> .*card.added.*new", line);
        var json = (await Workplace.RunAsync("log", "diff", one, other, "--updates", "--json")).Json;
        Assert.Equal(("second", "card.added"), (json.GetProperty("only").GetString(), json.GetProperty("kind").GetString()));
        var strange = await Workplace.RunAsync("log", "diff", one, _place.CopyOfRelease("roles.sqlite"));
        Assert.Contains("different stores", strange.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Texts_of_users_are_neither_markup_nor_commands_for_the_terminal()
    {
        await using (var board = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseSqlite(_place["log.db"]), Cancel))
            await board.DispatchAsync(new CardAdded("[red]x[/] \e[31m \u202e \n next"), Cancel);
        foreach (var options in (string[][])[[], ["--contract", Workplace.Contract], ["--json", "--contract", Workplace.Contract]])
        {
            var result = await Workplace.RunAsync(["log", "show", _place["log.db"], .. options]);
            Assert.Equal(ExitCode.Success, result.Code);
            Assert.DoesNotContain('\e', result.Output);
            Assert.DoesNotContain('\u202e', result.Output);
            Assert.Contains("[red]x[/]", Assert.Single(result.Lines), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task What_is_no_closed_log_is_refused()
    {
        await File.WriteAllTextAsync(_place["text.db"], "no log", Cancel);
        await using var board = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseSqlite(_place["open.db"]), Cancel);
        Assert.Contains("There is no log", await ErrorOfAsync(_place["missing.db"]), StringComparison.Ordinal);
        Assert.Contains("no Scuttlegen log", await ErrorOfAsync(_place["text.db"]), StringComparison.Ordinal);
        Assert.Contains("--peer", await ErrorOfAsync(_place["open.db"]), StringComparison.Ordinal);
        Assert.False(File.Exists(_place["missing.db"]));

        static async Task<string> ErrorOfAsync(string log)
        {
            var result = await Workplace.RunAsync("log", "show", log);
            Assert.Equal(ExitCode.Failure, result.Code);
            return result.Error;
        }
    }
}
