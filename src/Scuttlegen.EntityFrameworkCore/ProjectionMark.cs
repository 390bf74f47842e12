using System.ComponentModel;
using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms;

/// <summary>Commits together with the projected rows of a room. It is public only for Entity Framework Core.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public record ProjectionMark(string Projection, string Room, long Updates, Guid Token) : IOwnEntity
{
    /// <summary>The name of the rows' type, or of a navigation to their children.</summary>
    public virtual string Projection { get; init; } = Projection;

    /// <summary>The room's name; empty for a store outside a host.</summary>
    public virtual string Room { get; init; } = Room;

    /// <summary>How many updates are behind the rows.</summary>
    public virtual long Updates { get; init; } = Updates;

    /// <summary>Changes with each write, so that two writers cannot overwrite each other. It also identifies the room.</summary>
    public virtual Guid Token { get; init; } = Token;

    internal static IQueryable<ProjectionMark> In(DbContext database, IReadOnlyList<string> names) =>
        database.Set<ProjectionMark>().AsNoTracking().IgnoreQueryFilters().Where(mark => names.Contains(mark.Projection));

    internal static long Checksum(IEnumerable<ProjectionMark> marks) =>
        marks.Aggregate(0L, static (sum, mark) => sum ^ BitConverter.ToInt64(mark.Token.ToByteArray()));
}
