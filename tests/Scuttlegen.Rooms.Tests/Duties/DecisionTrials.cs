using System.Diagnostics;
using Scuttlegen.Rooms.Tests.Instances;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>Two processes decide the orders of two rooms. The rooms and the warehouse are two databases in PostgreSQL.</summary>
[Trait("Run", "ByHand")]
public sealed class DecisionTrials(PostgreSqlServer server, ITestOutputHelper output) : AccountRig
{
    [Fact]
    public async Task Instances_that_die_or_freeze_around_a_commit_book_each_order_once()
    {
        Postgres = await server.CreateDatabaseAsync();
        var rooms = await server.CreateDatabaseAsync();
        await DeployAsync(host => host.UsePostgres(rooms));
        await Company.StopAsync();
        Company.Database = rooms;
        await using Instance first = Create(), second = Create();
        Instance[] instances = [first, second];
        await Task.WhenAll(first.StartAsync(), second.StartAsync());
        await using var balancer = new LoadBalancer(instances);
        Company.Port = balancer.Port;
        var accepted = new List<string>();
        foreach (var accident in (string[])["before KILL", "after KILL", "before LOSE", "after LOSE", "after STOP", "before STOP"])
        {
            await RunSqlAsync("""UPDATE "Items" SET "Stock" = 5""");
            AccountStore[] stores = [await OpenAsync("ann"), await OpenAsync("bob", Other)];
            await File.WriteAllTextAsync(PathOf(accident), "", Soon);
            var watch = Stopwatch.StartNew();
            var verdicts = Enumerable.Range(0, 8)
                .ToDictionary(n => $"{accident} {n}", n => DecideAsync(stores[n % 2], new Placed($"{accident} {n}")));
            await Waiting.UntilAsync(() => instances.Any(IsVictim));
            var victim = instances.First(IsVictim);
            if (accident.EndsWith("STOP", StringComparison.Ordinal)) await ReplaceFrozenAsync(victim, Task.WhenAll(verdicts.Values));
            if (!accident.EndsWith("LOSE", StringComparison.Ordinal))
            {
                await victim.Process.WaitForExitAsync(Soon);
                await victim.StartAsync();
            }

            foreach (var (order, verdict) in verdicts)
            {
                if (await verdict is { } cause) Assert.Equal(new OutOfStock(0), cause.As<OutOfStock>());
                else accepted.Add(order);
            }

            Assert.Equal(accepted.Order(), (await SalesAsync()).Order());
            Assert.Equal([0], await QueryAsync<int>("""SELECT "Stock" FROM "Items" """));
            Assert.Equal(2 * accepted.Count, stores.Sum(static store => store.ConfirmedState.Lines.Count));
            await Waiting.UntilAsync(() => stores.Sum(static store => store.State.Invoices.Count) == accepted.Count);
            output.WriteLine($"{accident}: {accepted.Count} orders are booked and mirrored after {watch.Elapsed.TotalSeconds:0} s");

            bool IsVictim(Instance instance) => File.Exists(PathOf($"{accident} {instance.Process.Id}"));
        }

        Instance Create() => new(Company, Postgres, isPatient: true) { Role = DecidingInstance.Argument };
    }

    private async Task ReplaceFrozenAsync(Instance frozen, Task decided)
    {
        // It stops itself. This only takes it out of the load balancer.
        await frozen.SignalAsync("0");
        await OwnServer.RunSqlAsync(Company.Database!, $"""
            UPDATE scuttlegen.silo SET status = {(int)Orleans.Runtime.SiloStatus.Dead} WHERE address LIKE '%:{frozen.SiloPort}@%';
            UPDATE scuttlegen.membership SET version = version + 1
            """);
        await decided;
        await frozen.SignalAsync("CONT");
    }
}

/// <summary>An instance of the trials. The first one that finds the file of an accident suffers it.</summary>
internal sealed class DecidingInstance(string folder, string warehouse) : AccountRig(folder)
{
    public const string Argument = "--deciding-instance";

    public async Task RunAsync(string rooms, int siloPort)
    {
        Postgres = warehouse;
        Accidents.BeforeSale = () => Suffer("before");
        Accidents.AfterSale = () => Suffer("after");
        await DeployAsync(host => host.UsePostgres(rooms).JoinCluster(siloPort)
            .Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync)
            .Mirror<Account, Warehouse, int, Invoice>(static account => account.Invoices, Warehouse.Invoices));
        Console.WriteLine(Company.Port);
        await Console.In.ReadToEndAsync();
    }

    private void Suffer(string moment)
    {
        if (Directory.GetFiles(Company.Folder, $"{moment} ????") is not [var file]) return;
        File.Move(file, $"{file} {Environment.ProcessId}");
        if (file.EndsWith("LOSE", StringComparison.Ordinal)) throw new IOException("The connection is lost.");
        using var kill = Process.Start("sh", ["-c", $"kill -{file[^4..]} {Environment.ProcessId}"]);
        kill.WaitForExit();
    }
}
