using System.Collections.Immutable;
using Scuttlegen.Sync;

namespace Scuttlegen.Wire;

/// <summary>
/// The part of a heartbeat that says how its sender is doing: <c>[is server, cause, is on probation, time limit or null]</c>, then the
/// throttled keys if there are any. Later versions may append fields.
/// </summary>
/// <param name="IsServer">Whether the sender is an authority or a host.</param>
/// <param name="Cause">From a server: the cause for its devices' status. From a device: whether it is halted.</param>
/// <param name="IsOnProbation">Whether a pending update may have killed the sender.</param>
/// <param name="TimeLimit">From the authority of a store that orders by the clock: the latest logical time that it accepts now.</param>
internal sealed record PeerCondition(bool IsServer, SyncCause Cause, bool IsOnProbation = false, ulong? TimeLimit = null)
{
    /// <summary>How many throttled keys a sender names at most.</summary>
    public const int MaxThrottled = 256;

    private const int Fields = 4;

    /// <summary>From a server: the keys whose updates a rate holds back.</summary>
    public ImmutableArray<PeerId> Throttled { get; init; } = [];

    /// <summary>How many bytes <see cref="Throttled"/> takes at most.</summary>
    public int ThrottledBytes => (Throttled.Length + 1) * (PeerId.Size + 2);

    public static PeerCondition Read(ref CborReader reader)
    {
        var unknown = reader.ReadMessageHeader(Fields);
        var condition = new PeerCondition(
            reader.ReadBoolean(), (SyncCause)reader.ReadInt32(), reader.ReadBoolean(), reader.TryReadNull() ? null : reader.ReadUInt64());
        if (unknown == 0) return condition;
        var throttled = ImmutableArray.CreateBuilder<PeerId>();
        for (var left = reader.ReadArrayHeader(); left > 0; left--) throttled.Add(reader.ReadPeerId());
        reader.SkipValues(unknown - 1);
        return condition with { Throttled = throttled.DrainToImmutable() };
    }

    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(Throttled.IsEmpty ? Fields : Fields + 1);
        writer.WriteBoolean(IsServer);
        writer.WriteInt32((int)Cause);
        writer.WriteBoolean(IsOnProbation);
        if (TimeLimit is { } limit) writer.WriteUInt64(limit);
        else writer.WriteNull();
        if (Throttled.IsEmpty) return;
        writer.WriteArrayHeader(Throttled.Length);
        foreach (var key in Throttled) writer.WritePeerId(key);
    }
}
