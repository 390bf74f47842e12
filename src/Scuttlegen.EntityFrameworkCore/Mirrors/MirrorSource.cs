using System.Collections.Immutable;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Knows the tables that the query of a mirror reads. It learns them from the SQL, which includes filters and joins.</summary>
/// <param name="notes">The notes of its host.</param>
/// <param name="context">The context of the query.</param>
/// <param name="row">The rows of the query.</param>
/// <param name="query">Builds the query of a room. It may run other queries for that.</param>
internal sealed class MirrorSource(MirrorNotes notes, Type context, Type row, Func<DbContext, string, IQueryable<object>> query)
{
    private static readonly AsyncLocal<MirrorSource?> Current = new();
    private static readonly AsyncLocal<bool> IsBuilding = new();

    private ImmutableHashSet<string> _tables = ImmutableHashSet.Create<string>(StringComparer.OrdinalIgnoreCase);
    private volatile TableGraph? _graph;

    // A view, a function or a table outside of the model may depend on any table.
    private volatile bool _readsAnything;

    // Then any column may be part of a row's key.
    private volatile bool _hasUnknownKey;

    /// <summary>The mirror whose query the caller is building or running.</summary>
    public static MirrorSource? Running => Current.Value;

    public MirrorNotes Notes => notes;

    public Type Context => context;

    public Type Row => row;

    public RowMoves Moves { get; } = new();

    /// <summary>The application's functions that return the room of an entity.</summary>
    public List<Locator> Locators { get; } = [];

    /// <summary>Whether a query was built. Until then, any table may matter.</summary>
    public bool IsKnown => _graph is not null;

    /// <summary>Reads all rows of a room. The function filters the query by the key of a row, which shows the columns of keys.</summary>
    public Task<TRow[]> ReadAsync<TRow>(
        DbContext db, string room, Func<IQueryable<TRow>, TRow, IQueryable<TRow>> byKeyOf, CancellationToken cancellationToken)
        where TRow : class => RunAsync(db, room, async all =>
    {
        var rows = await ((IQueryable<TRow>)all).AsNoTracking().ToArrayAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            if (rows is [var any, ..] && !_hasUnknownKey) Learn(db, byKeyOf((IQueryable<TRow>)all, any).AsSingleQuery().ToQueryString());
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // A provider may throw anything for a filter that it cannot translate. A backlog logs that when it needs the filter.
            _hasUnknownKey = true;
        }

        return rows;
    });

    public Task<TRow[]> ReadSomeAsync<TRow>(
        DbContext db, string room, Func<IQueryable<TRow>, IQueryable<TRow>> narrow, CancellationToken cancellationToken)
        where TRow : class => RunAsync(db, room, rows => narrow((IQueryable<TRow>)rows).AsNoTracking().ToArrayAsync(cancellationToken));

    /// <summary>Builds the query of a room, only to learn from it.</summary>
    public Task<bool> LearnAsync(DbContext db, string room) => RunAsync(db, room, static _ => Task.FromResult(true));

    public void Learn(DbContext db, string sql)
    {
        var (graph, names) = (TableGraph.Of(db.Model), SqlText.FindNames(sql));
        if (names.Exists(each => each.IsSource ? !graph.HasTable(each.Name) : graph.HasFunction(each.Name))) _readsAnything = true;
        var tables = names.Select(static each => each.Name).Where(graph.HasTable).Distinct().ToList();
        Moves.Learn(sql, tables.SelectMany(graph.ColumnsOf), isInput: IsBuilding.Value);
        ImmutableInterlocked.Update(ref _tables, known => known.Union(tables));
    }

    /// <summary>Whether a save may add a row to the query of some room, or take one out of it.</summary>
    public bool MayMoveRows(List<EntityEntry> changed) => changed.GroupBy(static entry => (Type: entry.Metadata, entry.State))
        .Where(group => SavedRooms.Concerns(this, group.Key.Type, group.Key.State))
        .Any(group => _readsAnything || _hasUnknownKey || _graph != TableGraph.Of(group.Key.Type.Model)
            || TableGraph.TablesOf(group.Key.Type).Any(_graph.HasTriggers) || group.Any(Moves.MayFollowFrom));

    public bool Reads(IEntityType entity) => ReadsAny(TableGraph.TablesOf(entity));

    /// <summary>Whether a write to some tables may change the rows of the query.</summary>
    /// <param name="writer">The model of the writing context. Either model may know a cascade that the other one lacks.</param>
    /// <param name="tables">The tables.</param>
    /// <param name="mayDelete">Whether the write may delete rows.</param>
    public bool DependsOn(TableGraph writer, List<string> tables, bool mayDelete)
    {
        if (_graph is not { } own || tables is []) return true;
        foreach (var graph in mayDelete ? [writer, own] : Array.Empty<TableGraph>())
            tables = [.. tables, .. graph.FindCascades(tables).SelectMany(static key => TableGraph.TablesOf(key.DeclaringEntityType))];
        return ReadsAny(tables) || tables.Exists(table => writer.HasTriggers(table) || own.HasTriggers(table));
    }

    public List<Locator> LocatorsOf(IEntityType entity) => Locators.FindAll(locator => locator.Entity.IsAssignableFrom(entity.ClrType));

    private async Task<T> RunAsync<T>(DbContext db, string room, Func<IQueryable<object>, Task<T>> run)
    {
        (Current.Value, IsBuilding.Value) = (this, true);
        var rows = query(db, room);
        IsBuilding.Value = false;
        if (db.Database.IsRelational())
        {
            // A split query shows only its first command, and runs the others only if there are rows.
            Learn(db, rows.AsSingleQuery().ToQueryString());
            _graph = TableGraph.Of(db.Model);
        }

        return await run(rows).ConfigureAwait(false);
    }

    private bool ReadsAny(IEnumerable<string> tables) => _readsAnything || Volatile.Read(ref _tables).Overlaps(tables);
}

/// <summary>Returns the room of an entity; <see langword="null"/> if it has none.</summary>
internal sealed record Locator(Type Entity, Func<object, string?> RoomOf);
