using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests;

/// <summary>A peer without an authority takes back the stamps that it gave while its clock was a year ahead.</summary>
public abstract class RestampTests
{
    private const long Year = 365 * 24 * 3_600_000L;

    private static readonly long Noon = new DateTimeOffset(2029, 3, 1, 12, 0, 0, TimeSpan.Zero).ToUnixTimeMilliseconds();
    private static readonly StoreOptions Raised = new() { MaxClockLead = 100_000UL << 30 };

    private readonly Dictionary<Lab.Peer, long> _offsets = [];
    private readonly Lab _lab;
    private readonly Lab.Peer _box, _other;

    private RestampTests(bool isSigned)
    {
        _lab = new Lab(1, isSigned);
        (_box, _other) = (Add(1), Add(2));
    }

    [Theory]
    [InlineData("never")]
    [InlineData("before")]
    [InlineData("during")]
    [InlineData("after")]
    public void The_updates_arrive_once_with_their_ids_whenever_the_peer_restarts(string restart)
    {
        WriteAroundWrongDate(_box);
        _lab.Run(5);
        var notes = _box.Replica.State.Notes;

        if (restart == "before") _box.Start();
        _box.CrashesAfterRecording = restart == "during";
        Assert.Equal(2, Restamp(_box).Count);
        _box.CrashesAfterRecording = false;
        if (restart is "during" or "after") _box.Start();
        Add(3);
        AssertAllHave("abc");
        Assert.Equal(notes, _other.Replica.State.Notes);

        Assert.Equal(0, Restamp(_box).Count);
        Write(_box, "d");
        AssertAllHave("abcd");
    }

    [Fact]
    public void A_call_does_nothing_while_the_clock_is_wrong_and_can_be_repeated_while_it_gets_better()
    {
        _offsets[_box] = 2 * Year;
        Write(_box, "a");
        var notes = _box.Replica.State.Notes;
        Assert.Equal(0, Restamp(_box).Count);
        _offsets[_box] = Year;
        Assert.Equal(1, Restamp(_box).Count);
        Write(_box, "b");
        _offsets[_box] = 0;
        Assert.Equal(2, Restamp(_box).Count);
        AssertAllHave("ab");
        Assert.Equal(notes[0], _other.Replica.State.Notes[0]);
    }

    [Fact]
    public void Updates_keep_their_ids_after_one_that_is_just_within_the_limit()
    {
        var peer = Add(3, new StoreOptions { MaxClockLead = 100_000 });
        peer.WriteAt(Noon + 1000, new Noted("a"), new Noted("b"));
        var notes = peer.Replica.State.Notes;
        Assert.Equal(1, Restamp(peer).Count);
        AssertAllHave("ab");
        Assert.Equal(notes, _other.Replica.State.Notes);
    }

    [Fact]
    public void Updates_of_several_sources_keep_their_order()
    {
        WriteAroundWrongDate(_box);
        foreach (var note in "defg")
        {
            _box.Replica.ChangeSource("the test says so");
            Write(_box, $"{note}");
        }

        Assert.Equal(6, Restamp(_box).Count);
        AssertAllHave("abcdefg");
    }

    [Fact]
    public void Updates_that_are_not_durable_yet_do_not_delay_the_call()
    {
        WriteAroundWrongDate(_box);
        _box.Replica.Dispatch(LedgerTable.NotedKind, new Noted("d"), Noon);
        Assert.Equal(3, Restamp(_box).Count);
        Assert.Equal((_box.Replica.WrittenCount, 0), (_box.Replica.DurableCount, _box.Replica.PendingBytes));
        _box.Start();
        AssertAllHave("abcd");
    }

    [Fact]
    public void A_peer_with_a_raised_lead_counts_them_once_and_returns_to_normal_stamps()
    {
        var raised = Add(3, Raised);
        WriteAroundWrongDate(_box);
        _lab.Run(5);
        Assert.Equal("abc", TextOf(raised));
        Restamp(_box);
        AssertAllHave("abc");
        Write(raised, "d");
        AssertAllHave("abcd");
    }

    [Fact]
    public void A_peer_that_has_built_on_them_lowers_its_lead_and_restamps_too()
    {
        var raised = Add(3, Raised);
        WriteAroundWrongDate(_box);
        _lab.Run(5);
        Write(raised, "d");
        var notes = raised.Replica.State.Notes;
        Restamp(_box);
        _lab.Run(5);
        Assert.Equal(("abc", "abcd"), (TextOf(_other), TextOf(raised)));

        raised.Crash();
        var lowered = Add(3);
        lowered.Start(raised.Disk);
        Assert.Equal(1, Restamp(lowered).Count);
        AssertAllHave("abcd");
        Assert.Equal(notes, _other.Replica.State.Notes);
    }

    [Fact]
    public void Of_two_peers_with_the_same_wrong_date_the_first_blocks_the_second()
    {
        var twin = Add(3);
        _offsets[_box] = _offsets[twin] = Year;
        Write(_box, "a");
        _lab.Run(1);
        Write(twin, "b");
        _lab.Run(1);
        _offsets.Clear();
        AssertRefused(_box, "block that peer");

        _box.Replica.Block(twin.Replica.Self.Peer, "its stamps are wrong");
        Assert.Equal(1, Restamp(_box).Count);
        _box.Replica.Unblock(twin.Replica.Self.Peer);
        _lab.Run(5);
        Assert.Equal(1, Restamp(twin).Count);
        AssertAllHave("ab");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_clock_that_is_set_back_changes_nothing_and_a_call_loses_nothing(bool hasOtherWritten)
    {
        Write(hasOtherWritten ? _other : _box, "a");
        _lab.Run(1);
        Write(_box, "b");
        var notes = _box.Replica.State.Notes;
        _offsets[_box] = -Year;
        AssertAllHave("ab");
        Assert.Equal(0, _box.Count<ForkDetected>());

        if (hasOtherWritten) AssertRefused(_box, "this clock may be slow");
        else Assert.Equal(2, Restamp(_box).Count);
        AssertAllHave("ab");
        Assert.Equal(notes, _other.Replica.State.Notes);
    }

    [Fact]
    public void An_encrypted_update_is_restamped_only_with_its_key()
    {
        _box.Cipher = new TestCipher(1, 1);
        _other.Cipher = new TestCipher(2, 1);
        _box.Start();
        _other.Start();
        WriteAroundWrongDate(_box);
        _box.Cipher = new TestCipher(3, 2);
        _box.Start();
        AssertRefused(_box, "room key");
        _box.Cipher = new TestCipher(4, 1);
        _box.Start();
        Assert.Equal(2, Restamp(_box).Count);
        AssertAllHave("abc");
    }

    [Fact]
    public void Ten_thousand_updates_are_restamped_in_one_turn()
    {
        for (var i = 0; i < 10_000; i++) _box.Replica.Dispatch(LedgerTable.AddedKind, new Added(1), Noon + Year + i);
        _box.Merge();
        Assert.Equal(10_000, Restamp(_box).Count);
        Assert.Equal(10_001, _box.Replica.State.Value);
        AssertAllHave("");
    }

    private static string TextOf(Lab.Peer peer) => string.Concat(peer.Replica.State.Notes.Select(static note => note[0]));

    private static void Write(Lab.Peer peer, string note) => peer.WriteAt(peer.WallClock!(), new Noted(note));

    private static RestampRequest Restamp(Lab.Peer peer)
    {
        var request = peer.Replica.Restamper.Request();
        peer.Merge();
        Assert.True(request.IsServed);
        return request;
    }

    private static void AssertRefused(Lab.Peer peer, string reason)
    {
        var before = (peer.Replica.Self, peer.Replica.DigestHash);
        Assert.Contains(reason, Restamp(peer).Obstacle, StringComparison.Ordinal);
        Assert.Equal(before, (peer.Replica.Self, peer.Replica.DigestHash));
    }

    private void WriteAroundWrongDate(Lab.Peer peer)
    {
        Write(peer, "a");
        _offsets[peer] = Year;
        Write(peer, "b");
        _offsets[peer] = 0;
        Write(peer, "c");
    }

    private void AssertAllHave(string text)
    {
        _lab.Run(10);
        Assert.Equal(text, TextOf(_other));
        _lab.AssertAgree();
    }

    private Lab.Peer Add(byte number, StoreOptions? options = null, LedgerTable? table = null)
    {
        var peer = _lab.Add(number, table: table ?? new LedgerTable { IsOrderedByClock = true, HashesStates = true }, options: options);
        peer.WallClock = () => Noon + (long)_lab.Now.TotalMilliseconds + _offsets.GetValueOrDefault(peer);
        peer.Start();
        return peer;
    }

    public sealed class SignedRestampTests() : RestampTests(isSigned: true);

    public sealed class UnsignedRestampTests() : RestampTests(isSigned: false)
    {
        [Fact]
        public void The_log_can_be_cut_before_and_after()
        {
            WriteAroundWrongDate(_box);
            _lab.Run(5);
            Assert.NotNull(_other.CutLog());
            _lab.Run(5);
            Assert.Equal(2, Restamp(_box).Count);
            AssertAllHave("abc");
            Assert.NotNull(_other.CutLog());
            _lab.Run(5);
            _box.Start();
            Add(3);
            AssertAllHave("abc");
        }

        [Fact]
        public void Updates_that_another_peer_has_compacted_meanwhile_count_once()
        {
            Write(_box, "a");
            _lab.Run(5);
            _lab.Cut(_box, _other);
            Assert.NotNull(_other.CutLog());
            _offsets[_box] = -Year;
            Assert.Equal(1, Restamp(_box).Count);
            _offsets.Clear();
            _lab.Heal();
            AssertAllHave("a");
        }

        [Fact]
        public void A_cut_that_covers_the_wrong_stamps_cannot_be_undone()
        {
            WriteAroundWrongDate(_box);
            Assert.NotNull(_box.CutLog());
            AssertRefused(_box, "compacted");
        }

        [Theory]
        [InlineData(true, "earlier updates of the feed")]
        [InlineData(false, "would be lost")]
        public void A_verifier_that_could_refuse_the_new_updates_prevents_the_call(bool readsFeed, string reason)
        {
            var peer = Add(3, table: new LedgerTable
            {
                IsOrderedByClock = true,
                VerifierReadsFeed = readsFeed,
                Verifying = static (update, _) => update.Stamp.Source == Lab.SourceOf(3),
            });
            peer.WriteAt(Noon + Year, new Added(1));
            AssertRefused(peer, reason);
        }

        [Fact]
        public async Task The_call_needs_no_transport_and_completes_while_the_application_writes()
        {
            var (clock, cancel) = (new RunningClock { DaysAhead = 365 }, TestContext.Current.CancellationToken);
            var storage = new PlainStorage();
            var count = 10_000;
            await using (var store = await OpenAsync())
            {
                for (var i = 0; i < count; i++) store.Dispatch(new Added(1));
                clock.DaysAhead = 0;
                var call = store.Sync.RestampAsync(cancel);
                for (; !call.IsCompleted; count++) await store.DispatchAsync(new Added(1), cancel);
                Assert.InRange(await call, 10_000, count);
                Assert.Equal(1 + count, store.State.Value);
            }

            await using var reopened = await OpenAsync();
            Assert.Equal((0, 1 + count), (await reopened.Sync.RestampAsync(cancel), reopened.State.Value));

            ValueTask<LedgerStore> OpenAsync() => LedgerStore.OpenAsync(
                o => o.AllowUnsigned() with { TimeProvider = clock, StorageFactory = _ => storage },
                new LedgerTable { IsOrderedByClock = true });
        }

        [Fact]
        public async Task The_call_throws_with_an_authority_and_does_nothing_without_the_order_of_the_clock()
        {
            var (table, cancel) = (new LedgerTable { IsOrderedByClock = true, WithAuthority = true }, CancellationToken.None);
            await using var confirmed = await LedgerStore.OpenAsync(static o => o.AllowUnsigned(), table);
            await Assert.ThrowsAsync<InvalidOperationException>(() => confirmed.Sync.RestampAsync(cancel));
            await using var plain = await LedgerStore.OpenAsync();
            Assert.Equal(0, await plain.Sync.RestampAsync(cancel));
        }
    }
}
