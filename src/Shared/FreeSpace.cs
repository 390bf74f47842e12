namespace Scuttlegen;

/// <summary>Keeps what a store can do without from filling its disk. A disk that is full for only a moment stops the store.</summary>
internal static class FreeSpace
{
    /// <summary>Whether a write takes at most half of the free space in a folder.</summary>
    public static bool Allows(string folder, long bytes)
    {
        // The shares of Windows and some virtual file systems do not tell their size.
        if (folder.StartsWith(@"\\", StringComparison.Ordinal)) return true;
        var disk = new DriveInfo(folder);
        return disk.TotalSize == 0 || disk.AvailableFreeSpace / 2 >= bytes;
    }
}
