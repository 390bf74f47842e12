namespace Scuttlegen;

/// <summary>
/// Creates files and folders that only their owner can use. Existing ones keep their mode. On Windows, the folder's rights decide.
/// </summary>
internal static class PrivateFiles
{
    private const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode Execute = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    public static DirectoryInfo CreateFolder(string path) =>
        OperatingSystem.IsWindows() ? Directory.CreateDirectory(path) : Directory.CreateDirectory(path, Owner | UnixFileMode.UserExecute);

    /// <summary>Opens a file without a buffer, or creates it.</summary>
    /// <param name="path">The file.</param>
    /// <param name="mode">A mode that may create it.</param>
    /// <param name="access">What the caller does with it.</param>
    /// <param name="share">What others may do meanwhile.</param>
    /// <param name="like">A file that the new one belongs to. If it exists, whoever may use it may also use the new one.</param>
    public static FileStream Open(string path, FileMode mode, FileAccess access, FileShare share, string? like = null)
    {
        var options = new FileStreamOptions { Mode = mode, Access = access, Share = share, BufferSize = 0 };
        if (OperatingSystem.IsWindows()) return new FileStream(path, options);

        var inherits = File.Exists(like) && !File.Exists(path);
        var rights = inherits ? Owner | (File.GetUnixFileMode(like!) & ~Execute) : Owner;
        options.UnixCreateMode = rights;
        var file = new FileStream(path, options);
        try
        {
            // The process's umask may have taken rights away.
            if (inherits && !File.GetUnixFileMode(file.SafeFileHandle).HasFlag(rights)) File.SetUnixFileMode(file.SafeFileHandle, rights);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Creates an empty file for SQLite, which would let all users read it.</summary>
    /// <param name="path">The file. If it exists, it is not opened, because closing it would release SQLite's locks.</param>
    /// <param name="like">As for <see cref="Open"/>.</param>
    public static void CreateIfMissing(string path, string? like = null)
    {
        if (!File.Exists(path)) Open(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite, like).Dispose();
    }
}
