using System.Diagnostics;
using System.Net.NetworkInformation;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Scuttlegen.Tests.Shared;

/// <summary>One tab of the machine's WebKitGTK, driven over WebDriver. Playwright drives only its own build of WebKit.</summary>
internal sealed class WebKit : IAsyncDisposable
{
    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("scuttlegen-webkit-");
    private readonly HttpClient _driver = new() { Timeout = Eventually.Patience * 2 };
    private readonly Stack<Process> _processes = [];
    private string _session = "";

    /// <summary>Starts WebKit with an empty profile, on a screen of its own. Skips the test if a program is missing.</summary>
    public static async Task<WebKit> StartAsync()
    {
        QuickRun.LeaveOut("need WebKit");
        Assert.SkipUnless(
            IsInstalled("WebKitWebDriver") && IsInstalled("Xvfb"),
            "WebKitWebDriver or Xvfb is not on PATH; on Debian: apt-get install webkit2gtk-driver xvfb.");
        var webKit = new WebKit();
        try
        {
            await webKit.ConnectAsync();
            return webKit;
        }
        catch
        {
            await webKit.DisposeAsync();
            throw;
        }
    }

    /// <summary>Goes to an address, and waits until its document is loaded.</summary>
    public Task OpenAsync(string url) => LeaveAsync($"location.href = {JsonSerializer.Serialize(url)}");

    /// <summary>Runs a script that leaves the page, such as <c>history.back()</c>, and waits until the tab has another document.</summary>
    public async Task LeaveAsync(string script)
    {
        var visit = Guid.NewGuid();
        await RunAsync($"window.visit = '{visit}'; setTimeout(() => {{ {script}; }});");
        await WaitUntilAsync($"window.visit !== '{visit}' && document.readyState === 'complete'");
    }

    /// <summary>Runs the body of an async function in the page, and returns its result as text.</summary>
    public async Task<string> RunAsync(string body) => Check(await TryRunAsync(body)).ToString();

    /// <summary>Waits until an expression of JavaScript is true. The tab may load other documents meanwhile.</summary>
    public async Task WaitUntilAsync(string condition)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        for (var waited = Stopwatch.StartNew(); ; await timer.WaitForNextTickAsync(TestContext.Current.CancellationToken))
        {
            // The script fails if its document is being replaced.
            var answer = await TryRunAsync($"return Boolean({condition}) || `The page shows: ${{document.body?.innerText}}`;");
            if (answer.ToString() == "true") return;
            Assert.True(waited.Elapsed < Eventually.Patience, $"{condition} did not hold within {Eventually.Patience}. {answer}");
        }
    }

    /// <summary>Waits until the page shows a text. Line breaks count as spaces.</summary>
    public Task ShowsAsync(string text) =>
        WaitUntilAsync($@"document.body?.innerText.replace(/\s+/g, ' ').includes({JsonSerializer.Serialize(text)})");

    public async ValueTask DisposeAsync()
    {
        _driver.Dispose();
        foreach (var process in _processes)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        _home.Delete(recursive: true);
    }

    private static bool IsInstalled(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Any(path => File.Exists(Path.Combine(path, program)));

    private static JsonNode Check(JsonNode answer) =>
        answer is JsonObject failure && failure.ContainsKey("error") ? throw new IOException($"WebKit reports {failure}") : answer;

    private async Task ConnectAsync()
    {
        // Xvfb chooses a free display, and prints its number when it is ready.
        var screen = Start(new("Xvfb", ["-displayfd", "1", "-nolisten", "tcp"]));
        var display = await screen.StandardOutput.ReadLineAsync().WaitAsync(Eventually.Patience);
        Assert.False(display is null, "Xvfb has ended before it was ready.");

        var port = Ports.Reserve();
        var driver = Start(new("WebKitWebDriver", ["--host=127.0.0.1", $"--port={port}"])
        {
            Environment =
            {
                ["DISPLAY"] = $":{display}", ["GDK_BACKEND"] = "x11", ["HOME"] = _home.FullName, ["TMPDIR"] = _home.FullName,

                // The optimizing compiler for WebAssembly takes most of a page's start, which lasts minutes on a busy machine.
                ["JSC_useOMGJIT"] = "0",

                // While WebKitGTK 2.50 compiles WebAssembly on another thread, about one start of .NET in fifty ends with an
                // "Out of bounds memory access" in a random function. The page then never appears.
                ["JSC_useConcurrentJIT"] = "0",
            },
        });
        driver.BeginOutputReadLine();
        _driver.BaseAddress = new Uri($"http://127.0.0.1:{port}");
        await Eventually.Holds(() => IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(end => end.Port == port));

        // The driver would wait in vain for the load event of a page that comes from the back/forward cache.
        var settings = new { pageLoadStrategy = "none", timeouts = new { script = (int)Eventually.Patience.TotalMilliseconds } };
        _session = $"/{Check(await SendAsync("", new { capabilities = new { alwaysMatch = settings } }))["sessionId"]}";
    }

    private Process Start(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        var process = Process.Start(start)!;
        _processes.Push(process);
        process.BeginErrorReadLine();
        return process;
    }

    private Task<JsonNode> TryRunAsync(string body) =>
        SendAsync("/execute/sync", new { script = $"return (async () => {{ {body} }})();", args = Array.Empty<string>() });

    private async Task<JsonNode> SendAsync(string command, object parameters)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var content = new StringContent(JsonSerializer.Serialize(parameters), Encoding.UTF8, "application/json");
        using var answer = await _driver.PostAsync($"/session{_session}{command}", content, cancel);
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync(cancel))!["value"] ?? "";
    }
}
