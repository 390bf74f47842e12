using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen.Rooms;

/// <summary>A row of the table <c>RoomDecision</c>. It is public only for Entity Framework Core.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public record StoredDecision(string Room, string Key, long? Position, bool IsAccepted, byte[]? Content, string? Mismatch = null)
    : IOwnEntity
{
    /// <summary>The room's id.</summary>
    public virtual string Room { get; init; } = Room;

    /// <summary>Identifies the update, as 32 hexadecimal digits.</summary>
    public virtual string Key { get; init; } = Key;

    /// <summary>Its position in the room's log; <see langword="null"/> if a restored log has gone on without it.</summary>
    public virtual long? Position { get; init; } = Position;

    /// <summary>The verdict.</summary>
    public virtual bool IsAccepted { get; init; } = IsAccepted;

    /// <summary>The encoded verdict with its update; <see langword="null"/> once it is erased.</summary>
    [SuppressMessage("Performance", "CA1819", Justification = "Entity Framework Core maps arrays to binary columns.")]
    public virtual byte[]? Content { get; init; } = Content;

    /// <summary>Says how log and database disagree, until that ends or an operator dismisses it.</summary>
    public virtual string? Mismatch { get; init; } = Mismatch;
}
