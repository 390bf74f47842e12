namespace Scuttlegen.Sqlite;

/// <summary>
/// A small file beside the log, held open as long as the log is, so that no other store opens it. <see cref="DatabaseLock"/> keeps out
/// whoever comes by another name. The file also holds the <see cref="Marks"/>, which a backup that is put back does not overwrite.
/// </summary>
internal sealed class LogLock : IDisposable
{
    private readonly FileStream _file;
    private LogMarks? _marks;

    private LogLock(FileStream file) => _file = file;

    /// <exception cref="IOException">They cannot be read.</exception>
    public LogMarks Marks => _marks ??= new LogMarks(_file.SafeFileHandle);

    /// <exception cref="FeedStorageException">It is held already, or the file cannot be created.</exception>
    public static LogLock Take(string path) => new(Open(path, path + "-lock", FileShare.None));

    /// <summary>Opens a file of the log at <paramref name="path"/>, or creates it with the log's mode.</summary>
    /// <exception cref="FeedStorageException">Another has it open, or the operating system refuses.</exception>
    public static FileStream Open(string path, string file, FileShare share)
    {
        try
        {
            return PrivateFiles.Open(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, share, like: path);
        }
        catch (IOException held) when (IsSharingViolation(held))
        {
            throw SqliteErrors.InUse(path, held);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw SqliteErrors.Refused(path, refused);
        }
    }

    /// <summary>Releases the lock. The file stays: whoever deleted it could delete one that another process has just locked.</summary>
    public void Dispose() => _file.Dispose();

    private static bool IsSharingViolation(IOException exception)
    {
        const int errorSharingViolation = unchecked((int)0x80070020);
        const int linuxWouldBlock = 11;
        const int bsdWouldBlock = 35;
        if (OperatingSystem.IsWindows()) return exception.HResult == errorSharingViolation;
        return exception.HResult == (OperatingSystem.IsLinux() || OperatingSystem.IsAndroid() ? linuxWouldBlock : bsdWouldBlock);
    }
}
