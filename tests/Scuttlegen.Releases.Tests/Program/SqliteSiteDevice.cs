using Scuttlegen;

namespace ReleaseProgram;

/// <summary>A device that keeps its rooms in SQLite.</summary>
/// <param name="address">Where the host has its rooms.</param>
/// <param name="user">The user's id.</param>
/// <param name="number">The number of its key, from 2 on. A later device with the same number has the same files.</param>
/// <param name="folder">The folder in which each device has a folder of its own.</param>
/// <param name="time">Its clock.</param>
public sealed class SqliteSiteDevice(string address, string user, int number, string folder, TimeProvider time)
    : SiteDevice(address, user, (room, options) =>
    {
        var own = Directory.CreateDirectory(Path.Combine(folder, $"device-{number}")).FullName;
        return SiteHost.UseKeys(options with { TimeProvider = time }, number).UseSqlite(Path.Combine(own, room + ".db"));
    });
