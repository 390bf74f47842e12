using Scuttlegen;
using Scuttlegen.Rooms;

namespace ReleaseProgram;

/// <summary>The file of a device that follows more rooms than it keeps open, so that it holds most of them as the host's copies.</summary>
public static class CopiedRooms
{
    private const int Device = 2;

    private static readonly string[] Rooms = [.. Enumerable.Range(10, 14).Select(static number => $"r{number}")];

    public static Log Log { get; } = new("copies", WriteAsync, DescribeAsync);

    /// <summary>Each room has a reminder of its own, and every other one begins with a cut.</summary>
    private static Task WriteAsync(string path) => WithHostAsync(async host =>
    {
        foreach (var (index, room) in Rooms.Index())
        {
            await host.CreateAsync(room);
            await host.RemindAsync(room, $"Count {room}", TimeSpan.FromDays(36_500));
            if (index % 2 == 0) await DepotBackup.UntilAsync(() => host.CutAsync(room), () => $"{room} is cut.");
        }

        await using var device = OpenDevice(host, path);
        await device.FollowAsync(Rooms);
        await DepotBackup.UntilAsync(
            async () => (await device.ListAsync()).Length == Rooms.Length, static () => "The device has all rooms.");
    });

    private static async Task<IReadOnlyList<string>> DescribeAsync(string path)
    {
        List<string> lines = [];
        await WithHostAsync(async host =>
        {
            // Opening a room uses its copy up, so the original stays closed.
            var copy = path + "-opened";
            File.Copy(path, copy);
            host.IsReachable = false;
            await using (var device = OpenDevice(host, copy))
            {
                foreach (var room in Rooms)
                {
                    await using var lease = await device.OpenAsync(room).WaitAsync(TimeSpan.FromMinutes(1));
                    lines.Add($"{room} reminders: {string.Join(", ", lease.Store.State.Reminders.Keys)}");
                }
            }

            foreach (var file in Directory.GetFiles(Path.GetDirectoryName(copy)!, Path.GetFileName(copy) + "*")) File.Delete(file);
        });
        return lines;
    }

    private static RoomSet<DepotStore> OpenDevice(DepotHost host, string path) => new(
        DepotStore.OpenAsync,
        host.Address,
        (room, options) => SiteHost.UseKeys(options, Device).UseSqlite(path, room),
        static _ => Task.FromResult<string?>("ann"));

    private static async Task WithHostAsync(Func<DepotHost, Task> use)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-copies-");
        try
        {
            await using var host = new DepotHost(folder.FullName, database: null);
            await host.StartAsync();
            await use(host);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
