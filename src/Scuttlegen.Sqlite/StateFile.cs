namespace Scuttlegen.Sqlite;

/// <summary>
/// The file beside a log that holds the store's state. The store checks what it reads, so the file may be missing, old or damaged.
/// </summary>
/// <param name="log">The path of the log.</param>
internal sealed class StateFile(string log)
{
    private readonly string _path = log + "-state";
    private readonly string _unfinished = log + "-state-new";

    /// <returns>What the file holds; empty if there is none.</returns>
    /// <exception cref="IOException">It cannot be read.</exception>
    public async Task<byte[]> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            return File.Exists(_path) ? await File.ReadAllBytesAsync(_path, cancellationToken).ConfigureAwait(false) : [];
        }
        catch (UnauthorizedAccessException refused)
        {
            throw new IOException(refused.Message, refused);
        }
    }

    /// <summary>Replaces the state. A failure leaves no file of the new one.</summary>
    /// <exception cref="IOException">It cannot be written, or would take more than half of the disk's free space.</exception>
    public async Task WriteAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken)
    {
        try
        {
            LogSpace.Require(log, state.Length, "The saved state");

            // Under its own name only when it is complete.
            var file = PrivateFiles.Open(_unfinished, FileMode.Create, FileAccess.Write, FileShare.Read, like: log);
            await using (file.ConfigureAwait(false)) await file.WriteAsync(state, cancellationToken).ConfigureAwait(false);
            File.Move(_unfinished, _path, overwrite: true);
        }
        catch (Exception refused) when (refused is UnauthorizedAccessException or ArgumentOutOfRangeException)
        {
            // The second type stands for a limit on the size of files.
            throw new IOException(refused.Message, refused);
        }
        finally
        {
            DeleteUnfinished();
        }
    }

    /// <summary>Deletes the state.</summary>
    /// <exception cref="FeedStorageException">The operating system refuses.</exception>
    public void Delete()
    {
        Delete(_path);
        DeleteUnfinished();
    }

    /// <summary>Deletes a state that was not written to its end. Call this only with the log's lock.</summary>
    /// <exception cref="FeedStorageException">The operating system refuses.</exception>
    public void DeleteUnfinished() => Delete(_unfinished);

    private void Delete(string file)
    {
        try
        {
            if (File.Exists(file)) File.Delete(file);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw SqliteErrors.Refused(log, refused);
        }
    }
}
