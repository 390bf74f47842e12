using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;
using Scuttlegen.Rooms;
using Scuttlegen.Undo;

namespace Scuttlegen.Simulation.Host.Decisions;

/// <summary>
/// An operator rolls a host back, restores it and erases its history, while users order and undo. Nothing may be booked twice, and each
/// difference between room and database must be reported.
/// </summary>
internal sealed class OnceScenario(World world, SimulatedProcess clock, HostDisk disk)
{
    private const int Steps = 40;
    private const string Room = "east";

    private readonly Ledger _ledger = new(world) { KnowsRestores = true };
    private readonly bool _mayRestore = world.Chance(0.7), _mayUseRelease = world.Chance(0.5);
    private readonly List<SimulatedDevice<DeskStore>> _devices = [];
    private readonly List<Task> _sessions = [];
    private HostDisk _disk = disk;
    private HostDisk? _backup;
    private SimulatedHost? _host;
    private RoomHost<Desk> _rooms = null!;
    private int _orders, _fees;

    private enum Build
    {
        WithHandlers,
        WithoutHandlers,

        /// <summary>Like a host of 0.4.0, it does not know which actions need a decision.</summary>
        LastRelease,
    }

    public static async Task RunAsync(World world)
    {
        using var clock = new SimulatedProcess(world, HostDisk.Owner);
        using var disk = await HostDisk.CreateAsync(clock, [Room]);
        var scenario = new OnceScenario(world, clock, disk);
        await scenario.PlayAsync();
        scenario._disk.Dispose();
        scenario._backup?.Dispose();
    }

    private async Task PlayAsync()
    {
        await DeployAsync(Build.WithHandlers);
        foreach (var name in (string[])["ann", "bob"])
        {
            _devices.Add(new(world, name, () => _host, _sessions.Add, DeskStore.OpenAsync, static _ => []));
            await _devices[^1].StartAsync();
            await _devices[^1].OpenAsync(Room);
        }

        (int Weight, string Name, Func<Task> Run)[] steps =
        [
            (8, "an order", OrderAsync),
            (2, "a lock changes", async () => (await Any(_devices).OpenAsync(Room)).Dispatch(new Locked(world.Chance(0.3)))),
            (3, "a fee is planned", PlanAsync),
            (2, "new stock", () => Task.FromResult(_ledger.Content = _ledger.Content.Restock(4))),
            (1, "an endpoint changes the level", () => Unawaited(_rooms.DispatchAsync(Room, new Sold(-1, new Level(1, -1, 0))))),
            (4, "a network changes", () => Task.FromResult(Any(_devices).IsOnline = world.Chance(0.5))),
            (3, "a deployment", () => DeployAsync(Any([Build.WithHandlers, _mayUseRelease ? Build.LastRelease : Build.WithoutHandlers]))),
            (3, "a backup is taken or restored", BackUpOrRestoreAsync),
            (1, "an erasure", () => Unawaited(_rooms.CutAsync(Room, new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }))),
        ];
        var choices = steps.SelectMany(static each => Enumerable.Repeat(each, each.Weight)).ToArray();
        foreach (var (_, name, step) in world.Random.GetItems(choices, Steps))
        {
            world.Trace($"{name}");
            await step();
            await clock.WaitAsync(world.UpTo(40) / 10.0);
        }

        world.Trace($"the operator rests");
        _devices.ForEach(static device => device.IsOnline = true);
        await DeployAsync(Build.WithHandlers);
        for (var round = 0; round < 3; round++)
        {
            // A lost cut that returns late pauses the room again.
            await clock.WaitAsync(20);
            await _rooms.ResumeAsync();
        }

        await clock.WaitAsync(10);
        await CheckEndAsync();
    }

    private async Task CheckEndAsync()
    {
        var desk = await _rooms.ReadAsync(Room);
        var reports = string.Join(' ', (await _host!.ListStuckAsync()).Select(static work => work.Problem));
        var sold = _ledger.Content.Sales.ConvertAll(static sale => sale.Order);
        var debits = _ledger.Content.Debits;
        world.Trace($"{reports}");
        Assert.Distinct(sold);
        Assert.Distinct(debits);
        Assert.Empty(desk.Fees);
        Assert.DoesNotContain(desk.Sales, static sale => sale.Order < 0);
        Assert.Empty(desk.Withdrawals.Except(desk.Orders));
        if (desk.Withdrawals is not []) world.See("an accepted undo");
        if (!_mayUseRelease && !_mayRestore) Assert.DoesNotContain("The first are", reports, StringComparison.Ordinal);

        var isMissed = desk.Orders.Except(sold).Concat(desk.Charges.Except(debits)).Any();
        Assert.True(_mayUseRelease || !isMissed, "A build without the handler has accepted an update.");
        string[] undecided = ["has no decision for", "may have accepted some", "lacks the decisions on", "may lack decisions"];
        ExpectReport(isMissed, "a missed decision", undecided);
        ExpectReport(sold.Except(desk.Orders).Any(), "an order that the room lacks", "the restored room lacks");
        var isUnanswered = desk.Orders.Intersect(sold).Except(desk.Sales.Select(static sale => sale.Order)).Any();
        ExpectReport(isUnanswered, "a lost answer", ["answer to it was erased", .. undecided]);
        await Task.WhenAll(_sessions.Where(static session => session.IsFaulted));

        void ExpectReport(bool isNeeded, string what, params string[] texts)
        {
            if (!isNeeded) return;
            world.See(what);
            Assert.True(texts.Any(text => reports.Contains(text, StringComparison.Ordinal)), $"Nothing reports {what}: {reports}");
        }
    }

    private async Task OrderAsync()
    {
        var undo = new UndoStack<Desk>(await Any(_devices).OpenAsync(Room)).For<Asked>(static (asked, _) => new Withdrawn(asked.Order));
        undo.Dispatch(new Asked(++_orders));
        if (world.Chance(0.4)) undo.Undo();
    }

    /// <summary>The database decides a fee with such an id, and accepts it.</summary>
    private Task PlanAsync() =>
        Unawaited(_rooms.DispatchAsync(Room, new Planned([new Fee((7 * ++_fees) + 3, clock.GetUtcNow().AddSeconds(world.UpTo(15)))])));

    /// <summary>The operator does not wait for the devices.</summary>
    private async Task BackUpOrRestoreAsync()
    {
        if (!_mayRestore) return;
        if (_backup is null)
        {
            _backup = await _disk.BackUpAsync();
            return;
        }

        world.See("a restore beside the database");
        await DeployAsync(Build.WithHandlers, _backup);
        _backup = null;
        await clock.WaitAsync(world.UpTo(4));
        await _rooms.ResumeAsync();
    }

    private async Task DeployAsync(Build build, HostDisk? backup = null)
    {
        world.Trace($"  {build}");
        _host?.Process.Kill();
        _host = null;
        _devices.ForEach(static device => device.Disconnect());
        if (backup is not null) _disk.Dispose();
        var present = _disk = backup ?? _disk;
        var process = new SimulatedProcess(world, HostDisk.Owner);
        var services = new ServiceCollection().AddSingleton<TimeProvider>(process).AddSingleton<ILoggerFactory>(process);
        var settings = services.AddKeyedSingleton(_ledger, _ledger.OpenIn(process))
            .AddRooms<DeskStore, Desk>(DeskStore.OpenAsync, process.Configure)
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new RoomAccess(AccessRole.Writer, "A rep")))
            .Schedule("fees", static desk => desk.Fees, static fee => fee.Due, static fee => new Debited(fee.Id))
            .Settings;
        var database = present.OpenIn(process);
        if (build == Build.LastRelease) database.MissingReleases.Add(HostTables.DecidedKind.Release);
        settings.OpenDatabase = _ => Task.FromResult(database);
        settings.MaxLoadedBytes = world.Random.Next(1, 9000);
        settings.Duties.Mirrors.Add(new Mirror<Desk, int, Level>(static desk => desk.Levels, (_, _, _) => _ledger.ReadAsync(process)));
        if (build == Build.WithHandlers)
        {
            settings.Duties.DecisionDatabase = _ledger;
            settings.Duties.Decisions.AddRange([(typeof(Asked), _ledger.SellAsync), (typeof(Debited), Ledger.DebitAsync)]);
        }

        var provider = services.BuildServiceProvider();
        _host = await SimulatedHost.StartAsync<Desk>(process, provider);
        _rooms = provider.GetRequiredService<RoomHost<Desk>>();
    }

    /// <summary>A job's call may fail, or die with its host.</summary>
    private Task Unawaited(Task call)
    {
        _ = call.ContinueWith(ended => world.Trace($"  a call has ended: {ended.Exception?.Message}"), TaskScheduler.Default);
        return Task.CompletedTask;
    }

    private T Any<T>(List<T> items) => items[world.Random.Next(items.Count)];
}
