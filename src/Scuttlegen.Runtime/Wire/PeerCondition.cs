using Scuttlegen.Sync;

namespace Scuttlegen.Wire;

/// <summary>
/// The part of a heartbeat that says how its sender is doing: <c>[is server, cause, is on probation, time limit or null]</c>. Later
/// versions may append fields.
/// </summary>
/// <param name="IsServer">Whether the sender is an authority or a host.</param>
/// <param name="Cause">From a server: the cause for its devices' status. From a device: whether it is halted.</param>
/// <param name="IsOnProbation">Whether a pending update may have killed the sender.</param>
/// <param name="TimeLimit">From the authority of a store that orders by the clock: the latest logical time that it accepts now.</param>
internal sealed record PeerCondition(bool IsServer, SyncCause Cause, bool IsOnProbation = false, ulong? TimeLimit = null)
{
    private const int Fields = 4;

    public static PeerCondition Read(ref CborReader reader)
    {
        var unknown = reader.ReadMessageHeader(Fields);
        var condition = new PeerCondition(
            reader.ReadBoolean(), (SyncCause)reader.ReadInt32(), reader.ReadBoolean(), reader.TryReadNull() ? null : reader.ReadUInt64());
        reader.SkipValues(unknown);
        return condition;
    }

    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(Fields);
        writer.WriteBoolean(IsServer);
        writer.WriteInt32((int)Cause);
        writer.WriteBoolean(IsOnProbation);
        if (TimeLimit is { } limit) writer.WriteUInt64(limit);
        else writer.WriteNull();
    }
}
