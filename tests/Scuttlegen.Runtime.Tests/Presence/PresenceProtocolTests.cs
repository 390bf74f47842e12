using Scuttlegen.Sync;
using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests.Presence;

public sealed class PresenceProtocolTests
{
    [Theory]
    [InlineData("broker")]
    [InlineData("star")]
    [InlineData("ring")]
    [InlineData("mesh")]
    public void All_settle_on_the_last_values_despite_loss(string shape)
    {
        for (var seed = 0; seed < 4; seed++)
        {
            var (network, random) = (new PresenceNetwork(seed, Shape(shape)) { Loss = 0.3 }, new Random(seed));
            int[] users = [2, 3, 5, 6];
            for (var number = 1; number <= 6; number++) network.Start(number);
            foreach (var user in users) network[user].Join("start");
            for (var move = 0; move < 100; move++)
            {
                network[users[random.Next(users.Length)]].Set($"move{move}");
                network.Run(random.Next(30));
            }

            foreach (var user in users) network[user].Set($"last{user}");
            network.Run(100);
            network.Loss = 0;
            network.Run(5200);
            foreach (var user in users)
                Assert.Equal(string.Join(' ', users.Except([user]).Select(static other => $"last{other}")), network[user].Sees);

            // No peer has sent any record twice, so none has circled.
            Assert.Distinct(network.Sent.Select(static sent => (sent.From, sent.Record.Source, sent.Record.Counter)));
        }
    }

    [Fact]
    public void Each_move_passes_a_relay_within_75_ms_and_the_ends_send_nothing_back()
    {
        var network = Star(users: 3);
        var random = new Random(1);
        for (var move = 0; move < 100; move++)
        {
            network[4].Set($"{move}");
            network.Run(random.Next(40));
            network[2].Set($"to{move}");
            var began = network.Now;
            while (!network[3].Sees.StartsWith($"to{move} ", StringComparison.Ordinal) && network.Now - began < TimeSpan.FromSeconds(1))
                network.Run(1);

            // Two frames, and the steps in which they are sent.
            Assert.InRange((network.Now - began).TotalMilliseconds, 2, 75 + 3);
        }

        Assert.All(network.Sent.Where(static sent => sent.From != 1), sent => Assert.Equal(network[sent.From].Source, sent.Record.Source));
    }

    [Theory]
    [InlineData(1, 20)]
    [InlineData(40, 200)]
    public void Moving_slots_share_the_budget(int users, int recordsPerSecond)
    {
        var network = new PresenceNetwork();
        for (var number = 1; number <= 4; number++) network.Start(number);
        var slots = Enumerable.Range(0, users).Select(user => network[1 + (user % 4)]).Select(peer => (peer, peer.Join(""))).ToList();
        for (var move = 0; move < 500; move++)
        {
            if (move == 100) network.Sent.Clear();
            foreach (var (peer, slot) in slots) peer.Set($"{move}", slot);
            network.Run(10);
        }

        Assert.InRange(network.Sent.Count / 4.0, recordsPerSecond * 0.95, recordsPerSecond * 1.05);
        network.Run(210);
        Assert.Equal(["499"], network[2].Sees.Split(' ').Distinct());
    }

    [Fact]
    public void A_newcomer_sees_all_at_once_and_a_silent_peer_is_dropped_after_15_seconds()
    {
        var network = Star(users: 2);
        network.Run(1000);
        network.Start(4).Join("user4");
        network.Run(100);
        Assert.Equal("user2 user3", network[4].Sees);

        network.Crash(2);
        network.Run(14_800);
        Assert.Equal("user2 user3", network[4].Sees);
        network.Run(300);
        Assert.Equal("user3", network[4].Sees);

        network[3].Presence.Set(0, null);
        network.Run(80);
        Assert.Equal("", network[4].Sees);
    }

    [Theory]
    [InlineData(200UL)]
    [InlineData(50UL)]
    public void After_a_reload_a_user_appears_once_even_if_the_clock_went_back(ulong epoch)
    {
        var network = Star(users: 1);
        network.Start(3, epoch: 100).Join("first");
        network[3].Join("second");
        network.Run(200);
        Assert.Equal("first second", network[2].Sees);

        network.Start(3, epoch).Join("reloaded");
        network.Run(200);
        Assert.Equal(("reloaded", "user2"), (network[2].Sees, network[3].Sees));
    }

    [Fact]
    public void A_forged_counter_mutes_nobody()
    {
        var network = Star(users: 2);
        var genuine = network.Sent.First(static sent => sent.From == 2).Record;
        network[1].Receive(
            genuine with { Counter = 1000 }, genuine with { Epoch = 1000 }, genuine with { Counter = 9, Signature = default });
        network[2].Set("moved");
        network.Run(100);
        Assert.Equal("moved", network[3].Sees);
        var refused = network[1].Replica.GetStatistics().FramesRefusedFor;
        Assert.Equal((2, 1), (refused[Refusal.BadSignature], refused[Refusal.Unsigned]));
    }

    [Fact]
    public void An_encrypted_room_shows_only_what_a_holder_of_the_key_has_encrypted_itself()
    {
        var network = new PresenceNetwork(1, Shape("star"));
        var (keeper, cipher) = (network.Start(1), new TestCipher(3, 7));
        network.Start(2, cipher: new TestCipher(2, 8, 7)).Join("secret");
        network.Start(3, cipher: cipher).Join("other");
        network.Start(4).Join("stranger");
        network.Run(200);
        Assert.Equal(("other", "", "stranger"), (network[2].Sees, network[3].Sees, keeper.Sees));
        Assert.DoesNotContain(network.Sent, static sent => sent.Record.Body.Span.IndexOf("secret"u8) >= 0);

        cipher.Add(8);
        network[3].Replica.KeysAdded();
        Assert.Equal("secret", network[3].Sees);

        // The stranger signs the encrypted value of another.
        network[3].Receive(Sign(network.Sent.First(static sent => sent.From == 2).Record with { Source = Lab.SourceOf(5) }));
        Assert.Equal("secret", network[3].Sees);
    }

    [Fact]
    public void Fresh_keys_do_not_starve_a_member()
    {
        var network = Star(users: 1);
        var (relay, member) = (network[1], network[2]);
        member.Replica.Dispatch(LedgerTable.AddedKind, new Added(1), wallClock: 0);
        network.Run(16_000);
        var (body, checkedBefore) = (PresenceValue.Encode(new Pointer("flood")).Bytes, relay.Signer.Checked);
        for (var round = 0UL; round < 60; round++)
        {
            relay.Receive(Enumerable.Range(0, 100).Select(index =>
                Sign(new PresenceRecord(Lab.SourceOf(99) with { Incarnation = (round * 100) + (ulong)index }, 1, 1, 0, null, body))));
            member.Join($"slot{round}");
            network.Run(100);
            Assert.Contains($"slot{round} ", relay.Sees, StringComparison.Ordinal);
        }

        Assert.Equal(HeardSlots.Capacity, relay.Presence.GetValues().Length);
        Assert.InRange(relay.Signer.Checked - checkedBefore, 1024, 7 * 400);
    }

    [Fact]
    public void The_bytes_of_a_record_are_fixed()
    {
        var record = new PresenceRecord(Lab.SourceOf(1), 1000, 2, 3, Key: null, PresenceValue.Encode(new Pointer("a")).Bytes);
        var source = "5828" + "01" + new string('0', 78);
        const string Fields = "1903E8" + "02" + "03" + "F6" + "4C" + "82" + "67706F696E746572" + "816161";
        Assert.Equal($"87{source}{Fields}F6", Convert.ToHexString(record.ToBytes()));
        var signed = Convert.ToHexString(record.GetSignedBytes(Lab.Store));
        Assert.StartsWith("8875" + Convert.ToHexString("scuttlegen presence 1"u8), signed, StringComparison.Ordinal);
        Assert.EndsWith(source + Fields, signed, StringComparison.Ordinal);
    }

    private static PresenceRecord Sign(PresenceRecord record)
    {
        var signature = new byte[TestSigner.Size];
        new TestSigner(record.Source.Peer).Sign(record.GetSignedBytes(Lab.Store), signature);
        return record with { Signature = signature };
    }

    [Fact]
    public void A_peer_whose_connection_ends_vanishes_after_2_seconds_although_its_last_move_waits_in_the_relay()
    {
        var network = Star(users: 2);
        network[3].Set("busy");
        network.Run(5);
        network[2].Set("last");
        network.Run(5);
        network[1].Lose(network[2].Source);
        network.Crash(2);
        network.Run(1900);
        Assert.Equal("last", network[3].Sees);
        network.Run(200);
        Assert.Equal("", network[3].Sees);
    }

    [Theory]
    [InlineData("star")]
    [InlineData("ring")]
    [InlineData("mesh")]
    public void A_peer_that_can_still_be_reached_refutes_a_suspicion_and_never_vanishes(string shape)
    {
        var network = new PresenceNetwork(1, Shape(shape));
        for (var number = 1; number <= 6; number++) network.Start(number);
        network.Run(1500);
        network[2].Join("here");
        network.Run(300);
        network.Sent.Clear();
        network[1].Lose(network[2].Source);
        for (var step = 0; step < 40; step++)
        {
            network.Run(100);
            Assert.All([1, 3, 4, 5, 6], number => Assert.Equal("here", network[number].Sees));
        }

        Assert.InRange(network.Sent.Count(static sent => sent.From == 2), 1, 2);
    }

    /// <summary>A relay with the number 1, and users from the number 2 on.</summary>
    private static PresenceNetwork Star(int users)
    {
        var network = new PresenceNetwork(1, Shape("star"));
        network.Start(1);
        for (var number = 2; number < 2 + users; number++) network.Start(number).Join($"user{number}");
        network.Run(300);
        return network;
    }

    private static Func<int, int, bool>? Shape(string name) => name switch
    {
        "star" => static (one, other) => one == 1 || other == 1,
        "ring" => static (one, other) => Math.Abs(one - other) is 1 or 5,
        "mesh" => static (_, _) => true,
        _ => null,
    };
}
