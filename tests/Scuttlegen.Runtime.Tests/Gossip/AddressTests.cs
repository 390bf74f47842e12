using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>
/// A peer answers only askers that have shown that they read what is sent to their address. So nobody can direct its answers at somebody
/// else.
/// </summary>
public class AddressTests
{
    private static readonly Source Victim = Lab.SourceOf(9);

    private readonly Replica<Ledger> _replica = new(new LedgerTable(), Lab.Store, Lab.SourceOf(1), new StoreOptions(), new Random(1));

    private static TimeSpan Now => TimeSpan.FromSeconds(1);

    public AddressTests()
    {
        _replica.Tick(TimeSpan.Zero);
        for (var i = 0; i < 1000; i++) _replica.Dispatch(LedgerTable.AddedKind, new Added(i), 0);
        _replica.EndTurn(TimeSpan.Zero);
        _replica.StoreOutput();
        _replica.Output.Frames.Clear();
    }

    private static GreetingMessage Greeting(byte[] frame)
    {
        var reader = SentFrame.MessageOf(frame);
        return GreetingMessage.Read(ref reader);
    }

    public static TheoryData<string> Questions => ["pull", "pull with a guess", "probe", "greeting", "heartbeat", "forked batch"];

    private static byte[] Question(string question) => question switch
    {
        "pull" => new PullMessage(1, uint.MaxValue, null, null, []).ToFrame(Lab.Store, Victim),
        "pull with a guess" => new PullMessage(1, uint.MaxValue, null, null, []) { Token = 42 }.ToFrame(Lab.Store, Victim),
        "probe" => new ProbeMessage(Lab.SourceOf(1), 0, [new Boundary(1, 42)]).ToFrame(Lab.Store, Victim),
        "greeting" => new GreetingMessage(42, 42, Asks: true).ToFrame(Lab.Store, Victim),
        "heartbeat" => new HeartbeatMessage(42, default, null, null, 7).ToFrame(Lab.Store, Victim),
        _ => Author.Live(
            Victim, Lab.SourceOf(1), new Author(Lab.SourceOf(2)).Hashes[0], Author.Unsigned(new Author(Lab.SourceOf(1)).Next())),
    };

    /// <summary>An address that has shown no token gets only greetings, and no more bytes than were sent in its name.</summary>
    [Theory]
    [MemberData(nameof(Questions))]
    public void Frames_in_a_victims_name_cause_no_more_traffic_to_it_than_they_cost(string question)
    {
        var frame = Question(question);
        var (asked, sent) = (0, 0);
        for (var (i, now) = (0, Now); i < 20; i++, now += TimeSpan.FromSeconds(10))
        {
            _replica.Receive(frame, now);
            asked += frame.Length;
            _replica.Tick(now);
            _replica.Tick(now + TimeSpan.FromSeconds(1));
            _replica.EndTurn(now);
            var toVictim = _replica.Output.Frames.Where(item => item.Peer == Victim).Select(item => item.Frame).ToList();
            Assert.All(toVictim, answer => Assert.Equal(MessageType.Greeting, SentFrame.TypeOf(answer)));
            sent += toVictim.Sum(static answer => answer.Length);
            _replica.Output.Frames.Clear();
        }

        Assert.InRange(sent, 0, asked);
    }

    [Fact]
    public void A_peer_that_shows_its_token_is_answered_in_full()
    {
        _replica.Receive(Question("pull"), Now);
        var greeting = Greeting(Assert.Single(_replica.Output.Frames).Frame);
        _replica.Output.Frames.Clear();
        _replica.Receive((new PullMessage(1, uint.MaxValue, null, null, []) { Token = greeting.Token }).ToFrame(Lab.Store, Victim), Now);
        Assert.Equal(MessageType.Reply, SentFrame.TypeOf(Assert.Single(_replica.Output.Frames).Frame));
    }

    [Fact]
    public void A_token_of_another_address_or_session_is_not_accepted()
    {
        var other = new Replica<Ledger>(new LedgerTable(), Lab.Store, Lab.SourceOf(1), new StoreOptions(), new Random(2));
        foreach (var token in new[] { _replica.TokenFor(Lab.SourceOf(8)), other.TokenFor(Victim) })
        {
            _replica.Output.Frames.Clear();
            _replica.Receive((new PullMessage(1, uint.MaxValue, null, null, []) { Token = token }).ToFrame(Lab.Store, Victim), Now);
            Assert.Equal(MessageType.Greeting, SentFrame.TypeOf(Assert.Single(_replica.Output.Frames).Frame));
        }
    }

    [Fact]
    public void A_forged_greeting_does_not_replace_a_peers_token()
    {
        Acquaintance.Of(_replica, Victim);
        for (var token = 2UL; token < 10; token++)
            _replica.Receive(new GreetingMessage(token, 42, Asks: true).ToFrame(Lab.Store, Victim), Now);
        _replica.Output.Frames.Clear();
        _replica.Receive(new HeartbeatMessage(42, default, null, null).ToFrame(Lab.Store, Victim), Now);
        _replica.Tick(Now + TimeSpan.FromSeconds(1));
        var reader = SentFrame.MessageOf(
            _replica.Output.Frames.Select(static item => item.Frame).Single(static frame => SentFrame.TypeOf(frame) == MessageType.Pull));
        Assert.Equal(1UL, PullMessage.Read(ref reader).Token);
    }

    /// <summary>A restarted peer gives new tokens. The peers then greet each other once more, and need not wait for a timeout.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Peers_that_are_restarted_greet_anew(int seed)
    {
        var lab = new Lab(seed);
        var (a, b) = (lab.Add(1), lab.Add(2));
        for (var i = 0; i < 3; i++)
        {
            a.Write(i);
            b.Write(i);
            (i == 1 ? b : a).Crash();
            (i == 1 ? b : a).Start();
            lab.Run(1.2);
            lab.AssertAgree();
        }
    }

    /// <summary>
    /// A disk was copied, and both machines run: their tokens differ. A peer that talks with both still does so, and sends no more than
    /// usual.
    /// </summary>
    [Fact]
    public void Two_processes_at_one_address_do_not_cause_endless_greetings()
    {
        var lab = new Lab(7);
        var (a, x) = (lab.Add(1), lab.Add(2));
        x.Write(1);
        lab.Run(2);
        var clone = lab.Add(x.Disk.Copy());
        a.Write(2);
        var before = lab.FramesSent;
        lab.Run(3);
        Assert.InRange(lab.FramesSent - before, 1, 300);
        clone.Write(3);
        x.Write(4);
        lab.Run(20);
        lab.AssertAgree();
    }

    /// <summary>The clone's branch is longer, so its own pulls show no fork. The peer in the middle must ask it.</summary>
    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 1)]
    [InlineData(true, 2)]
    public void A_fork_between_clones_that_cannot_hear_each_other_is_found_within_a_few_heartbeats(bool compares, int clones)
    {
        for (var seed = 0; seed < 20; seed++)
        {
            var lab = new Lab(seed, isSigned: true) { ComparesAlways = compares };
            var (middle, original) = (lab.Add(1), lab.Add(2));
            original.Write(Enumerable.Repeat(1L, 40));
            var backup = original.Disk.Copy();
            original.Write(Enumerable.Repeat(2L, 40));
            lab.Run(1);
            Lab.Peer[] twins = [lab.Add(backup), original, .. Enumerable.Range(1, clones - 1).Select(_ => lab.Add(original.Disk.Copy()))];
            foreach (var twin in twins) Array.ForEach(twins, other => lab.Cut(twin, other));

            // The restart drops the frames that would announce the new batches.
            twins[0].Write(Enumerable.Repeat(3L, 50));
            twins[0].Start();
            lab.Run(3);
            Assert.True(middle.Count<FeedFrozen>() > 0, $"Seed {seed} has found no fork.");
        }
    }

    [Theory]
    [InlineData(new ulong[] { 1, 2 }, new ulong[] { 2 })]
    [InlineData(new ulong[] { 1, 2, 1 }, new ulong[] { 1, 2 })]
    [InlineData(new ulong[] { 9, 1, 2, 3, 1 }, new ulong[] { 1, 2, 3 })]
    [InlineData(new ulong[] { 1, 2, 1, 1, 1, 1, 1 }, new ulong[] { 1 })]
    public void All_running_processes_at_one_address_are_asked(ulong[] given, ulong[] shown)
    {
        var addresses = new Scuttlegen.Gossip.Addresses(new byte[32], capacity: 10, new Random(1));
        foreach (var token in given) addresses.Note(Victim, token);
        Assert.Equal(shown, Enumerable.Range(0, 100).Select(_ => addresses.TokenFrom(Victim)!.Value).Distinct().Order());
    }

    /// <summary>If invented addresses drive out a real one, that costs only another greeting.</summary>
    [Fact]
    public void The_number_of_remembered_addresses_is_bounded()
    {
        var addresses = new Scuttlegen.Gossip.Addresses(new byte[32], capacity: 10, new Random(1));
        for (var i = 0; i < 1000; i++) addresses.Note(Lab.SourceOf(1) with { Incarnation = (ulong)i }, 7);
        Assert.Equal(
            10, Enumerable.Range(0, 1000).Count(i => addresses.TokenFrom(Lab.SourceOf(1) with { Incarnation = (ulong)i }) is not null));
    }
}
