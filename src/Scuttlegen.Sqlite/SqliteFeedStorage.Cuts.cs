namespace Scuttlegen.Sqlite;

/// <content>Keeps the cut with which the log begins.</content>
public sealed partial class SqliteFeedStorage
{
    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">The file is damaged, or cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return ValueTask.FromResult(Use(static table => table.ReadCut()));
    }

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">The file is damaged, and where, or cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public IAsyncEnumerable<StoredBatch> ReadAfterCutAsync(CancellationToken cancellationToken = default) =>
        ReadAsync(0, passesCovered: true, cancellationToken);

    /// <inheritdoc/>
    /// <remarks>
    /// <para>If anything is forgotten, the file is written anew and becomes smaller. For a moment that needs twice its new size free on
    /// the disk; or that size once there, and once in memory. If the process ends before that is done, the next opening of the store does
    /// it. Backups, and the damaged files that <see cref="RecoverAsync"/> has put aside, stay as they are.</para>
    /// </remarks>
    /// <exception cref="FeedStorageException">
    /// The disk is full, or fails. Either nothing has changed; or the cut is durable, and the next opening removes the rest of the
    /// forgotten batches.
    /// </exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(cut);
        ArgumentNullException.ThrowIfNull(forgotten);
        cancellationToken.ThrowIfCancellationRequested();
        Use(table => table.WriteCut(cut, forgotten));
        return ValueTask.CompletedTask;
    }
}
