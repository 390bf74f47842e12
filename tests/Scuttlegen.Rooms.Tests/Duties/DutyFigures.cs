using System.Data;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms.Tests.Duties;

[Trait("Run", "ByHand")]
public sealed class DutyFigures(ITestOutputHelper output) : AccountRig
{
    /// <summary>The three take turns, so that other work on the machine slows all alike. The first half warms up.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Cost_of_a_decision(bool inPostgres)
    {
        await using var server = new OwnServer(flushes: true);
        if (inPostgres) Postgres = (await server.StartAsync()).Database;
        await DeployAsync(rooms => (inPostgres ? rooms.UsePostgres(Postgres!) : rooms)
            .Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync));
        await RunSqlAsync("""UPDATE "Items" SET "Stock" = 1000000""");
        var ann = await OpenAsync("ann");
        Func<Task>[] kinds =
            [() => InWarehouseAsync(SellAsync), () => DecideAsync(ann, new Remarked("a")), () => DecideAsync(ann, new Placed("a"))];
        var times = new List<double>();
        for (var run = 0; run < 6000; run++)
        {
            var began = Stopwatch.GetTimestamp();
            await kinds[run % 3]();
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        Assert.Equal(4000, (await SalesAsync()).Count);
        output.WriteLine($"bare transaction {Median(0):0.00} ms, ordinary verdict {Median(1):0.00} ms, decision {Median(2):0.00} ms");
        await Company.StopAsync();

        double Median(int kind) => times.Skip(3000).Where((_, run) => run % 3 == kind).Order().ElementAt(500);

        static async Task<int> SellAsync(Warehouse db)
        {
            await using var transaction = await db.Database.BeginTransactionAsync(IsolationLevel.Serializable);
            var left = await db.SellAsync(new Sale { Room = Room, Order = "a" }, 1);
            await transaction.CommitAsync();
            return left;
        }
    }

    /// <summary>Processor time for 10,000 charges, scheduled or dispatched at once: the median of five runs after a first.</summary>
    [Theory]
    [InlineData("dispatch", 0)]
    [InlineData("table", 0)]
    [InlineData("function", 0)]
    [InlineData("function", 10_000)]
    [InlineData("dispatch", 100_000)]
    [InlineData("table", 100_000)]
    public async Task Cost_of_due_entries(string way, int notDue)
    {
        const int Count = 10_000;
        var clock = new Scuttlegen.Tests.RunningClock();
        Time = clock;
        await DeployAsync(rooms => _ = way switch
        {
            "table" => rooms.Schedule("fees", static account => account.Fees, static fee => fee.Due, static fee => new Charged(fee.Id)),
            "function" => rooms.Schedule("fees", static account => account.Fees.Select(static fee => (fee.Due, new Charged(fee.Id)))),
            _ => rooms,
        });
        using var use = await Host.Rooms.UseAsync(Room, isVisit: true, Soon);
        await PlanAsync(first: 1, notDue, DateTimeOffset.MaxValue);
        var times = new List<double>();
        for (var run = 1; run <= 6; run++)
        {
            var first = notDue + (run * Count);
            await PlanAsync(first, Count, clock.GetUtcNow().AddDays(1));
            await Waiting.UntilAsync(() => use.Room.IsDone);
            GC.Collect();
            var began = Environment.CpuUsage.TotalTime;
            clock.DaysAhead += 2;
            await Host.RetryAsync(Room, Soon);
            if (way == "dispatch")
                await Task.WhenAll(Enumerable.Range(first, Count).Select(id => Host.DispatchAsync(Room, new Charged(id), default)));
            await Waiting.UntilAsync(() => use.Room.Store.ConfirmedState.Fees.Count == notDue);
            times.Add((Environment.CpuUsage.TotalTime - began).TotalMilliseconds);
        }

        Assert.Equal(6 * Count, (await LinesAsync()).Count());
        output.WriteLine($"{way}, among {notDue} others: {times.Skip(1).Order().ElementAt(2):0} ms");

        async Task PlanAsync(int first, int count, DateTimeOffset due)
        {
            foreach (var some in Enumerable.Range(first, count).Select(id => new Fee(id, due)).Chunk(1000))
                await Host.DispatchAsync(Room, new Planned([.. some]), Soon);
        }
    }

    /// <summary>Each night reprices 20,000 mirrored rows, and is followed by a checkpoint and by 20 decided orders.</summary>
    [Fact]
    public async Task A_year_of_nights()
    {
        var clock = new Calendar();
        Time = clock;
        await DeployAsync(static rooms => rooms.Configure(static o => o with { Checkpoints = true, KeepHistory = TimeSpan.FromDays(90) })
            .Mirror<Account, Warehouse, int, Article>(static account => account.Articles, Warehouse.Articles)
            .Decide<Account, Remarked, Warehouse>(static (remark, _) => Task.FromResult(remark.Accept()))
            .Settings.CheckpointBytes = 200_000);
        await RunSqlAsync("""
            WITH n(i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)
            INSERT INTO Items (Name, Price, Stock) SELECT '', 0, 0 FROM n
            """);
        var ann = await OpenAsync("ann");
        for (var night = 1; night <= 365; night++)
        {
            clock.DaysAhead++;
            await RunSqlAsync("UPDATE Items SET Price = 100000 + abs(random()) % 90000");
            await Host.RefreshAsync(Room, Soon);
            await ann.Sync.WhenUpToDateAsync(Soon);
            await Waiting.UntilAsync(() => ann.Statistics.LogBytes < 200_000);
            await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => DecideAsync(ann, new Remarked(""))));
            if (night is not (30 or 90 or 180 or 270 or 365)) continue;
            var rows = await QueryAsync<string>("SELECT count(*) || ' keys, ' || count(Content) || ' with content' FROM RoomDecision");
            output.WriteLine(
                $"night {night}: snapshot {ann.Statistics.SnapshotBytes >> 10} KiB, device {KiB("ann")}, host {KiB("accounts")}, "
                + $"memory {GC.GetTotalMemory(forceFullCollection: true) >> 10}; {rows[0]}");
        }

        Assert.Equal(365 * 20, (await LinesAsync()).Count());
        await Host.DeleteAsync(Room, Soon);
        await Company.StopAsync();
        await RunSqlAsync("DELETE FROM Items; VACUUM; PRAGMA wal_checkpoint(TRUNCATE)");
        output.WriteLine($"{new FileInfo(PathOf("warehouse.db")).Length / (365 * 20)} bytes for each key");

        long KiB(string folder) =>
            Directory.GetFiles(PathOf(folder), "*", SearchOption.AllDirectories).Sum(static path => new FileInfo(path).Length) >> 10;
    }

    /// <summary>Counts all bytes that a connected device receives, including the next checkpoint.</summary>
    [Theory]
    [InlineData(false, 40)]
    [InlineData(true, 40)]
    [InlineData(true, 16)]
    public async Task Cost_of_a_repricing(bool hasCheckpoints, int nameLength)
    {
        await DeployAsync(rooms => rooms.Configure(o => o with { Checkpoints = hasCheckpoints })
            .Mirror<Account, Warehouse, int, Article>(static account => account.Articles, Warehouse.Articles)
            .Settings.CheckpointBytes = 200_000);
        await RunSqlAsync($"""
            WITH n(i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < 20000)
            INSERT INTO Items (Name, Price, Stock)
            SELECT hex(randomblob({nameLength / 2})), printf('%.2f', i % 977 / 7.0), i % 500 FROM n
            """);
        var ann = await OpenAsync("ann");
        await RefreshAsync(expectsCheckpoint: hasCheckpoints);
        foreach (var every in (int[])[1, 10])
        {
            var (before, received) = (ann.State.Articles, ann.Statistics.BytesReceived);
            await RunSqlAsync($"UPDATE Items SET Price = printf('%.2f', Price + 0.11) WHERE Id % {every} = 0");
            var time = await RefreshAsync(hasCheckpoints && every == 1);
            Table<int, Article> changed = [.. ann.State.Articles.ChangesSince(before).Select(static change => change.After!)];
            output.WriteLine(
                $"{changed.Count} rows of {SizeOf(changed)} bytes: {ann.Statistics.BytesReceived - received} received, {time} ms");
        }

        async Task<long> RefreshAsync(bool expectsCheckpoint)
        {
            var watch = Stopwatch.StartNew();
            await Host.RefreshAsync(Room, Soon);
            await ann.Sync.WhenUpToDateAsync(Soon);
            watch.Stop();
            await Waiting.UntilAsync(() => !expectsCheckpoint || ann.History.Count < 5);
            return watch.ElapsedMilliseconds;
        }

        static int SizeOf(Table<int, Article> table)
        {
            var writer = new CborWriter(new byte[4 << 20]);
            CborCodec.Write(ref writer, table);
            return writer.Length;
        }
    }

    /// <summary>Keeps no timers, which would count as memory.</summary>
    private sealed class Calendar : TimeProvider
    {
        public int DaysAhead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(DaysAhead);
    }
}
