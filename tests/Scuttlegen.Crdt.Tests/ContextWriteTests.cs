using Scuttlegen.Runtime;
using Scuttlegen.Testing;
using Scuttlegen.Tests;
using Scuttlegen.Undo;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Several writes of one update to a last-writer-wins type.</summary>
public sealed class ContextWriteTests
{
    private static readonly string[] Words = ["az", "za", "z-", "z-a", "aza", "-a"];

    [Fact]
    public void The_later_write_wins_alone_and_in_a_group()
    {
        var network = new SimulatedNetwork<BinderStore, Binder>(peers: 2);
        foreach (var word in Words)
        {
            network.Dispatch(0, new LettersWritten(word));
            Check(word[^1..]);
            network.Dispatch(0, new LettersWritten("z"), new LettersWritten(word));
            Check(word[^1..]);
        }

        void Check(string last)
        {
            network.Settle();
            Assert.Equal((last, last, last), (network[1].Status.Value, NameIn(network[1]), network[1].Tree.Last().Value));
        }
    }

    [Fact]
    public void Peers_agree_through_replays_and_compactions() => Simulate.Store<BinderStore, Binder>(
        state => state.Status.GetValueOrDefault("-") == NameIn(state),
        (random, _) => new LettersWritten(Words[random.Next(Words.Length)]),
        options: new SimulationOptions { CutsLogs = true });

    [Fact]
    public void The_last_delta_gives_the_result_and_an_earlier_update_loses()
    {
        var before = LWWMap<int, string>.Empty.Set(0, "m", At(1)).Value;
        var (after, delta) = before.Set(0, "z", At(2)).Value.Set(0, "a", At(2));
        Assert.True(before.MergeDelta(delta) == after);
        Assert.True(before.IsSubsumedBy(after));
        Assert.Same(after, after.Remove(0, At(1)).Value);
        Assert.Equal("a", after.Remove(0, At(3)).Value.EraseHidden().Value.Set(0, "z", At(2)).Value.Set(0, "a", At(2)).Value[0]);
    }

    [Fact]
    public void A_change_of_an_older_value_wins_and_states_still_merge_in_any_order()
    {
        var first = Write(Binder.Empty, "z");
        var second = Write(first, "a");
        var alone = Write(Binder.Empty, "a");
        Assert.Equal(alone, second);
        Assert.Equal(first.Merge(second), second.Merge(first));
        Assert.Equal(first, first.MergeDelta(new Binder.Delta { Status = alone.Status, Names = alone.Names, Tree = alone.Tree }));

        static Binder Write(Binder state, string value) => state.With(
            status: Binder.Empty.Status.Set(value, At(1)),
            names: Binder.Empty.Names.Set(0, value, At(1)),
            tree: Binder.Empty.Tree.SetValue(new TreeNodeId(Dot.From(At(1))), value, At(1)));
    }

    [Theory]
    [InlineData("register")]
    [InlineData("map")]
    public async Task A_stamped_write_of_a_group_still_loses_in_With_and_is_reported(string target)
    {
        using var log = new LogRecorder();
        await using var store = await BinderStore.OpenAsync(o => o with { LoggerFactory = log }, TestContext.Current.CancellationToken);
        store.Dispatch([new LettersStamped(target, "z"), new LettersStamped(target, "a")]);
        Assert.Equal("z", store.State.Status.GetValueOrDefault(NameIn(store.State)));
        await store.DisposeAsync();
        Assert.Single(log.Warnings);
    }

    [Fact]
    public async Task Undo_restores_the_value_before_all_writes()
    {
        await using var store = await BinderStore.OpenAsync(null, TestContext.Current.CancellationToken);
        var stack = new UndoStack<Binder>(store)
            .For<LettersWritten>((_, step) => step.TryRestore(NameIn, out var earlier) ? new LettersWritten(earlier) : null);
        stack.Dispatch(new LettersWritten("m"));
        stack.Dispatch(new LettersWritten("z-a"));
        stack.Undo();
        Assert.Equal("m", NameIn(store.State));
        stack.Redo();
        Assert.Equal("a", NameIn(store.State));
    }

    [Theory]
    [InlineData("register", "za", 1)]
    [InlineData("map", "za", 1)]
    [InlineData("map", "a-", 1)]
    [InlineData("node", "za", 1)]
    [InlineData("move", "-a", 1)]
    [InlineData("register", "azz", 0)]
    [InlineData("map", "--aa", 0)]
    [InlineData("move", "aa", 0)]
    [InlineData("merge", "za", 0)]
    public async Task A_store_reports_a_lost_write_once(string target, string letters, int reports)
    {
        using var log = new LogRecorder();
        await using (var store = await BinderStore.OpenAsync(o => o with { LoggerFactory = log }, TestContext.Current.CancellationToken))
        {
            await store.DispatchAsync(new LettersStamped(target, letters), TestContext.Current.CancellationToken);
            await store.DispatchAsync(new LettersStamped(target, letters), TestContext.Current.CancellationToken);
            Assert.Equal("z", store.State.Status.GetValueOrDefault("z"));
            store.Dispatch(new LettersWritten("za"));
            Assert.True(store.CanDispatch(new LettersStamped("register", "za"), out _));
        }

        Assert.Equal(reports, log.Warnings.Count());
        Assert.All(log.Warnings, warning => Assert.Matches("WriteStamped.*has lost a write", warning));
    }

    private static ReplayContext At(ulong time) => ReplayContexts.Create(default, new(time, default), time, DateTimeOffset.UnixEpoch, "");

    private static string NameIn(Binder state) => state.Names.TryGetValue(0, out var name) ? name : "-";
}
