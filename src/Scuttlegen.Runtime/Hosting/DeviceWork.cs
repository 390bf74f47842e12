using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>Lets a host compare a room with the work that a device hands in, or has deleted.</summary>
internal static class DeviceWork
{
    /// <inheritdoc cref="UnsentUpdates.Read"/>
    public static List<Update> Read<TState>(ReplayTable<TState> table, ReadOnlySpan<byte> bytes) => UnsentUpdates.Read(table, bytes);

    /// <summary>Says how many updates a store has decided, and which of some updates it has accepted.</summary>
    public static (long Decided, bool[] AreAccepted) FindVerdicts<TState>(FinalLog<TState> log, Stamp[] stamps) => log.Driver.Use(replica =>
        replica.Order is { } order
            ? ((long)order.Chain.End.Position, Array.ConvertAll(stamps, stamp => order.TryGetVerdict(stamp, out var no) && no is null))
            : (0, new bool[stamps.Length]));
}
