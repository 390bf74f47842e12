using System.Globalization;
using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Stores the chunks of a snapshot that arrives slowly, so that the next opening goes on from there. Each value is the hash of the next
/// chunk, then the bytes. They are checked like the chunks of any peer.
/// </summary>
internal sealed class DownloadSaver(ModuleContext context, SnapshotTransfer transfer, IKeyValueStorage storage, ILogger logger) : Module
{
    private const string Prefix = "download/";
    private const int ChunksPerJob = 16;

    // A quick download would only be written twice.
    private static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(3);

    private readonly JobLane _lane = context.Jobs.AddLane(backsOff: true);
    private SnapshotFetch? _fetch;
    private TimeSpan _began;

    // How many chunks of that fetch are stored, and whether the storage may hold more.
    private int _stored;
    private bool _isReading;

    public override void CutBegun() => context.Output.ForgottenValues = [.. context.Output.ForgottenValues, Prefix];

    public override void TurnStored(TimeSpan now)
    {
        if (_lane.IsRunning) return;
        if (_fetch != transfer.Download) (_fetch, _began, _stored, _isReading) = (transfer.Download, now, 0, true);
        if (_fetch is not { } fetch) return;

        if (_isReading && _lane.MayStart()) Read(fetch, _stored);
        else if (!_isReading && fetch.Count > _stored && now - _began >= SlowAfter && _lane.MayWrite()) Write(fetch, _stored);
    }

    private static string KeyOf(int chunk) => Prefix + chunk.ToString(CultureInfo.InvariantCulture);

    private void Read(SnapshotFetch fetch, int first)
    {
        _lane.Start(new Job<List<byte[]>>(ReadAsync, Add, Failed));

        async ValueTask<List<byte[]>> ReadAsync(IJobContext job)
        {
            var values = new List<byte[]>();
            while (values.Count < ChunksPerJob
                && await storage.ReadValueAsync(KeyOf(first + values.Count), job.CancellationToken).ConfigureAwait(false)
                    is { Length: > ChainHash.Size } value)
            {
                values.Add(value);
            }
            return values;
        }

        void Add(List<byte[]> values)
        {
            foreach (var value in values)
            {
                var next = new ChainHash(value.AsSpan(..ChainHash.Size));
                if (_stored < fetch.Count ? fetch[_stored].Next != next : !fetch.TryAdd(next, value.AsSpan(ChainHash.Size..))) break;
                _stored++;
            }
            _isReading = _stored == first + ChunksPerJob;
        }
    }

    private void Write(SnapshotFetch fetch, int first)
    {
        var chunks = Enumerable.Range(first, Math.Min(ChunksPerJob, fetch.Count - first)).Select(index => fetch[index]).ToList();
        _lane.Start(new Job<int>(WriteAsync, count => _stored += count, Failed) { WritesToStorage = true });

        async ValueTask<int> WriteAsync(IJobContext job)
        {
            foreach (var (index, (next, bytes)) in chunks.Index())
            {
                var value = new byte[ChainHash.Size + bytes.Length];
                next!.Value.CopyTo(value);
                bytes.CopyTo(value.AsMemory(ChainHash.Size));
                await storage.WriteValueAsync(KeyOf(first + index), value, job.CancellationToken).ConfigureAwait(false);
            }
            return chunks.Count;
        }
    }

    private void Failed(Exception failure)
    {
        _isReading = false;
        logger.DownloadNotKept(failure.Message);
    }
}
