using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

/// <summary>Cuts on their way from peer to peer. Peer 1 is the owner of the store.</summary>
public class CutTests
{
    private static readonly StoreOptions Options = new()
    {
        Genesis = Genesis.Create(Lab.SourceOf(1).Peer, nonce: new byte[Genesis.NonceSize]),
        Gossip = new GossipOptions { MaxReplyBytes = 64 * 1024 },
    };

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void All_peers_and_newcomers_begin_with_the_cut(bool isSigned, bool isEncrypted)
    {
        var lab = new Lab(1, isSigned) { Options = Options };
        var (a, b) = (Add(1), Add(2));
        a.Write(1, 2);
        b.Write(3);
        lab.Run(1);
        Assert.NotNull(a.CutLog());
        a.Write(4);
        b.Write(5);
        var newcomer = Add(3);
        newcomer.Write(6);
        lab.Run(5);

        lab.AssertAgree();
        Assert.All(new[] { a, b, newcomer }, peer =>
        {
            Assert.Equal(a.Replica.Cut!.Cut.Hash, peer.Replica.Cut?.Cut.Hash);
            Assert.Equal([4, 5, 6], Lab.Amounts(peer.Replica).Order());
            Assert.Equal(22, peer.Replica.State.Value);
            Assert.Equal(0, peer.Count<FrameRefused>());

            // Loading from disk gives the same.
            peer.Start();
        });
        lab.AssertAgree();

        Lab.Peer Add(byte number) => lab.Add(number, isEncrypted ? new TestCipher(number, 0) : null, NewTable());
    }

    /// <summary>Where nothing is signed, anybody can announce a snapshot that nobody can read.</summary>
    [Fact]
    public void An_unreadable_snapshot_does_not_keep_other_cuts_away()
    {
        var lab = new Lab(3) { Options = new StoreOptions() };
        var (a, b) = (lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable()));
        a.Write(1, 2);
        lab.Run(3);

        byte[] garbage = [1, 2, 3];
        var root = SnapshotChunks.HashesOf(garbage)[0];
        var record = new CutRecord(Lab.Store, 9, null, 1000, 1, 0, root, garbage.Length, null, root, a.Replica.Self.Peer);
        var chain = new CutChain([], new SignedCut(record.ToBytes(), default));
        b.Replica.Receive(CutMessage.ToFrame(Lab.Store, a.Replica.Self, chain), lab.Now);
        b.Replica.Receive(new ChunksMessage(root, 0, [(null, garbage)]).ToFrame(Lab.Store, a.Replica.Self), lab.Now);
        lab.Run(1);
        Assert.Equal(1, b.Count<CutNotReadable>());

        var cut = a.CutLog();
        lab.Run(3);
        Assert.Equal(cut!.Cut.Hash, b.Replica.Cut?.Cut.Hash);
        lab.AssertAgree();
    }

    [Fact]
    public void A_snapshot_from_an_archive_is_taken_although_another_peer_has_begun_to_send_it()
    {
        var lab = new Lab(3) { Options = new StoreOptions() };
        var (a, b) = (lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable()));
        lab.Cut(a, b);
        a.Write(1, 2);
        var cut = a.CutLog()!;
        b.Replica.Receive(CutMessage.ToFrame(Lab.Store, a.Replica.Self, cut), lab.Now);
        lab.Run(1);

        b.Replica.Snapshots.TakeSnapshot(cut, a.Replica.Snapshots.Offered!.Value.Snapshot);
        lab.Run(1);
        Assert.Equal(cut.Cut.Hash, b.Replica.Cut?.Cut.Hash);
    }

    [Fact]
    public void A_key_that_is_added_during_a_cut_does_not_hide_that_the_state_lacks_its_updates()
    {
        var lab = new Lab(5);
        var (author, cutter) = (lab.Add(1, new TestCipher(1, 1), NewTable()), lab.Add(2, new TestCipher(2, 2), NewTable()));
        author.Write(5);
        lab.Run(1);
        var attempt = cutter.Replica.CutMaker.TryBegin(new CutOptions { OlderThan = TimeSpan.Zero }, now: 0, written: 0)!;

        cutter.Cipher!.Add(1);
        cutter.Turn();

        Assert.Contains("cannot read 1 of", Assert.Throws<CutRefusedException>(attempt.ThrowIfFailed).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_snapshot_that_contradicts_a_feed_is_not_taken()
    {
        var lab = new Lab(4) { Options = new StoreOptions() };
        var (a, b) = (lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable()));
        a.Write(1, 2);
        lab.Run(3);

        // With this logical time, the next updates of the first peer could not follow the covered part.
        var right = b.Replica.CutMaker.Draft()!.Write(new CutOptions { OlderThan = TimeSpan.Zero }, 0)!;
        List<CoveredFeed> feeds = [.. Snapshot.Read(right.Bytes).Feeds.Select(static feed => feed with { Time = feed.Time + 50 })];
        var wrong = right with { Bytes = CutDraft<Ledger>.WriteState(NewTable(), feeds, b.Replica.State), Time = right.Time + 50 };
        var hashes = SnapshotChunks.HashesOf(wrong.Bytes);
        var chain = b.Replica.CutMaker.TrySign(null, wrong, null, [.. wrong.Bytes], hashes[0], 0)!;
        b.Replica.Cuts.Adopt(CutWithState<Ledger>.Read(NewTable(), null, chain, wrong.Bytes, hashes, wrong.Bytes));
        b.Merge();

        Assert.Null(b.Replica.Cut);
        Assert.Equal(1, b.Count<CutNotReadable>());
        Assert.Equal([1, 2], Lab.Amounts(b.Replica).Order());
    }

    [Fact]
    public void A_snapshot_is_fetched_from_another_peer_where_the_first_one_fell_silent()
    {
        var chunks = new List<uint>();
        var lab = new Lab(2, isSigned: true) { Options = Options, Tap = Note };
        var (a, b) = (lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable()));
        for (var i = 0; i < 20; i++) a.WriteAt(0, new Noted(new string((char)('a' + i), 20_000)));
        lab.Run(2);
        Assert.NotNull(a.CutLog());
        lab.Run(2);
        Assert.Equal(a.Replica.Cut!.Cut.Hash, b.Replica.Cut?.Cut.Hash);

        chunks.Clear();
        var newcomer = lab.Add(3, table: NewTable());
        lab.Cut(b, newcomer);
        while (chunks.Count < 3) lab.Run(0.005);
        a.Crash();
        lab.Heal();
        lab.Run(10);

        Assert.Equal(b.Replica.Cut?.Cut.Hash, newcomer.Replica.Cut?.Cut.Hash);
        lab.AssertAgree();

        // What had arrived was not sent again.
        Assert.Equal(Enumerable.Range(0, 13).Select(static chunk => (uint)chunk), chunks);

        void Note(byte[] frame)
        {
            if (SentFrame.TypeOf(frame) != MessageType.Chunks) return;
            var reader = SentFrame.MessageOf(frame);
            var message = ChunksMessage.Read(ref reader);
            chunks.AddRange(Enumerable.Range(0, message.Chunks.Length).Select(i => message.First + (uint)i));
        }
    }

    [Fact]
    public void The_next_batch_after_a_cut_names_it_also_after_a_restart_and_from_a_new_source()
    {
        var lab = new Lab(3, isSigned: true) { Options = Options };
        var (a, b) = (lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable()));
        a.Write(1);
        Assert.Null(LastHeader(a).Cut);
        var cut = a.CutLog()!.Cut.Hash.Prefix;
        lab.Run(2);
        b.Write(2, 3);
        Assert.Equal([cut, null], b.Disk.Batches.TakeLast(2).Select(HeaderOf).Select(static header => header.Cut));

        a.Start();
        a.Write(4);
        Assert.Equal(cut, LastHeader(a).Cut);
        a.Write(5);
        Assert.Null(LastHeader(a).Cut);
        a.Replica.ChangeSource("the test says so");
        a.Write(6);
        Assert.Equal(cut, LastHeader(a).Cut);

        static BatchHeader LastHeader(Lab.Peer peer) => HeaderOf(peer.Disk.Batches[^1]);

        static BatchHeader HeaderOf(StoredBatch batch) => BatchHeader.Read(batch.Header.Span);
    }

    [Fact]
    public void A_cut_by_a_stranger_is_refused()
    {
        var (owner, _) = NewCut(isSigned: true, by: 1);
        var (stranger, _) = NewCut(isSigned: true, by: 1, signer: 3);
        var (unsigned, _) = NewCut(isSigned: false, by: 1);
        foreach (var (chain, isFetched) in new[] { (stranger, false), (unsigned, false), (owner, true) })
        {
            var peer = NewPeer(isSigned: true);
            Give(peer, CutMessage.ToFrame(Lab.Store, Lab.SourceOf(3), chain));
            Assert.Equal(isFetched ? 0 : 1, peer.Replica.GetStatistics().FramesRefusedFor.GetValueOrDefault(Refusal.BadCut));
            Assert.Equal(isFetched, AsksForChunks(peer));
        }
    }

    /// <summary>After the highest logical time nobody could write any more.</summary>
    [Fact]
    public void An_unsigned_cut_cannot_use_up_the_logical_time()
    {
        var (chain, _) = NewCut(isSigned: false, by: 1, time: ulong.MaxValue - 1);
        var peer = NewPeer(isSigned: false);
        Give(peer, CutMessage.ToFrame(Lab.Store, Lab.SourceOf(3), chain));
        Assert.Equal(1, peer.Replica.GetStatistics().FramesRefusedFor.GetValueOrDefault(Refusal.BadCut));
        Assert.False(AsksForChunks(peer));
    }

    [Fact]
    public void Wrong_chunks_from_strangers_do_not_stop_the_transfer()
    {
        var (chain, snapshot) = NewCut(isSigned: true, by: 1);
        var peer = NewPeer(isSigned: true);
        var (holder, root) = (Lab.SourceOf(3), chain.Record.Root);
        Give(peer, CutMessage.ToFrame(Lab.Store, holder, chain));
        Assert.True(peer.Replica.IsConverging);
        Give(peer, new ChunksMessage(root, 0, [(null, new byte[] { 1 })]).ToFrame(Lab.Store, Lab.SourceOf(4)));
        Assert.True(peer.Replica.IsConverging);
        Assert.Equal(1, peer.Replica.GetStatistics().FramesRefusedFor.GetValueOrDefault(Refusal.BadCut));

        // Neither do chunks of another snapshot, and later ones.
        Give(peer, new ChunksMessage(chain.Cut.Hash, 0, [(null, snapshot)]).ToFrame(Lab.Store, holder));
        Give(peer, new ChunksMessage(root, 1, [(null, snapshot)]).ToFrame(Lab.Store, holder));
        Assert.Null(peer.Replica.Cut);
        Give(peer, new ChunksMessage(root, 0, [(null, snapshot)]).ToFrame(Lab.Store, holder));
        peer.Turn();
        Assert.Equal(chain.Cut.Hash, peer.Replica.Cut?.Cut.Hash);
    }

    /// <summary>The record fits the snapshot, but the snapshot holds nonsense. The owner has signed it.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_unreadable_snapshot_is_reported_and_the_peer_goes_on(bool claimsKey)
    {
        byte[] snapshot = [0x83, 0x80, 0x01];
        var (chain, _) = NewCut(isSigned: true, by: 1, snapshot: snapshot, key: claimsKey ? TestCipher.KeyOf(0) : null);
        var peer = NewPeer(isSigned: true, claimsKey ? new TestCipher(1, 0) : null);
        Give(peer, CutMessage.ToFrame(Lab.Store, Lab.SourceOf(3), chain));
        Give(peer, new ChunksMessage(chain.Record.Root, 0, [(null, snapshot)]).ToFrame(Lab.Store, Lab.SourceOf(3)));
        peer.Turn();
        peer.Write(5);
        peer.Turn();
        Assert.Equal(1, peer.Count<CutNotReadable>());
        Assert.Null(peer.Replica.Cut);
        Assert.Equal(6, peer.Replica.State.Value);
    }

    /// <summary>Where nothing is signed, the right to cut is never handed over, so it is never used up.</summary>
    [Fact]
    public void Unsigned_peers_can_cut_in_turn_for_ever()
    {
        var lab = new Lab(4) { Options = Options };
        Lab.Peer[] peers = [lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable())];
        for (var i = 0; i < CutChain.MaxHandovers + 3; i++)
        {
            peers[i % 2].Write(1);
            Assert.NotNull(peers[i % 2].CutLog());
            lab.Run(0.3);
            while (peers[0].Replica.Cut!.Cut.Hash != peers[1].Replica.Cut?.Cut.Hash) lab.Run(0.1);
        }

        lab.AssertAgree();
    }

    /// <summary>A cut can cover late updates only, which are older than the cut before it.</summary>
    [Fact]
    public void The_time_of_a_cut_never_goes_back()
    {
        var lab = new Lab(5) { Options = Options };
        var (a, b) = (lab.Add(1, table: NewTable()), lab.Add(2, table: NewTable()));
        lab.Cut(a, b);
        b.Write(1);
        a.Write(1, 2, 3, 4, 5);
        var first = a.CutLog()!;
        lab.Heal();
        lab.Run(3);
        var second = a.CutLog()!;
        Assert.Equal(first.Record.Updates + 1, second.Record.Updates);
        Assert.Equal(first.Record.Time, second.Record.Time);
    }

    private static LedgerTable NewTable() => new() { HashesStates = true };

    private static Lab.Peer NewPeer(bool isSigned, TestCipher? cipher = null)
    {
        var peer = new Lab(1, isSigned) { Options = Options }.Add(2, cipher, NewTable());
        Acquaintance.Of(peer.Replica, Lab.SourceOf(3));
        return peer;
    }

    private static void Give(Lab.Peer peer, byte[] frame) => peer.Replica.Receive(frame, TimeSpan.Zero);

    private static bool AsksForChunks(Lab.Peer peer) =>
        peer.Replica.Output.Frames.Exists(static sent => SentFrame.TypeOf(sent.Frame) == MessageType.ChunkRequest);

    /// <summary>A cut of nothing, whose snapshot has one chunk.</summary>
    private static (CutChain Chain, byte[] Snapshot) NewCut(
        bool isSigned, byte by, byte? signer = null, ulong time = 1, byte[]? snapshot = null, RoomKeyId? key = null)
    {
        snapshot ??= [0x83, 0x80, 0x01, 0x81, 0x05];
        var cutter = Lab.SourceOf(by).Peer;
        var root = SnapshotChunks.HashesOf(snapshot)[0];
        var bytes = new CutRecord(Lab.Store, 1, null, 0, time, 0, root, snapshot.Length, key, root, cutter).ToBytes();
        var signature = new byte[isSigned ? TestSigner.Size : 0];
        if (isSigned) new TestSigner(Lab.SourceOf(signer ?? by).Peer).Sign(bytes, signature);
        return (new CutChain([], new SignedCut(bytes, signature)), snapshot);
    }
}
