using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Stores since when the authority waits for updates. Otherwise a server that restarts daily would wait for ever.</summary>
internal sealed class WaitSaver : Module
{
    private const string Key = "order/waits";

    // Most waits end within moments, and are never written.
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly ModuleContext _context;
    private readonly Waits _waits;
    private readonly IKeyValueStorage _storage;
    private readonly ILogger _logger;
    private readonly JobLane _lane;

    // Null after a failed write, which may have left the old value or the new one.
    private byte[]? _stored = [];
    private TimeSpan _due = Interval;

    private WaitSaver(ModuleContext context, Waits waits, IKeyValueStorage storage, ILogger logger) =>
        (_context, _waits, _storage, _logger, _lane) = (context, waits, storage, logger, context.Jobs.AddLane());

    /// <summary>Goes on with the stored waits. Call this method once the log is loaded.</summary>
    public static async ValueTask<WaitSaver> LoadAsync(
        ModuleContext context, Waits waits, IKeyValueStorage storage, ILogger logger, CancellationToken cancellationToken)
    {
        var saver = new WaitSaver(context, waits, storage, logger);
        try
        {
            saver._stored = await SplitValue.ReadAsync(storage, Key, cancellationToken).ConfigureAwait(false) ?? [];
            waits.Continue(saver._stored);
        }
        catch (Exception damaged) when (damaged is IOException or InvalidDataException or WireFormatException)
        {
            logger.WaitsNotKept(damaged.Message);
        }

        return saver;
    }

    public override void TurnStored(TimeSpan now)
    {
        if ((now < _due && !_context.IsClosing) || _lane.IsRunning) return;
        _due = now + Interval;
        WriteIfChanged();
    }

    private void WriteIfChanged()
    {
        var bytes = _waits.ToBytes();
        if ((_stored is not null && bytes.AsSpan().SequenceEqual(_stored)) || !_lane.MayWrite()) return;
        _lane.Start(new Job<bool>(WriteAsync, _ => _stored = bytes, Failed) { WritesToStorage = true });

        async ValueTask<bool> WriteAsync(IJobContext job)
        {
            await SplitValue.WriteAsync(_storage, Key, bytes, job.CancellationToken).ConfigureAwait(false);
            return true;
        }
    }

    private void Failed(Exception failure)
    {
        _stored = null;
        _logger.WaitsNotKept(failure.Message);
    }
}
