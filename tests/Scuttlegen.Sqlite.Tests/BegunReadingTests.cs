using System.Collections;
using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>Below check level 0.8, a history no longer needs the file once it has read an old update from it.</summary>
public sealed class BegunReadingTests : IDisposable
{
    // Enough for several ranges.
    private const int Written = 40_000;

    private static readonly Dictionary<string, Func<History<Ledger>, IEnumerable>> Readers = new(StringComparer.Ordinal)
    {
        [nameof(History<>.GetEnumerator)] = static history => history,
        [nameof(History<>.Backwards)] = static history => history.Backwards(),
        [nameof(History<>.WithStates)] = static history => history.WithStates(),
        [nameof(History<>.WithStatesBackwards)] = static history => history.WithStatesBackwards(),
        ["by index"] = static history => Enumerable.Range(0, history.Count).Select(index => history[index]),
    };

    private readonly TemporaryFolder _folder = new();

    public static MatrixTheoryData<string, string> Cases => new(Readers.Keys, ["pruned", "moved"]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task A_loop_that_has_begun_ends_normally(string reader, string loss)
    {
        await WriteAsync();
        await using var store = await OpenAsync();

        // This reader then begins in memory.
        if (reader == nameof(History<>.WithStatesBackwards)) await store.DispatchAsync(new Added(1), Cancel);
        var (history, read) = (store.History, 0);
        foreach (var _ in Readers[reader](history))
        {
            if (++read == 1) await LoseAsync(store, loss);
        }

        Assert.InRange(history.Count, Written, Written + 1);
        Assert.Equal(history.Count, read);
        Assert.Empty(history.Unapplied());
        Assert.Equal(history.InitialState.Value + 1001, history.StateAt(history[1000].Stamp).Value);
    }

    [Fact]
    public async Task At_level_8_the_history_reads_only_the_range_that_it_needs()
    {
        await WriteAsync(level: 8);
        await using var store = await OpenAsync(level: 8);
        var history = store.History;
        Assert.Equal(new Added(1), history[Written - 1].Action);
        await LoseAsync(store, "pruned");
        Assert.Throws<HistoryCutException>(() => history[0]);
    }

    private async Task LoseAsync(LedgerStore store, string loss)
    {
        if (loss == "pruned") await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
        await store.DisposeAsync();
        if (loss == "moved") File.Move(Log, _folder.Path("elsewhere.db"));

        // The cut has read the updates too, and left them to the garbage collector.
        GC.Collect();
    }

    private async Task WriteAsync(int level = 7)
    {
        await using var store = await OpenAsync(level);
        for (var i = 0; i < Written; i++)
        {
            store.Dispatch(new Added(1));
            if (i % 500 == 0) await store.FlushAsync(Cancel);
        }
    }

    private ValueTask<LedgerStore> OpenAsync(int level = 7) =>
        LedgerStore.OpenAsync(o => o.UseSqlite(Log), new LedgerTable { HashesStates = true, RulesHash = "1", Level = level });
}
