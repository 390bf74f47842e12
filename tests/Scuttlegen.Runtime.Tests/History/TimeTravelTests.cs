using System.Collections.Immutable;

namespace Scuttlegen.Tests.History;

/// <summary>Reading earlier states from a history, forwards and backwards.</summary>
public class TimeTravelTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(700)]
    [InlineData(5000)]
    public async Task Reading_backwards_gives_the_same_states_as_forwards_and_as_StateAt(int count)
    {
        var disk = new InMemoryFeedStorage();
        await using (var author = await LedgerStore.OpenAsync(OnDisk, new LedgerTable { IgnoresFailed = true }))
        {
            for (var i = 0; i < count; i++)
            {
                if (i % 3 == 0) author.Dispatch(new Multiplied((i % 5) + 2));
                else if (i % 97 == 0) author.Dispatch(new Failed());
                else author.Dispatch(new Added(i));
            }
        }

        await using var store = await LedgerStore.OpenAsync(OnDisk);
        var history = store.History;
        store.Dispatch(new Added(77));
        var forwards = history.WithStates().ToList();
        Assert.Equal(count, forwards.Count);
        Assert.Equal(
            forwards.AsEnumerable().Reverse().Select(at => (at.Update, at.State.Value)),
            history.WithStatesBackwards().Select(at => (at.Update, at.State.Value)));
        Assert.Equal(history.Reverse(), history.Backwards());
        if (count > 0) Assert.Equal(forwards[^1].State.Value, history.State.Value);
        for (var i = 0; i < count; i += 1 + (count / 50))
            Assert.Equal(forwards[i].State.Value, history.StateAt(forwards[i].Update.Stamp).Value);
        Assert.Equal(history.InitialState.Value, history.StateAt(default).Value);

        StoreOptions OnDisk(StoreOptions options) => options with { StorageFactory = _ => disk };
    }

    [Fact]
    public async Task Reading_the_last_few_states_folds_only_few_updates()
    {
        var folded = 0;
        await using var store = await LedgerStore.OpenAsync(table: new LedgerTable { Folding = _ => folded++ });
        for (var i = 0; i < 10_000; i++) store.Dispatch(new Added(1));
        folded = 0;
        Assert.Equal([10_001L, 10_000, 9_999], store.History.WithStatesBackwards().Take(3).Select(at => at.State.Value));
        Assert.InRange(folded, 3, 2 * 64);
    }
}
