using System.Buffers.Binary;
using System.Security.Cryptography;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>The storage in which a device keeps a <see cref="RoomRecord"/> for each room.</summary>
/// <remarks>
/// Tabs share the records, and one may overwrite the count of another. So a tab also marks each room in which it may have unsent work,
/// with the key <c>unsent/SOURCE/SESSION/ROOM</c>. Only that tab deletes its mark, until it has ended.
/// </remarks>
internal sealed class RoomIndex(IFeedStorage values, Source self) : IAsyncDisposable
{
    /// <summary>The name of the storage. No room can have it.</summary>
    public const string Name = "_rooms";

    private const string Records = "rooms/", Marks = "unsent/", Erasures = "erased/", Deletions = "deleted/", Owed = "owed";
    private const string Restore = "restore", Dropped = "dropped", Salt = "salt", Copies = "copy/", Refused = "refused/";

    // Only a restore needs them, and it undoes the latest deletions.
    private const int MostDeletions = 1024;

    // A later tab may get the same source.
    private readonly string _ownMarks = $"{Marks}{self}/{RandomNumberGenerator.GetHexString(16)}/";
    private long _clock;

    /// <summary>Whether other tabs may use the storage at the same time.</summary>
    public bool IsShared => Shared is not null;

    public ISharedStorage? Shared => values as ISharedStorage;

    public static async Task<RoomIndex> OpenAsync(StoreOptions options)
    {
        var storage = options.StorageFactory(options);
        return new RoomIndex(storage, await storage.OpenAsync(RoomMessage.Store).ConfigureAwait(false));
    }

    /// <summary>Returns a number that grows with each call. It tells which of two copies of a record is newer.</summary>
    public long Tick() => Interlocked.Increment(ref _clock);

    /// <exception cref="InvalidDataException">The record is damaged.</exception>
    public async Task<RoomRecord?> ReadAsync(string room) =>
        await values.ReadValueAsync(Records + room).ConfigureAwait(false) is { } bytes ? Read(room, bytes) : null;

    /// <summary>Reads the records with pending work, and those of the wanted rooms.</summary>
    /// <exception cref="InvalidDataException">A record is damaged.</exception>
    public async Task<List<(string Room, RoomRecord Record)>> ReadAsync(Func<string, bool> isWanted)
    {
        List<(string, RoomRecord)> records = [];
        foreach (var (key, bytes) in await ReadAllAsync(Records).ConfigureAwait(false))
        {
            var room = key[Records.Length..];
            if (isWanted(room) || !RoomRecord.IsSettled(bytes)) records.Add((room, Read(room, bytes)));
        }

        return records;
    }

    public ValueTask WriteAsync(string room, RoomRecord record) => values.WriteValueAsync(Records + room, record.ToBytes());

    public async Task<List<(string Room, byte[] Nonce)>> ListNoncesAsync() =>
    [
        .. (await ReadAllAsync(Records).ConfigureAwait(false)).Select(static pair => (RoomOf(pair.Key), RoomRecord.ReadNonce(pair.Value))),
    ];

    /// <summary>Deletes a room's record, and the marks of all tabs.</summary>
    public async Task DeleteAsync(string room)
    {
        var marks = (await values.ListKeysAsync(Marks).ConfigureAwait(false)).Where(key => RoomOf(key) == room);
        foreach (var key in marks.Concat([Copies + room, Refused + room, Erasures + room, Records + room]))
            await values.DeleteValueAsync(key).ConfigureAwait(false);
    }

    public async Task<byte[]> ReadCopyAsync(string room) => await values.ReadValueAsync(Copies + room).ConfigureAwait(false) ?? [];

    public ValueTask WriteCopyAsync(string room, byte[] log) => values.WriteValueAsync(Copies + room, log);

    public ValueTask DeleteCopyAsync(string room) => values.DeleteValueAsync(Copies + room);

    /// <summary>Deletes the copies that a crash or a release before 0.5.0 has left behind.</summary>
    public async Task DeleteStrayCopiesAsync()
    {
        var keys = await values.ListKeysAsync(Copies).ConfigureAwait(false);
        if (keys.Count == 0) return;
        var records = await ReadAllAsync(Records).ConfigureAwait(false);
        var stray = keys.Select(RoomOf)
            .Where(room => records.GetValueOrDefault(Records + room) is not { } bytes || !RoomRecord.MayHaveCopy(bytes))
            .ToList();
        foreach (var room in stray) await DeleteCopyAsync(room).ConfigureAwait(false);
        if (stray is not []) await RemoveRemainsAsync().ConfigureAwait(false);
    }

    /// <summary>The rooms that a restored host could not take. This device may have their last copies.</summary>
    public async Task<HashSet<string>> ListRefusedAsync() =>
        [.. (await values.ListKeysAsync(Refused).ConfigureAwait(false)).Select(RoomOf)];

    public ValueTask WriteRefusedAsync(string room, bool isRefused) =>
        isRefused ? values.WriteValueAsync(Refused + room, default) : values.DeleteValueAsync(Refused + room);

    /// <summary>Reads the content of the last <see cref="RoomMessageType.Erased"/> that the device has carried out.</summary>
    public ValueTask<byte[]?> ReadErasureAsync(string room) => values.ReadValueAsync(Erasures + room);

    public ValueTask WriteErasureAsync(RoomMessage erased) => values.WriteValueAsync(Erasures + erased.Room, erased.Content);

    /// <summary>Keeps the host's signed message that it has deleted a room.</summary>
    public async Task AddDeletionAsync(RoomMessage deleted, DateTimeOffset now)
    {
        await values.WriteValueAsync($"{Deletions}{now.UtcTicks:x16}/{deleted.Room}", deleted.Content).ConfigureAwait(false);
        await TrimDeletionsAsync(MostDeletions).ConfigureAwait(false);
    }

    public async Task<IEnumerable<RoomMessage>> ListDeletionsAsync() => (await ReadAllAsync(Deletions).ConfigureAwait(false))
        .Select(static pair => new RoomMessage(RoomMessageType.Deleted, RoomOf(pair.Key), pair.Value));

    public async Task TrimDeletionsAsync(int kept)
    {
        foreach (var key in (await values.ListKeysAsync(Deletions).ConfigureAwait(false)).SkipLast(kept))
            await values.DeleteValueAsync(key).ConfigureAwait(false);
    }

    /// <summary>Whether a restored host has asked for the rooms, and has not had them yet.</summary>
    public async Task<bool> ReadOwedAsync() => await values.ReadValueAsync(Owed).ConfigureAwait(false) is not null;

    public async Task WriteOwedAsync(bool isOwed)
    {
        if (isOwed) await values.WriteValueAsync(Owed, (byte[])[1]).ConfigureAwait(false);
        else if (await ReadOwedAsync().ConfigureAwait(false)) await values.DeleteValueAsync(Owed).ConfigureAwait(false);
    }

    /// <summary>The id of the last restore after which the host has needed nothing more from this device; 0 if there was none.</summary>
    public async Task<ulong> ReadRestoreAsync() =>
        await values.ReadValueAsync(Restore).ConfigureAwait(false) is { Length: sizeof(ulong) } id ? BitConverter.ToUInt64(id) : 0;

    public async Task WriteRestoreAsync(ulong id)
    {
        if (id != 0 && id != await ReadRestoreAsync().ConfigureAwait(false))
            await values.WriteValueAsync(Restore, BitConverter.GetBytes(id)).ConfigureAwait(false);
    }

    /// <summary>The rooms that the device has deleted last.</summary>
    public async Task<byte[]> ReadDroppedAsync() => await values.ReadValueAsync(Dropped).ConfigureAwait(false) ?? [];

    /// <summary>Remembers how much of some rooms the device had. That names no room, because it outlasts a sign-out.</summary>
    public async Task AddDroppedAsync(IEnumerable<RoomRecord> records)
    {
        var stored = await ReadDroppedAsync().ConfigureAwait(false);
        var added = records.Where(static record => record.Decided > 0).Select(static record =>
        {
            byte[] item = [.. record.Genesis.Nonce.Span, .. new byte[sizeof(long)]];
            BinaryPrimitives.WriteInt64BigEndian(item.AsSpan(Genesis.NonceSize), record.Decided);
            return item;
        }).Where(item => stored.AsSpan().IndexOf(item) < 0);
        byte[] all = [.. stored, .. added.SelectMany(static item => item)];
        var kept = all.AsMemory(Math.Max(0, all.Length - (MostDeletions * RoomMessage.DroppedSize)));
        if (all.Length > stored.Length) await values.WriteValueAsync(Dropped, kept).ConfigureAwait(false);
    }

    /// <inheritdoc cref="HostConnection.Salt"/>
    public async Task<byte[]> ReadSaltAsync() => await values.ReadValueAsync(Salt).ConfigureAwait(false) ?? [];

    public ValueTask WriteSaltAsync(byte[] salt) => values.WriteValueAsync(Salt, salt);

    /// <summary>The rooms may share their file with the index.</summary>
    public ValueTask RemoveRemainsAsync() => values.RemoveRemainsAsync();

    /// <summary>Marks a room, in place of the marks of tabs that have ended.</summary>
    public async Task MarkAsync(string room, IEnumerable<string> replaced)
    {
        await values.WriteValueAsync(_ownMarks + room, default).ConfigureAwait(false);
        foreach (var key in replaced) await values.DeleteValueAsync(key).ConfigureAwait(false);
    }

    public ValueTask UnmarkAsync(string room) => values.DeleteValueAsync(_ownMarks + room);

    /// <summary>Lists the marks of other tabs.</summary>
    public async Task<List<(string Room, string Key, bool HasEnded)>> ListMarksAsync()
    {
        if (values is not ISharedStorage shared) return [];
        var all = await values.ListKeysAsync(Marks).ConfigureAwait(false);
        var keys = all.Where(key => !key.StartsWith(_ownMarks, StringComparison.Ordinal)).ToList();
        if (keys.Count == 0) return [];
        var sources = await shared.ListOpenSourcesAsync().ConfigureAwait(false);
        var open = sources.Where(source => source != self).Select(static source => $"{Marks}{source}/").ToList();
        return keys.ConvertAll(key => (RoomOf(key), key, !open.Exists(tab => key.StartsWith(tab, StringComparison.Ordinal))));
    }

    public ValueTask DisposeAsync() => values.DisposeAsync();

    private async Task<IReadOnlyDictionary<string, byte[]>> ReadAllAsync(string prefix) => values is ISharedStorage shared
        ? await shared.ReadValuesAsync(prefix).ConfigureAwait(false)
        : await ListedValues.ReadAsync(values, prefix).ToDictionaryAsync().ConfigureAwait(false);

    private static string RoomOf(string key) => key[(key.LastIndexOf('/') + 1)..];

    private static RoomRecord Read(string room, byte[] bytes)
    {
        try
        {
            return RoomRecord.Read(bytes);
        }
        catch (WireFormatException damaged)
        {
            throw new InvalidDataException(
                $"The record of the room '{room}' is damaged. Give '{Name}' a new storage, and open each room once online.", damaged);
        }
    }
}
