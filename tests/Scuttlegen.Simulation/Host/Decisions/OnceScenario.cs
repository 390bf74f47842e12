using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;
using Scuttlegen.Rooms;
using Scuttlegen.Undo;

namespace Scuttlegen.Simulation.Host.Decisions;

/// <summary>
/// An operator rolls a host back, restores it and erases its history, while users order and undo. Nothing may be booked twice, and each
/// difference between room and database must be reported. Odd seeds add a device of another version, deletions and a horizon.
/// </summary>
internal sealed class OnceScenario(World world, SimulatedProcess clock, HostDisk disk)
{
    private const int Steps = 40, Deposit = 50, HorizonDays = 2, KeyDays = 8;
    private const string Room = "east";

    private readonly Ledger _ledger = new(world) { KnowsRestores = true };
    private readonly bool _mayRestore = world.Chance(0.7), _mayUseRelease = world.Chance(0.5);
    private readonly List<SimulatedDevice<DeskStore>> _devices = [], _guests = [];
    private readonly List<Task> _sessions = [], _guestChecks = [];
    private readonly List<int> _halfRead = [];
    private SimulatedDevice<OtherDeskStore>? _other;
    private bool _hasHorizon, _isRestored, _hasRivalErasure;
    private HostDisk _disk = disk;
    private HostDisk? _backup;
    private SimulatedHost? _host;
    private RoomHost<Desk> _rooms = null!;
    private int _orders, _fees, _crates, _backupDay;

    private enum Build
    {
        WithHandlers,
        WithoutHandlers,

        /// <summary>Leaves the data that a host of 0.4.0 has left, which did not know which actions need a decision.</summary>
        LastRelease,
    }

    public static async Task RunAsync(World world, bool isOdd)
    {
        using var clock = new SimulatedProcess(world, HostDisk.Owner);
        using var disk = await HostDisk.CreateAsync(clock, [Room]);
        var scenario = new OnceScenario(world, clock, disk);
        await scenario.PlayAsync(isOdd);
        scenario._devices.ForEach(static device => device.Kill());
        scenario._other?.Kill();
        scenario._host!.Process.Kill();
        scenario._disk.Dispose();
        scenario._backup?.Dispose();
    }

    private async Task PlayAsync(bool isOdd)
    {
        _hasHorizon = isOdd && world.Chance(0.5);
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
            (2, "a lock changes", async () => (await world.Any(_devices).OpenAsync(Room)).Dispatch(new Locked(world.Chance(0.3)))),
            (3, "a fee is planned", PlanAsync),
            (2, "new stock", () => Task.FromResult(_ledger.Content = _ledger.Content.Restock(4))),
            (1, "an endpoint changes the level", () => world.Unawaited(_rooms.DispatchAsync(Room, new Sold(-1, new Level(1, -1, 0))))),
            (4, "a network changes", () => Task.FromResult(world.Any(_devices).IsOnline = world.Chance(0.5))),
            (3, "a deployment",
                () => DeployAsync(world.Any([Build.WithHandlers, _mayUseRelease ? Build.LastRelease : Build.WithoutHandlers]))),
            (3, "a backup is taken or restored", BackUpOrRestoreAsync),
            (1, "an erasure", EraseAsync),
        ];
        if (isOdd)
        {
            _other = new(world, "cy", () => _host, _sessions.Add, OtherDeskStore.OpenAsync, static _ => []);
            await _other.StartAsync();
            await _other.OpenAsync(Room);
            steps =
            [
                .. steps,
                (1, "an order with an unknown member", OrderDozensAsync),
                (2, "an operator gives up such orders", () => world.Unawaited(GiveUpAsync())),
                (4, "a new device", AddDeviceAsync),
                (2, "a crate", () => world.Unawaited(_rooms.DispatchAsync(Room, new Crate(++_crates, Deposit).PrepareAdd()))),
                (2, "an older device removes a crate and undoes that", RemoveAndUndoAsync),
                (2, "the room is deleted and restored", DeleteAndRestoreAsync),
                (_hasHorizon ? 4 : 0, "days pass", () => Task.FromResult(world.SkippedDays += HorizonDays)),
            ];
        }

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
            if (isOdd) await GiveUpAsync();
        }

        await clock.WaitAsync(10);
        await CheckEndAsync();
        await Task.WhenAll(_guestChecks);
        if (_hasHorizon) await CheckHorizonAsync();
    }

    private async Task CheckHorizonAsync()
    {
        // A checkpoint would lose the unknown member of an order that the last release has accepted.
        if ((await _rooms.ReadAsync(Room)).Orders.Exists(_halfRead.Contains)) return;
        for (var round = 0; round < 3; round++)
        {
            world.SkippedDays += 2 * HorizonDays;
            await clock.WaitAsync(90);
        }

        world.See("a horizon");
        Assert.Empty(_ledger.Content.Decisions.FindAll(static row => row.Content is not null).Select(static row => row.Position));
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
        Assert.Empty(sold.Intersect(_halfRead));
        Assert.All(desk.Crates, static crate => Assert.Equal(Deposit, crate.Deposit));
        Assert.DoesNotContain(desk.Sales, static sale => sale.Order < 0);
        Assert.Empty(desk.Withdrawals.Except(desk.Orders));
        if (desk.Withdrawals is not []) world.See("an accepted undo");
        if (!_mayUseRelease && !_mayRestore) Assert.DoesNotContain("The first are", reports, StringComparison.Ordinal);

        var isMissed = desk.Orders.Except(sold).Concat(desk.Charges.Except(debits)).Any();
        Assert.True(_mayUseRelease || !isMissed, "A build without the handler has accepted an update.");
        string[] undecided = ["has no decision for", "lacks the decisions on", DecisionReport.Doubt];
        ExpectReport(isMissed, "a missed decision", undecided);

        // If a lost cut replaces an erased one, neither the log nor the database has the update any more.
        string[] lacking = ["the restored room lacks", DecisionReport.Deleted, .. _hasRivalErasure ? [DecisionReport.Doubt] : (string[])[]];
        ExpectReport(sold.Except(desk.Orders).Any(), "an order that the room lacks", lacking);
        var isUnanswered = desk.Orders.Intersect(sold).Except(desk.Sales.Select(static sale => sale.Order)).Any();
        ExpectReport(isUnanswered, "a lost answer", ["answer to it was erased", DecisionReport.Deleted, .. undecided]);

        // The converse. The last release accepts an order without its stored answer, which is reported in the same words.
        var claimed = reports.Split($"the restored room lacks: {nameof(Asked)}").Length - 1;
        Assert.True(_mayUseRelease || claimed <= sold.Except(desk.Orders).Count(), $"The room has a reported order: {reports}");
        Assert.True(reports.Split(DecisionReport.Doubt).Length <= 2, $"Doubt is listed twice: {reports}");
        await Task.WhenAll(_sessions.Where(static session => session.IsFaulted));

        void ExpectReport(bool isNeeded, string what, params string[] texts)
        {
            if (!isNeeded) return;
            world.See(what);
            Assert.True(texts.Any(text => reports.Contains(text, StringComparison.Ordinal)), $"Nothing reports {what}: {reports}");
        }
    }

    private Task EraseAsync()
    {
        _hasRivalErasure |= _isRestored;
        return world.Unawaited(_rooms.CutAsync(Room, new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }));
    }

    private async Task OrderAsync()
    {
        var undo = new UndoStack<Desk>(await world.Any(_devices).OpenAsync(Room))
            .For<Asked>(static (asked, _) => new Withdrawn(asked.Order));
        undo.Dispatch(new Asked(++_orders));
        if (world.Chance(0.4)) undo.Undo();
    }

    /// <summary>A device that says that it has synced has all that the host had confirmed before, unless that was restored since.</summary>
    private async Task AddDeviceAsync()
    {
        var (disk, confirmed) = (_disk, (await _rooms.ReadAsync(Room)).Orders);
        var device = new SimulatedDevice<DeskStore>(
            world, $"guest{_guests.Count}", () => _host, _sessions.Add, DeskStore.OpenAsync, static _ => []);
        _guests.Add(device);
        await device.StartAsync();
        _guestChecks.Add(CheckAsync());

        async Task CheckAsync()
        {
            var store = await device.OpenAsync(Room);
            await store.Sync.WhenFirstSyncedAsync();
            world.See("a first sync");
            if (disk == _disk) Assert.Empty(confirmed.Except(store.ConfirmedState.Orders));
            device.Kill();
            device.Disconnect();
        }
    }

    private async Task OrderDozensAsync()
    {
        _halfRead.Add(++_orders);
        (await _other!.OpenAsync(Room)).Dispatch(new AskedInDozens(_orders, Dozens: 1));
    }

    private async Task GiveUpAsync()
    {
        while ((await _host!.ListStuckAsync()).FirstOrDefault(IsHalfRead) is { Key: { } key } && await _rooms.SkipAsync(Room, key))
        {
            world.See("a half-read order");
            await clock.WaitAsync(8);
        }

        static bool IsHalfRead(StuckWork work) => work.Problem.Contains("members that this build does not know", StringComparison.Ordinal);
    }

    private async Task RemoveAndUndoAsync()
    {
        var store = await _other!.OpenAsync(Room);
        if (store.State.Crates.FirstOrDefault() is not { } crate) return;
        world.See("an undo on an older device");
        var undo = new UndoStack<OtherDesk>(store);
        undo.Dispatch(crate.PrepareRemove());
        undo.Undo();
    }

    /// <summary>No device hears of the deletion.</summary>
    private async Task DeleteAndRestoreAsync()
    {
        if (!HasBackup()) return;
        world.See("a deleted room is restored");
        _devices.ForEach(static device => device.IsOnline = false);
        _other!.IsOnline = false;
        _guests.ForEach(static guest => guest.IsOnline = false);
        await _rooms.DeleteAsync(Room);
        await BackUpOrRestoreAsync();
        _other.IsOnline = true;
        _guests.ForEach(static guest => guest.IsOnline = true);
    }

    /// <summary>The operator throws away a backup that is older than the keys of decisions.</summary>
    private bool HasBackup()
    {
        if (_backup is not null && world.SkippedDays - _backupDay < KeyDays) return true;
        _backup?.Dispose();
        _backup = null;
        return false;
    }

    /// <summary>The database decides a fee with such an id, and accepts it.</summary>
    private Task PlanAsync() =>
        world.Unawaited(
            _rooms.DispatchAsync(Room, new Planned([new Fee((7 * ++_fees) + 3, clock.GetUtcNow().AddSeconds(world.UpTo(15)))])));

    /// <summary>The operator does not wait for the devices.</summary>
    private async Task BackUpOrRestoreAsync()
    {
        if (!_mayRestore) return;
        if (!HasBackup())
        {
            (_backup, _backupDay) = (await _disk.BackUpAsync(), world.SkippedDays);
            return;
        }

        world.See("a restore beside the database");
        _isRestored = true;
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
        _other?.Disconnect();
        _guests.ForEach(static guest => guest.Disconnect());
        if (backup is not null) _disk.Dispose();
        var present = _disk = backup ?? _disk;
        var process = new SimulatedProcess(world, HostDisk.Owner);
        var services = new ServiceCollection().AddSingleton<TimeProvider>(process).AddSingleton<ILoggerFactory>(process);
        var settings = services.AddKeyedSingleton(_ledger, _ledger.OpenIn(process))
            .AddRooms<DeskStore, Desk>(DeskStore.OpenAsync, process.Configure)
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new RoomAccess(AccessRole.Writer, "A rep")))
            .Schedule("fees", static desk => desk.Fees, static fee => fee.Due, static fee => new Debited(fee.Id))
            .Configure(options => !_hasHorizon ? options : options with
            {
                Checkpoints = true,
                KeepHistory = TimeSpan.FromDays(HorizonDays),
                KeepDecisionKeys = TimeSpan.FromDays(KeyDays),
            })
            .Settings;
        var database = present.OpenIn(process);
        await present.HideDecidedKindsAsync(build == Build.LastRelease);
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
}
