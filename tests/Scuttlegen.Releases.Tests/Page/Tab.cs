using Microsoft.JSInterop;
using ReleaseProgram;
using Scuttlegen;
using Scuttlegen.Browser;
using Scuttlegen.Rooms;

namespace ReleasePage;

/// <summary>Ann's device in a tab that stays open, with all rooms in one database.</summary>
public static class Tab
{
    private static Func<string, StoreOptions, StoreOptions> _configure = null!;
    private static string _address = null!;

    private static SiteDevice Device => field ??= new SiteDevice(_address, "ann", _configure);

    [JSInvokable]
    public static async Task Begin(string address, string roomKey, bool movesIn)
    {
        var key = await BrowserKey.LoadOrCreateAsync();
        var roomKeys = await BrowserRoomKeys.CreateAsync(Convert.FromHexString(roomKey));
        _address = address;
        _configure = (room, o) => (room == Site.EncryptedRoom ? o.UseBrowserRoomKeys(roomKeys) : o)
            .UseIndexedDb("ann", room, movesIn ? room : null)
            .UseBrowserKey(key);
    }

    [JSInvokable]
    public static Task Step(string step) => Device.RunAsync(step);

    [JSInvokable]
    public static Task<string[]> List() => Device.ListAsync();

    [JSInvokable]
    public static Task<string[]> Describe() => Device.DescribeAsync();

    /// <summary>Follows the rooms <c>r0</c>, <c>r1</c> and so on, until each has been synced.</summary>
    [JSInvokable]
    public static async Task Follow(int count)
    {
        await using var rooms = CreateSet();
        var done = new TaskCompletionSource();
        var closed = 0;
        rooms.RoomClosed += (_, _) =>
        {
            if (++closed == count) done.SetResult();
        };
        await rooms.FollowAsync(Enumerable.Range(0, count).Select(static i => $"r{i}"));
        await done.Task;
    }

    /// <summary>Opens a room, and says what it shows at once.</summary>
    [JSInvokable]
    public static async Task<string> Peek(string room)
    {
        await using var rooms = CreateSet();
        var store = (await rooms.OpenAsync(room)).Store;
        return $"{string.Join(", ", store.State.Findings)}; synced: {store.Sync.Status.HasSynced}";
    }

    private static RoomSet<SiteStore> CreateSet() => new(SiteStore.OpenAsync, _address, _configure, _ => Task.FromResult<string?>("ann"));
}
