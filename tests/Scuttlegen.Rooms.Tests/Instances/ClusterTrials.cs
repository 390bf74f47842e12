using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Instances;

/// <summary>Three processes behind a load balancer, which fail while devices write. The company's tables are in another database.</summary>
public sealed class ClusterTrials(PostgreSqlServer shared, ITestOutputHelper output) : IAsyncDisposable
{
    private const int Devices = 6;

    private readonly Company _company = new();
    private readonly OwnServer _server = new(flushes: true);
    private readonly ConcurrentDictionary<string, (string Room, int Number)> _acknowledged = [];
    private Instance[] _instances = [];
    private LoadBalancer? _balancer;
    private string[] _rooms = [];
    private string _office = "";
    private Task _writing = Task.CompletedTask;
    private volatile bool _isOver;
    private int _visitors;

    public async ValueTask DisposeAsync()
    {
        _isOver = true;
        foreach (var instance in _instances) await instance.DisposeAsync();
        if (_balancer is not null) await _balancer.DisposeAsync();
        await _server.DisposeAsync();
        await _company.DisposeAsync();
    }

    [Fact]
    public async Task Instances_that_are_killed_or_frozen_lose_nothing()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "It needs SIGSTOP.");
        await StartAsync(await shared.CreateDatabaseAsync(), rooms: 3, devices: 3, isPatient: true);

        // An instance that starts at the address of an earlier one ends that one's membership.
        await _instances[0].KillAsync();
        await _instances[0].StartAsync();
        await _instances[1].SignalAsync("STOP");
        await OwnServer.RunSqlAsync(_company.Database!, $"""
            UPDATE scuttlegen.silo SET status = {(int)Orleans.Runtime.SiloStatus.Dead} WHERE address LIKE '%:{_instances[1].SiloPort}@%';
            UPDATE scuttlegen.membership SET version = version + 1
            """);
        await VisitAllAsync("a frozen instance");
        await ThawAsync(_instances[1]);
        await StopWritingAsync();
        await CheckAsync(build: 1);
    }

    /// <summary>Prints how soon after each failure every room has confirmed an update, with the default settings.</summary>
    [Fact]
    [Trait("Run", "ByHand")]
    public async Task Orleans_gives_failed_instances_up_by_itself()
    {
        await StartAsync((await _server.StartAsync()).Database, rooms: 12, Devices, isPatient: false);
        await _instances[0].KillAsync();
        await VisitAllAsync("a killed instance");
        await _instances[0].StartAsync();
        await ProgressAsync();
        await _instances[1].SignalAsync("STOP");
        await VisitAllAsync("a frozen instance");
        await ThawAsync(_instances[1]);
        await StopWritingAsync();
        await CheckAsync(build: 1);
    }

    [Fact]
    [Trait("Run", "ByHand")]
    public async Task Second_openings_a_crash_of_the_database_an_upgrade_and_a_restore_lose_nothing()
    {
        await StartAsync((await _server.StartAsync()).Database, rooms: 12, Devices, isPatient: false);

        // A host outside the cluster opens each room a second time.
        await using (var stranger = await new Company(_company.Folder) { Database = _company.Database }.StartAsync())
            await VisitAllAsync("second openings", stranger);
        await VisitAllAsync("their end");

        await _server.CrashAsync();
        await _server.StartAsync();
        await VisitAllAsync("a crash of the database");

        foreach (var instance in _instances)
        {
            instance.Build = 2;
            await Task.WhenAll(instance.StopAsync(), VisitAllAsync("an instance that stops for its upgrade"));
            await instance.StartAsync();
            await ProgressAsync();
        }

        await _server.BackUpAsync();
        await VisitAllAsync("a backup");
        await StopWritingAsync();
        await RestoreAsync();
        await VisitAllAsync("a restore");
        await CheckAsync(build: 2);
    }

    private static async Task ThawAsync(Instance instance)
    {
        // It still has open rooms, and frames of their devices. It ends when it learns that it was given up.
        await instance.SignalAsync("CONT");
        await instance.Process.WaitForExitAsync(Soon);
    }

    private async Task StartAsync(string database, int rooms, int devices, bool isPatient)
    {
        (_company.Database, _rooms) = (database, [.. Enumerable.Range(0, rooms).Select(static number => $"site-{number}")]);
        await _company.StartAsync(_rooms);
        await _company.StopAsync();
        await using (var office = Instance.OpenOffice(_office = await shared.CreateDatabaseAsync()))
            await office.Database.EnsureCreatedAsync(Soon);
        _instances = [.. Enumerable.Range(0, 3).Select(_ => new Instance(_company, _office, isPatient))];
        await Task.WhenAll(_instances.Select(static instance => instance.StartAsync()));
        _company.Port = (_balancer = new LoadBalancer(_instances)).Port;
        _writing = Task.WhenAll(Enumerable.Range(0, devices).Select(KeepWritingAsync));
        await ProgressAsync();
    }

    private async Task KeepWritingAsync(int device)
    {
        var random = new Random(device);
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        for (var write = 0; !_isOver; write++)
        {
            // New connections spread the devices over the instances that have come back.
            await using var set = _company.Device($"user{device}-phone");
            for (var end = write + 10; write < end && !_isOver && await pace.WaitForNextTickAsync(Soon); write++)
                await WriteAsync(set, _rooms[random.Next(_rooms.Length)], $"{device}.{write}");
        }
    }

    private async Task WriteAsync(RoomSet<SiteStore> set, string room, string text)
    {
        await using var lease = await set.OpenAsync(room, Soon);
        Assert.Null(await lease.Store.DecideAsync(new Found(text)));
        _acknowledged[text] = (room, lease.Store.ConfirmedState.Findings.Single(finding => finding.Text == text).Number);
    }

    private Task ProgressAsync()
    {
        var goal = _acknowledged.Count + (3 * _rooms.Length);
        return Waiting.UntilAsync(() => _acknowledged.Count >= goal || _writing.IsCompleted);
    }

    /// <summary>Lets a new device write in every room.</summary>
    private async Task VisitAllAsync(string after, Company? host = null)
    {
        var (watch, name) = (Stopwatch.StartNew(), $"visitor{_visitors++}-phone");
        await using var set = (host ?? _company).Device(name);
        await Task.WhenAll(_rooms.Select(room => WriteAsync(set, room, $"{name} {room}")));
        output.WriteLine($"after {after}: {watch.Elapsed.TotalSeconds:0.0} s; {_acknowledged.Count} updates so far");
    }

    private Task StopWritingAsync()
    {
        _isOver = true;
        return _writing;
    }

    private async Task RestoreAsync()
    {
        await Task.WhenAll(_instances.Select(static instance => instance.KillAsync()));
        await _server.RestoreAsync();
        await Task.WhenAll(_instances.Select(static instance => instance.StartAsync()));
        var before = await OwnServer.RunSqlAsync(_server.Database, "SELECT count(*) FROM scuttlegen.room WHERE updates > 1e18");
        Assert.Equal([(long)_rooms.Length], before);
        var users = Enumerable.Range(0, Devices).Select(static device => $"user{device}-phone");
        foreach (var (index, name) in users.Append($"visitor{_visitors - 1}-phone").Index())
        {
            // No room is up to date while it is paused, so the host has to say when it has all updates of the device.
            await using var set = _company.Device(name);
            await set.FollowAsync((await set.ListAsync(Soon)).Select(static room => room.Room), Soon);
            await Waiting.UntilAsync(async () => await _instances[0].AskAsync("returned") > index);
        }

        await _instances[0].AskAsync("resume");
    }

    /// <summary>No device is connected any more. The instances have to find the unfinished rooms by themselves.</summary>
    private async Task CheckAsync(int build)
    {
        await using var office = Instance.OpenOffice(_office);
        await Waiting.UntilAsync(async () => await office.Findings.CountAsync(static row => row.Report > 0) == _acknowledged.Count);
        await Task.WhenAll(_instances.Select(static instance => instance.KillAsync()));
        _company.Port = 0;
        await _company.StartAsync();
        var rows = await office.Findings.AsNoTracking().ToListAsync(Soon);
        var numbers = await office.Reports.Select(static report => report.Id).ToListAsync(Soon);
        Assert.Equal(numbers.Order(), rows.Select(static row => row.Report).Order());
        foreach (var room in _rooms)
        {
            var site = await _company.Host.ReadAsync(room, Soon);
            Assert.Equal(Instance.RowsOf(build, room, site).ToHashSet(), rows.Where(row => row.Room == room).ToHashSet());
            Assert.All(site.Findings, finding => Assert.Equal((room, finding.Number), _acknowledged[finding.Text]));
        }
    }
}
