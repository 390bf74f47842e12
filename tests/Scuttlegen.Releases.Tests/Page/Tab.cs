using Microsoft.JSInterop;
using ReleaseProgram;
using Scuttlegen;
using Scuttlegen.Browser;
using Scuttlegen.Rooms;

namespace ReleasePage;

/// <summary>Ann's device in a tab that stays open, with all rooms in one database.</summary>
public static class Tab
{
    private static readonly List<string> Happened = [];
    private static Func<string, StoreOptions, StoreOptions> _configure = null!;
    private static string _address = null!;

    private static SiteDevice Device => field ??= new SiteDevice(_address, "ann", _configure);

    private static RoomSet<SiteStore> Watched => field ??= Watch(CreateSet());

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
    public static Task<string> Upload(string room, string content) => Device.UploadAsync(room, content);

    [JSInvokable]
    public static Task<string[]> List() => Device.ListAsync();

    [JSInvokable]
    public static Task<string[]> Describe() => Device.DescribeAsync();

    /// <summary>Follows the rooms <c>r0</c>, <c>r1</c> and so on, until each has been synced. Returns the number of syncs.</summary>
    [JSInvokable]
    public static async Task<int> Follow(int count)
    {
        await using var rooms = CreateSet();
        rooms.FetchesWithoutOpening = true;
        var done = new TaskCompletionSource();
        var closed = 0;
        rooms.RoomClosed += async (_, _) =>
        {
            // A room may close several times.
            if (++closed >= count && !done.Task.IsCompleted && (await rooms.ListAsync()).Length == count) done.TrySetResult();
        };
        await rooms.FollowAsync(Enumerable.Range(0, count).Select(static i => $"r{i}"));
        await done.Task;
        return closed;
    }

    /// <summary>Adds a finding to a room, which stays open.</summary>
    [JSInvokable]
    public static async Task Write(string room, string text)
    {
        var lease = await Watched.OpenAsync(room);
        lease.Ended.GetAwaiter().OnCompleted(() => Happened.Add($"{room} ended"));
        await lease.Store.DispatchAsync(new Found(text));
    }

    [JSInvokable]
    public static Task<bool> SignOut(string unsent) => Watched.SignOutAsync(Enum.Parse<UnsentWork>(unsent));

    [JSInvokable]
    public static Task<bool> Forget(string room, string unsent) => Watched.ForgetAsync(room, Enum.Parse<UnsentWork>(unsent));

    [JSInvokable]
    public static string[] Events() => [.. Happened];

    /// <summary>Opens a room, and says what it shows at once.</summary>
    [JSInvokable]
    public static async Task<string> Peek(string room)
    {
        await using var rooms = CreateSet();
        var store = (await rooms.OpenAsync(room)).Store;
        return $"{string.Join(", ", store.State.Findings)}; synced: {store.Sync.Status.HasSynced}";
    }

    private static RoomSet<SiteStore> Watch(RoomSet<SiteStore> rooms)
    {
        rooms.SignedOut += static (_, _) => Happened.Add("signed out");
        rooms.SaveUnsentWork = static (room, store, _) =>
        {
            Happened.Add($"saved {store.Sync.Status.PendingCount} of {room}");
            return Task.CompletedTask;
        };
        return rooms;
    }

    private static RoomSet<SiteStore> CreateSet() => new(SiteStore.OpenAsync, _address, _configure, _ => Task.FromResult<string?>("ann"));
}
