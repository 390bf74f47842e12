using System.Security.Cryptography;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Scuttlegen.Encryption;

namespace Scuttlegen.Rooms.Tests.Consumers;

/// <summary>What an effect dispatches counts once. The effect handles <see cref="Dropped"/>, and answers with findings.</summary>
public sealed class AnswerTests : HostWithClock
{
    private static RoomKey Key => RoomKey.Import(SHA256.HashData("key"u8));

    [Theory]
    [InlineData("a", "a", "a")]
    [InlineData("d", "p", "dp")]
    [InlineData("aa", "aaa", "aaa")]
    [InlineData("ab", "bca", "abc")]
    public async Task A_retry_dispatches_only_what_is_new(string first, string second, string expected)
    {
        var calls = 0;
        await DeployAsync(rooms => rooms.OnConfirmed<Dropped>("answer", async dropped =>
        {
            // The handler does not even wait for its dispatches.
            foreach (var letter in ++calls == 1 ? first : second) _ = dropped.DispatchAsync(new Found($"{letter}"));
            if (calls == 1) await Task.FromException(new IOException());
        }));
        await AcceptAsync(new Dropped(""));
        await WhenStuckAsync();
        await Host.RetryAsync(Room, Soon);
        await AssertFoundAsync(expected);

        // Another action has another key.
        await AcceptAsync(new Dropped(""));
        await AssertFoundAsync(expected + second);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_log_remembers_an_answer_through_a_restart(bool isEncrypted)
    {
        if (isEncrypted) Company.ConfigureRooms = static options => options.UseRoomKey(Key);
        await DeployAsync(rooms => Answer(rooms, new Found("a"), fails: true));
        await AcceptAsync(new Dropped(""));
        var call = await WhenStuckAsync();
        await DeployAsync(rooms => Answer(rooms, new Found("a"), fails: false));
        await AssertFoundAsync("a");

        // The extension 6 with 32 bytes, as docs/protocol/rooms.md describes it.
        await Company.StopAsync();
        byte[] tag = [6, 0x58, 32, .. Convert.FromHexString(call.Key!), .. SHA256.HashData([.. "found"u8, 0, 0x81, 0x61, .. "a"u8])[..16]];
        var log = await File.ReadAllBytesAsync(Company.PathOf(Room), Soon);
        Assert.Equal(!isEncrypted, log.AsSpan().IndexOf(isEncrypted ? tag.AsSpan(^16) : tag) >= 0);
    }

    [Fact]
    public async Task A_rejected_answer_is_dispatched_again()
    {
        await DeployAsync(rooms => Answer(rooms, new Numbered("late", 7), fails: false));
        await AcceptAsync(new Dropped(""));
        await WhenStuckAsync();
        await AcceptAsync(new Found("late"));
        await Host.RetryAsync(Room, Soon);
        await WhenDoneAsync();
        Assert.Equal(7, Assert.Single((await Host.ReadAsync(Room, Soon)).Findings).Report);
    }

    [Fact]
    public async Task The_longest_action_fits_with_its_tag()
    {
        Company.ConfigureRooms = static options => options.UseRoomKey(Key);
        var text = new string('a', Wire.WireLimits.MaxPayloadBytes - 4);
        await DeployAsync(rooms => Answer(rooms, new Found(text), fails: false));
        await AcceptAsync(new Dropped(""));
        await AssertFoundAsync(text);
    }

    // Each word is one attempt: see Script.
    [Theory]
    [InlineData("cr c", "cr", true)]
    [InlineData("cr cs", "crs", true)]
    [InlineData("cr rc", "cr", true)]
    [InlineData("c rc", "cr", true)]
    [InlineData("cr c -", "cr", true)]
    [InlineData("cr cs s", "crs", true)]
    [InlineData("ncr nc", "ncr", true)]
    [InlineData("c+r c+r", "crc", true)]
    [InlineData("cr r=c", "cr", true)]
    [InlineData("cr cr", "cr", false)]
    [InlineData("cr c cr", "cr", false)]
    [InlineData("cr cr -", "cr", false)]
    [InlineData("cr crc", "crc", false)]
    [InlineData("cr r", "cr", false)]
    [InlineData("cr s", "crs", false)]
    [InlineData("c cs", "cs", false)]
    [InlineData("cr c+", "crc", false)]
    [InlineData("c+r+ c+r+ c+", "crcrc", false)]
    [InlineData("cr c=s", "crs", false)]
    public async Task An_answer_that_is_left_out_is_reported_if_a_later_one_may_have_undone_it(string attempts, string found, bool isListed)
    {
        var script = new Script(attempts);
        await DeployAsync(script.AddTo);
        await AcceptAsync(new Dropped(""));
        for (var attempt = 1; attempt < script.Count; attempt++)
        {
            await WhenStuckAsync(cause: $"{attempt}");
            await Host.RetryAsync(Room, Soon);
        }

        await AssertFoundAsync(found);
        Assert.Equal(isListed ? 1 : 0, (await Host.ListStuckAsync(Soon)).Length);
        Assert.Equal(isListed ? 1 : 0, Company.Log.Count(LogLevel.Error, "has left out the answer 'found'"));
        await AssertHealthAsync(isListed ? "Degraded" : "Healthy");
    }

    [Theory]
    [InlineData("cr c")]
    [InlineData("cr c -")]
    public async Task The_report_lasts_through_restarts_until_an_operator_ends_it(string attempts)
    {
        var script = new Script(attempts);
        await DeployAsync(script.AddTo);
        await AcceptAsync(new Dropped(""));
        string? key = null;
        for (var attempt = 1; attempt < script.Count; attempt++)
        {
            key = (await WhenStuckAsync(cause: $"{attempt}")).Key;
            await DeployAsync(script.AddTo);
            await OpenStoreAsync();
        }

        await WhenDoneAsync();
        await DeployAsync(script.AddTo);
        await AssertHealthAsync("Degraded");

        // The effect goes on.
        await AcceptAsync(new Dropped(""));
        await AssertFoundAsync("cr" + Script.Afterwards);
        var report = Assert.Single(await Host.ListStuckAsync(Soon));
        Assert.Equal(("answer", key), (report.Effect, report.Key));
        Assert.Contains("has left out the answer 'found'", report.Problem, StringComparison.Ordinal);

        Assert.True(await Host.SkipAsync(Room, key!, Soon));
        await DeployAsync(script.AddTo);
        await OpenStoreAsync();
        await AssertHealthAsync("Healthy");
    }

    [Fact]
    public async Task A_report_that_the_stored_list_lacks_is_listed_at_the_start()
    {
        var script = new Script("cr c");
        await DeployAsync(script.AddTo);
        await AcceptAsync(new Dropped(""));
        await WhenStuckAsync(cause: "1");
        await Host.RetryAsync(Room, Soon);
        await WhenDoneAsync();
        await Company.StopAsync();

        // The database as 0.4.0 leaves it.
        await using (var connection = new SqliteConnection($"Data Source={Company.Folder}/sites/rooms.db;Pooling=False"))
        {
            await connection.OpenAsync(Soon);
            await connection.ExecuteAsync("DELETE FROM backlog; UPDATE room SET due = 0; UPDATE host SET build = 'answer'");
        }

        await DeployAsync(script.AddTo);
        Assert.Contains("has left out the answer 'found'", (await WhenStuckAsync()).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guard_keeps_a_retry_from_repeating_an_answer_that_counts_again()
    {
        var calls = 0;
        await DeployAsync(rooms => rooms.OnConfirmed<Dropped>("answer", async dropped =>
        {
            await dropped.DispatchAsync(new Found("a"));
            var refusal = await dropped.DispatchAsync(new Numbered("a", 7), again: true);
            if (++calls == 1 || refusal is null) throw new IOException();
        }));
        await AcceptAsync(new Dropped(""));
        await WhenStuckAsync();
        await Host.RetryAsync(Room, Soon);
        await AssertFoundAsync("a");
        await AssertHealthAsync("Healthy");
    }

    private static void Answer(RoomsBuilder<Site> rooms, IGossipAction answer, bool fails) =>
        rooms.OnConfirmed<Dropped>("answer", async dropped =>
        {
            if (await dropped.DispatchAsync(answer) is not null || fails) throw new IOException();
        });

    private async Task AssertFoundAsync(string texts)
    {
        await WhenDoneAsync();
        Assert.Equal(texts, string.Concat((await Host.ReadAsync(Room, Soon)).Findings.Select(static finding => finding.Text)));
    }

    /// <summary>
    /// An effect with one word for each attempt. All but the last throw their number. A letter dispatches a finding. A plus after it says
    /// that it counts again, and an equals sign that it does not.
    /// </summary>
    private sealed class Script(string attempts)
    {
        public const string Afterwards = "z";

        private readonly string[] _words = attempts.Split(' ');
        private int _calls;

        public int Count => _words.Length;

        public void AddTo(RoomsBuilder<Site> rooms) => rooms.OnConfirmed<Dropped>("answer", async dropped =>
        {
            var word = _words.ElementAtOrDefault(_calls++) ?? Afterwards;
            foreach (var (index, letter) in word.Index().Where(static each => char.IsLetter(each.Item)))
            {
                var (found, sign) = (new Found($"{letter}"), word.ElementAtOrDefault(index + 1));
                await (sign is '+' or '=' ? dropped.DispatchAsync(found, again: sign == '+') : dropped.DispatchAsync(found));
            }

            if (_calls < Count) throw new IOException($"{_calls}");
        });
    }
}
