using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Projects the states of rooms, or of one store, into tables of Entity Framework Core.</summary>
public static class ProjectionExtensions
{
    /// <summary>
    /// Keeps a table equal to a function of each room's state: of the confirmed state, or of the last durable one if the rooms have no
    /// authority. The host compares rows and writes those that differ, so there is nothing to rebuild after a change of the code.
    /// </summary>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <typeparam name="TContext">A registered context, whose model calls <see cref="AddProjectionMarks"/>.</typeparam>
    /// <typeparam name="TRow">
    /// An entity with a string property <c>Room</c>, and without complex properties or owned types. The function must set its key. Nothing
    /// else may write these rows.
    /// </typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="table">Chooses the table, as in <c>(Office db) => db.Findings</c>.</param>
    /// <param name="project">Gets the name of a room and its state, and returns all rows of that room.</param>
    public static RoomsBuilder<TState> Project<TState, TContext, TRow>(
        this RoomsBuilder<TState> rooms, Func<TContext, DbSet<TRow>> table, Func<string, TState, IEnumerable<TRow>> project)
        where TContext : DbContext
        where TRow : class
    {
        ArgumentNullException.ThrowIfNull(rooms);
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(project);
        return rooms.AddProjection(
            $"{typeof(TRow).FullName} {typeof(TRow).Module.ModuleVersionId} {project.Method.Module.ModuleVersionId}",
            room => new TableProjection<TState, TContext, TRow>(room, table, state => project(room, state)));
    }

    /// <summary>
    /// Keeps a table equal to a function of one store's state, in a server that is no host of rooms. It works like <see cref="Project"/>,
    /// but all rows belong to the store, so they need no property <c>Room</c>. Register the store first, and call
    /// <see cref="UseProjections"/> in its options.
    /// </summary>
    /// <param name="services">The application's services.</param>
    /// <param name="name">
    /// The name of the health check that this method adds. The check is degraded while the table cannot be written, and has the cause as
    /// its exception. The projection then tries again every two seconds.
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
        ArgumentNullException.ThrowIfNull(services);
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(project);
        services.TryAddSingleton<ProjectedStore<TState>>();
        services.AddKeyedSingleton(name, (provider, _) =>
            new ProjectionService<TState>(name, new TableProjection<TState, TContext, TRow>("", table, project, prepare), provider));
        services.AddSingleton<IHostedService>(Find);
        services.AddHealthChecks().Add(new HealthCheckRegistration(name, Find, HealthStatus.Degraded, tags: null));
        return services;

        ProjectionService<TState> Find(IServiceProvider provider) => provider.GetRequiredKeyedService<ProjectionService<TState>>(name);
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
    /// Adds the table <c>ProjectionMark</c> to a model. For each projection and room, it says how many updates are behind the rows. So a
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
}

/// <summary>Commits together with the rows of a room.</summary>
/// <param name="Projection">The name of the rows' type.</param>
/// <param name="Room">The room's name; empty for a store outside a host.</param>
/// <param name="Updates">How many updates are behind the rows.</param>
/// <param name="Token">Changes with each write, so that two writers cannot overwrite each other.</param>
internal sealed record ProjectionMark(string Projection, string Room, long Updates, Guid Token);
