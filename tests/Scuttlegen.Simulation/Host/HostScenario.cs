using Scuttlegen.Sync;

namespace Scuttlegen.Simulation.Host;

/// <summary>Two devices place orders in two rooms, while the seed chooses what goes wrong and what the operator does.</summary>
internal sealed class HostScenario : IDisposable
{
    private const int Steps = 60;

    // The old build can always read the first room.
    private static readonly string[] Rooms = ["old", "mixed"];

    private readonly World _world;
    private readonly SimulatedProcess _clock;
    private readonly BackOffice _office;
    private readonly SimulatedDevice<ShopStore>[] _devices;
    private readonly HostInvariants _invariants;
    private readonly TaskCompletionSource _failed = new();
    private readonly double _chanceOfCheckpoints;
    private HostDisk _disk = null!;
    private HostDisk? _backup;
    private SimulatedHost? _host;
    private bool _isOld, _mayHaveGaps, _hasLooped, _hasMoved;
    private int _orders;

    public HostScenario(World world, int seed)
    {
        _world = world;
        _chanceOfCheckpoints = Any([0, 0.5, 1]);
        _clock = new SimulatedProcess(world, HostDisk.Owner);
        _office = new BackOffice(what => _failed.TrySetException(new InvalidOperationException(what))) { LosesPhotos = seed % 5 == 0 };
        _devices = [Device("ann"), Device("bob")];
        _invariants = new HostInvariants(_clock, _office, _devices);

        SimulatedDevice<ShopStore> Device(string name) =>
            new(world, name, () => _host, Watch, ShopStore.OpenAsync, static store => store.ConfirmedState.Orders);
    }

    public Task RunAsync() => Task.WhenAny(PlayAsync(), _failed.Task).Unwrap();

    public void Dispose()
    {
        _clock.Dispose();
        _disk.Dispose();
        _backup?.Dispose();
    }

    private async Task PlayAsync()
    {
        _disk = await HostDisk.CreateAsync(_clock, Rooms);
        await StartHostAsync();
        foreach (var device in _devices) await device.StartAsync();
        await OpenEverythingAsync();
        (int Weight, string Name, Func<Task> Run)[] steps =
        [
            (16, "an order", OrderAsync),
            (1, "a thousand updates", BrowseAsync),
            (1, "a dispatch loop beside a device that stops reading", LoopAsync),
            (1, "a room fills up", FillAsync),
            (1, "two moves exhaust the reducer", MoveAsync),
            (5, "a device closes its rooms", () => Any(_devices).CloseAllAsync()),
            (1, "a device crashes", () => Any(_devices).StartAsync()),
            (2, "a device's network changes", () => Task.FromResult(Any(_devices).IsOnline = _world.Chance(0.5))),
            (3, "a service breaks", BreakServiceAsync),
            (3, "the services are mended", MendAsync),
            (1, "the host's disk is full", () => Task.FromResult(_disk.IsFull = true)),
            (3, "the host crashes", () => RestartAsync(crashes: true, _isOld)),
            (2, "another build is deployed", () => RestartAsync(crashes: false, !_isOld)),
            (2, "a cut is asked for", CutAsync),
            (2, "a backup is taken or restored", BackUpOrRestoreAsync),
            (2, "the operator looks", () => OperateAsync(skipsActions: _world.Chance(0.3))),
            (3, "time passes", () => PassAsync(_world.Random.Next(20, 120))),
        ];

        // Each seed leaves some kinds out. Otherwise the frequent faults would hide those that need a quiet time.
        var choices = steps.Where((_, index) => index == 0 || _world.Chance(0.75)).SelectMany(static s => Enumerable.Repeat(s, s.Weight));
        foreach (var (_, name, run) in _world.Random.GetItems(choices.ToArray(), Steps))
        {
            Note(name);
            await run();
            await _clock.WaitAsync(_world.UpTo(30) / 10.0);
        }

        await EndAsync();
    }

    /// <summary>Nobody opens a room here: devices and host have to finish their work by themselves.</summary>
    private async Task EndAsync()
    {
        Note("the faults end");
        await MendAsync();
        foreach (var device in _devices) await device.CloseAllAsync();
        if (_isOld) await RestartAsync(crashes: false, isOld: false);
        for (var round = 0; round < 2; round++)
        {
            await PassAsync(100);
            await OperateAsync(skipsActions: false);
        }

        await PassAsync(100);
        await _invariants.CheckEndAsync(_host!);
        var unaccepted = _invariants.FindUnaccepted();
        await OpenEverythingAsync();
        _invariants.CheckHandedBack(unaccepted);
        foreach (var (room, store) in _devices.SelectMany(static device => device.OpenRooms))
        {
            Assert.Equal(SyncPhase.UpToDate, store.Sync.Status.Phase);
            Assert.Equal(_invariants.StateOf(room).Orders, store.State.Orders);
            _world.Trace($"{room}: {string.Join(' ', store.State.Orders)}");
        }
    }

    private async Task OrderAsync()
    {
        var room = Any(Rooms);
        var device = Any(_devices);
        var store = await device.OpenAsync(room);
        var orders = Enumerable.Range(0, _world.Chance(0.2) ? 3 : 1).Select(_ => ++_orders).ToList();
        var isOld = room == Rooms[0] || _world.Chance(0.5);
        await store.DispatchAsync(orders.ConvertAll<IGossipAction>(order => isOld ? new Noted(order) : new Ordered(order)));
        _world.Trace($"  {device.Name} in {room}: {string.Join(' ', orders)}");
        if (orders.TrueForAll(Shop.Accepts)) orders.ForEach(order => _invariants.Placed[order] = room);
    }

    private async Task BrowseAsync()
    {
        var store = await Any(_devices).OpenAsync(Rooms[0]);
        for (var count = 0; count < 1000; count++) store.Dispatch(new Browsed());
    }

    private async Task LoopAsync()
    {
        if (_hasLooped) return;
        _hasLooped = true;
        var store = await _devices[0].OpenAsync(Rooms[0]);
        await _devices[1].OpenAsync(Rooms[0]);
        await PassAsync(4);
        _devices[1].StopReading(until: _clock.WaitAsync(15));

        // A little more than the rate allows at once.
        for (var count = 0; count < 35; count++)
        {
            await store.DispatchAsync([new Pasted(new string('x', 5 * SimulatedHost.BytesPerSecond), IsKept: false)]);
            await _clock.WaitAsync(0.3);
            var unsent = _host!.CountUnsentBytes();
            if (unsent >= SimulatedHost.MaxUnsentBytes) _world.See("a used-up budget");

            // Each connection may go over the budget by one answer.
            Assert.InRange(unsent, 0, 25 * SimulatedHost.MaxUnsentBytes);
        }

        await PassAsync(60);
    }

    /// <summary>Fills the room, tries to order, and empties the room again.</summary>
    private async Task FillAsync()
    {
        var store = await _devices[1].OpenAsync(Rooms[0]);
        var text = new string('x', SimulatedHost.MaxStateBytes);
        store.Dispatch(new Pasted(text, IsKept: true));
        store.Dispatch(new Noted(Shop.OrderInFullRoom));
        await store.DispatchAsync([new Pasted("", IsKept: true)]);
    }

    private async Task MoveAsync()
    {
        if (_hasMoved) return;
        _hasMoved = true;
        var ann = await _devices[0].OpenAsync(Rooms[1]);
        var bob = await _devices[1].OpenAsync(Rooms[1]);
        ann.Dispatch(new Pasted("x in y", IsKept: true));
        bob.Dispatch(new Pasted("y in x", IsKept: true));
    }

    private Task BreakServiceAsync()
    {
        var service = Any([BackOffice.Bill, BackOffice.Mail, BackOffice.Table, BackOffice.SignIn]);
        _office.Outages[service] = service != BackOffice.SignIn && _world.Chance(0.3) ? Outage.Hangs : Outage.Fails;
        Note($"{service}: {_office.Outages[service]}");
        return Task.CompletedTask;
    }

    private Task MendAsync()
    {
        _office.Outages.Clear();
        _disk.IsFull = false;
        foreach (var device in _devices) device.IsOnline = true;
        return Task.CompletedTask;
    }

    private async Task RestartAsync(bool crashes, bool isOld)
    {
        var stopped = _host!;
        await StopHostAsync(crashes);
        await _invariants.ReadAsync(_disk, Rooms);
        if (!isOld) _invariants.LeftByRollback.Clear();
        else if (!_isOld) _invariants.NoteRollback(stopped);
        if (isOld != _isOld) Note(isOld ? "a rollback" : "an upgrade");
        _isOld = isOld;
        await StartHostAsync();
    }

    private async Task StopHostAsync(bool crashes)
    {
        var host = _host!;
        _host = null;
        if (!crashes) await host.StopAsync();
        host.Process.Kill();
        foreach (var device in _devices) device.Disconnect();
        await _clock.WaitAsync(_world.UpTo(5));
    }

    private async Task StartHostAsync()
    {
        var hasCheckpoints = _world.Chance(_chanceOfCheckpoints);
        if (hasCheckpoints) Note("a host with checkpoints");
        _mayHaveGaps |= hasCheckpoints && _isOld;
        _invariants.NoteStart(_disk, Rooms);
        _host = await SimulatedHost.StartAsync(_world, _disk, _office, _isOld, hasCheckpoints);
    }

    private Task CutAsync() => TryAsync(async () =>
    {
        _mayHaveGaps |= _isOld;
        var options = new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.FromDays(_world.Random.Next(2)) };
        if (await _host!.CutAsync(Any(Rooms), options) is not null) Note("a cut");
    });

    /// <summary>Restores as the guide says: all devices return what the backup lacks, and then the operator resumes.</summary>
    private async Task BackUpOrRestoreAsync()
    {
        if (_backup is null)
        {
            _backup = await _disk.BackUpAsync();
            return;
        }

        Note("a restore");
        await StopHostAsync(crashes: true);
        _disk.Dispose();
        _disk = _backup;
        _backup = null;
        _isOld = false;
        _mayHaveGaps = true;
        _invariants.LeftByRollback.Clear();
        await _invariants.ReadAsync(_disk, Rooms);
        await MendAsync();
        await StartHostAsync();
        for (var end = _world.Now + TimeSpan.FromMinutes(2); (await _host!.ListReturnsAsync()).Any(static device => !device.HasReturned);)
        {
            Assert.True(_world.Now < end, "A device does not return its rooms.");
            await PassAsync(2);
        }

        await _invariants.ReadAsync(_disk, Rooms);
        Assert.Empty(_devices.SelectMany(static device => device.Confirmed).Except(Rooms.SelectMany(r => _invariants.StateOf(r).Orders)));
        await _host.ResumeAsync();
    }

    private async Task OperateAsync(bool skipsActions)
    {
        await _invariants.ReadAsync(_disk, Rooms);
        foreach (var work in await _host!.ListStuckAsync())
        {
            _world.Trace($"  {work.Room}: {work.Problem}");
            var isGap = work.Problem.Contains("has missed", StringComparison.Ordinal);
            if (work.Key is null || !(isGap || skipsActions))
            {
                await TryAsync(() => _host.RetryAsync(work.Room));
                continue;
            }

            Assert.True(_mayHaveGaps || !isGap, $"A cut has passed a lease. {work.Problem}");
            var isAbsent = work.Problem.Contains("was removed", StringComparison.Ordinal);
            Note(isGap ? "a reported gap" : isAbsent ? "a reported removal" : "a skipped action");
            if (isAbsent) _invariants.LeftByRollback.Remove(work.Room);
            if (isGap) _invariants.InReportedGaps.UnionWith(_invariants.StateOf(work.Room).Orders.Select(order => (work.Effect!, order)));
            _office.Skipped.Add(work.Key);
            await TryAsync(() => _host.SkipAsync(work.Room, work.Key));
        }
    }

    private async Task OpenEverythingAsync()
    {
        foreach (var device in _devices)
        {
            foreach (var room in Rooms) await device.OpenAsync(room);
        }

        await PassAsync(20);
    }

    private async Task PassAsync(int seconds)
    {
        for (var end = _world.Now + TimeSpan.FromSeconds(seconds); _world.Now < end;)
        {
            await _clock.WaitAsync(2);
            await _invariants.ReadAsync(_disk, Rooms);
            await _invariants.CheckClaimsAsync(_host!);
        }
    }

    /// <summary>A full disk or a stuck effect may keep the operator's call from working.</summary>
    private async Task TryAsync(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (Exception refusal) when (refusal is CutRefusedException or IOException or StoreFaultedException or ObjectDisposedException)
        {
            _world.Trace($"  refused: {refusal.Message}");
        }
    }

    private void Watch(Task work) => work.ContinueWith(
        failed => _failed.TrySetException(failed.Exception!), default, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);

    private T Any<T>(T[] items) => items[_world.Random.Next(items.Length)];

    private void Note(string what)
    {
        _world.See(what);
        _world.Trace($"{what}");
    }
}
