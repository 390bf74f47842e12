using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests;

/// <summary>When a store saves its state.</summary>
public sealed class StateSaverTests
{
    private readonly FailingStates _storage = new();
    private readonly Replica<Ledger> _replica =
        new(new LedgerTable { HashesStates = true }, Lab.Store, Lab.SourceOf(1), new(), new Random(1)) { HasNoTransport = true };

    public StateSaverTests() => _ = new StateSaver<Ledger>(_replica, _storage, default, NullLogger.Instance) { FewestUpdates = 2000 };

    [Fact]
    public void The_last_save_follows_an_earlier_one_that_still_runs()
    {
        Write(2000);
        var running = Assert.Single(_replica.TakeJobs());
        Write(1000);
        _replica.Context.Jobs.IsClosing = true;
        Assert.Empty(_replica.TakeJobs());

        var last = Assert.Single(_replica.Finish(running));

        Assert.True(last.WritesToStorage);
        Assert.Empty(_replica.Finish(last));
        Assert.Equal(2, _storage.Written);
    }

    [Theory]
    [InlineData(0, 1, 1)]
    [InlineData(1, 2, 1)]
    [InlineData(9, 2, 0)]
    public void Closing_repeats_a_running_save_once_if_that_fails(int failures, int attempts, int written)
    {
        Write(2000);
        _storage.Failures = failures;
        var jobs = _replica.TakeJobs();
        _replica.Context.Jobs.IsClosing = true;
        var count = 0;
        for (; jobs is [var job]; count++) jobs = _replica.Finish(job);
        Assert.Equal((attempts, written), (count, _storage.Written));
    }

    [Fact]
    public void A_failed_save_is_repeated_after_ever_longer_pauses()
    {
        Write(2000);
        _storage.Failures = 2;
        foreach (var seconds in new[] { 5, 5 + 10 })
        {
            Assert.Empty(_replica.Finish(Assert.Single(_replica.TakeJobs())));
            Assert.Equal(TimeSpan.FromSeconds(seconds), _replica.NextDeadline);
            _replica.Context.Now = _replica.NextDeadline - TimeSpan.FromTicks(1);
            Assert.Empty(_replica.TakeJobs());
            _replica.Context.Now = _replica.NextDeadline;
        }

        Assert.Empty(_replica.Finish(Assert.Single(_replica.TakeJobs())));
        Assert.Equal((1, TimeSpan.MaxValue), (_storage.Written, _replica.NextDeadline));
    }

    private void Write(int updates)
    {
        for (var i = 0; i < updates; i++) _replica.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        _replica.EndTurn(TimeSpan.Zero);
        _replica.StoreOutput();
    }

    private sealed class FailingStates : ISavedStates
    {
        /// <summary>How many of the next writes fail.</summary>
        public int Failures { get; set; }

        /// <summary>How many states were written.</summary>
        public int Written { get; private set; }

        public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => default;

        public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
        {
            if (Failures-- > 0) throw new IOException("The disk is full.");
            Written++;
            return default;
        }
    }
}
