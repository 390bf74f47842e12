using System.Globalization;

namespace Scuttlegen.Backups;

/// <summary>
/// The backups of one log, named <c>STORE-PEER-LOG-NUMBER-DATE.db</c>. Other files in the folder are left alone. The number gives
/// their order, so that a wrong clock never deletes the newest ones.
/// </summary>
internal sealed class BackupFolder(string path, StoreId store, PeerId peer, byte[] log)
{
    private const string Ending = "yyyyMMdd'T'HHmmss'Z.db'";
    private const int IdLength = 12;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private readonly DirectoryInfo _folder = new(path);
    private readonly string _prefix = $"{store.ToString()[..IdLength]}-{peer.ToString()[..IdLength]}-{Convert.ToHexStringLower(log)}-";

    /// <summary>Creates the folder, and deletes the remains of backups that a crash has interrupted.</summary>
    public void Prepare()
    {
        PrivateFiles.CreateFolder(path);
        foreach (var file in ListFiles().Where(IsUnfinished)) file.Delete();
    }

    /// <summary>Demands twice the size of a backup. The log may be on the same disk, and a full disk would stop its store.</summary>
    /// <exception cref="IOException">Too little space is free.</exception>
    public void RequireSpaceFor(long bytes)
    {
        if (FreeSpace.Allows(path, bytes)) return;
        throw new IOException($"Less than twice the log's {bytes} bytes is free. Free some space, or keep fewer backups.");
    }

    public DateTimeOffset? FindLastDate() => ListBackups().LastOrDefault()?.Date;

    public string NameNext(DateTimeOffset now)
    {
        var last = ListBackups().LastOrDefault()?.Number ?? 0;
        return Path.Combine(path, $"{_prefix}{last + 1:D6}-{now.UtcDateTime.ToString(Ending, Invariant)}");
    }

    public void KeepNewest(int count)
    {
        foreach (var backup in ListBackups().SkipLast(count)) backup.File.Delete();
    }

    private FileInfo[] ListFiles() => _folder.GetFiles(_prefix + "*");

    private IEnumerable<Backup> ListBackups() => ListFiles().Select(Parse).OfType<Backup>().OrderBy(static backup => backup.Number);

    private string[] PartsOf(FileInfo file) => file.Name[_prefix.Length..].Split('-');

    /// <summary>Recognizes the files that <see cref="IBackupSource.BackupAsync"/> may leave.</summary>
    private bool IsUnfinished(FileInfo file)
    {
        if (PartsOf(file) is [_, _, var suffix, ..]) return Guid.TryParseExact(suffix, "N", out _);
        return Parse(file) is { File.Length: 0 };
    }

    private Backup? Parse(FileInfo file)
    {
        if (PartsOf(file) is not [var digits, var ending]) return null;
        var hasNumber = int.TryParse(digits, NumberStyles.None, Invariant, out var number);
        var hasDate = DateTimeOffset.TryParseExact(ending, Ending, Invariant, DateTimeStyles.AssumeUniversal, out var date);
        return hasNumber && hasDate ? new Backup(file, number, date) : null;
    }

    private sealed record Backup(FileInfo File, int Number, DateTimeOffset Date);
}
