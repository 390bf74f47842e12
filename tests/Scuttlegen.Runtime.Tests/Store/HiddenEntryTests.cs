namespace Scuttlegen.Tests;

/// <summary>A feed in the archive that ends with a copy of an old entry.</summary>
public sealed class HiddenEntryTests : IAsyncDisposable
{
    private readonly MemoryArchive _archive = new();
    private readonly InMemoryFeedStorage _disk = new();
    private readonly RunningClock _clock = new() { TimerSpeed = 100 };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _archive.DisposeAsync();
        await _disk.DisposeAsync();
    }

    [Fact]
    public async Task A_peer_that_holds_exactly_the_copied_entry_finds_the_later_ones_alone()
    {
        await using (var author = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(new MemoryArchiveTransport(_archive))))
        {
            await WriteAsync(author);
            await using (var early = await OpenReaderAsync()) await Eventually.Holds(() => early.State.Notes.Count == 1);
            await WriteAsync(author);
            await WriteAsync(author);
        }

        var (first, last) = (_archive.Entries[0], _archive.Entries[^1]);
        Assert.NotEqual(0UL, await _archive.AppendAsync(first with { Info = first.Info with { Position = last.Info.Position } }, Cancel));

        await using var reader = await OpenReaderAsync();
        await Eventually.Holds(() =>
        {
            _clock.Jump(TimeSpan.FromSeconds(5));
            return reader.State.Notes.Count == 3;
        });
    }

    private static async Task WriteAsync(LedgerStore author)
    {
        author.Dispatch(new Noted("an entry of its own"));
        await author.FlushAsync(Cancel);
    }

    private ValueTask<LedgerStore> OpenReaderAsync() => LedgerStore.OpenAsync(o =>
        o.AllowUnsigned().UseTransport(new MemoryArchiveTransport(_archive)) with { StorageFactory = _ => _disk, TimeProvider = _clock });
}
