using Scuttlegen.Simulation.Host;
using Scuttlegen.Tests;

namespace Scuttlegen.Simulation;

/// <summary>A peer's link to its archive. Calls wait for a connection, which ends after a random number of bytes.</summary>
internal sealed class DroppingLink
{
    private readonly SimulatedProcess _process;
    private readonly InMemoryTransport _transport;
    private readonly int _largestEntry;
    private Task _connecting;
    private int _bytesLeft;
    private TimeSpan _changedAt;
    private bool _hasEntryOnTheWay;

    public DroppingLink(SimulatedProcess process, MemoryArchiveTransport transport)
    {
        (_process, _transport) = (process, transport.Inner);
        _largestEntry = transport.Archive.Entries.Max(static entry => entry.Frame.Length);
        transport.Archive.Carrying = CarryAsync;
        _connecting = ReconnectAsync();
    }

    public bool IsDown => !_connecting.IsCompleted && IsSettled;

    /// <summary>Whether an entry is on its way, after the archive has answered on this connection.</summary>
    public bool IsDelivering => _hasEntryOnTheWay && IsSettled;

    // A store needs a turn to notice a change.
    private bool IsSettled => _process.World.Now - _changedAt > SimulatedProcess.Tick;

    private async Task CarryAsync(int bytes, CancellationToken cancellationToken)
    {
        await _connecting.WaitAsync(cancellationToken);
        _hasEntryOnTheWay = bytes > 0;
        if (bytes > 0) await _process.WaitAsync(0.1 * _process.World.Random.Next(1, 5), cancellationToken);
        _hasEntryOnTheWay = false;
        _bytesLeft -= bytes;
        _process.World.Trace($"  {bytes} bytes of the archive, {_bytesLeft} left");
        if (_bytesLeft >= 0) return;
        _process.World.See("a link that drops");
        _connecting = ReconnectAsync();
        throw new ArchiveException(ArchiveProblem.Unreachable, "The connection was lost.");
    }

    private async Task ReconnectAsync()
    {
        _transport.Disconnect();
        _changedAt = _process.World.Now;
        await _process.WaitAsync(0.1 * _process.World.Random.Next(1, 30));
        _bytesLeft = _process.World.Random.Next(_largestEntry, 4 * _largestEntry);
        _changedAt = _process.World.Now;
        _transport.Reconnect();
    }
}
