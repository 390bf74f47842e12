using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms;

/// <summary>Keeps the rows of one open room equal to its state. It reads them once, and again after a failure.</summary>
/// <param name="room">The room's name; empty for a store outside a host, to which all rows belong.</param>
/// <param name="findTable">Chooses the table.</param>
/// <param name="project">Returns the rows of a state.</param>
/// <param name="prepare">Runs before the rows are read.</param>
internal sealed class TableProjection<TState, TContext, TRow>(
    string room,
    Func<TContext, DbSet<TRow>> findTable,
    Func<TState, IEnumerable<TRow>> project,
    Func<TContext, CancellationToken, Task>? prepare = null) : IRoomProjection<TState>
    where TContext : DbContext
    where TRow : class
{
    private const string RoomProperty = "Room";

    // What the database holds; null if that is not known.
    private (HashSet<TRow> Rows, ProjectionMark? Mark)? _stored;

    private bool HasAllRows => room.Length == 0;

    private string Owner => HasAllRows ? "store" : $"room '{room}'";

    public async Task WriteAsync(TState state, long updates, bool isResumed, IServiceProvider services, CancellationToken cancellationToken)
    {
        var database = services.GetRequiredService<TContext>();
        var table = findTable(database);
        var type = Check(table.EntityType);
        var keys = new RowComparer<TRow>(type.FindPrimaryKey()!.Properties);
        var isFirst = _stored is null;
        var (stored, mark) = _stored ?? await ReadAsync(database, table, keys, cancellationToken).ConfigureAwait(false);

        // If the answer to a commit is lost, nobody knows what the database holds.
        _stored = null;
        var isBehind = updates < mark?.Updates;
        if (isBehind && !isResumed)
        {
            var remedy = HasAllRows ? "Set Updates to 0 in the table ProjectionMark" : "Call ResumeAsync of the host";
            throw new InvalidOperationException(
                $"The {Owner} has {updates} updates, but its rows of '{type.ShortName()}' come from {mark!.Updates}. The rows stay "
                + $"until it has caught up. {remedy} if the updates are lost.");
        }

        var rows = Project(state, type, keys);
        Track(table, stored, rows);

        // An earlier opening of the room may still be about to write an older state. A new mark refuses that, even if no row changes.
        if (isBehind || (isFirst && !HasAllRows && updates > (mark?.Updates ?? 0)) || database.ChangeTracker.Entries().Any())
        {
            var next = new ProjectionMark(type.ShortName(), room, updates, Guid.NewGuid());
            if (mark is null) database.Add(next);
            else database.Attach(mark).CurrentValues.SetValues(next);
            await database.SaveChangesAsync(cancellationToken).ConfigureAwait(false);
            mark = next;
        }

        _stored = (rows, mark);
    }

    private IEntityType Check(IEntityType type)
    {
        var fault =
            type.Model.FindEntityType(typeof(ProjectionMark)) is null ? "its context does not call AddProjectionMarks in OnModelCreating"
            : !HasAllRows && type.FindProperty(RoomProperty)?.PropertyInfo?.PropertyType != typeof(string)
                ? "it has no string property Room"
            : type.FindPrimaryKey()?.Properties.Any(static key => key.IsShadowProperty()) != false ? "its class has no key"
            : type.GetComplexProperties().Any() || type.GetNavigations().Any(static link => link.TargetEntityType.IsOwned())
                ? "it has complex properties or owned types, whose changes would be missed"
            : null;
        return fault is null ? type : throw new InvalidOperationException($"'{type.ShortName()}' cannot be projected: {fault}.");
    }

    /// <summary>Tells the context which rows to add, change and delete. It does not follow navigations.</summary>
    private static void Track(DbSet<TRow> table, HashSet<TRow> stored, HashSet<TRow> rows)
    {
        var values = new RowComparer<TRow>(table.EntityType.GetProperties().Where(static property => !property.IsShadowProperty()));
        var kept = 0;
        foreach (var row in rows)
        {
            var isKnown = stored.TryGetValue(row, out var before);
            kept += isKnown ? 1 : 0;
            if (isKnown && values.Equals(row, before)) continue;
            var entry = table.Entry(row);
            entry.State = isKnown ? EntityState.Modified : EntityState.Added;

            // An interceptor or an override of SaveChangesAsync can then see what changes.
            if (isKnown) entry.OriginalValues.SetValues(before!);
        }

        if (kept == stored.Count) return;
        foreach (var row in stored.Where(row => !rows.Contains(row))) table.Entry(row).State = EntityState.Deleted;
    }

    private HashSet<TRow> Project(TState state, IEntityType type, RowComparer<TRow> keys)
    {
        var (rows, roomOf) = (new HashSet<TRow>(keys), HasAllRows ? null : type.FindProperty(RoomProperty)!.GetGetter());
        foreach (var row in project(state))
        {
            if (roomOf is not null && !room.Equals(roomOf.GetClrValueUsingContainingEntity(row) as string, StringComparison.Ordinal))
                throw new InvalidOperationException($"A row of '{type.ShortName()}' for the room '{room}' names another room.");
            if (!rows.Add(row)) throw new InvalidOperationException($"Two rows of '{type.ShortName()}' in the {Owner} have one key.");
        }

        return rows;
    }

    private async Task<(HashSet<TRow> Rows, ProjectionMark? Mark)> ReadAsync(
        TContext database, DbSet<TRow> table, RowComparer<TRow> keys, CancellationToken cancellationToken)
    {
        if (prepare is not null) await prepare(database, cancellationToken).ConfigureAwait(false);

        // The mark comes first. If somebody writes in between, its token is then out of date.
        var name = table.EntityType.ShortName();
        var mark = await database.Set<ProjectionMark>().AsNoTracking()
            .SingleOrDefaultAsync(mark => mark.Projection == name && mark.Room == room, cancellationToken).ConfigureAwait(false);
        var rows = table.AsNoTracking().IgnoreQueryFilters();
        if (!HasAllRows) rows = rows.Where(row => EF.Property<string>(row, RoomProperty) == room);
        return (await rows.ToHashSetAsync(keys, cancellationToken).ConfigureAwait(false), mark);
    }
}
