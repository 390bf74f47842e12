using Microsoft.Playwright;

namespace Canvas.Tests;

/// <summary>Somebody who draws with the mouse.</summary>
internal sealed class Artist(IPage page)
{
    private readonly List<IWebSocketRoute> _connections = [];
    private bool _isOffline;

    public IPage Page => page;

    /// <summary>Called for each connection that the page makes.</summary>
    public void Connect(IWebSocketRoute connection)
    {
        if (_isOffline)
        {
            _ = connection.CloseAsync();
            return;
        }

        _connections.Add(connection.ConnectToServer());
        _connections.Add(connection);
    }

    /// <summary>Cuts the page off from the server.</summary>
    public async Task GoOfflineAsync()
    {
        _isOffline = true;
        foreach (var connection in _connections) await connection.CloseAsync();
        _connections.Clear();
    }

    public void GoOnline() => _isOffline = false;

    public async Task ReloadAsync()
    {
        await page.ReloadAsync();
        await page.WaitForSelectorAsync("#sheet[data-ready]");
    }

    public Task IsKeptForOfflineAsync() => page.EvaluateAsync("""
        async () => {
          while (!await caches.match(location.href)) await new Promise(requestAnimationFrame);
          await navigator.serviceWorker.ready;
        }
        """);

    public Task SeesStatusAsync(string status) =>
        page.WaitForFunctionAsync("status => document.querySelector('.sync').textContent === status", status);

    /// <summary>Draws one stroke. Places are parts of the sheet, from 0 to 1.</summary>
    public async Task DrawAsync(string colour, params (float X, float Y)[] places)
    {
        await page.ClickAsync($"[aria-label={colour}]");
        await page.ClickAsync("[aria-label='24']");
        var sheet = (await page.Locator("#sheet").BoundingBoxAsync())!;
        await MoveAsync(places[0]);
        await page.Mouse.DownAsync();
        foreach (var place in places[1..]) await MoveAsync(place);
        await page.Mouse.UpAsync();

        Task MoveAsync((float X, float Y) place) =>
            page.Mouse.MoveAsync(sheet.X + place.X * sheet.Width, sheet.Y + place.Y * sheet.Height, new() { Steps = 5 });
    }

    public Task UndoAsync() => page.Keyboard.PressAsync("Control+z");

    public Task RedoAsync() => page.GetByRole(AriaRole.Button, new() { Name = "Redo" }).ClickAsync();

    /// <summary>Waits until the sheet shows somebody's pointer at a place.</summary>
    public Task SeesHandAsync(string name, float x, float y) => page.WaitForFunctionAsync("""
        ([name, x, y]) => [...document.querySelectorAll('.hand')].some(hand => {
          const [{ left, top }, sheet] = [hand, document.getElementById('sheet')].map(element => element.getBoundingClientRect());
          return hand.textContent === name && Math.hypot((left - sheet.left) / sheet.width - x, (top - sheet.top) / sheet.height - y) < .01;
        })
        """, new object[] { name, (double)x, (double)y });

    /// <summary>Returns what the sheet shows, made smaller: red, green, blue and opacity of one pixel after the other.</summary>
    public Task<int[]> LookAsync() => page.EvaluateAsync<int[]>("""
        () => {
          const small = new OffscreenCanvas(80, 50).getContext('2d');
          small.drawImage(document.getElementById('paper'), 0, 0, 80, 50);
          return [...small.getImageData(0, 0, 80, 50).data];
        }
        """);

    public async Task<bool> SeesTheSameAsAsync(Artist other) => AreAlike(await LookAsync(), await other.LookAsync());

    /// <summary>Whether two pictures are the same. The edges of lines may differ a little: browsers smooth them.</summary>
    public static bool AreAlike(int[] picture, int[] other) => picture.Zip(other).All(pixel => Math.Abs(pixel.First - pixel.Second) < 40);
}
