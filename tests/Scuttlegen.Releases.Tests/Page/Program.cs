using Microsoft.AspNetCore.Components.WebAssembly.Hosting;
using Microsoft.JSInterop;
using ReleaseProgram;
using Scuttlegen;
using Scuttlegen.Browser;

namespace ReleasePage;

public static class Program
{
    public static Task Main(string[] args) => WebAssemblyHostBuilder.CreateDefault(args).Build().RunAsync();

    /// <summary>Opens Ann's device from IndexedDB, does a step of its work if one is given, and describes the device.</summary>
    [JSInvokable]
    public static async Task<string[]> RunAsync(string address, string roomKey, bool isPast, string? step)
    {
        using var key = await BrowserKey.LoadOrCreateAsync();
        var roomKeys = await BrowserRoomKeys.CreateAsync(Convert.FromHexString(roomKey));
        await using var device = new SiteDevice(address, "ann", (room, options) =>
            Configure(options, room, roomKeys, isPast).UseIndexedDb(room).UseBrowserKey(key));
        if (step is not null) await device.RunAsync(step);
        return await device.DescribeAsync();
    }

    /// <summary>Does the same for Ann's device of the depots, which keeps all rooms in one database.</summary>
    [JSInvokable]
    public static async Task<string[]> RunDepotAsync(string address, string roomKey, bool isPast, string? step)
    {
        using var key = await BrowserKey.LoadOrCreateAsync();
        var roomKeys = await BrowserRoomKeys.CreateAsync(Convert.FromHexString(roomKey));
        await using var device = new DepotDevice(address, "ann", (room, options) =>
            Configure(options, room, roomKeys, isPast).UseIndexedDb("ann", room).UseBrowserKey(key));
        if (step is not null) await device.RunAsync(step);
        return await device.DescribeAsync();
    }

    private static StoreOptions Configure(StoreOptions options, string room, BrowserRoomKeys roomKeys, bool isPast)
    {
        if (isPast) options = options with { TimeProvider = new PastClock() };
        return room == Site.EncryptedRoom ? options.UseBrowserRoomKeys(roomKeys) : options;
    }
}
