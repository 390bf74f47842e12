using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Attachments;

/// <summary>A file on this device. Its name is random, because the reference is known only after all pieces are written.</summary>
internal sealed class CachedFile(string name, FileRecord record)
{
    private volatile FileRecord _record = record;

    public string Name => name;

    public FileRecord Record { get => _record; set => _record = value; }

    // The following need the cache's lock.

    /// <summary>How much of the cache the file takes. A file counts in full, even if only some pieces are here.</summary>
    public long Bytes { get; set; } = record.File?.Length ?? 0;

    /// <summary>How many streams and transfers use the file.</summary>
    public int Users { get; set; }

    /// <summary>The last use. The record has it only to the minute.</summary>
    public long UsedAt { get; set; } = record.UsedAt;
}

/// <summary>
/// Keeps files in a store's local values, within a limit. A record is written before its pieces, and deleted after them. Other tabs of a
/// browser share the values, so a record is read again before it is changed. Several threads may call the cache at a time.
/// </summary>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class FileCache(IFeedStorage storage, long maxBytes, TimeProvider time, ILogger logger)
#pragma warning restore CA1001
{
    /// <summary>How long a file may wait for the rest of its bytes, or for an update that names it.</summary>
    public const long DayInMilliseconds = 24 * 60 * 60 * 1000;

    private const string Records = "files/record/", Pieces = "files/piece/";

    private readonly Lock _gate = new();
    private readonly Dictionary<string, CachedFile> _files = [];

    // Records are read and written one at a time.
    private readonly SemaphoreSlim _turn = new(1);

    public long Now => time.GetUtcNow().ToUnixTimeMilliseconds();

    public ILogger Logger => logger;

    public List<CachedFile> List()
    {
        lock (_gate) return [.. _files.Values];
    }

    /// <summary>Reads the records that are not known yet. Deletes what an interrupted adding has left.</summary>
    public Task LoadAsync(CancellationToken cancellationToken) => InTurnAsync(
        async () =>
        {
            var known = List().Select(static cached => cached.Name).ToHashSet();
            foreach (var key in await storage.ListKeysAsync(Records, cancellationToken).ConfigureAwait(false))
            {
                var name = key[Records.Length..];
                if (known.Contains(name)) continue;
                var record = await TryReadRecordAsync(name, cancellationToken).ConfigureAwait(false);
                if (record is { File: not null })
                {
                    lock (_gate) _files.Add(name, new CachedFile(name, record));
                }
                else if (Now - record?.UsedAt > DayInMilliseconds)
                {
                    await DeleteAsync(name).ConfigureAwait(false);
                }
            }
        },
        cancellationToken);

    /// <summary>Finds a file, and keeps it until <see cref="Release"/> is called.</summary>
    /// <param name="file">The file.</param>
    /// <param name="creates">Whether to make room for it if it is not there.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The file; <see langword="null"/> if it is not there, or does not fit.</returns>
    public async Task<CachedFile?> UseAsync(Attachment file, bool creates, CancellationToken cancellationToken)
    {
        if (Use(file) is { } known) return known;

        // Another tab may have added it.
        await LoadAsync(cancellationToken).ConfigureAwait(false);
        CachedFile? cached = null;
        await InTurnAsync(
            async () =>
            {
                if ((cached = Use(file)) is null && creates && await TryMakeRoomAsync(file.Length).ConfigureAwait(false))
                    cached = await CreateAsync(new FileRecord(file, Now, IsPinned: false, UploadState.None)).ConfigureAwait(false);
            },
            cancellationToken).ConfigureAwait(false);
        return cached;
    }

    public void Release(CachedFile cached)
    {
        lock (_gate) cached.Users--;
    }

    /// <summary>Stores a new file.</summary>
    /// <param name="split">Writes the pieces with the function that it gets, and returns the reference.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IOException">The file does not fit, or cannot be written.</exception>
    public async Task<Attachment> AddAsync(
        Func<Func<int, int, ReadOnlyMemory<byte>, Task>, Task<Attachment>> split, CancellationToken cancellationToken)
    {
        CachedFile cached = null!;
        var begun = new FileRecord(File: null, Now, IsPinned: false, UploadState.Owed);
        await InTurnAsync(async () => cached = await CreateAsync(begun).ConfigureAwait(false), cancellationToken).ConfigureAwait(false);
        try
        {
            var file = await split(WriteAsync).ConfigureAwait(false);
            await UpdateAsync(cached, record => record with { File = file, UsedAt = Now }).ConfigureAwait(false);
            lock (_gate) (cached.Bytes, cached.UsedAt) = (file.Length, Now);
            return file;
        }
        catch
        {
            // If this fails too, a later opening deletes the pieces.
            await RemoveAsync(cached).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
        finally
        {
            Release(cached);
        }

        async Task WriteAsync(int level, int index, ReadOnlyMemory<byte> bytes)
        {
            await InTurnAsync(() => GrowAsync(cached, level == 0 ? bytes.Length : 0), cancellationToken).ConfigureAwait(false);
            await WritePieceAsync(cached, (level, index), bytes, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Changes a record. That is durable when the call completes.</summary>
    public Task UpdateAsync(CachedFile cached, Func<FileRecord, FileRecord> change) => InTurnAsync(
        async () =>
        {
            var stored = await TryReadRecordAsync(cached.Name, CancellationToken.None).ConfigureAwait(false);
            var record = change(stored ?? cached.Record);
            if (record != stored) await storage.WriteValueAsync(Records + cached.Name, record.ToBytes()).ConfigureAwait(false);
            cached.Record = record;
        },
        CancellationToken.None);

    /// <inheritdoc cref="IKeyValueStorage.CopyValueAsync" path="/returns"/>
    public ValueTask<int?> ReadPieceAsync(
        CachedFile cached, (int Level, int Index) piece, Memory<byte> destination, CancellationToken cancellationToken) =>
        storage.CopyValueAsync(KeyOf(cached, piece), destination, cancellationToken);

    /// <summary>Stores a piece. If that fails, the disk may be full. So all spare files are evicted, which gives the log room.</summary>
    public async Task WritePieceAsync(
        CachedFile cached, (int Level, int Index) piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        try
        {
            await storage.WriteValueAsync(KeyOf(cached, piece), bytes, cancellationToken).ConfigureAwait(false);
        }
        catch (IOException)
        {
            List<CachedFile> spare;
            lock (_gate) spare = [.. _files.Values.Where(MayGo)];
            if (spare.Count == 0) throw;
            foreach (var other in spare) await EvictAsync(other).ConfigureAwait(false);
            await storage.WriteValueAsync(KeyOf(cached, piece), bytes, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Deletes a file unless it is pinned, owed or in use.</summary>
    public Task EvictAsync(CachedFile cached) => InTurnAsync(() => TryEvictAsync(cached), CancellationToken.None);

    /// <summary>Deletes files even if they are pinned, owed or in use, and leaves none of their bytes in the storage.</summary>
    public async Task EraseAsync(HashSet<Attachment> files, CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken).ConfigureAwait(false);
        var copies = List().FindAll(cached => cached.Record.File is { } file && files.Contains(file));
        foreach (var cached in copies) await InTurnAsync(() => RemoveAsync(cached), cancellationToken).ConfigureAwait(false);
        if (copies.Count > 0) await storage.RemoveRemainsAsync(CancellationToken.None).ConfigureAwait(false);
    }

    public IOException NoRoom() => new(
        $"This file, with those that are pinned, in use or not uploaded yet, would take more than {maxBytes} bytes on this device. "
        + $"Choose a shorter file, go online, unpin files, or raise {nameof(StoreOptions)}.{nameof(StoreOptions.MaxAttachmentBytes)}.");

    private static string KeyOf(CachedFile cached, (int Level, int Index) piece) =>
        FormattableString.Invariant($"{Pieces}{cached.Name}/{piece.Level}.{piece.Index}");

    private static bool MayGo(CachedFile cached) => cached is { Users: 0, Record: { IsPinned: false, Upload: UploadState.None } };

    // A file that is not encrypted may have been added again. The later copy is complete.
    private CachedFile? Use(Attachment file)
    {
        lock (_gate)
        {
            var found = _files.Values.Where(cached => cached.Record.File == file)
                .MaxBy(static cached => (cached.Record.Upload != UploadState.None, cached.UsedAt));
            if (found is not null) (found.Users, found.UsedAt) = (found.Users + 1, Now);
            return found;
        }
    }

    private async Task<CachedFile> CreateAsync(FileRecord record)
    {
        var cached = new CachedFile(RandomNumberGenerator.GetHexString(24, lowercase: true), record) { Users = 1 };
        await storage.WriteValueAsync(Records + cached.Name, record.ToBytes()).ConfigureAwait(false);
        lock (_gate) _files.Add(cached.Name, cached);
        return cached;
    }

    private async Task GrowAsync(CachedFile cached, long bytes)
    {
        if (!await TryMakeRoomAsync(bytes).ConfigureAwait(false)) throw NoRoom();
        lock (_gate) cached.Bytes += bytes;
    }

    /// <summary>Evicts the files that were used longest ago, but none if that cannot help.</summary>
    private async Task<bool> TryMakeRoomAsync(long bytes)
    {
        while (true)
        {
            CachedFile oldest;
            lock (_gate)
            {
                var excess = _files.Values.Sum(static cached => cached.Bytes) + bytes - maxBytes;
                if (excess <= 0) return true;
                if (_files.Values.Where(MayGo).Sum(static cached => cached.Bytes) < excess) return false;
                oldest = _files.Values.Where(MayGo).MinBy(static cached => cached.UsedAt)!;
            }

            await TryEvictAsync(oldest).ConfigureAwait(false);
        }
    }

    private async Task TryEvictAsync(CachedFile cached)
    {
        cached.Record = await TryReadRecordAsync(cached.Name, CancellationToken.None).ConfigureAwait(false) ?? cached.Record;
        lock (_gate)
        {
            if (!MayGo(cached)) return;
            _files.Remove(cached.Name);
        }

        await DeleteAsync(cached.Name).ConfigureAwait(false);
    }

    private Task RemoveAsync(CachedFile cached)
    {
        lock (_gate) _files.Remove(cached.Name);
        return DeleteAsync(cached.Name);
    }

    private async Task DeleteAsync(string name)
    {
        foreach (var key in await storage.ListKeysAsync($"{Pieces}{name}/").ConfigureAwait(false))
            await storage.DeleteValueAsync(key).ConfigureAwait(false);
        await storage.DeleteValueAsync(Records + name).ConfigureAwait(false);
    }

    private async Task<FileRecord?> TryReadRecordAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await storage.ReadValueAsync(Records + name, cancellationToken).ConfigureAwait(false) is { } bytes
                ? FileRecord.Read(bytes)
                : null;
        }
        catch (WireFormatException damaged)
        {
            logger.FileRecordDamaged(Records + name, damaged.Message);
            return null;
        }
    }

    private async Task InTurnAsync(Func<Task> work, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            await work().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }
}
