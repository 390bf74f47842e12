using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests;

/// <summary>When a store saves its state.</summary>
public sealed class StateSaverTests : IDisposable
{
    private readonly Wakeup _wakeup = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _wakeup.Dispose();

    [Fact]
    public async Task The_last_save_follows_an_earlier_one_that_still_runs()
    {
        var peer = new Lab(1).Add(1, table: new LedgerTable { HashesStates = true });
        var storage = new SlowStates();
        var saver = new StateSaver<Ledger>(storage, default, TimeProvider.System, NullLogger.Instance);
        WriteAndSave();
        await storage.Begun.Task.WaitAsync(Cancel);
        WriteAndSave();
        storage.Finish.SetResult();
        await saver.Saving.WaitAsync(Cancel);
        Assert.Equal(2, storage.Written);

        void WriteAndSave()
        {
            peer.Write(Enumerable.Repeat(1L, 1000));
            peer.Turn();
            saver.BeginSaving(peer.Replica, isLast: true, _wakeup, CancellationToken.None);
        }
    }

    [Fact]
    public async Task Closing_saves_the_state_again_if_the_last_save_has_failed()
    {
        var peer = new Lab(1).Add(1, table: new LedgerTable { HashesStates = true });
        var storage = new SlowStates();
        var saver = new StateSaver<Ledger>(storage, default, TimeProvider.System, NullLogger.Instance);
        peer.Write(Enumerable.Repeat(1L, 1000));
        peer.Turn();
        saver.BeginSaving(peer.Replica, isLast: true, _wakeup, new CancellationToken(canceled: true));
        await saver.Saving.WaitAsync(Cancel);
        Assert.Equal(0, storage.Written);

        storage.Finish.SetResult();
        saver.BeginSaving(peer.Replica, isLast: true, _wakeup, CancellationToken.None);
        await saver.Saving.WaitAsync(Cancel);

        Assert.Equal(1, storage.Written);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Closing_repeats_a_running_save_only_if_that_fails(int failures)
    {
        var peer = new Lab(1).Add(1, table: new LedgerTable { HashesStates = true });
        var storage = new SlowStates { Failures = failures };
        var saver = new StateSaver<Ledger>(storage, default, TimeProvider.System, NullLogger.Instance);
        peer.Write(Enumerable.Repeat(1L, 1000));
        peer.Turn();
        saver.BeginSaving(peer.Replica, isLast: true, _wakeup, CancellationToken.None);
        saver.BeginSaving(peer.Replica, isLast: true, _wakeup, CancellationToken.None);
        storage.Finish.SetResult();
        await saver.Saving.WaitAsync(Cancel);
        Assert.Equal(1, storage.Written);
    }

    [Fact]
    public async Task A_failed_save_is_repeated_after_ever_longer_pauses()
    {
        var peer = new Lab(1).Add(1, table: new LedgerTable { HashesStates = true });
        var (storage, time) = (new SlowStates { Failures = 2 }, new TimerClock());
        var saver = new StateSaver<Ledger>(storage, default, time, NullLogger.Instance);
        storage.Finish.SetResult();
        peer.Write(Enumerable.Repeat(1L, 64 * 1024));
        peer.Turn();
        foreach (var seconds in new[] { 5, 10 })
        {
            await TurnAsync();
            await Eventually.Holds(() => time.LastPause == TimeSpan.FromSeconds(seconds));
            var failures = storage.Failures;
            await TurnAsync();
            Assert.Equal((failures, 0), (storage.Failures, storage.Written));
            time.Advance(TimeSpan.FromSeconds(seconds));
            await _wakeup.WaitAsync().AsTask().WaitAsync(Cancel);
        }

        await TurnAsync();
        await TurnAsync();
        Assert.Equal(1, storage.Written);

        Task TurnAsync()
        {
            saver.BeginSaving(peer.Replica, isLast: false, _wakeup, CancellationToken.None);
            return saver.Saving.WaitAsync(Cancel);
        }
    }

    /// <summary>Tells for how long the last timer was set.</summary>
    private sealed class TimerClock : FakeTimeProvider
    {
        public TimeSpan LastPause { get; private set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            LastPause = dueTime;
            return timer;
        }
    }

    /// <summary>Does not finish a write until it may.</summary>
    private sealed class SlowStates : ISavedStates
    {
        public TaskCompletionSource Begun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Finish { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>How many of the next writes fail.</summary>
        public int Failures { get; set; }

        /// <summary>How many states were written.</summary>
        public int Written { get; private set; }

        public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => default;

        public async ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
        {
            Begun.TrySetResult();
            await Finish.Task.WaitAsync(cancellationToken);
            if (Failures-- > 0) throw new IOException("The disk is full.");
            Written++;
        }
    }
}
