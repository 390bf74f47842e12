using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

public sealed class SlowLinkTests
{
    private const int Notes = 200, NoteBytes = 10_000, AllBytes = Notes * NoteBytes;

    [Theory]
    [InlineData(false, 400)]
    [InlineData(false, 120)]
    [InlineData(true, 400)]
    [InlineData(true, 120)]
    public void A_first_sync_keeps_a_slow_link_busy_and_sends_little_twice(bool isCut, int kilobitsPerSecond)
    {
        var lab = new Lab(seed: 1) { BytesPerSecond = kilobitsPerSecond * 1000 / 8 };
        var server = lab.Add(1, table: new LedgerTable { HashesStates = true });
        server.WriteAt(0, [.. Enumerable.Range(0, Notes).Select(static _ => new Noted(new string('x', NoteBytes)))]);
        server.Turn();
        if (isCut) Assert.NotNull(server.CutLog());
        var device = lab.Add(2, table: new LedgerTable { HashesStates = true });
        lab.Run(seconds: 1.2 * AllBytes / lab.BytesPerSecond.Value);
        Assert.Equal(server.Replica.Parts.Feeds.DigestHash, device.Replica.Parts.Feeds.DigestHash);
        Assert.InRange(lab.BytesSent, AllBytes, 1.15 * AllBytes);
    }

    [Theory]
    [InlineData(false, 450_000)]
    [InlineData(true, 450_000)]
    [InlineData(true, 200_000)]
    public void A_first_sync_over_a_link_that_keeps_breaking_needs_less_than_twice_the_bytes(bool isCut, int breaksAfter)
    {
        var lab = new Lab(seed: 1);
        var server = lab.Add(1, table: new LedgerTable { HashesStates = true });
        server.WriteAt(0, [.. Enumerable.Range(0, Notes).Select(static _ => new Noted(new string('x', NoteBytes)))]);
        server.Turn();
        if (isCut) Assert.NotNull(server.CutLog());
        var device = lab.Add(2, table: new LedgerTable { HashesStates = true });
        var carried = 0;
        lab.Loses = frame =>
        {
            var left = breaksAfter - (carried % breaksAfter);
            carried += Math.Min(frame.Length, left);
            return frame.Length > left;
        };

        lab.Run(seconds: 120);

        Assert.Equal(server.Replica.Parts.Feeds.DigestHash, device.Replica.Parts.Feeds.DigestHash);
        Assert.InRange(carried, AllBytes, 2 * AllBytes);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lost_answer_after_a_slow_one_is_soon_asked_for_again(bool isCut)
    {
        var lab = new Lab(seed: 1);
        var server = lab.Add(1, table: new LedgerTable { HashesStates = true });
        server.WriteAt(0, [.. Enumerable.Range(0, 20).Select(static _ => new Noted(new string('x', NoteBytes)))]);
        server.Turn();
        if (isCut) Assert.NotNull(server.CutLog());
        var device = lab.Add(2, table: new LedgerTable { HashesStates = true });

        // The first answer takes so long that the device would wait half a minute for the second one, which is lost.
        var answers = 0;
        lab.Loses = frame =>
        {
            if (SentFrame.TypeOf(frame) != (isCut ? MessageType.Chunks : MessageType.Reply) || frame.Length < NoteBytes) return false;
            if (++answers > 1) return answers == 2;
            lab.Skip(TimeSpan.FromSeconds(10));
            server.Replica.Parts.Gossip.SendHeartbeatNow();
            foreach (var (_, heartbeat) in server.Turn()) device.Replica.Receive(heartbeat, lab.Now);
            return false;
        };
        lab.Run(seconds: 10 + 4);
        Assert.True(answers > 2);
        Assert.Equal(server.Replica.Parts.Feeds.DigestHash, device.Replica.Parts.Feeds.DigestHash);
    }
}
