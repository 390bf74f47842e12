using Scuttlegen;

namespace ReleaseProgram;

/// <summary>A device that keeps all its rooms in one SQLite file.</summary>
/// <param name="address">Where the host has its rooms.</param>
/// <param name="user">The user's id.</param>
/// <param name="number">The number of its key, from 2 on. A later device with the same number has the same file.</param>
/// <param name="folder">The folder of the file.</param>
/// <param name="time">Its clock.</param>
public sealed class SqliteDepotDevice(string address, string user, int number, string folder, TimeProvider time)
    : DepotDevice(address, user, (room, options) =>
        SiteHost.UseKeys(options with { TimeProvider = time }, number).UseSqlite(Path.Combine(folder, $"device-{number}.db"), room));
