namespace Scuttlegen.Sqlite;

/// <summary>Keeps what a store can do without from filling its disk. A disk that is full for only a moment stops the store.</summary>
internal static class FreeSpace
{
    /// <summary>Demands that a write takes at most half of the free space beside a log.</summary>
    /// <param name="log">The path of the log.</param>
    /// <param name="bytes">How much the write takes.</param>
    /// <param name="purpose">What is to be written, for the message.</param>
    /// <exception cref="FeedStorageException">Too little space is free.</exception>
    public static void Require(string log, long bytes, string purpose)
    {
        // The shares of Windows and some virtual file systems do not tell their size.
        if (log.StartsWith(@"\\", StringComparison.Ordinal)) return;
        var disk = new DriveInfo(Path.GetDirectoryName(log)!);
        if (disk.TotalSize == 0 || disk.AvailableFreeSpace / 2 >= bytes + DamagedPages.PageSize) return;
        throw new FeedStorageException(
            FeedStorageError.Full,
            log,
            $"{purpose} would take {bytes} bytes, which is more than half of the free space beside the log '{log}'. Free some space.");
    }
}
