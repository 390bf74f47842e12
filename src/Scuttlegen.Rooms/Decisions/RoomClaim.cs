using System.ComponentModel;

namespace Scuttlegen.Rooms;

/// <summary>The row of a room, as the opening that decides knows it. It is public only for Entity Framework Core.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public record RoomClaim(string Room, Guid Token, long End) : IOwnEntity
{
    /// <summary>The room's id.</summary>
    public virtual string Room { get; init; } = Room;

    /// <summary>Changes with each claim.</summary>
    public virtual Guid Token { get; init; } = Token;

    /// <summary>The position after the last decided update. A restored database has a lower one.</summary>
    public virtual long End { get; init; } = End;
}
