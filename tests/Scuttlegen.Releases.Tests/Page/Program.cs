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
        await using var device = new SiteDevice(address, "ann", Configure);
        if (step is not null) await device.RunAsync(step);
        return await device.DescribeAsync();

        StoreOptions Configure(string room, StoreOptions options)
        {
            if (isPast) options = options with { TimeProvider = new PastClock() };
            if (room == Site.EncryptedRoom) options = options.UseBrowserRoomKeys(roomKeys);
            return options.UseIndexedDb(room).UseBrowserKey(key);
        }
    }
}
