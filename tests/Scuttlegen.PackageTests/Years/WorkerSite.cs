using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Json;
using Scuttlegen.Tests;

namespace Scuttlegen.PackageTests.Years;

/// <summary>One machine with the published service. The test reaches it as an operator would: through HTTP, signals and files.</summary>
internal sealed class WorkerSite(string name, string data) : IAsyncDisposable
{
    private readonly HttpClient _client = new() { BaseAddress = new Uri($"http://127.0.0.1:{Ports.Reserve()}") };
    private SampleProcess? _process;

    public string Name => name;

    public string Data => data;

    /// <summary>The published folder that the next start uses.</summary>
    public required string Release { get; set; }

    public bool IsOnline { get; set; } = true;

    /// <summary>The items whose addition this site has acknowledged, and not their removal. The oldest come first.</summary>
    public Queue<(int Day, string Name)> Items { get; } = [];

    public string[] Backups => [.. Directory.GetFiles($"{data}/backups", "*.db").Order(StringComparer.Ordinal)];

    public long LogBytes => new DirectoryInfo($"{data}/log").EnumerateFiles().Sum(static file => file.Length);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async Task StartAsync(params string[] settings)
    {
        string[] own = [$"--urls={_client.BaseAddress}", $"--contentRoot={Release}", $"--Site={name}", $"--Data={data}"];
        string[] arguments = ["--environment=Production", .. own, .. settings];
        var program = Path.Combine(Release, "Shopping");
        _process = File.Exists($"{program}.dll")
            ? SampleProcess.Start("dotnet", [$"{program}.dll", .. arguments])
            : SampleProcess.Start(program, arguments);
        await _process.SeesAsync("Application started");
    }

    public async Task StopAsync()
    {
        Assert.Equal(0, await _process!.StopAsync());
        await KillAsync();
    }

    public async Task KillAsync()
    {
        if (_process is not null) await _process.DisposeAsync();
        _process = null;
    }

    public async Task SendAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await _client.SendAsync(request, Cancel);
        if (!response.IsSuccessStatusCode) await FailAsync($"answers {method} {path} with {response.StatusCode}");
    }

    /// <summary>Returns the body, whatever the status is.</summary>
    public async Task<string> ReadAsync(string path)
    {
        using var response = await _client.GetAsync(path, Cancel);
        return await response.Content.ReadAsStringAsync(Cancel);
    }

    public async Task<string[]> ListItemsAsync() => (await _client.GetFromJsonAsync<string[]>("/items", Cancel))!;

    /// <summary>The highest value among the series of a metric; <see langword="null"/> if it has none.</summary>
    public async Task<double?> MeasureAsync(string metric) => (await ReadAsync("/metrics")).Split('\n')
        .Where(line => line.StartsWith(metric + "{", StringComparison.Ordinal))
        .Max(static line => (double?)double.Parse(line.Split("} ")[1].Split(' ')[0], CultureInfo.InvariantCulture));

    public Task FlushAsync() => WhenShowsAsync("/flush", "flushed");

    public Task WhenShowsAsync(string path, string words) =>
        WhenAsync($"show '{words}' at {path}", async () => (await ReadAsync(path)).Contains(words, StringComparison.Ordinal));

    /// <summary>Waits for a condition, and lets the service check meanwhile whether a compaction or backup is due.</summary>
    public async Task WhenAsync(string expected, Func<Task<bool>> holds)
    {
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(25));
        for (var waited = Stopwatch.StartNew(); !await holds(); await poll.WaitForNextTickAsync(Cancel))
        {
            if (waited.Elapsed > Eventually.Patience) await FailAsync($"does not {expected}");
            await SendAsync(HttpMethod.Put, "/timers");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _client.Dispose();
    }

    private async Task FailAsync(string fault) =>
        Assert.Fail($"{name} {fault}. {await ReadAsync("/health")}\n{string.Join('\n', _process!.Output.Distinct().TakeLast(40))}");
}
