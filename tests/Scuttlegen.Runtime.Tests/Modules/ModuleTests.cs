using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Tests.Gossip;

namespace Scuttlegen.Tests.Modules;

/// <summary>A module works with every driver, without a change to any of them.</summary>
public sealed class ModuleTests
{
    [Fact]
    public void A_module_sends_receives_and_computes_in_virtual_time()
    {
        var lab = new Lab(1);
        var (a, b, without) = (lab.Add(1), lab.Add(2), lab.Add(3));
        var module = a.Replica.With(new SquareModule(a.Replica.Context));
        b.Replica.With(new SquareModule(b.Replica.Context));

        lab.Run(2.5);
        Assert.Equal(KeyValuePair.Create(b.Replica.Self, 9u), Assert.Single(module.Squares));
        Assert.Equal(0, without.Count<FrameRefused>());

        b.Crash();
        lab.Run(10);
        Assert.Empty(module.Squares);
    }

    [Fact]
    public async Task A_module_sends_receives_and_computes_in_a_store()
    {
        var (network, time) = (new InMemoryNetwork(), new FakeTimeProvider());
        await using var a = await OpenAsync();
        await using var b = await OpenAsync();
        var module = a.Driver.Access.Read(static replica => replica.With(new SquareModule(replica.Context)));
        b.Driver.Access.Read(static replica => replica.With(new SquareModule(replica.Context)));

        await Eventually.Holds(() =>
        {
            time.Advance(TimeSpan.FromMilliseconds(200));
            var source = b.Source;
            return a.Driver.Access.Read(_ => module.Squares.GetValueOrDefault(source) >= 9);
        });

        ValueTask<LedgerStore> OpenAsync() =>
            LedgerStore.OpenAsync(options => options.AllowUnsigned().UseTransport(network.Connect()) with { TimeProvider = time });
    }

    [Fact]
    public void The_earliest_deadline_of_all_modules_counts()
    {
        var replica = new Replica<Ledger>(new LedgerTable(), Lab.Store, Lab.SourceOf(1), new StoreOptions(), new Random(1))
        {
            HasNoTransport = true,
        };
        Assert.Equal(TimeSpan.MaxValue, replica.NextDeadline);
        replica.With(new SquareModule(replica.Context));
        replica.Tick(TimeSpan.FromSeconds(3));
        Assert.Equal(TimeSpan.FromSeconds(4), replica.NextDeadline);
    }

    [Fact]
    public void A_lane_pauses_after_a_job_and_asks_for_a_turn_only_if_work_waits()
    {
        var jobs = new JobQueue();
        var lane = jobs.AddLane(pauseFactor: 30);
        var job = new Job<int>(_ => new(1), _ => { });
        lane.Start(job);
        lane.Release(new JobResult(job, TimeSpan.FromSeconds(2), Failure: null), now: TimeSpan.FromSeconds(5));
        Assert.Equal(TimeSpan.MaxValue, jobs.Deadline);

        jobs.Tick(TimeSpan.FromSeconds(64));
        Assert.False(lane.MayStart());
        Assert.Equal(TimeSpan.FromSeconds(65), jobs.Deadline);

        jobs.Tick(jobs.Deadline);
        Assert.Equal((TimeSpan.MaxValue, true), (jobs.Deadline, lane.MayStart()));
    }
}
