using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>Names faults of the model at the start, and then notices if the tables' database is restored or loses rows.</summary>
internal abstract class TableWatcher<TState>(ProjectedTables<TState> tables, RoomScopes scopes, IServiceProvider services)
    : BackgroundService
{
    // Checks take about a fiftieth of the time of one connection.
    private const int RestPerCheck = 50;
    private static readonly TimeSpan ShortestRest = TimeSpan.FromSeconds(5), LongestRest = TimeSpan.FromMinutes(10);

    private readonly ILogger _logger = services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms");
    private readonly RoomContexts _contexts = new(tables.Context, scopes, services);
    private readonly HashSet<DatabaseId> _failing = [];
    private TimeSpan _lastDuration;

    protected ProjectedTables<TState> Tables => tables;

    protected TimeProvider Time { get; } = services.GetService<TimeProvider>() ?? TimeProvider.System;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!_contexts.DifferByRoom) await TryAsync(InspectAsync, cancellationToken).ConfigureAwait(false);
        await base.StartAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The job that calls <see cref="CheckAsync"/>.</summary>
    protected PeriodicJob CreateCheck() => new($"Checking the tables of '{tables.Context.Name}'", ShortestRest, CheckAsync, LogFailure)
    {
        StartsAtOnce = true,
        Limit = null,
        RestAfter = duration =>
        {
            // A single slow check has compiled its queries, or has waited for a lock.
            var rest = Math.Clamp(RestPerCheck * Math.Min(duration.Ticks, _lastDuration.Ticks), ShortestRest.Ticks, LongestRest.Ticks);
            _lastDuration = duration;
            return new TimeSpan(rest);
        },
    };

    protected void LogFailure(Exception failure) => _logger.TablesNotChecked(failure, tables.Context.Name);

    /// <summary>Checks all rooms once.</summary>
    protected abstract Task CheckAsync(CancellationToken stop);

    /// <summary>Runs some work at the start or at the end. A failure is logged.</summary>
    protected async Task TryAsync(Func<CancellationToken, Task> work, CancellationToken stop)
    {
        try
        {
            await work(stop).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            if (!stop.IsCancellationRequested) LogFailure(failure);
        }
    }

    /// <summary>Lets the projections whose tables have changed forget their rows.</summary>
    /// <returns>Their rooms.</returns>
    protected async Task<List<string>> CheckOpenAsync(TableProjection<TState>[] projections, CancellationToken stop)
    {
        var receipts = projections.ToDictionary(static open => open.Room, static open => open.Receipt);
        var changed = await FindChangedAsync(receipts, stop).ConfigureAwait(false);
        return [.. projections.Where(open => changed.Contains(open.Room) && open.Revoke(receipts[open.Room])).Select(open => open.Room)];
    }

    /// <summary>Finds the rooms with other marks or fewer rows than their receipts say. A soft delete may leave more rows.</summary>
    protected async Task<HashSet<string>> FindChangedAsync(Dictionary<string, Receipt?> receipts, CancellationToken stop)
    {
        var changed = new HashSet<string>();
        var failed = await _contexts.ForEachDatabaseAsync(receipts.Keys.Where(room => receipts[room] is not null), CompareAsync, stop)
            .ConfigureAwait(false);

        // One room tries to write. If that fails too, the health check says so until the database is back.
        changed.UnionWith(failed.Where(rooms => _failing.Add(rooms.Key)).Select(static rooms => rooms.First()));
        return changed;

        async Task CompareAsync(DbContext _, IServiceProvider scope, IGrouping<DatabaseId, string> group)
        {
            var (database, rooms) = (tables.Open(scope), group.ToList());
            var layout = tables.LayoutOf(database);
            if (layout.Tables.Count == 0) return;
            var query = ProjectionMark.In(database, layout.Marks).Where(mark => rooms.Contains(mark.Room));
            var marks = (await query.ToListAsync(stop).ConfigureAwait(false)).ToLookup(static mark => mark.Room);
            var counts = new List<KeyValuePair<string, long>>();
            foreach (var set in layout.Tables.Keys.SelectMany(static table => table.Sets))
                counts.AddRange(await EntityQuery.Of(set).CountAsync(database, rooms, stop).ConfigureAwait(false));
            var rows = counts.ToLookup(static count => count.Key, static count => count.Value);
            _failing.Remove(group.Key);
            changed.UnionWith(rooms.Where(room => Differs(receipts[room]!, ProjectionMark.Checksum(marks[room]), rows[room].Sum())));
        }

        static bool Differs(Receipt receipt, long checksum, long rows) => checksum != receipt.Checksum || rows < receipt.Rows;
    }

    private async Task InspectAsync(CancellationToken stop)
    {
        var scope = services.CreateAsyncScope();
        await using var closing = scope.ConfigureAwait(false);
        tables.FaultsAtStart = tables.LayoutOf(tables.Open(scope.ServiceProvider)).Faults;
        foreach (var fault in tables.FaultsAtStart.Values) _logger.Mistake(fault);
    }
}

/// <summary>The messages of this package. Operators filter by their ids, so an id never changes.</summary>
internal static partial class TablesLog
{
    [LoggerMessage(4152, LogLevel.Warning, "The projected tables of '{Context}' were not checked.")]
    public static partial void TablesNotChecked(this ILogger logger, Exception exception, string context);

    [LoggerMessage(4181, LogLevel.Warning, "The database of '{Context}' with the room '{Room}' was not checked.")]
    public static partial void DatabaseNotChecked(this ILogger logger, Exception exception, string context, string room);

    [LoggerMessage(4171, LogLevel.Warning, "The changes in '{Context}' were not passed on to the mirrors. That is tried again.")]
    public static partial void NotesNotRead(this ILogger logger, Exception exception, string context);

    [LoggerMessage(4172, LogLevel.Warning, "The rooms of a write to '{Context}' were not found or noted, so all rooms are checked.")]
    public static partial void RoomsNotFound(this ILogger logger, Exception exception, string context);

    [LoggerMessage(
        4175,
        LogLevel.Information,
        "A write to '{Entity}' makes the host check the mirror of '{Row}' in all rooms. If that is too slow, name the entity's room with "
            + "RoomOf, and write with SaveChanges. This is logged once.")]
    public static partial void AllRoomsChecked(this ILogger logger, string entity, string row);

    [LoggerMessage(
        4176,
        LogLevel.Warning,
        "A connection of '{Context}' is read-only, or may not insert into MirrorNote. If its statements may have written, the host checks "
            + "all rooms, but a crash can delay that until MirrorInterval. If they do write, grant that right. This is logged once.")]
    public static partial void NoteForbidden(this ILogger logger, Exception? exception, string context);
}
