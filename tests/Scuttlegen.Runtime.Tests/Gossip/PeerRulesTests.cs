using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>Peers say which build and which rules they run.</summary>
public sealed class PeerRulesTests
{
    private static readonly StoreOptions Old = new() { Build = new("board", "1.0") };
    private static readonly StoreOptions New = new() { Build = new("board", "2.0"), PeerName = "Ann" };

    [Fact]
    public void Another_build_with_the_same_rules_raises_no_event()
    {
        var lab = new Lab(1);
        var one = lab.Add(1, table: new LedgerTable { RulesHash = "a" }, options: Old);
        var two = lab.Add(2, table: new LedgerTable { RulesHash = "a" }, options: New);
        lab.Run(3);
        var seen = Assert.Single(Peers(one));
        Assert.Equal((two.Replica.Self, "Ann", New.Build, PeerRules.Equal), (seen.Source, seen.Name, seen.Build, seen.Rules));
        Assert.Equal(Old.Build, Assert.Single(Peers(two)).Build);
        Assert.Equal(0, one.Count<PeerRulesDiffer>() + two.Count<PeerRulesDiffer>());
    }

    [Fact]
    public void Peers_tell_who_keeps_the_history()
    {
        var lab = new Lab(4);
        var archive = lab.Add(1, options: new StoreOptions { KeepsHistory = true });
        var other = lab.Add(2);
        lab.Run(3);
        Assert.True(Assert.Single(Peers(other)).KeepsHistory);
        Assert.False(Assert.Single(Peers(archive)).KeepsHistory);
    }

    [Fact]
    public void Different_rules_are_reported_once_per_peer_and_build()
    {
        var lab = new Lab(2);
        var one = lab.Add(1, table: new LedgerTable { RulesHash = "a" }, options: Old);
        var disk = new Lab.Disk(Lab.SourceOf(2));
        var two = lab.Add(disk, table: new LedgerTable { RulesHash = "b" }, options: New);
        lab.Run(30);
        Assert.Equal(PeerRules.Different, Assert.Single(Peers(one)).Rules);
        Assert.Equal([new PeerRulesDiffer(two.Replica.Self, "Ann", New.Build)], one.Events.OfType<PeerRulesDiffer>());

        // It leaves, and comes back with the same build.
        two.Crash();
        lab.Run(30);
        Assert.Empty(Peers(one));
        two.Start();
        lab.Run(3);
        Assert.Equal(1, one.Count<PeerRulesDiffer>());

        // Then with another.
        two.Crash();
        lab.Add(disk, table: new LedgerTable { RulesHash = "b" }, options: New with { Build = new("board", "2.1") });
        lab.Run(3);
        Assert.Equal(["2.0", "2.1"], one.Events.OfType<PeerRulesDiffer>().Select(happened => happened.Build?.Version));
    }

    [Fact]
    public void The_rules_of_a_peer_that_does_not_tell_them_are_unknown()
    {
        var lab = new Lab(3);
        var one = lab.Add(1, table: new LedgerTable { RulesHash = "a" }, options: Old);
        var other = Lab.SourceOf(2);
        one.Replica.Receive(new HeartbeatMessage(0, default, null, "Bob", Session: 7).ToFrame(Lab.Store, other), TimeSpan.Zero);
        var seen = Assert.Single(Peers(one));
        Assert.Equal((PeerRules.Unknown, null), (seen.Rules, seen.Build));
        one.Turn();
        Assert.Equal(0, one.Count<PeerRulesDiffer>());
    }

    [Theory]
    [InlineData(null, null, null, false)]
    [InlineData(5UL, null, null, false)]
    [InlineData(null, "board", null, false)]
    [InlineData(5UL, "board", "2.0", false)]
    [InlineData(null, null, null, true)]
    [InlineData(5UL, "board", "2.0", true)]
    public void Heartbeats_carry_rules_build_and_archive(ulong? rules, string? name, string? version, bool keepsHistory)
    {
        var build = name is null ? null : new ApplicationBuild(name, version);
        var sent = new HeartbeatMessage(1, default, 2, "Ann", 3, 4, Rules: rules, Build: build, KeepsHistory: keepsHistory);
        var read = Read(sent);
        Assert.Equal((rules, build, keepsHistory), (read.Rules, read.Build, read.KeepsHistory));
        Assert.Equal((4UL, 0UL), (read.EvidenceHash, read.MissingKeysHash));
    }

    [Fact]
    public void The_longest_names_fit_and_longer_ones_are_refused()
    {
        var longest = new string('\u20ac', HeartbeatMessage.MaxNameLength);
        const ulong number = ulong.MaxValue;
        var key = new RoomKeyId(new byte[RoomKeyId.Size]);
        var build = new ApplicationBuild(longest, longest);
        var sent = new HeartbeatMessage(number, default, number, longest, number, number, new byte[1024], key, number, number, build);
        Assert.Equal(sent.Build, Read(sent).Build);
        var tooLong = Old with { Build = new("board", longest + "!") };
        Assert.Equal("Build.Version", Assert.Throws<ArgumentException>(tooLong.Validate).ParamName);
        Assert.Equal("Build.Name", Assert.Throws<ArgumentException>((Old with { Build = new("\ud800") }).Validate).ParamName);
    }

    private static List<PeerInfo> Peers(Lab.Peer peer) => [.. peer.Replica.Members.All.Select(peer.Replica.Describe)];

    private static HeartbeatMessage Read(HeartbeatMessage sent)
    {
        var reader = SentFrame.MessageOf(sent.ToFrame(Lab.Store, Lab.SourceOf(1)));
        var read = HeartbeatMessage.Read(ref reader);
        reader.EnsureEnd();
        return read;
    }
}
