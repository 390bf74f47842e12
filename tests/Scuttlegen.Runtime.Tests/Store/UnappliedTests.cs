using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests;

/// <summary>A history lists the updates that change nothing, with the causes.</summary>
public sealed class UnappliedTests
{
    [Fact]
    public void Updates_whose_reducer_throws_are_listed_with_the_exception()
    {
        var lab = new Lab(1);
        var (peer, reader) = (lab.Add(1, table: new LedgerTable { IgnoresFailed = true }), lab.Add(2));
        peer.Write(1);
        var failed = peer.Replica.Dispatch(LedgerTable.FailedKind, new Failed(), 0);
        peer.Write(2);
        var last = peer.Replica.Dispatch(LedgerTable.FailedKind, new Failed(), 0);
        lab.Run(5);
        var history = reader.Replica.GetHistory();
        Assert.Equal([failed, last], history.Unapplied().Select(item => item.Update.Stamp));
        var group = Assert.Single(history.SummarizeUnapplied());
        Assert.Equal((2L, failed, last), (group.Count, group.First, group.Last));
        Assert.Equal(new UnappliedCause(UnappliedReason.Exception, "Failed", Detail: "InvalidOperationException: as asked"), group.Cause);
    }

    [Fact]
    public void Refused_updates_keep_their_cause_after_a_rewind_and_have_no_action()
    {
        var lab = new Lab(2);
        var author = lab.Add(1);
        var reader = lab.Add(2, table: new LedgerTable { Verifying = static (update, _) => ((Added)update.Action!).Amount != 13 });
        lab.Cut(author, reader);
        author.Write(13, 1, 13);
        for (var i = 0; i < 5; i++) reader.Write(2);
        lab.Heal();
        lab.Run(5);
        var unapplied = reader.Replica.GetHistory().Unapplied().ToList();
        Assert.Equal([1UL, 3UL], unapplied.Select(item => item.Update.Sequence));
        Assert.All(unapplied, static item => Assert.Equal((UnappliedReason.Verifier, "Added"), (item.Cause.Reason, item.Cause.Kind)));
        Assert.All(unapplied, static item => Assert.Equal((null, null), (item.Update.Kind, item.Update.Action)));

        // All updates of one cause share its description.
        Assert.Same(unapplied[0].Cause, unapplied[1].Cause);
        Assert.Empty(author.Replica.GetHistory().Unapplied());
    }

    [Fact]
    public void A_missing_room_key_is_listed_until_it_is_added()
    {
        var lab = new Lab(3);
        var author = lab.Add(1, new TestCipher(1, 7));
        var reader = lab.Add(2);
        author.Write(1, 2);
        lab.Run(5);
        var group = Assert.Single(reader.Replica.GetHistory().SummarizeUnapplied());
        Assert.Equal((2L, UnappliedReason.MissingRoomKey), (group.Count, group.Cause.Reason));
        Assert.Contains(group.Cause.DecidedBy!, group.ToString(), StringComparison.Ordinal);
        reader.Cipher = new TestCipher(1, 7);
        reader.Start();
        Assert.Empty(reader.Replica.GetHistory().Unapplied());
    }

    [Fact]
    public void A_halted_history_is_not_folded()
    {
        var folded = 0;
        var peer = new Lab(4).Add(1, table: new LedgerTable { Folding = _ => folded++ });
        peer.Write(1);
        peer.Replica.HaltBecause(new InsufficientExecutionStackException());
        folded = 0;
        Assert.Empty(peer.Replica.GetHistory().Unapplied());
        Assert.Equal(0, folded);
        Assert.Equal(UnappliedReason.Halted, peer.Replica.FindObstacle(LedgerTable.AddedKind, new Added(1), 0)?.Reason);
    }

    [Fact]
    public void The_number_of_causes_is_limited()
    {
        var causes = new UnappliedCauses();
        for (var i = 0; i < 3 * UnappliedCauses.Capacity; i++) causes.Of(UnappliedReason.UnknownKind, $"kind {i}");
        Assert.Same(causes.Of(UnappliedReason.UnknownKind, "one more"), causes.Of(UnappliedReason.UnknownKind, "another"));
        Assert.Equal("kind 3", causes.Of(UnappliedReason.UnknownKind, "kind 3").Kind);
    }
}
