namespace Scuttlegen.Sqlite;

/// <summary>Refuses writes beside a log that the store can do without, if they could fill the disk.</summary>
internal static class LogSpace
{
    /// <summary>Demands that a write takes at most half of the free space beside a log.</summary>
    /// <param name="log">The path of the log.</param>
    /// <param name="bytes">How much the write takes.</param>
    /// <param name="purpose">What is to be written, for the message.</param>
    /// <exception cref="FeedStorageException">Too little space is free.</exception>
    public static void Require(string log, long bytes, string purpose)
    {
        if (FreeSpace.Allows(Path.GetDirectoryName(log)!, bytes + DamagedPages.PageSize)) return;
        throw new FeedStorageException(
            FeedStorageError.Full,
            log,
            $"{purpose} would take {bytes} bytes, which is more than half of the free space beside the log '{log}'. Free some space.");
    }
}
