using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// What a failed room leaves for its next opening on this instance. It cannot store its unfinished work, so each opening would otherwise
/// take that work for new.
/// </summary>
/// <param name="Cause">The last failure.</param>
/// <param name="StoppedAt">Since when the room has not been open.</param>
/// <param name="Unfinished">Its unfinished work at that time.</param>
internal sealed record RoomFailure(Exception Cause, DateTimeOffset StoppedAt, List<Backlog> Unfinished)
{
    /// <summary>Since when a consumer has waited, if it has work when the room opens again.</summary>
    public DateTimeOffset WaitingSince(string consumer) => Unfinished.Find(backlog => backlog.Consumer == consumer)?.Since ?? StoppedAt;
}
