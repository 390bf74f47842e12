using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// The failure of a room, with its unfinished work. A failed room cannot store that list, so the instance keeps it in memory. The next
/// opening then knows how long the work has waited.
/// </summary>
/// <param name="Cause">The last failure.</param>
/// <param name="StoppedAt">Since when the room has not been open.</param>
/// <param name="Unfinished">Its unfinished work at that time.</param>
internal sealed record RoomFailure(Exception Cause, DateTimeOffset StoppedAt, List<Backlog> Unfinished)
{
    /// <summary>Since when a consumer has waited, if it has work when the room opens again.</summary>
    public DateTimeOffset WaitingSince(string consumer) => Unfinished.Find(backlog => backlog.Consumer == consumer)?.Since ?? StoppedAt;
}
