using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Playwright;
using Scuttlegen.Tests;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Serves the pages with editors by Blazor Server, for real browsers. The samples try the editors in WebAssembly.</summary>
public abstract class EditorPageTests : IAsyncLifetime
{
    // Holds back what the page sends and receives for 150 ms each.
    protected const string Latency = """
        const send = WebSocket.prototype.send, onmessage = Object.getOwnPropertyDescriptor(WebSocket.prototype, 'onmessage');
        WebSocket.prototype.send = function (data) { setTimeout(() => send.call(this, data), 150); };
        Object.defineProperty(WebSocket.prototype, 'onmessage', {
            set(receive) { onmessage.set.call(this, event => setTimeout(() => receive?.(event), 150)); },
        });
        """;

    private readonly LogRecorder _log = new();
    private readonly ConcurrentQueue<string> _scriptErrors = [];
    private WebApplication _server = null!;

    protected NotesStore Store => _server.Services.GetRequiredService<NotesStore>();

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders().AddProvider(_log).AddFilter("Microsoft", LogLevel.Error);
        builder.WebHost.UseStaticWebAssets().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, port: 0));
        builder.Services.AddRazorComponents().AddInteractiveServerComponents();
        builder.Services.AddNotesStore();
        _server = builder.Build();
        _server.UseAntiforgery();
        _server.MapStaticAssets();
        _server.MapRazorComponents<NotesDocument>().AddInteractiveServerRenderMode();
        await _server.StartAsync(TestContext.Current.CancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await _server.StopAsync();
        await _server.DisposeAsync();
    }

    /// <summary>Opens a page, and waits until a script is attached to each of its editors.</summary>
    protected async Task<IPage> OpenAsync(IBrowserContext browser, string path)
    {
        var page = await browser.NewPageAsync();
        page.PageError += (_, error) => _scriptErrors.Enqueue(error);
        await page.GotoAsync(_server.Urls.Single() + path);
        await page.WaitForFunctionAsync("document.querySelector('.shared-carets') && !document.querySelector('.shared-carets:empty')");
        return page;
    }

    /// <summary>Returns a page as it is before it becomes interactive.</summary>
    protected async Task<string> PrerenderAsync(string path)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        return await client.GetStringAsync(new Uri(_server.Urls.Single() + path), TestContext.Current.CancellationToken);
    }

    /// <summary>An editor that had to be reloaded logs a warning.</summary>
    protected void AssertNothingWentWrong()
    {
        Assert.Empty(_scriptErrors);
        Assert.DoesNotContain(_log.Entries, static entry => entry.Level >= LogLevel.Warning);
    }
}
