using Scuttlegen.Runtime;
using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

[GossipAction]
public sealed partial record Stepped;

[LocalAction]
public sealed record Pointed;

public sealed record Points(int Count);

public sealed record Walk(int Steps, [LocalSlice] Points Points)
{
    public static Walk Initial { get; } = new(0, new(0));
}

[GossipStore(typeof(Walk))]
public sealed partial class WalkStore
{
    [Reducer]
    public static Walk Step(Walk walk, Stepped action) => walk with { Steps = walk.Steps + 1 };

    [Reducer]
    public static Points Point(Points points, Pointed action) => new(points.Count + 1);

    internal static async Task<WalkStore> OpenUnloadingAsync(string log, LogRecorder? recorder = null) =>
        new(await OpenStore<Walk>.OpenAsync(
            new UnloadingTable(),
            o => o.UseSqlite(log) with { LoggerFactory = recorder ?? o.LoggerFactory },
            TestContext.Current.CancellationToken));

    private sealed class UnloadingTable : GossipTableCode
    {
        public override string Rules => nameof(Step);
    }
}

/// <summary>Local actions are not stored, so they stay in memory, and do not count in a saved position.</summary>
public sealed class LocalActionUnloadingTests : IDisposable
{
    private const int Steps = 80_000, FirstPointed = 30_000;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_updates_around_local_actions_are_freed_and_no_earlier_state_shifts()
    {
        var log = Path.Combine(_folder.FullName, "log.db");
        await using (var store = await WalkStore.OpenUnloadingAsync(log))
        {
            for (var step = 0; step < Steps; step++)
            {
                if (step >= FirstPointed && step % 2 == 0) store.Dispatch(new Pointed());
                if (step % 1000 == 0) await store.DispatchAsync(new Stepped());
                else store.Dispatch(new Stepped());
            }

            var history = store.History;
            Assert.InRange(history.Count - history.Loaded.Count, FirstPointed + 1, history.Count);
            Assert.Equal(new Walk(Steps, new((Steps - FirstPointed) / 2)), history.WithStates().Last().State);
        }

        await using var again = await WalkStore.OpenUnloadingAsync(log);
        var reopened = again.History;
        Assert.Equal(Steps, again.Driver.Access.Read(static replica => replica.Parts.Timeline.SavedCount));
        Assert.InRange(reopened.CheckpointBefore(Steps - 1).Position, Steps - 4096, Steps - 1);
        for (var count = Steps - 1; count > 0; count -= 3001)
            Assert.Equal(new Walk(count, new(0)), reopened.StateAt(reopened[count - 1].Stamp));
    }

    [Fact]
    public async Task A_store_says_once_that_it_keeps_very_many_local_actions()
    {
        using var recorder = new LogRecorder();
        await using var store = await WalkStore.OpenUnloadingAsync(Path.Combine(_folder.FullName, "log.db"), recorder);
        for (var round = 0; round < 30; round++)
        {
            for (var i = 0; i < 10_000; i++) store.Dispatch(new Pointed());
            await store.DispatchAsync(new Stepped(), TestContext.Current.CancellationToken);
        }

        var warning = Assert.Single(recorder.Warnings);
        Assert.Matches(@"The store keeps 2[67]\d{4} updates in memory\. They are local actions", warning);
    }

    [Fact]
    public async Task A_restamp_that_moves_a_local_action_loads_no_saved_update()
    {
        var log = Path.Combine(_folder.FullName, "log.db");
        await using (var first = await WalkStore.OpenUnloadingAsync(log))
        {
            for (var step = 0; step < 2000; step++) first.Dispatch(new Stepped());
        }

        await using var store = await WalkStore.OpenUnloadingAsync(log);
        var last = store.Dispatch(new Pointed());

        var loaded = store.Driver.Access.Read(replica =>
        {
            Assert.Equal(last.Time, replica.Parts.Timeline.MoveLocalActionsTo(last.Time - 1));
            return (replica.Parts.Timeline.LoadedCount, replica.State);
        });

        Assert.Equal((1, new Walk(2000, new(1))), loaded);
    }
}
