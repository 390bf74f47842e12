using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Scuttlegen.Browser.Tests;

/// <summary>One tab of the machine's Firefox, driven over WebDriver BiDi. Playwright drives only its own build of Firefox.</summary>
internal sealed class Firefox : IAsyncDisposable
{
    private const string Listening = "WebDriver BiDi listening on ";

    // The machine may be busy with other things.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private readonly DirectoryInfo _profile = Directory.CreateTempSubdirectory("scuttlegen-firefox-");
    private readonly ClientWebSocket _socket = new();
    private Process? _process;
    private string _tab = "";
    private int _lastId;

    /// <summary>Starts Firefox with an empty profile. Skips the test if there is no Firefox.</summary>
    public static async Task<Firefox> StartAsync()
    {
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(static folder => new[] { "firefox-esr", "firefox", "firefox.exe" }.Select(name => Path.Combine(folder, name)))
            .FirstOrDefault(File.Exists);
        if (program is null) Assert.Skip("Firefox is not installed (it is looked for on PATH); on Debian: apt-get install firefox-esr.");
        var firefox = new Firefox();
        try
        {
            await firefox.ConnectAsync(program);
            return firefox;
        }
        catch
        {
            await firefox.DisposeAsync();
            throw;
        }
    }

    public Task OpenAsync(string url) => SendAsync("browsingContext.navigate", new { context = _tab, url, wait = "complete" });

    /// <summary>Runs a script in the page, and waits for the promise that it returns.</summary>
    public async Task RunAsync(string script)
    {
        var result = await SendAsync("script.evaluate", new { expression = script, target = new { context = _tab }, awaitPromise = true });
        Assert.True((string?)result["type"] == "success", result.ToJsonString());
    }

    /// <summary>Waits until an expression of JavaScript is true. Fails if the page tells a problem first.</summary>
    public Task WaitUntilAsync(string condition) => RunAsync($$"""
        (async () => {
          while (!({{condition}})) {
            if (document.querySelector('#problem')?.textContent) throw new Error(document.body.innerText);
            await new Promise(resolve => setTimeout(resolve, 20));
          }
        })()
        """);

    public async ValueTask DisposeAsync()
    {
        _socket.Dispose();
        if (_process is not null)
        {
            _process.Kill(entireProcessTree: true);
            await _process.WaitForExitAsync();
            _process.Dispose();
        }

        _profile.Delete(recursive: true);
    }

    private async Task ConnectAsync(string program)
    {
        // Firefox finds no host by its name, so it contacts none of its services.
        await File.WriteAllTextAsync(Path.Combine(_profile.FullName, "user.js"), """
            user_pref("network.dns.disabled", true);
            user_pref("network.proxy.type", 0);
            user_pref("dom.ipc.processPrelaunch.enabled", false);
            """);
        string[] arguments = ["--headless", "--no-remote", "--profile", _profile.FullName, "--remote-debugging-port", "0", "about:blank"];
        _process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardError = true, RedirectStandardOutput = true })!;
        var address = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        _process.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is null) address.TrySetException(new IOException("Firefox ended before it could be driven."));
            else if (line.Data.StartsWith(Listening, StringComparison.Ordinal)) address.TrySetResult(line.Data[Listening.Length..]);
        };
        _process.BeginErrorReadLine();
        _process.BeginOutputReadLine();

        await _socket.ConnectAsync(new Uri($"{await address.Task.WaitAsync(Patience)}/session"), TestContext.Current.CancellationToken);
        await SendAsync("session.new", new { capabilities = new { } });
        _tab = (string)(await SendAsync("browsingContext.getTree", new { }))["contexts"]![0]!["context"]!;
    }

    /// <summary>Sends a command, and returns its result. No events are subscribed, so the next message is the answer.</summary>
    private async Task<JsonNode> SendAsync(string method, object parameters)
    {
        using var timeout = new CancellationTokenSource(Patience);
        var command = JsonSerializer.SerializeToUtf8Bytes(new { id = ++_lastId, method, @params = parameters });
        await _socket.SendAsync(command, WebSocketMessageType.Text, endOfMessage: true, timeout.Token);
        await using var message = WebSocketStream.CreateReadableMessageStream(_socket);
        var answer = (await JsonNode.ParseAsync(message, cancellationToken: timeout.Token))!;
        return answer["result"] ?? throw new IOException($"Firefox refused {method}: {answer.ToJsonString()}");
    }
}
