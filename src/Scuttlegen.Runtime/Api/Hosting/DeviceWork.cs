using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>Lets a host serve a device that does not have the room open.</summary>
internal static class DeviceWork
{
    /// <inheritdoc cref="UnsentUpdates.Read"/>
    public static List<Update> Read<TState>(ReplayTable<TState> table, ReadOnlySpan<byte> bytes) => UnsentUpdates.Read(table, bytes);

    /// <summary>Copies the log for a key, once all of the copy is durable.</summary>
    /// <inheritdoc cref="LogCopy.TryWrite" path="/returns"/>
    public static async Task<byte[]?> CopyAsync<TState>(
        FinalLog<TState> log, PeerId key, int mostBytes, CancellationToken cancellationToken)
    {
        var copy = log.Access.Read(replica => LogCopy.TryWrite(replica, key, mostBytes));
        if (copy is not null) await log.Driver.WhenStoredAsync(cancellationToken).ConfigureAwait(false);
        log.Driver.ThrowIfUnusable();
        return copy;
    }

    /// <summary>Says how many updates a store has decided, and which of some updates it has accepted.</summary>
    public static (long Decided, bool[] AreAccepted) FindVerdicts<TState>(FinalLog<TState> log, Stamp[] stamps) =>
        log.Access.Read(replica =>
            replica.Order is { } order
                ? ((long)order.Chain.End.Position, Array.ConvertAll(stamps, stamp => order.TryGetVerdict(stamp, out var no) && no is null))
                : (0, new bool[stamps.Length]));
}
