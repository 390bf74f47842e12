using System.Globalization;
using System.Net;
using System.Text.Json;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace Shopping;

/// <summary>Three native devices take turns. Each record is confirmed before the next is written, as when people write them.</summary>
public static class Writers
{
    public static void MapBench(this WebApplication app)
    {
        var rooms = app.Services.GetRequiredService<RoomHost<ShoppingList>>();
        app.MapPost("/resume", () => rooms.ResumeAsync());
        app.MapPost("/cut", () => rooms.CutAsync("home", new CutOptions { OlderThan = TimeSpan.Zero }));
        app.MapPost("/open", async () =>
        {
            await rooms.ReadAsync("home");
            return new { Cpu = Environment.CpuUsage.TotalTime.TotalMilliseconds, Heap = GC.GetTotalMemory(forceFullCollection: true) };
        });
    }

    /// <summary>Writes a range of the records. After the last record comes the first again, which leaves the state as it is.</summary>
    public static async Task<bool> TryRunAsync(string[] args)
    {
        if (args is not ["write", var address, var keys, var file, var from, var to, var kind]) return false;

        var issues = JsonSerializer.Deserialize<Issue[]>(await File.ReadAllTextAsync(file))!;
        var stores = await Task.WhenAll(Enumerable.Range(0, 3).Select(number => ConnectAsync(address, keys, $"Writer{number}")));
        for (var i = int.Parse(from, CultureInfo.InvariantCulture); i < int.Parse(to, CultureInfo.InvariantCulture); i++)
        {
            var store = stores[i % stores.Length];
            var added = new IssueAdded(issues[i % issues.Length], IsRow: kind == "table");
            if (await store.Sync.WhenConfirmedAsync(store.Dispatch(added)) is { } cause)
                throw new InvalidOperationException(cause.Message);
        }
        return true;
    }

    private static async Task<ShoppingStore> ConnectAsync(string address, string keys, string name)
    {
        var cookies = new CookieContainer();
        using var http = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies });
        (await http.PostAsync($"{address}/development-sign-in?name={name}", null)).EnsureSuccessStatusCode();
        var rooms = new RoomSet<ShoppingStore>(
            ShoppingStore.OpenAsync,
            $"{address}/lists",
            (_, o) => o.UseEd25519(Path.Combine(keys, $"{name}.key")).UseMemory(),
            configureConnection: o => o with { ConfigureWebSocket = socket => socket.Cookies = cookies });
        return (await rooms.OpenAsync("home")).Store;
    }
}
