using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms;

/// <summary>Keeps a room from overwriting rows that come from updates which it lacks.</summary>
internal static class MarkCheck
{
    // The count of a mark whose history the room has left. It is stored, because the log forgets the place where the two part.
    private const long Parted = long.MaxValue;

    /// <exception cref="InvalidOperationException">The rows must stay.</exception>
    public static async Task CheckAsync(DbContext database, StoredRows stored, ProjectionPoint point, CancellationToken cancellationToken)
    {
        // An operator agrees by setting the count to 0.
        foreach (var mark in stored.Marks.Where(static mark => mark.Updates > 0))
        {
            var origin = MarkToken.Read(mark.Token);
            if (origin is { } other && other.Identity != point.Identity)
                throw Refuse(mark, "has not written its rows", "They come from another one of this name, as if a disk is missing.");
            if (mark.Updates == Parted) throw RefuseParted(mark);
            if (mark.Updates > point.Updates)
            {
                throw Refuse(
                    mark, $"has {point.Updates} updates, but {mark.Updates} are behind its rows", "They stay until it has caught up.");
            }

            if (stored.IsOld || origin is not { History: not 0 and var history } || !point.HasParted(mark.Updates, history)) continue;
            stored.Stage(database, [new ProjectionMark(mark.Projection, mark.Room, Parted, mark.Token)]);
            await database.SaveChangesAsync(cancellationToken).ConfigureAwait(false);
            throw RefuseParted(mark);
        }
    }

    private static InvalidOperationException RefuseParted(ProjectionMark mark) =>
        Refuse(mark, "lacks updates that are behind its rows", "It has gone on with others, as after a restore.");

    private static InvalidOperationException Refuse(ProjectionMark mark, string fault, string explanation)
    {
        var owner = mark.Room.Length == 0 ? "store" : $"room '{mark.Room}'";
        var remedy = mark.Room.Length == 0 ? "set Updates to 0 in the table ProjectionMark" : "call ResumeAsync of the host";
        return new($"The {owner} {fault} of '{mark.Projection}'. {explanation} If the updates are lost, {remedy} to overwrite the rows.");
    }
}
