using System.ComponentModel;
using System.Diagnostics;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Tests;

/// <summary>
/// A small disk for a log, which can be enlarged later. If this process may mount one, it is a separate file system in memory. Otherwise
/// SQLite limits the size of the file, and fails in the same way.
/// </summary>
internal sealed class SmallDisk : IAsyncDisposable
{
    private readonly string _folder;

    private SmallDisk(string folder, bool isReal) => (_folder, IsReal) = (folder, isReal);

    /// <summary>Whether it is a separate file system.</summary>
    public bool IsReal { get; }

    public static async Task<SmallDisk> CreateAsync(TemporaryFolder parent, bool wantsReal, string size = "512k")
    {
        var folder = Directory.CreateDirectory(parent.Path("disk")).FullName;
        var mayMount = wantsReal && OperatingSystem.IsLinux();
        return new SmallDisk(folder, mayMount && await RunAsync("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", folder));
    }

    public string Path(string name) => System.IO.Path.Combine(_folder, name);

    /// <summary>Limits the size of an open log, unless the file system does.</summary>
    public void Limit(SqliteFeedStorage storage)
    {
        if (!IsReal) storage.File.Execute("PRAGMA max_page_count = 60");
    }

    /// <summary>Enlarges the file system. SQLite's limit ends by itself when the log is closed.</summary>
    public async Task EnlargeAsync()
    {
        if (IsReal) Assert.True(await RunAsync("mount", "-o", "remount,size=16m", _folder));
    }

    /// <summary>The free bytes of the file system.</summary>
    public long Free => new DriveInfo(_folder).AvailableFreeSpace;

    /// <summary>Lets another file take all of the file system but so many bytes.</summary>
    public void LeaveFree(long bytes)
    {
        Release();
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, PreallocationSize = Free - bytes };
        new FileStream(Path("ballast"), options).Dispose();
    }

    /// <summary>Gives back what <see cref="LeaveFree"/> has taken.</summary>
    public void Release() => File.Delete(Path("ballast"));

    public async ValueTask DisposeAsync()
    {
        if (IsReal) Assert.True(await RunAsync("umount", _folder));
    }

    private static async Task<bool> RunAsync(string program, params string[] arguments)
    {
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(program, arguments) { RedirectStandardError = true, RedirectStandardOutput = true })!;
            await process.WaitForExitAsync(CancellationToken.None);
            return process.ExitCode == 0;
        }
        catch (Win32Exception)
        {
            // This machine does not have the program.
            return false;
        }
    }
}
