using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>A history reads old updates from the file when they are needed.</summary>
public sealed class BegunReadingTests : IDisposable
{
    // Enough for several ranges.
    private const int Written = 40_000;

    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_history_reads_only_the_range_that_it_needs()
    {
        await WriteAsync();
        await using var store = await OpenAsync();
        var history = store.History;
        Assert.Equal(new Added(1), history[Written - 1].Action);
        await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
        await store.DisposeAsync();

        // The cut has read the updates too, and left them to the garbage collector.
        GC.Collect();
        Assert.Throws<HistoryCutException>(() => history[0]);
    }

    private async Task WriteAsync()
    {
        await using var store = await OpenAsync();
        for (var i = 0; i < Written; i++)
        {
            store.Dispatch(new Added(1));
            if (i % 500 == 0) await store.FlushAsync(Cancel);
        }
    }

    private ValueTask<LedgerStore> OpenAsync() =>
        LedgerStore.OpenAsync(o => o.UseSqlite(Log), new LedgerTable { HashesStates = true, RulesHash = "1" });
}
