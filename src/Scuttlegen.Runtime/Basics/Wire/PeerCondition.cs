using System.Collections.Immutable;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Wire;

/// <summary>Whether a peer answers a <see cref="PositionMessage"/>.</summary>
internal enum AuthorityLink
{
    /// <summary>The peer is a keeper.</summary>
    Unknown = 0,
    IsAuthority = 1,
    Relays = 2,
    None = 3,
}

/// <summary>
/// The part of a heartbeat that says how its sender is doing: <c>[is server, cause, is on probation, time limit or null]</c>, then the
/// throttled keys, the link and the troubles. Later versions may append fields.
/// </summary>
/// <param name="IsServer">Whether the sender is an authority or a host.</param>
/// <param name="Cause">From a server: the cause for its devices' status. From a device: whether it is halted.</param>
/// <param name="IsOnProbation">Whether a pending update may have killed the sender.</param>
/// <param name="TimeLimit">
/// In a store that orders by the clock, the latest logical time that the sender accepts now. An authority always sends it. Without one, a
/// peer sends it while it refuses a writer's times.
/// </param>
internal sealed record PeerCondition(bool IsServer, SyncCause Cause, bool IsOnProbation = false, ulong? TimeLimit = null)
{
    /// <summary>How many throttled keys a sender names at most.</summary>
    public const int MaxThrottled = 256;

    private const int Fields = 4;

    /// <summary>From a server: the keys whose updates a rate holds back.</summary>
    public ImmutableArray<PeerId> Throttled { get; init; } = [];

    public AuthorityLink Link { get; init; }

    /// <summary>From a host. Unlike a <see cref="Cause"/>, these do not stall its devices.</summary>
    public HostTroubles Troubles { get; init; }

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
        condition = condition with { Throttled = throttled.DrainToImmutable() };
        if (unknown > 1) condition = condition with { Link = (AuthorityLink)reader.ReadInt32() };
        if (unknown > 2) condition = condition with { Troubles = (HostTroubles)reader.ReadInt32() };
        reader.SkipValues(Math.Max(0, unknown - 3));
        return condition;
    }

    public void Write(ref CborWriter writer)
    {
        var more = Troubles != HostTroubles.None ? 3 : Link != AuthorityLink.Unknown ? 2 : Throttled.IsEmpty ? 0 : 1;
        writer.WriteArrayHeader(Fields + more);
        writer.WriteBoolean(IsServer);
        writer.WriteInt32((int)Cause);
        writer.WriteBoolean(IsOnProbation);
        if (TimeLimit is { } limit) writer.WriteUInt64(limit);
        else writer.WriteNull();
        if (more == 0) return;
        writer.WriteArrayHeader(Throttled.Length);
        foreach (var key in Throttled) writer.WritePeerId(key);
        if (more > 1) writer.WriteInt32((int)Link);
        if (more > 2) writer.WriteInt32((int)Troubles);
    }
}
