using System.Diagnostics;

namespace Scuttlegen.PackageTests.Years;

/// <summary>An office that owns the store, two other sites, and their NATS server. Each method is one event in their life.</summary>
internal sealed class WorkerFleet(string folder, string release, NatsServer hub) : IAsyncDisposable
{
    // An item outlasts an outage and the next comparison, so that every update is checked.
    private const int DaysOfAnItem = 60;
    private const double SecondsPerDay = 86_400, Megabyte = 1e6;

    private readonly string _brokenUplink = $"nats://127.0.0.1:{Ports.Reserve()}";
    private readonly WorkerSite _office = new("office", $"{folder}/office") { Release = release };
    private readonly WorkerSite _north = new("north", $"{folder}/north") { Release = release };
    private readonly WorkerSite _south = new("south", $"{folder}/south") { Release = release };
    private string _genesis = "";
    private string _idOfSouth = "";
    private int _day;

    /// <summary>Gives each update its own entry, so that the archive's size does not depend on timing.</summary>
    public bool ArchivesSingly { get; init; }

    private WorkerSite[] All => [_office, _north, _south];

    private WorkerSite[] Online => Array.FindAll(All, static site => site.IsOnline);

    public async Task SetUpAsync()
    {
        await using var tool = SampleProcess.StartTool("genesis", "create", "--new-key", $"{_office.Data}/site.key");
        Assert.Equal(0, await tool.ExitAsync());
        _genesis = Assert.Single(tool.Output);

        // The very first peer has only an empty archive to sync with.
        await StartAsync(_office);
        await _office.WhenShowsAsync("/ready", "Healthy");
        await AdmitAsync(_north);
        _idOfSouth = await AdmitAsync(_south);
    }

    public async Task WorkAsync(int day, int items)
    {
        _day = day;
        await Task.WhenAll(All.Select(site => site.SendAsync(HttpMethod.Put, $"/day/{day}")));
        await Task.WhenAll(All.Select(site => WorkAsync(site, items)));
    }

    /// <summary>South loses its power and its uplink, and starts again without the uplink.</summary>
    public async Task BeginOutageAsync()
    {
        await StartSouthOfflineAsync();
        await _south.SendAsync(HttpMethod.Get, "/ready");
    }

    public async Task EndOutageAsync()
    {
        await _south.KillAsync();
        _south.IsOnline = true;
        await StartAsync(_south);
        await CompareAsync();
    }

    public Task UpgradeOfficeAsync(string upgrade) => UpgradeAsync(_office, upgrade);

    /// <summary>Call this when a compaction is due.</summary>
    public async Task UpgradeOthersAsync()
    {
        await _office.WhenShowsAsync("/health", "Automatic compaction waits");
        await UpgradeAsync(_north, _office.Release);
        await UpgradeAsync(_south, _office.Release);
    }

    public async Task RestoreSouthAsync()
    {
        await CompareAsync();
        await _south.KillAsync();
        File.Delete($"{_south.Data}/log/site.db-wal");
        File.Copy(_south.Backups[0], $"{_south.Data}/log/site.db", overwrite: true);

        // Without the uplink, items can only come from the backup.
        await StartSouthOfflineAsync();
        await _south.WhenShowsAsync("/ready", "a restored backup, and has not caught up");
        Assert.Contains(await _south.ListItemsAsync(), item => item.StartsWith(_south.Name, StringComparison.Ordinal));
        await EndOutageAsync();
    }

    public async Task ReplaceSouthAsync()
    {
        await CompareAsync();
        await _south.KillAsync();
        Directory.Delete(_south.Data, recursive: true);
        await _office.SendAsync(HttpMethod.Delete, $"/peers/{_idOfSouth}");
        _idOfSouth = await AdmitAsync(_south);
    }

    /// <summary>Waits for the compaction, restarts north, and measures. The office keeps running, so that a leak would show.</summary>
    public async Task<MonthFigures> EndMonthAsync()
    {
        foreach (var site in Online) await WhenFreshAsync(site, "scuttlegen_compaction_age_seconds");
        await CompareAsync();
        foreach (var site in Online)
            await site.WhenAsync("end its problems", async () => await site.MeasureAsync("scuttlegen_store_problem_count") == 0);

        await _north.StopAsync();
        var disk = _north.LogBytes;
        Assert.InRange(_north.Backups.Length, 1, 7);
        var starting = Stopwatch.StartNew();
        await StartAsync(_north);
        await _north.SendAsync(HttpMethod.Get, "/ready");
        return new MonthFigures(
            Start: starting.Elapsed.TotalSeconds,
            Memory: (await _office.MeasureAsync("dotnet_process_memory_working_set_bytes"))!.Value / Megabyte,
            Disk: disk / Megabyte,
            Archive: await hub.CountStoredBytesAsync() / Megabyte,
            Items: All.Sum(static site => site.Items.Count));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in All) await site.DisposeAsync();
    }

    private async Task StartSouthOfflineAsync()
    {
        await _south.KillAsync();
        _south.IsOnline = false;
        await StartAsync(_south);
    }

    private static Task WhenFreshAsync(WorkerSite site, string age) =>
        site.WhenAsync($"renew {age}", async () => await site.MeasureAsync(age) < SecondsPerDay);

    private Task StartAsync(WorkerSite site) =>
        site.StartAsync($"--Genesis={_genesis}", $"--Day={_day}", $"--ConnectionStrings:nats={(site.IsOnline ? hub.Url : _brokenUplink)}");

    /// <returns>The id of the new peer, which its readiness probe names.</returns>
    private async Task<string> AdmitAsync(WorkerSite site)
    {
        await StartAsync(site);
        var readiness = await site.ReadAsync("/ready");
        Assert.StartsWith("Unhealthy", readiness, StringComparison.Ordinal);
        var id = readiness.Split("Let an owner grant ")[1].Split(' ')[0];
        await _office.SendAsync(HttpMethod.Put, $"/peers/{id}");
        await site.WhenShowsAsync("/ready", "Healthy");
        return id;
    }

    private async Task UpgradeAsync(WorkerSite site, string upgrade)
    {
        await site.StopAsync();
        site.Release = upgrade;
        await StartAsync(site);
    }

    private async Task WorkAsync(WorkerSite site, int items)
    {
        await WhenFreshAsync(site, "scuttlegen_backup_age_seconds");
        for (var i = 0; i < items; i++)
        {
            var name = $"{site.Name}-{_day:D3}-{i:D3}";
            await WriteAsync(site, HttpMethod.Put, name);
            site.Items.Enqueue((_day, name));
        }

        while (site.Items.Peek().Day <= _day - DaysOfAnItem) await WriteAsync(site, HttpMethod.Delete, site.Items.Dequeue().Name);
    }

    private async Task WriteAsync(WorkerSite site, HttpMethod method, string item)
    {
        await site.SendAsync(method, $"/items/{item}");
        if (ArchivesSingly && site.IsOnline) await site.FlushAsync();
    }

    /// <summary>Fails unless all sites that are online come to show exactly the acknowledged items of each other.</summary>
    private async Task CompareAsync()
    {
        var expected = Online.SelectMany(static site => site.Items).Select(static item => item.Name).ToHashSet();
        foreach (var site in Online)
        {
            await site.WhenAsync($"show the acknowledged items of day {_day}", () => ShowsAllAsync(site));
            await site.WhenAsync("reach the archive", async () => await site.MeasureAsync("scuttlegen_update_unsent") == 0);
        }

        await _office.FlushAsync();

        async Task<bool> ShowsAllAsync(WorkerSite site) => expected.SetEquals((await site.ListItemsAsync()).Where(IsReachable));

        bool IsReachable(string item) => _south.IsOnline || !item.StartsWith(_south.Name, StringComparison.Ordinal);
    }
}

/// <summary>The figures at the end of a month, in seconds and megabytes.</summary>
internal sealed record MonthFigures(double Start, double Memory, double Disk, double Archive, int Items);
