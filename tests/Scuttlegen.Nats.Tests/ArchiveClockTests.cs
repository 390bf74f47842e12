using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>A store with an archive, on a clock that a test moves.</summary>
public sealed class ArchiveClockTests
{
    [Fact]
    public async Task The_store_waits_when_its_next_look_is_less_than_a_millisecond_away()
    {
        var cancel = TestContext.Current.CancellationToken;
        var clock = new WatchedClock();
        await using var server = await Archives.StartAsync();
        await using var store = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseNats(server.Url, new NatsArchiveOptions()) with { TimeProvider = clock });
        store.Dispatch(new Added(1));
        await Eventually.Holds(() =>
        {
            clock.Step();
            return store.Sync.Status is { HasSynced: true, PendingCount: 0 };
        });

        // The next look is due at a random time within 30 seconds.
        await Task.Run(() => Enumerable.Range(0, 30_000).ToList().ForEach(_ => clock.Step()), cancel);

        Assert.False(clock.WasPolled);
    }

    /// <summary>Ends a loop that reads the time again and again while it stands still.</summary>
    private sealed class WatchedClock() : FakeTimeProvider(DateTimeOffset.UtcNow)
    {
        private int _reads;

        public bool WasPolled { get; private set; }

        public void Step()
        {
            Volatile.Write(ref _reads, 0);
            Advance(TimeSpan.FromMilliseconds(1));
        }

        public override long GetTimestamp()
        {
            if (Interlocked.Increment(ref _reads) != 100_000) return base.GetTimestamp();
            WasPolled = true;
            throw new InvalidOperationException("The clock is polled.");
        }
    }
}
