using System.Security.Cryptography;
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
}
