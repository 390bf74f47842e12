using Microsoft.Playwright;

namespace Canvas.Tests;

/// <summary>A server with an empty drawing, and the pages that are open.</summary>
internal sealed class Studio : IAsyncDisposable
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("canvas-");
    private readonly SampleProcess _server;

    public Studio() =>
        _server = SampleProcess.StartProject("Canvas/Canvas.Server", "--urls", "http://127.0.0.1:0", "--data", _data.FullName);

    /// <summary>Waits until the server listens.</summary>
    /// <returns>The address of the page.</returns>
    public Task<string> OpensAsync() => _server.ListensAsync();

    /// <summary>Opens the page, and waits until one can draw.</summary>
    public async Task<Artist> EnterAsync(IBrowserContext user)
    {
        var address = await OpensAsync();
        var page = await user.NewPageAsync();
        var artist = new Artist(page);
        await page.RouteWebSocketAsync($"{address.Replace("http", "ws", StringComparison.Ordinal)}/gossip", artist.Connect);
        await page.GotoAsync(address);
        await page.WaitForSelectorAsync("#sheet[data-ready]");
        return artist;
    }

    public void StopServer() => _server.Kill();

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _data.Delete(recursive: true);
    }
}
