using System.ComponentModel;

namespace Scuttlegen.Rooms;

/// <summary>
/// Says that a transaction has changed rows that mirrors read. It is deleted once the rooms know. The class is public only for Entity
/// Framework Core.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public record MirrorNote(Guid Id, string Host, string? Room) : IOwnEntity
{
    /// <summary>Random, so that two transactions never conflict here.</summary>
    public virtual Guid Id { get; init; } = Id;

    /// <summary>The name of the rooms' store.</summary>
    public virtual string Host { get; init; } = Host;

    /// <summary>The room; <see langword="null"/> for all.</summary>
    public virtual string? Room { get; init; } = Room;
}
