using Microsoft.Extensions.Logging;

namespace Scuttlegen.Tests.Gossip;

public sealed class ForkLogTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_fork_that_repairs_itself_is_a_warning_and_a_new_peer_logs_no_removal(bool isSigned)
    {
        var lab = new Lab(seed: 1, isSigned);
        var (author, witness) = (lab.Add(1), lab.Add(2));
        author.Write(1);
        var backup = author.Disk.Copy();
        author.Write(2);
        lab.Run(seconds: 3);
        author.Start(backup);
        author.Write(3);
        lab.Run(seconds: 10);
        var newcomer = lab.Add(3);
        lab.Run(seconds: 10);

        lab.AssertAgree();
        Assert.Equal([1, 2, 3], Lab.Amounts(newcomer.Replica).Order());
        Assert.All([author, witness, newcomer], static peer => Assert.Equal(0, LogOf(peer.Events).Count(LogLevel.Error, "")));
        Assert.Equal(1, LogOf(witness.Events).Count(LogLevel.Warning, "wrote two branches"));
        Assert.Equal(1, LogOf(witness.Events).Count(LogLevel.Warning, "1 later updates were removed"));
        Assert.Equal(1, LogOf(newcomer.Events).Count(LogLevel.Information, "forked and ends at sequence 1."));
    }

    [Fact]
    public void A_block_that_removes_nothing_logs_no_removal() =>
        Assert.EndsWith("is blocked: spam.", new PeerBlocked(Lab.SourceOf(1).Peer, "spam", 0).Message, StringComparison.Ordinal);

    private static LogRecorder LogOf(List<StoreEvent> events)
    {
        var log = new LogRecorder();
        events.ForEach(happened => EventLog.Write(log.CreateLogger("Store"), happened));
        return log;
    }
}
