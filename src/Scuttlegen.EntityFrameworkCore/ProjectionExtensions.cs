using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Scuttlegen.Tables;

namespace Scuttlegen.Rooms;

/// <summary>Projects the states of rooms, or of one store, into tables of Entity Framework Core.</summary>
public static class ProjectionExtensions
{
    /// <summary>
    /// Keeps a table equal to a function of each room's state: of the confirmed state, or of the last durable one if the rooms have no
    /// authority. The host compares rows and writes those that differ, so there is nothing to rebuild after a change of the code,
    /// or after a restore of the table's database.
    /// </summary>
    /// <remarks>
    /// All tables of one context are written in one transaction. Several calls for one table add up their rows. The health check names a
    /// row that the database refuses, and a type that cannot be projected; all other rows are written.
    /// </remarks>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <typeparam name="TContext">A registered context, whose model calls <see cref="AddProjectionMarks"/>.</typeparam>
    /// <typeparam name="TRow">
    /// An entity with a string property <c>Room</c>. The function must set its key. Derived, owned and complex types and child collections
    /// are written too. Nothing else may write these rows.
    /// </typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="table">Chooses the table, as in <c>(Office db) => db.Findings</c>.</param>
    /// <param name="project">Gets the name of a room and its state, and returns all rows of that room. They must not change later.</param>
    public static RoomsBuilder<TState> Project<TState, TContext, TRow>(
        this RoomsBuilder<TState> rooms, Func<TContext, DbSet<TRow>> table, Func<string, TState, IEnumerable<TRow>> project)
        where TContext : DbContext
        where TRow : class
    {
        ArgumentNullException.ThrowIfNull(project);
        return AddToHost(rooms, table, new RowSource<TState>(project), project);
    }

    /// <summary>
    /// Does the same as <see cref="Project"/> for a <see cref="Table{TKey, TRow}"/> of the state. After its first write, an open room maps
    /// and compares only the rows that have changed.
    /// </summary>
    /// <param name="rooms">The host.</param>
    /// <param name="table">Chooses the table of the database, as in <c>(Office db) => db.Findings</c>.</param>
    /// <param name="rows">Chooses the table of the state.</param>
    /// <param name="map">Gets the name of a room and one row. Returns its entity, or <see langword="null"/> to leave it out.</param>
    public static RoomsBuilder<TState> ProjectRows<TState, TContext, TEntity, TKey, TRow>(
        this RoomsBuilder<TState> rooms,
        Func<TContext, DbSet<TEntity>> table,
        Func<TState, Table<TKey, TRow>> rows,
        Func<string, TRow, TEntity?> map)
        where TContext : DbContext
        where TEntity : class
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(rows);
        ArgumentNullException.ThrowIfNull(map);
        return AddToHost(rooms, table, RowSource<TState>.Of(rows, map), map);
    }

    private static RoomsBuilder<TState> AddToHost<TState, TContext, TRow>(
        RoomsBuilder<TState> rooms, Func<TContext, DbSet<TRow>> table, RowSource<TState> rows, Delegate code)
        where TContext : DbContext
        where TRow : class
    {
        ArgumentNullException.ThrowIfNull(rooms);
        ArgumentNullException.ThrowIfNull(table);
        var tables = FindTables<TState>(rooms.Services, typeof(TContext), hasRooms: true, added =>
        {
            var place = rooms.Settings.Projections.Count;
            rooms.AddProjection($"{typeof(TContext).FullName} {typeof(TContext).Module.ModuleVersionId}", added.CreateProjection);
            rooms.Services.AddSingleton<IHostedService>(provider =>
                new HostTableWatcher<TState>(added, provider.GetRequiredService<RoomHost<TState>>(), place, provider));
        });
        tables.Add(table, rows);
        var number = rooms.Settings.Projections.FindIndex(projection => projection.Create.Target == tables);
        var (build, create) = rooms.Settings.Projections[number];
        build += $" {typeof(TRow).FullName} {typeof(TRow).Module.ModuleVersionId} {code.Method.Module.ModuleVersionId}";
        rooms.Settings.Projections[number] = (build, create);
        return rooms;
    }

    /// <summary>
    /// Keeps a table equal to a function of one store's state, in a server that is no host of rooms. It works like <see cref="Project"/>,
    /// but all rows belong to the store, so they need no property <c>Room</c>. Register the store first, and call
    /// <see cref="UseProjections"/> in its options.
    /// </summary>
    /// <param name="services">The application's services.</param>
    /// <param name="name">
    /// The name of the health check that this method adds. The check is degraded while a table of the context cannot be written, and has
    /// the cause as its exception. The projection then tries again every two seconds.
    /// </param>
    /// <param name="table">Chooses the table, as in <c>(Office db) => db.Findings</c>.</param>
    /// <param name="project">Gets the state, and returns all rows.</param>
    /// <param name="prepare">
    /// Runs before the rows are read: at the start, and after each failure. Create or migrate the database here if the server should also
    /// start while the database is away.
    /// </param>
    public static IServiceCollection AddProjection<TState, TContext, TRow>(
        this IServiceCollection services,
        string name,
        Func<TContext, DbSet<TRow>> table,
        Func<TState, IEnumerable<TRow>> project,
        Func<TContext, CancellationToken, Task>? prepare = null)
        where TContext : DbContext
        where TRow : class
    {
        ArgumentNullException.ThrowIfNull(project);
        return AddToStore(services, name, table, new RowSource<TState>((_, state) => project(state)), prepare);
    }

    /// <summary>
    /// Does the same as <see cref="AddProjection"/> for a <see cref="Table{TKey, TRow}"/> of the state. After its first write, it maps and
    /// compares only the rows that have changed.
    /// </summary>
    /// <param name="services">The application's services.</param>
    /// <param name="name">The name of the health check that this method adds.</param>
    /// <param name="table">Chooses the table of the database, as in <c>(Office db) => db.Findings</c>.</param>
    /// <param name="rows">Chooses the table of the state.</param>
    /// <param name="map">Returns the entity of one row, or <see langword="null"/> to leave it out.</param>
    /// <param name="prepare">Runs before the rows are read: at the start, and after each failure.</param>
    public static IServiceCollection AddRowProjection<TState, TContext, TEntity, TKey, TRow>(
        this IServiceCollection services,
        string name,
        Func<TContext, DbSet<TEntity>> table,
        Func<TState, Table<TKey, TRow>> rows,
        Func<TRow, TEntity?> map,
        Func<TContext, CancellationToken, Task>? prepare = null)
        where TContext : DbContext
        where TEntity : class
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(rows);
        ArgumentNullException.ThrowIfNull(map);
        return AddToStore(services, name, table, RowSource<TState>.Of(rows, (_, row) => map(row)), prepare);
    }

    private static IServiceCollection AddToStore<TState, TContext, TRow>(
        IServiceCollection services,
        string name,
        Func<TContext, DbSet<TRow>> table,
        RowSource<TState> rows,
        Func<TContext, CancellationToken, Task>? prepare)
        where TContext : DbContext
        where TRow : class
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(table);
        services.TryAddSingleton<ProjectedStore<TState>>();
        var tables = FindTables<TState>(services, typeof(TContext), hasRooms: false, added =>
        {
            AddService(added, provider => new StoreTableWatcher<TState>(added, provider));
            AddService(added, provider => new ProjectionService<TState>(added.Names, added.CreateProjection(""), provider));
        });
        tables.Add(table, rows, name);
        if (prepare is not null) tables.Preparations.Add((database, cancellationToken) => prepare((TContext)database, cancellationToken));
        services.AddHealthChecks().Add(new HealthCheckRegistration(
            name, provider => provider.GetRequiredKeyedService<StoreTableWatcher<TState>>(tables), HealthStatus.Degraded, tags: null));
        return services;

        void AddService<T>(object key, Func<IServiceProvider, T> create)
            where T : class, IHostedService => services
            .AddKeyedSingleton(key, (provider, _) => create(provider))
            .AddSingleton<IHostedService>(provider => provider.GetRequiredKeyedService<T>(key));
    }

    /// <summary>
    /// Lets one store feed the tables of <see cref="AddProjection"/>. If the store has an authority, this peer is that authority, as a
    /// host is for its rooms.
    /// </summary>
    /// <typeparam name="TState">The state of the store.</typeparam>
    /// <param name="options">The store's options.</param>
    /// <param name="services">The application's services.</param>
    /// <exception cref="InvalidOperationException">No projection of this state is registered.</exception>
    public static StoreOptions UseProjections<TState>(this StoreOptions options, IServiceProvider services) =>
        services.GetService<ProjectedStore<TState>>()?.AttachTo(options)
            ?? throw new InvalidOperationException($"Call AddProjection for '{typeof(TState).Name}' before builder.Build().");

    /// <summary>
    /// Adds the table <c>ProjectionMark</c> to a model. For each table and room, it says how many updates are behind the rows. So a
    /// room that has lost its updates does not delete them.
    /// </summary>
    public static ModelBuilder AddProjectionMarks(this ModelBuilder model)
    {
        ArgumentNullException.ThrowIfNull(model);
        return model.Entity<ProjectionMark>(static mark =>
        {
            mark.HasKey(static row => new { row.Projection, row.Room });
            mark.Property(static row => row.Projection).HasMaxLength(256);
            mark.Property(static row => row.Room).HasMaxLength(64);
            mark.Property(static row => row.Token).IsConcurrencyToken();
        });
    }

    /// <summary>Finds the tables of a context that earlier calls have registered, or begins them.</summary>
    private static ProjectedTables<TState> FindTables<TState>(
        IServiceCollection services, Type context, bool hasRooms, Action<ProjectedTables<TState>> register)
    {
        var known = services.Select(static service => service.ImplementationInstance).OfType<ProjectedTables<TState>>()
            .Where(tables => tables.HasRooms == hasRooms).ToList();
        if (known.Find(tables => tables.Context == context) is { } found) return found;
        var added = new ProjectedTables<TState>(context, hasRooms) { Writers = known.FirstOrDefault()?.Writers ?? [] };
        services.AddSingleton(added);
        register(added);
        return added;
    }
}
