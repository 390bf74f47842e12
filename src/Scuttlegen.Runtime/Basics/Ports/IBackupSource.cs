namespace Scuttlegen.Backups;

/// <summary>Implemented by an <see cref="IFeedStorage"/> that can copy itself into one file while it is open.</summary>
internal interface IBackupSource : Storage.IKeyValueStorage
{
    /// <summary>The size that a backup would have now, in bytes.</summary>
    long BackupBytes { get; }

    /// <summary>Writes a backup with everything that was durable when the call began. The store goes on writing meanwhile.</summary>
    /// <param name="path">
    /// The new file. After a crash it must be complete, empty or missing. Temporary files begin with this path, a hyphen and 32 hexadecimal
    /// digits; the store deletes such remains.
    /// </param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The backup cannot be written.</exception>
    Task BackupAsync(string path, CancellationToken cancellationToken = default);
}
