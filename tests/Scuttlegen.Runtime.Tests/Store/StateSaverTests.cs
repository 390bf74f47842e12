using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests;

/// <summary>When a store saves its state.</summary>
public sealed class StateSaverTests
{
    private readonly FailingStates _storage = new();
    private readonly List<StoredBatch> _log = [];
    private readonly Replica<Ledger> _replica =
        new(new LedgerTable { HashesStates = true }, Lab.Store, Lab.SourceOf(1), new(), new Random(1)) { HasNoTransport = true };

    public StateSaverTests() =>
        _replica.With(new StateSaver<Ledger>(_replica, _storage, default, NullLogger.Instance) { FewestUpdates = 2000 });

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

    [Fact]
    public void An_idle_store_saves_its_state()
    {
        Write(1000);
        Assert.Empty(_replica.TakeJobs());
        _replica.Context.Now = _replica.NextDeadline;
        Assert.Equal(TimeSpan.FromSeconds(2), _replica.Context.Now);
        Assert.Empty(_replica.Finish(Assert.Single(_replica.TakeJobs())));
        Assert.Equal((1, TimeSpan.MaxValue), (_storage.Written, _replica.NextDeadline));
    }

    [Theory]
    [InlineData("nothing", true)]
    [InlineData("a batch twice", true)]
    [InlineData("a missing batch", false)]
    [InlineData("a fork", false)]
    [InlineData("another branch of the same length", false)]
    public async Task The_batches_of_a_saved_state_stay_packed_if_all_are_there(string change, bool staysPacked)
    {
        for (var i = 0; i < 4; i++) Write(500);
        _replica.Finish(Assert.Single(_replica.TakeJobs()));
        Write(1);
        if (change == "a batch twice") _log.Add(_log[1]);
        if (change == "a missing batch") _log.RemoveAt(1);
        if (change == "a fork") _log.Add(_log[1] with { Body = new byte[1] });
        if (change == "another branch of the same length") _log[3] = _log[3] with { Body = _log[3].Body[1..] };

        var next = new Replica<Ledger>(_replica.Table, Lab.Store, _replica.Self, new(), new Random(1));
        var saver = next.With(new StateSaver<Ledger>(next, _storage, default, NullLogger.Instance) { KeepsPacked = true });
        await saver.ResumeAsync(TestContext.Current.CancellationToken);
        var later = await saver.ReadPackedAsync(_log.ToAsyncEnumerable, static () => default);
        Assert.Equal(staysPacked, later is not null);
        if (later is null) return;

        next.Load(await later.SingleAsync(TestContext.Current.CancellationToken));
        next.Loaded();
        Assert.Equal((_replica.DigestHash, _replica.State.Value), (next.DigestHash, next.State.Value));
        Assert.Equal(_replica.GetHistory().Select(Lab.Describe), next.GetHistory().Select(Lab.Describe));
    }

    private void Write(int updates)
    {
        for (var i = 0; i < updates; i++) _replica.Dispatch(LedgerTable.AddedKind, new Added(1), 0);
        _replica.EndTurn(TimeSpan.Zero);
        _log.AddRange(_replica.Output.Batches);
        _replica.StoreOutput();
    }

    private sealed class FailingStates : ISavedStates
    {
        private ReadOnlyMemory<byte> _state;

        /// <summary>How many of the next writes fail.</summary>
        public int Failures { get; set; }

        /// <summary>How many states were written.</summary>
        public int Written { get; private set; }

        public ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) => new(_state);

        public ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default)
        {
            if (Failures-- > 0) throw new IOException("The disk is full.");
            _state = state;
            Written++;
            return default;
        }
    }
}
