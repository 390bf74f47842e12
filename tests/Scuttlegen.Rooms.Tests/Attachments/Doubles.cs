using System.Collections.Concurrent;
using Scuttlegen.Attachments;
using Scuttlegen.Storage;

namespace Scuttlegen.Rooms.Tests.Attachments;

internal static class Files
{
    public const int Chunk = 32 * 1024, Piece = 31 * Chunk;

    public static byte[] Draw(int length, int seed = 1)
    {
        var bytes = new byte[length];
        new Random(seed).NextBytes(bytes);
        return bytes;
    }

    public static Task<Attachment> AddAsync(this IGossipStore store, byte[] content) =>
        store.Attachments.AddAsync(new MemoryStream(content), Company.Soon);

    public static async Task<byte[]> ReadAsync(this IGossipStore store, Attachment file)
    {
        await using var stream = store.Attachments.OpenRead(file);
        var bytes = new byte[stream.Length];
        await stream.ReadExactlyAsync(bytes, Company.Soon);
        Assert.Equal(0, await stream.ReadAsync(new byte[1], Company.Soon));
        return bytes;
    }

    public static async Task<AttachmentUnavailableReason?> TryReadAsync(this IGossipStore store, Attachment file) =>
        await Record.ExceptionAsync(() => store.ReadAsync(file)) is { } failure
            ? Assert.IsType<AttachmentUnavailableException>(failure).Reason
            : null;

    public static Task HasPendingAsync(this IGossipStore store, int files) =>
        Waiting.UntilAsync(() => store.Sync.Status.PendingFiles == files, () => $"{store.Sync.Status.FileRefusal}");
}

/// <summary>Values in memory. After some changes, the process seems to crash: the next change happens, and then each call fails.</summary>
internal class CrashingValues : IKeyValueStorage
{
    private int _changes;

    public ConcurrentDictionary<string, byte[]> Values { get; } = [];

    public int Changes => Volatile.Read(ref _changes);

    public int CrashesAfter { get; set; } = int.MaxValue;

    /// <summary>How many bytes the disk holds.</summary>
    public long Capacity { get; init; } = long.MaxValue;

    public bool HasCrashed => Changes > CrashesAfter;

    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default) =>
        new(Check(Values.GetValueOrDefault(key)?.ToArray()));

    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default) =>
        new(Check(Values.Keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal).ToList()));

    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        IKeyValueStorage.CheckValue(value);
        if (Values.Values.Sum(static held => (long)held.Length) + value.Length > Capacity) throw new IOException("The disk is full.");
        return Change(key, () => Values[key] = value.ToArray());
    }

    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default) =>
        Change(key, () => Values.Remove(key, out _));

    private T Check<T>(T result) => HasCrashed ? throw new IOException("The process has crashed.") : result;

    private ValueTask Change(string key, Action change)
    {
        lock (Values)
        {
            Check(change)();
            if (!key.StartsWith("sync/", StringComparison.Ordinal)) _changes++;
            return Check(ValueTask.CompletedTask);
        }
    }
}

/// <summary>A device's storage, whose log is always empty when it is opened.</summary>
internal sealed class DeviceStorage : CrashingValues, IFeedStorage
{
    private readonly Source _self = Source.NewIncarnation(PeerId.NewRandom());

    public int Pieces => Values.Keys.Count(static key => key.StartsWith("files/piece/", StringComparison.Ordinal));

    public ValueTask<Source> OpenAsync(StoreId store, CancellationToken cancellationToken = default) => new(_self);

    public ValueTask<int> BeginReplayAsync(CancellationToken cancellationToken = default) => new(0);

    public ValueTask EndReplayAsync(CancellationToken cancellationToken = default) => default;

    public IAsyncEnumerable<StoredBatch> ReadAsync(CancellationToken cancellationToken = default) => AsyncEnumerable.Empty<StoredBatch>();

    public ValueTask<IReadOnlyList<StoredProof>> ReadProofsAsync(CancellationToken cancellationToken = default) => new([]);

    public ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default) => default;

    public ValueTask RecordAsync(Source self, IReadOnlyList<StoredProof> proofs, CancellationToken cancellationToken = default) => default;

    public ValueTask<StoredCut?> ReadCutAsync(CancellationToken cancellationToken = default) => new(result: null);

    public ValueTask WriteCutAsync(
        StoredCut cut, IReadOnlyDictionary<Source, ulong> forgotten, CancellationToken cancellationToken = default) => default;

    public ValueTask DeleteAsync(CancellationToken cancellationToken = default) => throw new NotSupportedException();

    public ValueTask DisposeAsync() => default;
}

/// <summary>A server in memory that believes everything.</summary>
internal sealed class TrustingServer : IAttachmentServer
{
    public ConcurrentDictionary<(Attachment File, int Piece), byte[]> Pieces { get; } = [];

    public bool IsOffline { get; set; }

    public ConcurrentQueue<int> Reads { get; } = [];

    public Task<IReadOnlyList<int>> ReserveAsync(Attachment file, CancellationToken cancellationToken) => Answer<IReadOnlyList<int>>(() =>
        [.. Enumerable.Range(0, new Counter(file).Count).Where(piece => !Pieces.ContainsKey((file, piece)))]);

    public Task WritePieceAsync(Attachment file, int piece, ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
        Answer(() => Pieces[(file, piece)] = bytes.ToArray());

    public Task<bool> TryReadPieceAsync(Attachment file, int piece, Memory<byte> destination, CancellationToken cancellationToken) =>
        Answer(() =>
        {
            Reads.Enqueue(piece);
            return Pieces[(file, piece)].Length == destination.Length && Pieces[(file, piece)].AsSpan().TryCopyTo(destination.Span);
        });

    private Task<T> Answer<T>(Func<T> answer) => IsOffline
        ? throw new AttachmentUnavailableException(AttachmentUnavailableReason.Offline, "The test has cut the line.")
        : Task.FromResult(answer());

    private sealed class Counter(Attachment file) : AttachmentPieces(file)
    {
        protected internal override Task FillAsync(int piece, Memory<byte> destination, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
