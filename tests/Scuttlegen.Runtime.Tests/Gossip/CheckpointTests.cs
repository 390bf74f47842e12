using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Gossip;
using Scuttlegen.Hosting;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Gossip;

public sealed class CheckpointTests
{
    private static readonly StoreOptions OfDevice = new() { Genesis = Genesis.Create(Lab.SourceOf(1).Peer) };

    private static readonly StoreOptions OfHost = OfDevice with
    {
        IsAuthority = true,
        Hosting = new StoreHosting
        {
            SendsOnlyConfirmations = true,
            Checkpoints = new() { LeastTailBytes = 20_000, Pause = TimeSpan.FromSeconds(5) },
        },
    };

    private readonly Random _random = new(1);
    private readonly List<Lab.Peer> _devices = [];
    private Lab _lab = new(1, isSigned: true) { HashesInJobs = true };

    private Lab.Peer Host => field ??= _lab.Add(1, table: NewTable(), options: OfHost);

    [Fact]
    public void Host_and_devices_come_to_rest_although_they_hold_other_feeds()
    {
        var (ann, bob) = (AddDevice(), AddDevice());
        ann.Write(1, 2);
        bob.Write(3);
        _lab.Run(5);
        _lab.AssertAgree();
        Assert.NotEqual(Host.Replica.DigestHash, bob.Replica.DigestHash);

        var before = CountPulls();
        _lab.Run(10);
        Assert.InRange(CountPulls() - before, 0, 3);

        long CountPulls() => new[] { Host, ann, bob }.Sum(static peer => peer.Replica.GetStatistics().Pulls);
    }

    [Fact]
    public void The_host_soon_asks_for_a_batch_that_was_lost_on_its_way()
    {
        var ann = AddDevice();
        for (var count = 1; count <= 5; count++)
        {
            _lab.Run(3);
            ann.Write(count);
            ann.Turn();
            _lab.Run(3);
            Assert.Equal(count, ann.Replica.GetHistory().ConfirmedCount);
        }
    }

    [Fact]
    public void A_device_that_computes_another_state_from_the_confirmations_is_found()
    {
        var ann = AddDevice();
        var bob = AddDevice(new LedgerTable { WithAuthority = true, HashesStates = true, AmountOf = static _ => 7 });
        ann.Write(1);
        _lab.Run(20);
        Assert.Equal((0, 1, 1), (ann.Count<DivergenceDetected>(), bob.Count<DivergenceDetected>(), Host.Count<DivergenceDetected>()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_wrong_patch_is_followed_by_the_whole_snapshot(bool isWellFormed)
    {
        var ann = AddDevice();
        Fill(kilobytes: 100);
        ann.Crash();
        Fill(kilobytes: 30);
        var patch = Host.Replica.Cuts.Current!.Patch!.ToArray();
        patch[patch.Length / 2] ^= 1;
        Host.Replica.Snapshots.OfferPatch(isWellFormed ? patch : patch[..^9]);

        ann.Start();
        _lab.Run(5);
        Assert.Equal(Host.Replica.Cut!.Hash, ann.Replica.Cut!.Hash);
        _lab.AssertAgree();
    }

    /// <summary>The offer answers the pull of a clone, which has the checkpoint between the two.</summary>
    [Fact]
    public void A_patch_from_another_checkpoint_is_not_applied_and_the_host_is_not_blamed()
    {
        var ann = AddDevice();
        Fill(kilobytes: 100);
        _lab.Cut(ann, Host);
        Fill(kilobytes: 60);
        Fill(kilobytes: 60);
        var patch = new ChunkedBytes(Host.Replica.Cuts.Current!.Patch!.ToArray());
        var offer = CutMessage.ToFrame(Lab.Store, Host.Replica.Self, Host.Replica.Cut!, new(patch.Hashes[0], patch.Bytes.Length));

        _lab.Heal();
        ann.Replica.Receive(offer, _lab.Now);
        _lab.Run(5);
        Assert.Equal((3U, 0), (ann.Replica.Cut!.Record.Number, ann.Count<FrameRefused>()));
    }

    [Fact]
    public async Task A_slow_download_goes_on_after_a_restart_and_holds_the_next_checkpoint_back()
    {
        _lab = new Lab(1, isSigned: true) { BytesPerSecond = 100_000 };
        Fill(kilobytes: 1500);
        _lab.Run(35);
        await using var values = new InMemoryFeedStorage();
        await values.OpenAsync(Lab.Store, TestContext.Current.CancellationToken);
        var ann = AddDevice();
        KeepDownloads();
        _lab.Run(2);
        Fill(kilobytes: 100);
        Assert.Equal(1U, Host.Replica.Cut!.Record.Number);
        var progress = ann.Replica.Snapshots.Download!.Progress;
        Assert.InRange(progress, 0.3, 0.8);

        ann.Start();
        KeepDownloads();
        while (ann.Replica.Snapshots.Download is null) _lab.Run(0.1);
        _lab.Run(0.1);
        Assert.Equal(progress, ann.Replica.Snapshots.Download.Progress);
        _lab.Run(30);
        _lab.AssertAgree();

        void KeepDownloads() =>
            ann.Replica.Context.Modules.Add(new DownloadSaver(ann.Replica.Context, ann.Replica.Snapshots, values, NullLogger.Instance));
    }

    [Fact]
    public void Devices_prune_old_updates_once_and_the_host_only_when_the_application_cuts()
    {
        var ann = AddDevice();
        var (ofHost, ofAnn) = (new PruneCounter(Host.Replica), new PruneCounter(ann.Replica));
        Fill(kilobytes: 30);
        _lab.Skip(TimeSpan.FromDays(200));
        Fill(kilobytes: 30);
        Fill(kilobytes: 30);
        Assert.Equal((3U, 0, 1), (ann.Replica.Cut!.Record.Number, ofHost.Count, ofAnn.Count));

        Assert.NotNull(Host.CutLog());
        Assert.Equal(1, ofHost.Count);
    }

    [Fact]
    public void A_host_that_cannot_make_a_checkpoint_says_why_and_goes_on()
    {
        var table = new LedgerTable { WithAuthority = true, HashesStates = true, WritingState = static () => throw new IOException("No.") };
        var host = _lab.Add(1, table: table, options: OfHost);
        host.WriteAt(0, new Noted(new string('x', 20_000)));
        _lab.Run(3);
        host.Write(1);
        _lab.Run(1);
        Assert.EndsWith("open it. No.", host.Replica.Checkpoints!.Problem, StringComparison.Ordinal);
        Assert.Equal(2, host.Replica.GetHistory().ConfirmedCount);
    }

    [Fact]
    public void A_delta_gives_the_new_bytes_and_is_about_as_long_as_the_change()
    {
        for (var round = 0; round < 200; round++)
        {
            var old = Draw(round * round);
            var target = old.ToList();
            for (var edit = 0; edit < round % 10; edit++)
            {
                var at = _random.Next(target.Count + 1);
                target.RemoveRange(at, Math.Min(_random.Next(40), target.Count - at));
                target.InsertRange(at, Draw(_random.Next(40)));
            }

            var delta = BinaryDelta.Create(old, [.. target], maxBytes: 300 + (100 * (round % 10)));
            var result = new byte[target.Count];
            Assert.NotNull(delta);
            BinaryDelta.Apply(old, delta, result);
            Assert.Equal(target, result);
            Assert.Throws<WireFormatException>(() => BinaryDelta.Apply(old, delta, new byte[target.Count + 1]));
        }
        Assert.Null(BinaryDelta.Create(Draw(1000), Draw(1000), maxBytes: 999));
    }

    [Fact]
    public void A_delta_copies_what_short_rows_keep()
    {
        var names = Enumerable.Range(0, 500).Select(_ => Draw(24)).ToList();
        byte[] old = [.. names.SelectMany(WithPrice)], target = [.. names.SelectMany(WithPrice)];
        var delta = BinaryDelta.Create(old, target, maxBytes: target.Length / 2);
        Assert.NotNull(delta);
        var result = new byte[target.Length];
        BinaryDelta.Apply(old, delta, result);
        Assert.Equal(target, result);

        byte[] WithPrice(byte[] name) => [.. name, .. Draw(_random.Next(1, 4))];
    }

    private static LedgerTable NewTable() => new() { WithAuthority = true, HashesStates = true };

    private byte[] Draw(int length)
    {
        var bytes = new byte[length];
        _random.NextBytes(bytes);
        return bytes;
    }

    /// <summary>Adds a device that reaches only the host.</summary>
    private Lab.Peer AddDevice(LedgerTable? table = null)
    {
        Host.Replica.ReachesEveryPeer = false;
        var device = _lab.Add((byte)(_devices.Count + 2), table: table ?? NewTable(), options: OfDevice);
        device.Replica.ReachesEveryPeer = false;
        _devices.ForEach(other => _lab.Cut(device, other));
        _devices.Add(device);
        return device;
    }

    private void Fill(int kilobytes)
    {
        for (var i = 0; i < kilobytes; i += 10) Host.WriteAt(0, new Noted(Convert.ToHexString(Draw(5000))));
        _lab.Run(8);
    }

    private sealed class PruneCounter : Module
    {
        private readonly TurnOutput _output;

        public PruneCounter(Replica<Ledger> replica)
        {
            _output = replica.Output;
            replica.Context.Modules.Add(this);
        }

        public int Count { get; private set; }

        public override void CutBegun() => Count += _output.Forgotten.Count > 0 ? 1 : 0;
    }
}
