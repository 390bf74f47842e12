using Scuttlegen.Simulation.Host;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Simulation;

/// <summary>
/// The status of whole stores that share an archive. A peer that is up to date has the updates of all writers. Authors who may not write
/// change nobody's phase or health, and entries that are not taken cause little traffic. An erasure leaves no copy. A new peer
/// gets everything over a link that keeps dropping.
/// </summary>
internal sealed class ArchiveScenario(World world) : IAsyncDisposable
{
    // The assumed bytes that an idle peer exchanges with NATS for one look.
    private const int BytesPerLook = 1000;

    private static readonly Genesis Genesis = Genesis.Create(SimulatedProcess.KeyOf("owner"), nonce: new byte[Genesis.NonceSize]);

    private readonly SimulatedProcess _clock = new(world, "the operator");
    private readonly MemoryArchive _archive = new();
    private readonly InMemoryNetwork _network = new();
    private readonly HashSet<PeerId> _strangers = [];
    private readonly List<Site> _sites = [];
    private readonly List<Site> _watched = [];
    private readonly List<string> _wrongCalls = [];
    private int _written;

    public static async Task RunAsync(World world)
    {
        await using var scenario = new ArchiveScenario(world);
        await scenario.PlayAsync();
        Assert.Empty(scenario._wrongCalls);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in _sites) await site.Store.DisposeAsync();
        await _archive.DisposeAsync();
        _clock.Dispose();
    }

    private async Task PlayAsync()
    {
        if (world.Chance(0.5)) await AddStrangerAsync();
        var mend = await AddAbsentWriterAsync();
        for (var left = world.Random.Next(1, 3); left > 0; left--) _watched.Add(await OpenAsync(_network, ChooseOptions));
        await WatchAsync(seconds: 90, AssertCompleteIfUpToDate);
        if (mend is not null)
        {
            await WatchTrafficAsync(AssertStalled);
            await mend();
            await WatchAsync(seconds: 150, static _ => { });
        }

        for (var left = world.Random.Next(1, 4); left > 0; left--)
        {
            await AddStrangerAsync();
            await WatchAsync(seconds: 40, AssertFine);
        }

        // A quota lets the updates of strangers in only at the regular looks.
        await WatchAsync(seconds: 60, AssertFine);
        await WatchTrafficAsync(AssertFine);
        foreach (var site in _watched) Assert.Null(await site.Store.Sync.TryCatchUpAsync());
        await JoinOverDroppingLinkAsync();
        await CheckErasureAsync();
    }

    private async Task JoinOverDroppingLinkAsync()
    {
        var process = new SimulatedProcess(world, "a peer on a poor link");
        var transport = new MemoryArchiveTransport(_archive) { ReportWrongCall = _wrongCalls.Add };
        var link = new DroppingLink(process, transport);
        var store = (await OpenAsync(process, transport, static o => o)).Store;

        // Each connection carries an entry at least. So a peer makes progress if it does not read the same entries again and again. It
        // reads a feed with a gap or damage once more from its start, and then retries the first entry that it has not taken.
        var mostBytes = 3 * _archive.Entries.Sum(static entry => entry.Frame.Length);
        for (var end = world.Now + TimeSpan.FromMinutes(10); store.Sync.Status.Phase != SyncPhase.UpToDate; await _clock.WaitAsync(0.1))
        {
            var status = store.Sync.Status;
            Assert.True(world.Now < end, $"A peer on a poor link is still {status}");
            if (link.IsDelivering) Assert.True(status.Phase == SyncPhase.CatchingUp, $"At {world.Now}, a reading peer is {status}");
            if (link.IsDown) Assert.True(status.Phase == SyncPhase.Offline, $"At {world.Now}, a peer without a link is {status}");
            Assert.InRange(transport.Archive.BytesRead, 0, mostBytes);
        }

        AssertCompleteIfUpToDate(store);
        await store.DisposeAsync();
    }

    private async Task CheckErasureAsync()
    {
        var owner = (await OpenAsync(_network, static o => o, name: "owner")).Store;
        await _clock.WaitAsync(60);
        await owner.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero });
        await owner.FlushAsync();
        await _clock.WaitAsync(90);
        Assert.DoesNotContain(_archive.Entries, static entry => HasWork(entry.Frame));
        foreach (var store in _sites.Select(static site => site.Store).Where(IsPresentWriter))
            await store.Driver.VisitLogAsync(static batch => Assert.False(HasWork(batch.Body)), default);

        bool IsPresentWriter(LedgerStore store) => store.Driver.IsUsable && !_strangers.Contains(store.Source.Peer);

        static bool HasWork(ReadOnlyMemory<byte> bytes) => bytes.Span.IndexOf("work"u8) >= 0;
    }

    private StoreOptions ChooseOptions(StoreOptions options) => options with
    {
        SyncRequiresArchive = world.Chance(0.5),
        Quotas = new Quotas { UpdatesPerSecond = world.Chance(0.5) ? 1 : null, Burst = TimeSpan.FromSeconds(2) },
    };

    /// <summary>Lets a writer fill the archive, perhaps with an obstacle.</summary>
    /// <returns>The steps that the obstacle's problem advises; <see langword="null"/> if there is no obstacle.</returns>
    private async Task<Func<Task>?> AddAbsentWriterAsync()
    {
        var disk = new InMemoryFeedStorage(SimulatedProcess.KeyOf("writer"));
        var writer = await OpenWriterAsync();
        _written = await WriteAsync(writer);
        var obstacle = Choose("no obstacle", "a deleted entry", "a damaged entry", "a restamp", "a future date on a lost disk");
        var entry = PickEntryOf(writer);
        var isAhead = obstacle is "a restamp" or "a future date on a lost disk";
        var lastGood = _archive.Entries[^1].Info.Position;
        writer.Process.DaysAhead = 365;
        var early = isAhead ? await WriteAsync(writer) : 0;
        _written += early;
        await writer.Store.DisposeAsync();
        if (obstacle == "a deleted entry") await _archive.RemoveAsync([entry], default);

        // The byte is in the frame's head or in the update. A later signature would make up for a damaged one.
        if (obstacle == "a damaged entry") _archive.Damage(entry, world.Chance(0.5) ? 0 : ^(TestSigner.Size + 3));
        return obstacle switch
        {
            "no obstacle" => null,
            "a restamp" => async () => Assert.Equal(early, await (await OpenWriterAsync()).Store.Sync.RestampAsync()),
            "a future date on a lost disk" => GiveUpAsync,
            _ => RefillAsync,
        };

        Task<Site> OpenWriterAsync() => OpenAsync(network: null, o => o with { StorageFactory = _ => disk }, name: "writer");

        async Task GiveUpAsync()
        {
            Assert.Contains($"{writer.Store.Source}, from entry {lastGood + 1} on", _watched[0].Store.Sync.Status.Detail);
            await _archive.RemoveAsync([.. PositionsOf(writer).Where(position => position > lastGood)], default);
            _written -= early;
        }

        async Task RefillAsync()
        {
            await _archive.RemoveAsync([entry], default);
            _archive.MayHaveGaps = true;
            await OpenWriterAsync();
            await _clock.WaitAsync(1);
            _archive.MayHaveGaps = false;
        }
    }

    private async Task AddStrangerAsync()
    {
        var name = $"stranger {_strangers.Count}";
        _strangers.Add(SimulatedProcess.KeyOf(name));
        var kind = Choose("an unsigned program", "a stranger's date", "a stranger's gap", "a stranger's damage", "a silent stranger");
        if (kind == "a silent stranger")
        {
            var link = _network.Connect();
            link.Disconnect();
            var silent = await OpenAsync(network: null, o => o.UseTransport(_ => new MutedTransport(link)), name);
            silent.Store.Dispatch(new Added(1));
            await _clock.WaitAsync(1);
            link.Reconnect();
            return;
        }

        var isSigned = kind != "an unsigned program";
        var stranger = await OpenAsync(network: null, o => isSigned ? o : (o with { SignerFactory = null }).AllowUnsigned(), name);
        _strangers.Add(stranger.Store.Source.Peer);
        if (kind == "a stranger's date") stranger.Process.DaysAhead = 365;
        await WriteAsync(stranger, text: "strange", most: 4);
        if (kind == "a stranger's gap") await _archive.RemoveAsync([PickEntryOf(stranger)], default);
        if (kind == "a stranger's damage") _archive.Damage(PickEntryOf(stranger), ^10);
        await stranger.Store.DisposeAsync();
    }

    private async Task WatchTrafficAsync(Action<LedgerStore> check)
    {
        var before = _watched.ConvertAll(static site => (site.Archive, site.Archive.Looks, site.Archive.BytesRead));
        await WatchAsync(seconds: 300, check);
        foreach (var (archive, looks, bytes) in before)
        {
            Assert.InRange(archive.Looks - looks, 0, 30);
            Assert.InRange(archive.BytesRead - bytes, 0, 15 * BytesPerLook);
        }
    }

    private async Task WatchAsync(int seconds, Action<LedgerStore> check)
    {
        for (var end = world.Now + TimeSpan.FromSeconds(seconds); world.Now < end; await _clock.WaitAsync(0.3))
        {
            foreach (var site in _watched) check(site.Store);
        }
    }

    private void AssertCompleteIfUpToDate(LedgerStore store)
    {
        world.See($"a peer that is {store.Sync.Status.Phase}");
        if (store.Sync.Status.Phase != SyncPhase.UpToDate) return;
        Assert.Equal(_written, store.State.Notes.Count(static note => note.StartsWith("work", StringComparison.Ordinal)));
    }

    private void AssertStalled(LedgerStore store)
    {
        Assert.True(store.Sync.Status.Phase == SyncPhase.Stalled, $"At {world.Now}, a peer lacks updates, but is {store.Sync.Status}");
        Assert.NotEmpty(store.Health.Problems);
    }

    private void AssertFine(LedgerStore store)
    {
        Assert.True(store.Sync.Status.Phase == SyncPhase.UpToDate, $"At {world.Now}, a peer without obstacles is {store.Sync.Status}");
        Assert.Empty(store.Health.Problems);
        AssertCompleteIfUpToDate(store);
    }

    /// <summary>Writes some updates, each as an entry of its own, and returns how many.</summary>
    private async Task<int> WriteAsync(Site site, string text = "work", int most = 20)
    {
        var count = world.Random.Next(2, most + 1);
        for (var i = 0; i < count; i++)
        {
            site.Store.Dispatch(new Tests.Noted(text.PadRight(world.Random.Next(2000))));
            await site.Store.FlushAsync();
        }

        return count;
    }

    private Task<Site> OpenAsync(InMemoryNetwork? network, Func<StoreOptions, StoreOptions> configure, string? name = null)
    {
        var process = new SimulatedProcess(world, name ?? $"site {_sites.Count}");
        return OpenAsync(process, new MemoryArchiveTransport(_archive, network) { ReportWrongCall = _wrongCalls.Add }, configure);
    }

    private async Task<Site> OpenAsync(
        SimulatedProcess process, MemoryArchiveTransport transport, Func<StoreOptions, StoreOptions> configure)
    {
        var table = new LedgerTable { IsOrderedByClock = true, HashesStates = true, Strangers = _strangers };
        var store = await LedgerStore.OpenAsync(Configure, table);
        _sites.Add(new Site(store, process, transport.Archive));
        return _sites[^1];

        StoreOptions Configure(StoreOptions options)
        {
            options = configure(process.Configure(options) with { Genesis = Genesis });
            return options.TransportFactory is null ? options.UseTransport(transport) : options;
        }
    }

    // Peers cannot detect a missing last entry, so choose an earlier one.
    private ulong PickEntryOf(Site site) => world.Any([.. PositionsOf(site).SkipLast(1)]);

    private IEnumerable<ulong> PositionsOf(Site site) =>
        _archive.Entries.Where(entry => entry.Info.Source == site.Store.Source).Select(static entry => entry.Info.Position);

    private string Choose(params string[] choices)
    {
        var choice = world.Any(choices);
        world.See(choice);
        world.Trace($"{choice}");
        return choice;
    }

    private sealed record Site(LedgerStore Store, SimulatedProcess Process, MemoryArchive Archive);
}
