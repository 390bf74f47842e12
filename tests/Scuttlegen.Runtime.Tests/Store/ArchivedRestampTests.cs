using System.Collections.Immutable;

namespace Scuttlegen.Tests;

/// <summary>What an archiver reads and writes when stamps are too far ahead. No two peers share a network.</summary>
public class ArchivedRestampTests
{
    private readonly MemoryArchive _archive = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Refused_batches_are_taken_once_the_clock_reaches_them()
    {
        await using var box = await OpenMutedAsync();
        await using var reader = await OpenAsync();
        await reader.LookAsync();
        Assert.Single(reader.Notes);
        reader.Clock.DaysAhead = 365;
        await reader.LookAsync();
        await Eventually.Holds(() => reader.Notes.SequenceEqual(box.Notes));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_restamp_the_archivers_come_to_rest(bool hasOlderVersionAddedProof)
    {
        await using var box = await OpenMutedAsync();
        var storage = new PlainStorage();
        await using (var before = await OpenAsync(storage)) await before.LookAsync();
        await box.RestampAsync();
        if (hasOlderVersionAddedProof)
        {
            var (kept, proof) = (_archive.Entries[0], _archive.Entries[2]);
            Assert.NotEqual(0UL, await _archive.AppendAsync(proof with { Info = kept.Info with { Position = 3 } }, Cancel));
            await AssertAtRestAsync(box);
            Assert.Equal(5, _archive.Entries.Count);
        }

        await using var reader = await OpenAsync(storage);
        await Eventually.Holds(() => reader.Stamps.SequenceEqual(box.Stamps));
        await AssertAtRestAsync(box, reader);
    }

    [Fact]
    public async Task A_new_peer_counts_them_once_after_a_cut_even_when_their_date_has_come()
    {
        await using var box = await OpenMutedAsync();
        await box.RestampAsync();
        await box.Store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
        await box.Store.FlushAsync(Cancel);
        await using var reader = await OpenAsync(daysAhead: 400);
        await AssertAtRestAsync(box, reader);
        await Eventually.Holds(() => reader.Notes.SequenceEqual(box.Notes));
    }

    private async Task AssertAtRestAsync(params Peer[] peers)
    {
        foreach (var peer in peers) await peer.LookAsync();
        var before = (_archive.Entries, _archive.Reads);
        foreach (var peer in peers) await peer.LookAsync();
        Assert.Equal(before, (_archive.Entries, _archive.Reads));
    }

    private async Task<Peer> OpenMutedAsync()
    {
        var box = await OpenAsync();
        foreach (var days in (int[])[0, 365])
        {
            box.Clock.DaysAhead = days;
            box.Store.Dispatch(new Noted($"day {days}"));
            await box.Store.FlushAsync(Cancel);
        }

        box.Clock.DaysAhead = 0;
        return box;
    }

    private async Task<Peer> OpenAsync(IFeedStorage? storage = null, int daysAhead = 0)
    {
        var (clock, transport) = (new RunningClock { DaysAhead = daysAhead }, new Transport(_archive));
        storage ??= new InMemoryFeedStorage();
        var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(transport) with { TimeProvider = clock, StorageFactory = _ => storage },
            new LedgerTable { IsOrderedByClock = true, HashesStates = true });
        return new Peer(store, clock, transport);
    }

    private sealed record Peer(LedgerStore Store, RunningClock Clock, Transport Transport) : IAsyncDisposable
    {
        public ImmutableList<string> Notes => Store.State.Notes;

        public IEnumerable<Stamp> Stamps => Store.History.Select(static update => update.Stamp);

        public async Task RestampAsync()
        {
            Assert.Equal(1, await Store.Sync.RestampAsync(Cancel));
            await Store.FlushAsync(Cancel);
        }

        /// <summary>Lets the archiver finish four rounds. Each new connection begins one.</summary>
        public Task LookAsync()
        {
            var looks = Transport.Archive.Looks;
            return Eventually.Holds(() =>
            {
                if (Transport.Archive.Looks > looks + 4) return true;
                Transport.Inner.Disconnect();
                Transport.Inner.Reconnect();
                return false;
            });
        }

        public ValueTask DisposeAsync() => Store.DisposeAsync();
    }

    private sealed class Transport(MemoryArchive archive) : ITransport, IArchiveTransport
    {
        public InMemoryTransport Inner { get; } = new InMemoryNetwork().Connect();

        public MemoryArchive Archive { get; } = archive.Share();

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            Inner.JoinAsync(store, self, receiver, cancellationToken);

        public IArchive OpenArchive(StoreId store) => Archive;

        public ValueTask DisposeAsync() => Inner.DisposeAsync();
    }

    private sealed class MemoryArchive : IArchive
    {
        private Content _shared = new();

        public ImmutableList<ArchiveEntry> Entries => _shared.Entries;

        public int Reads => _shared.Reads;

        /// <summary>The looks of one peer.</summary>
        public int Looks { get; private set; }

        private IEnumerable<ArchiveEntryInfo> Infos => Entries.Select(static entry => entry.Info);

        public MemoryArchive Share() => new() { _shared = _shared };

        public ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken)
        {
            Looks++;
            lock (_shared)
            {
                var ends = Infos.Reverse().DistinctBy(static entry => entry.Source);
                return new(new ArchiveContent(_shared.Position, [.. ends]) { Cut = _shared.Cut });
            }
        }

        public ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken) =>
            new(Infos.Where(entry => entry.Source == feed.Source && entry.Sequence > sequence).Cast<ArchiveEntryInfo?>().FirstOrDefault());

        public IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, CancellationToken cancellationToken)
        {
            lock (_shared) _shared.Reads++;
            return Entries.Where(entry => entry.Info.Position >= first).ToAsyncEnumerable();
        }

        public ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken)
        {
            lock (_shared)
            {
                if (Infos.LastOrDefault(info => info.Source == entry.Info.Source).Position != entry.Info.Position) return new(0);
                _shared.Entries = Entries.Add(entry with { Info = entry.Info with { Position = ++_shared.Position } });
                return new(_shared.Position);
            }
        }

        public ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken) => new(Infos.ToList());

        public ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken)
        {
            lock (_shared) _shared.Entries = Entries.RemoveAll(entry => positions.Contains(entry.Info.Position));
            return default;
        }

        public ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken) => new(_shared.Snapshot);

        public ValueTask<bool> WriteCutAsync(
            ReadOnlyMemory<byte> cut,
            ReadOnlyMemory<byte> snapshot,
            IReadOnlyDictionary<Source, ulong> covered,
            CancellationToken cancellationToken)
        {
            lock (_shared) (_shared.Cut, _shared.Snapshot) = (cut, snapshot);
            return new(true);
        }

        public ValueTask EndRemovalAsync(CancellationToken cancellationToken) => default;

        public ValueTask DisposeAsync() => default;

        private sealed class Content
        {
            public ImmutableList<ArchiveEntry> Entries { get; set; } = [];

            public ReadOnlyMemory<byte> Cut { get; set; }

            public ReadOnlyMemory<byte> Snapshot { get; set; }

            public ulong Position { get; set; }

            public int Reads { get; set; }
        }
    }
}
