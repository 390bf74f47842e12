using System.Collections.Immutable;

namespace Scuttlegen.Tests;

/// <summary>What an archiver reads and writes when stamps are too far ahead. No two peers share a network.</summary>
public sealed class ArchivedRestampTests : IAsyncDisposable
{
    private readonly MemoryArchive _archive = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _archive.DisposeAsync();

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
        var (clock, transport) = (new RunningClock { DaysAhead = daysAhead }, new MemoryArchiveTransport(_archive));
        storage ??= new InMemoryFeedStorage();
        var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(transport) with { TimeProvider = clock, StorageFactory = _ => storage },
            new LedgerTable { IsOrderedByClock = true, HashesStates = true });
        return new Peer(store, clock, transport);
    }

    private sealed record Peer(LedgerStore Store, RunningClock Clock, MemoryArchiveTransport Transport) : IAsyncDisposable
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
}
