using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms;

/// <summary>All tables of one context that mirror the rooms of a host, or one store.</summary>
internal sealed class ProjectedTables<TState>(Type context, bool hasRooms)
{
    private readonly List<Source> _sources = [];
    private readonly ConditionalWeakTable<IModel, Layout> _layouts = [];

    public Type Context => context;

    public bool HasRooms => hasRooms;

    public string Names => string.Join(", ", _sources.Select(static source => source.Name));

    /// <summary>The context that writes each table of each database. All contexts of a host or a store share it.</summary>
    public ConcurrentDictionary<string, Type> Writers { get; init; } = [];

    /// <summary>The projections of the rooms that are open or have just closed.</summary>
    public ConcurrentDictionary<string, TableProjection<TState>> Projections { get; } = [];

    /// <summary>The faults that the health check names once, so that the rooms need not.</summary>
    public Dictionary<Source, string> FaultsAtStart { get; set; } = [];

    /// <summary>Run before the marks are read.</summary>
    public List<Func<DbContext, CancellationToken, Task>> Preparations { get; } = [];

    public void Add<TContext, TRow>(Func<TContext, DbSet<TRow>> table, RowSource<TState> rows, string? name = null)
        where TContext : DbContext
        where TRow : class =>
        _sources.Add(new Source(name ?? typeof(TRow).Name, database => table((TContext)database).EntityType, rows));

    public IRoomProjection<TState> CreateProjection(string room) => Projections[room] = new TableProjection<TState>(this, room);

    /// <summary>Gets the context of a scope, and sets what the projection relies on. A pool of contexts resets that.</summary>
    public DbContext Open(IServiceProvider services)
    {
        var database = (DbContext)services.GetRequiredService(context);
        database.ChangeTracker.AutoDetectChangesEnabled = false;
        database.ChangeTracker.LazyLoadingEnabled = false;
        database.ChangeTracker.CascadeDeleteTiming = CascadeTiming.OnSaveChanges;
        database.ChangeTracker.DeleteOrphansTiming = CascadeTiming.OnSaveChanges;
        database.Database.AutoSavepointsEnabled = false;
        if (database.Database.AutoTransactionBehavior == AutoTransactionBehavior.Never)
            database.Database.AutoTransactionBehavior = AutoTransactionBehavior.WhenNeeded;
        return database;
    }

    public Layout LayoutOf(DbContext database) => _layouts.GetValue(database.Model, _ => Inspect(database));

    private Layout Inspect(DbContext database)
    {
        var faults = new Dictionary<Source, string>();
        var served = new List<(IEntityType Type, Source Source)>();
        foreach (var source in _sources)
        {
            try
            {
                var type = source.FindType(database);
                if ((TableModel.FindFault(type, hasRooms) ?? FindRival(database, type)) is { } fault)
                    throw new InvalidOperationException(fault);
                served.Add((type, source));
            }
            catch (InvalidOperationException fault)
            {
                faults[source] = $"'{source.Name}' cannot be projected. {fault.Message}";
            }
        }

        var byRoot = served.ToLookup(static set => set.Type.GetRootType());
        var roots = byRoot.Select(static sets => sets.Key).ToHashSet();
        var tables = byRoot.ToDictionary(
            sets => new TableModel([.. sets.Select(static set => set.Type).Distinct()], roots, database.Database.ProviderName ?? ""),
            static sets => sets.Select(static set => set.Source).ToArray());
        return new Layout(tables, faults);
    }

    private string? FindRival(DbContext database, IEntityType type)
    {
        if (!database.Database.IsRelational() || database.Database.GetConnectionString() is not { } address) return null;
        var kind = type.FindDiscriminatorProperty() is null ? null : type.GetDiscriminatorValue();
        var writer = Writers.GetOrAdd($"{address} {type.GetSchemaQualifiedTableName() ?? type.Name} {kind}", context);
        return writer == context ? null : $"'{writer.Name}' writes its table too. Use one context for both projections.";
    }

    /// <summary>One call of <c>Project</c> or <c>AddProjection</c>.</summary>
    internal sealed record Source(string Name, Func<DbContext, IEntityType> FindType, RowSource<TState> Rows);

    /// <summary>The tables of one model that can be served, and the faults of the others.</summary>
    internal sealed record Layout(Dictionary<TableModel, Source[]> Tables, Dictionary<Source, string> Faults)
    {
        public string[] Marks { get; } =
            [.. Tables.Keys.SelectMany(static table => table.Marks.Concat(table.Children.Select(static part => part.Mark))).Distinct()];

        /// <summary>Whether a source can tell what has changed.</summary>
        public bool HasDifferences { get; } = Tables.Values.Any(static all => all.Any(static source => source.Rows.Differing is not null));

        public WantedRows Project(string room, TState state, int capacity) => Collect(room, capacity, rows => rows.All(room, state));

        /// <summary>The rows of a state, without most of those that another state has too.</summary>
        public WantedRows ProjectDiffering(string room, TState state, TState other) =>
            Collect(room, capacity: 0, rows => rows.Differing?.Invoke(room, state, other) ?? rows.All(room, state));

        private WantedRows Collect(string room, int capacity, Func<RowSource<TState>, IEnumerable<object>> select)
        {
            var wanted = new WantedRows(room, capacity);
            foreach (var (table, sources) in Tables) wanted.Add(table, sources.SelectMany(source => select(source.Rows)));
            wanted.FollowNavigations();
            return wanted;
        }
    }
}
