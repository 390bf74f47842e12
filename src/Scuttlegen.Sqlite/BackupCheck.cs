namespace Scuttlegen.Sqlite;

/// <summary>Reads a whole backup. An open store may never read its old batches, so it would not notice that they are damaged.</summary>
internal static class BackupCheck
{
    /// <param name="backup">The complete backup, under its temporary name.</param>
    /// <param name="log">The path of the log, for the message.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    /// <exception cref="FeedStorageException">The backup is damaged, or cannot be read.</exception>
    public static void Run(string backup, string log, CancellationToken cancellationToken)
    {
        try
        {
            LogReader.CheckCopy(backup, cancellationToken);
        }
        catch (FeedStorageException damage) when (damage.Error == FeedStorageError.Damaged)
        {
            throw new FeedStorageException(
                FeedStorageError.Damaged,
                log,
                $"A backup of the log '{log}' is damaged, so it was deleted, and the earlier backups stay. Close the store, and check the "
                + "log with 'scuttlegen log verify'. If it is damaged, restore a backup or use 'scuttlegen log recover'. Otherwise check "
                + "the disk of the backups.",
                damage);
        }
    }
}
