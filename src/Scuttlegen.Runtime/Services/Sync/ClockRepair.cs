using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Restamps this peer's updates once its clock is right again. For stores that order by the clock without an authority.</summary>
/// <remarks>
/// A clock that was set back by mistake also finds the updates too far ahead, and restamping would give them its wrong date. So a second
/// clock has to agree, and none may object: those of the peers and relays which refuse them, and that of the archive.
/// </remarks>
/// <param name="replica">The peer.</param>
/// <param name="archiveTime">Returns the archive's clock, if it has told that.</param>
internal sealed class ClockRepair<TState>(Replica<TState> replica, Func<DateTimeOffset?> archiveTime) : Module
{
    private static readonly TimeSpan PauseAfterObstacle = TimeSpan.FromSeconds(10);

    // The latest times that members accept. They say so only while they refuse a writer.
    private readonly Dictionary<Source, ulong> _limits = [];
    private (RestampRequest Request, TimeSpan At)? _last;

    /// <summary>Why the last attempt has left the updates as they are, if it has.</summary>
    public string? Obstacle => _last?.Request.Obstacle;

    /// <summary>Whether the archive's clock finds no update of this peer too far ahead. If its own clock does, that is slow.</summary>
    public bool IsClearedByArchive => LimitOfArchive is { } limit && !replica.Restamper.OwnFeedsAfter(limit).Any();

    private ulong? LimitOfArchive => archiveTime() is { } time ? replica.Restamper.LatestAcceptedAt(time.ToUnixTimeMilliseconds()) : null;

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (heartbeat.Condition?.TimeLimit is { } limit) _limits[member.Source] = limit;
        else _limits.Remove(member.Source);
    }

    public override void PeerLeft(Member member, TimeSpan now) => _limits.Remove(member.Source);

    public override void TurnStored(TimeSpan now)
    {
        var feeds = replica.Parts.Feeds;
        if (feeds.LastTime <= feeds.LatestAcceptedTime || FindOtherLimit() is not { } there) return;
        if (Obstacle is not null && now - _last!.Value.At < PauseAfterObstacle) return;
        if (replica.Restamper.OwnFeedsAfter(Math.Max(feeds.LatestAcceptedTime, there)).Any()) _last = (replica.Restamper.Request(), now);
    }

    private ulong? FindOtherLimit() => _limits.Values.Cast<ulong?>().Append(LimitOfArchive).Max();
}
