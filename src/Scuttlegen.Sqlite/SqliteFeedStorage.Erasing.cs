namespace Scuttlegen.Sqlite;

/// <content>Deletes the log.</content>
public sealed partial class SqliteFeedStorage
{
    ValueTask IFeedStorage.DeleteAsync(CancellationToken cancellationToken) =>
        new(Task.Run(() => Delete(LogPath.Resolve(Path)), cancellationToken));

    ValueTask IFeedStorage.RemoveRemainsAsync(CancellationToken cancellationToken) =>
        new(Task.Run(() => Use(_ => new LogRewrite(File).Run()), cancellationToken));

    /// <summary>Deletes the files of a closed log, apart from those that a recovery has put aside.</summary>
    internal static void Delete(string path)
    {
        if (!Directory.Exists(System.IO.Path.GetDirectoryName(path))) return;
        try
        {
            using (LogLock.Take(path))
            {
                new StateFile(path).Delete();
                foreach (var suffix in (string[])["-vacuum", "-vacuum-journal", "-vacuum-lock", "-wal", "-shm", ""])
                    System.IO.File.Delete(path + suffix);
            }

            System.IO.File.Delete(path + "-lock");
        }
        catch (UnauthorizedAccessException refused)
        {
            throw SqliteErrors.Refused(path, refused);
        }
    }
}
