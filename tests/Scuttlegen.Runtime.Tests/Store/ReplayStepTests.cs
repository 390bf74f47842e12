namespace Scuttlegen.Tests;

/// <summary>How long a replay keeps the lock, for which callers of the store have to wait.</summary>
public class ReplayStepTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>The clock stands still, so every update seems cheap, and the whole replay runs under the lock.</summary>
    [Fact]
    public async Task A_replay_under_the_lock_reads_the_clock_after_a_few_updates_however_cheap_the_earlier_ones_were()
    {
        var network = new InMemoryNetwork();
        var counter = new FoldCounter();
        var clock = new RunningClock { Date = DateTimeOffset.UnixEpoch, Speed = 0, TimerSpeed = 1, OnRead = FoldCounter.NoteClockRead };
        var cable = network.Connect();
        await using var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(network.Connect()) with { TimeProvider = clock },
            new LedgerTable { Folding = _ => counter.NoteFolded() });
        cable.Disconnect();
        await using var late = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(cable) with { TimeProvider = clock });
        await late.DispatchAsync(new Added(1), Cancel);
        for (var i = 0; i < 20_000; i++) store.Dispatch(new Multiplied(3));
        await store.FlushAsync(Cancel);

        var (before, changed) = (store.State.Value, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        using var subscription = store.Subscribe(state =>
        {
            if (state.Value != before) changed.TrySetResult();
        });
        counter.IsCounting = true;
        cable.Reconnect();
        await changed.Task.WaitAsync(Cancel);

        Assert.InRange(store.Statistics.UpdatesReplayed, 19_000, 21_000);
        Assert.InRange(counter.MostFoldedUnseen, 1, 16);
    }

    private sealed class FoldCounter
    {
        [ThreadStatic]
        private static int _folded;

        public bool IsCounting { get; set; }

        /// <summary>The most updates that one thread has folded without reading the clock.</summary>
        public int MostFoldedUnseen { get; private set; }

        public void NoteFolded()
        {
            if (IsCounting) MostFoldedUnseen = Math.Max(MostFoldedUnseen, ++_folded);
        }

        public static void NoteClockRead() => _folded = 0;
    }
}
