using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Scuttlegen.Sqlite;

/// <summary>
/// Keeps a store's feeds and this peer's identity in one SQLite file, which nobody else can open meanwhile. What an append has acknowledged survives
/// the end of the process and of the machine's power. Disposed, it can be opened again.
/// </summary>
/// <remarks>
/// Opening and reading the batches leave the caller's thread. Appending waits for the disk on the thread that asks, which is the store's own
/// loop.
/// Beside the file are, while it is open, its write-ahead log (<c>-wal</c>), and always a small file that is locked while it is open
/// (<c>-lock</c>). The store's state is beside it, too (<c>-state</c>), so that it opens fast; that file may be deleted.
/// </remarks>
public sealed partial class SqliteFeedStorage
    : IFeedStorage, ICopyAware, IHighWaterMarks, ISavedStates, IBatchLookup, Backups.IBackupSource, Storage.IIndexedStorage
{
    private readonly Lock _gate = new();
    private readonly List<LogBackup> _backups = [];
    private LogFile? _file;
    private BatchTable? _batches;
    private IndexRepair? _repair;

    /// <summary>Creates the storage; nothing is opened or created yet.</summary>
    /// <param name="path">The file, absolute or relative to the current folder of this moment. Its folder must exist when it is opened.</param>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty, names a folder, or is no path.</exception>
    public SqliteFeedStorage(string path)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        if (path == ":memory:")
            throw new ArgumentException("UseSqlite takes the path of a file, not ':memory:'. A store without UseSqlite is in memory.", nameof(path));
        if (System.IO.Path.EndsInDirectorySeparator(path)) throw new ArgumentException($"UseSqlite takes the path of a file, not of a folder: '{path}'.", nameof(path));
        Path = System.IO.Path.GetFullPath(path);
    }

    /// <summary>The file's full path.</summary>
    public string Path { get; }

    long Backups.IBackupSource.BackupBytes => Use(_ => File.Bytes);

    /// <summary>Is told when a damaged index is rebuilt. Set it before the storage is opened.</summary>
    internal ILogger Logger { get; set; } = NullLogger.Instance;

    /// <summary>What the opening found wrong with the local values, and could not mend. The log opens all the same.</summary>
    internal FeedStorageException? ValueDamage { get; private set; }

    /// <summary>The open file, for tests that make its disk small.</summary>
    internal LogFile File => _file ?? throw NotOpen();

    /// <summary>
    /// Makes a damaged log one that opens again: keeps the intact beginning of every feed, and the damaged file, untouched, under another name beside it
    /// (<c>-damaged-1</c>, <c>-damaged-2</c>, …; none is ever overwritten). What is lost comes back by gossip from whichever peer has it.
    /// </summary>
    /// <remarks>
    /// <para>It needs neither the file's header nor its inner pages: it looks for batches whose checksum fits, and of these keeps the ones that the chain joins to
    /// the beginning of their feed, and of a feed that forked also the branches and the fork proof, so that it stays frozen. The peer keeps its <see cref="PeerId"/> and goes on under a new incarnation, always: also a log that looks intact may have lost
    /// its end, and what this peer wrote there may be known to others.</para>
    /// <para>In a log that was cut, it also keeps the intact batches after a gap, even if the cut is damaged
    /// (<see cref="RecoveredFeed.Waiting"/>). It holds these in memory meanwhile.</para>
    /// <para>
    /// It needs about 150 bytes of memory per batch, and twice the size of the log on the disk. If it is interrupted or fails, it has
    /// changed nothing, or the next opening says that it must be called again.
    /// </para>
    /// </remarks>
    /// <param name="path">The file, absolute or relative to the current folder.</param>
    /// <param name="store">The store and room that the log holds: <c>StoreId.Create(name, room)</c>; without a room the empty name.</param>
    /// <param name="cancellationToken">Gives up; the log is as it was.</param>
    /// <returns>What was kept of each source, and what is known to be lost.</returns>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty, names a folder, or is no path.</exception>
    /// <exception cref="FeedStorageException">
    /// The log is open, is none, is of another store or of a newer format, or the operating system refuses; <see cref="FeedStorageException.Error"/> says which.
    /// </exception>
    public static async Task<RecoveryReport> RecoverAsync(string path, StoreId store, CancellationToken cancellationToken = default)
    {
        var recovery = new LogRecovery(LogPath.Resolve(new SqliteFeedStorage(path).Path), store);
        return await Task.Run(() => recovery.Run(cancellationToken), cancellationToken).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">
    /// It cannot be opened: it is open elsewhere, is no log, is the log of another store or room, is of a newer format, is damaged, or the
    /// operating system refuses. <see cref="FeedStorageException.Error"/> says which. It then holds nothing open.
    /// </exception>
    public async ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) =>
        await Task.Run(() => Open(store), cancellationToken).ConfigureAwait(false);

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">It could not be noted: the disk is full, or fails.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return ValueTask.FromResult(Use(static table => table.BeginReplay()));
    }

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">It could not be noted: the disk is full, or fails.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Use(static table => table.EndReplay());
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">The file is damaged, and where, or cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) =>
        ReadAsync(0, passesCovered: false, cancellationToken);

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">The file is damaged, and where, or cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return ValueTask.FromResult<IReadOnlyList<StoredProof>>(Use(static table => table.ReadProofs()));
    }

    /// <inheritdoc/>
    /// <exception cref="FeedStorageException">They could not be made durable: the disk is full, or fails. Nothing changed.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(proofs);
        cancellationToken.ThrowIfCancellationRequested();
        Use(table => table.Record(self, proofs));
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <remarks>
    /// One transaction; it is not cancelled once it has begun. An append that failed because the disk did is not in the log while the storage stays open;
    /// whether it is after a crash of the machine depends on what the disk had written.
    /// </remarks>
    /// <exception cref="ArgumentException">A batch has no header. None is appended.</exception>
    /// <exception cref="FeedStorageException">They could not be made durable: the disk is full, or fails. None is appended.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(batches);
        cancellationToken.ThrowIfCancellationRequested();
        Use(table => table.Append(batches));
        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// Writes a backup while the store is open, and goes on writing. It holds everything that was durable when the call began, and is one
    /// file. Opened as a log, it belongs to the same peer, which then writes under a new incarnation.
    /// </summary>
    /// <param name="path">The backup, absolute or relative to the current folder. It must not exist, and its folder must.</param>
    /// <param name="cancellationToken">Gives up; no file is left.</param>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty, names a folder, or is no path.</exception>
    /// <exception cref="FeedStorageException">There is such a file already, it cannot be written, or the log cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The storage is not open, or was closed before the backup was complete.</exception>
    public Task BackupAsync(string path, CancellationToken cancellationToken = default) =>
        WriteBackupAsync(path, verifies: false, cancellationToken);

    // An automatic backup displaces an older one, so it must be good.
    async Task Backups.IBackupSource.BackupAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            await WriteBackupAsync(path, verifies: true, cancellationToken).ConfigureAwait(false);
        }
        catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
        {
            if (!Use(_ => TryRepair())) throw;
            await WriteBackupAsync(path, verifies: true, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task WriteBackupAsync(string path, bool verifies, CancellationToken cancellationToken)
    {
        var target = new SqliteFeedStorage(path).Path;
        if (System.IO.File.Exists(target)) throw SqliteErrors.BackupExists(target);

        // Under its own name only when it is complete.
        var unfinished = $"{target}-{Guid.NewGuid():n}";
        var isInPlace = false;
        try
        {
            PrivateFiles.CreateIfMissing(unfinished);
            await Task.Run(() => CopyToAsync(unfinished, cancellationToken), cancellationToken).ConfigureAwait(false);
            if (verifies) BackupCheck.Run(unfinished, Path, cancellationToken);

            // Taking the name fails if there is one of that name; moving without overwriting would only look before.
            using (System.IO.File.OpenHandle(target, FileMode.CreateNew, FileAccess.Write))
            {
            }

            System.IO.File.Move(unfinished, target, overwrite: true);
            isInPlace = true;

            // The caller may delete an older backup next.
            FolderNames.Flush(System.IO.Path.GetDirectoryName(target)!);
        }
        catch (Exception refused) when (refused is UnauthorizedAccessException or (IOException and not FeedStorageException))
        {
            throw !isInPlace && System.IO.File.Exists(target) ? SqliteErrors.BackupExists(target) : SqliteErrors.Refused(target, refused);
        }
        finally
        {
            if (System.IO.File.Exists(unfinished)) System.IO.File.Delete(unfinished);
        }
    }

    /// <inheritdoc/>
    /// <remarks>A copy or a backup is in another file than the one that the log names; renaming a file, or moving it within a file system,
    /// keeps it the same file.</remarks>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<string?> DetectCopyAsync(CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult(Batches.IsCopy ? $"the log '{Path}' is a copy of the file that it was written to" : null);
    }

    /// <inheritdoc/>
    /// <remarks>The marks are in the file <c>-lock</c> beside the log.</remarks>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<ulong> ReadMarkAsync(Source source, CancellationToken cancellationToken = default)
    {
        lock (_gate) return ValueTask.FromResult(File.Marks.Read(source));
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask WriteMarkAsync(Source source, ulong sequence, CancellationToken cancellationToken = default)
    {
        lock (_gate) File.Marks.Write(source, sequence);
        return ValueTask.CompletedTask;
    }

    /// <inheritdoc/>
    /// <remarks>The state is in the file <c>-state</c> beside the log.</remarks>
    public async ValueTask<ReadOnlyMemory<byte>> ReadStateAsync(CancellationToken cancellationToken = default) =>
        await new StateFile(LogPath.Resolve(Path)).ReadAsync(cancellationToken).ConfigureAwait(false);

    /// <inheritdoc/>
    public async ValueTask WriteStateAsync(ReadOnlyMemory<byte> state, CancellationToken cancellationToken = default) =>
        await new StateFile(LogPath.Resolve(Path)).WriteAsync(state, cancellationToken).ConfigureAwait(false);

    /// <summary>Waits for an append under way, writes the write-ahead log into the file, and closes and unlocks it.</summary>
    /// <exception cref="FeedStorageException">
    /// There was no room for that. Everything is closed, and nothing is lost: the write-ahead log stays beside the file and belongs to it.
    /// A store logs this as a warning when it is disposed.
    /// </exception>
    public ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            var file = _file;
            (_batches, _file, _repair) = (null, null, null);
            foreach (var backup in _backups) backup.LetGo();
            _backups.Clear();
            file?.Close();
        }

        return ValueTask.CompletedTask;
    }

    private BatchTable Batches => _batches ?? throw NotOpen();

    private async Task CopyToAsync(string path, CancellationToken cancellationToken)
    {
        LogBackup backup;
        lock (_gate) _backups.Add(backup = new LogBackup(File, path));
        using (backup)
        {
            try
            {
                while (Step(backup))
                {
                    cancellationToken.ThrowIfCancellationRequested();

                    // The store, if it waits for the gate, gets it.
                    await Task.Yield();
                }
            }
            finally
            {
                lock (_gate)
                {
                    _backups.Remove(backup);
                    backup.LetGo();
                }
            }

            backup.Complete();
        }
    }

    private async IAsyncEnumerable<StoredBatch> ReadAsync(
        long after, bool passesCovered, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        // While the store checks some batches, another thread reads the next ones.
        var next = ReadSomeAfterAsync(after, passesCovered);
        try
        {
            while (await next.ConfigureAwait(false) is { Batches: [_, ..] batches, Row: var row })
            {
                cancellationToken.ThrowIfCancellationRequested();
                next = ReadSomeAfterAsync(row, passesCovered);
                foreach (var batch in batches) yield return batch;
            }
        }
        finally
        {
            // If the caller stops early, wait for the read that is still running.
            await ((Task)next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Reads some batches after a row, on another thread, and says which row the last of them has.</summary>
    private Task<(List<StoredBatch> Batches, long Row)> ReadSomeAfterAsync(long row, bool passesCovered) =>
        Task.Run(() => (Use(table => table.ReadAfter(ref row, passesCovered)), row));

    private bool Step(LogBackup backup)
    {
        lock (_gate)
        {
            if (backup.HasLetGo) throw new InvalidOperationException($"The log '{Path}' was closed before its backup was complete.");
            return backup.Step();
        }
    }

    internal void Use(Action<BatchTable> write) => Use(table =>
    {
        write(table);
        return true;
    });

    internal T Use<T>(Func<BatchTable, T> use)
    {
        lock (_gate)
        {
            try
            {
                return UseOrRepair(use);
            }
            catch (FeedStorageException failure) when (File.Explain(failure) is var explained && explained != failure)
            {
                throw explained;
            }
        }
    }

    private T UseOrRepair<T>(Func<BatchTable, T> use)
    {
        try
        {
            return use(Batches);
        }
        catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
        {
            // Its transaction was rolled back, so it can run again.
            if (!TryRepair()) throw;
            return use(Batches);
        }
    }

    private bool TryRepair() => Batches.MayRewrite && _repair!.TryRun();

    /// <summary>A damaged index could hide values without any error, so it is checked before the first one is read.</summary>
    private void RepairIndexOfValues()
    {
        ValueDamage = null;
        try
        {
            if (new KeyValueTable(File).LooksDamaged() && !TryRepair())
                ValueDamage = SqliteErrors.Damaged(Path, "its local values do not match their index, or cannot be read");
        }
        catch (FeedStorageException failure)
        {
            ValueDamage = failure;
        }

        if (ValueDamage is not null) Logger.ValuesDamaged(Path, ValueDamage.Message);
    }

    private Source Open(StoreId store)
    {
        lock (_gate)
        {
            if (_file is not null) throw SqliteErrors.InUse(Path, null);
            var file = LogFile.Open(LogPath.Resolve(Path), store);
            try
            {
                (_batches, _file, _repair) = (new BatchTable(file), file, new IndexRepair(file, Logger));
                RepairIndexOfValues();
            }
            catch (Exception refused)
            {
                (_batches, _file, _repair) = (null, null, null);
                var failure = file.Explain(refused);
                file.Dispose();
                if (failure == refused) throw;
                throw failure;
            }

            return file.Self;
        }
    }

    private InvalidOperationException NotOpen() => new($"The log '{Path}' is not open.");
}
