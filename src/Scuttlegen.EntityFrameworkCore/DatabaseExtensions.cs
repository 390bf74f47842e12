using System.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Scuttlegen.Hosting;
using Scuttlegen.Tables;

namespace Scuttlegen.Rooms;

/// <summary>Lets an existing database decide the updates of rooms, and sends its rows to them.</summary>
public static class DatabaseExtensions
{
    /// <summary>Adds the tables of decisions and mirrors to a model: <c>RoomClaim</c>, <c>RoomDecision</c>, <c>MirrorNote</c>.</summary>
    public static ModelBuilder AddRoomTables(this ModelBuilder model)
    {
        ArgumentNullException.ThrowIfNull(model);
        return RoomTables.AddTo(model);
    }

    /// <summary>
    /// Lets the database accept or reject each action of a type, after its guards. The handler's changes and the verdict are committed
    /// together, exactly once. The handler itself may run several times, so it must change nothing but the database.
    /// </summary>
    /// <remarks>
    /// If it throws, the update stays pending with the later ones of its author, and is tried again. The same goes for a build without
    /// the handler, unless it calls <see cref="RoomsBuilder{TState}.RetireDecision{TAction}"/>.
    /// </remarks>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <typeparam name="TAction">The action, or an interface of several. Old actions arrive through their upcasts.</typeparam>
    /// <typeparam name="TContext">A scoped context, whose model calls <see cref="AddRoomTables"/>.</typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="decide">The handler, as in <c>async (Proposal&lt;OrderPlaced, Customer&gt; order, Office db) => …</c>.</param>
    /// <param name="isolation">The isolation of the transaction. Below the default, two rooms can sell the same last item.</param>
    /// <exception cref="ArgumentException">Another decision of this host has another context or isolation.</exception>
    public static RoomsBuilder<TState> Decide<TState, TAction, TContext>(
        this RoomsBuilder<TState> rooms,
        Func<Proposal<TAction, TState>, TContext, Task<Verdict>> decide,
        IsolationLevel isolation = IsolationLevel.Serializable)
        where TContext : DbContext
    {
        ArgumentNullException.ThrowIfNull(rooms);
        ArgumentNullException.ThrowIfNull(decide);
        var duties = rooms.Settings.Duties;
        var database = new DecisionDatabase(typeof(TState), typeof(TContext), isolation);
        if (!database.Equals(duties.DecisionDatabase ??= database))
            throw new ArgumentException("A group has one transaction, so all decisions of a host need the same context and isolation.");
        rooms.Services.TryAddSingleton<DecisionTurns>();
        rooms.Services.TryAddKeyedSingleton<IDecisionTables>(database, (services, _) => new DecisionTables(
            database,
            new RoomContexts(typeof(TContext), new RoomScopes(services, rooms.Settings.PrepareScope), services),
            services.GetRequiredService<DecisionTurns>()));
        if (duties.Decisions is []) rooms.Services.ConfigureDbContext<TContext>(static o => o.AddInterceptors(TransactionGuard.Instance));
        duties.Decisions.Add((typeof(TAction), HandleAsync));
        return rooms;

        async Task<Outcome> HandleAsync(string room, DecisionCall<TState> call) =>
            (await decide(new(room, call), call.Services.GetRequiredService<TContext>()).ConfigureAwait(false))?.Outcome
            ?? throw new InvalidOperationException($"The decision on '{typeof(TAction).Name}' has returned null, not Accept or Reject.");
    }

    /// <summary>
    /// Keeps a table in each room equal to a query. Devices get only the differences, and see a whole refresh at once. The query runs when
    /// the context has changed an entity that it reads, on <see cref="RoomHost{TState}.RefreshAsync"/>, and on a timer.
    /// </summary>
    /// <param name="rooms">The host.</param>
    /// <param name="table">Chooses a table with <see cref="MirroredAttribute"/>.</param>
    /// <param name="query">
    /// Gets a context whose model calls <see cref="AddRoomTables"/>, and the room's name. All members of the room can read its rows.
    /// </param>
    /// <exception cref="ArgumentException">The table has a mirror already.</exception>
    public static RoomsBuilder<TState> Mirror<TState, TContext, TKey, TRow>(
        this RoomsBuilder<TState> rooms, Func<TState, Table<TKey, TRow>> table, Func<TContext, string, IQueryable<TRow>> query)
        where TContext : DbContext
        where TKey : notnull
        where TRow : class, IRow<TRow> => AddMirror(rooms, table, query, located: null, roomOf: null);

    /// <summary>Keeps a table in each room equal to a query, and runs it only for the rooms of the changed entities.</summary>
    /// <param name="rooms">The host.</param>
    /// <param name="table">Chooses a table with <see cref="MirroredAttribute"/>.</param>
    /// <param name="query">Gets a context whose model calls <see cref="AddRoomTables"/>, and the room's name.</param>
    /// <param name="roomOf">
    /// Returns the room of an entity from its own columns, or <see langword="null"/> if it has none. That is also the room of its children.
    /// A change of any other entity in the query concerns all rooms.
    /// </param>
    /// <exception cref="ArgumentException">The table has a mirror already.</exception>
    public static RoomsBuilder<TState> Mirror<TState, TContext, TKey, TRow, TEntity>(
        this RoomsBuilder<TState> rooms,
        Func<TState, Table<TKey, TRow>> table,
        Func<TContext, string, IQueryable<TRow>> query,
        Func<TEntity, string?> roomOf)
        where TContext : DbContext
        where TKey : notnull
        where TRow : class, IRow<TRow>
        where TEntity : class
    {
        ArgumentNullException.ThrowIfNull(roomOf);
        return AddMirror(rooms, table, query, typeof(TEntity), entity => roomOf((TEntity)entity));
    }

    private static RoomsBuilder<TState> AddMirror<TState, TContext, TKey, TRow>(
        RoomsBuilder<TState> rooms,
        Func<TState, Table<TKey, TRow>> table,
        Func<TContext, string, IQueryable<TRow>> query,
        Type? located,
        Func<object, string?>? roomOf)
        where TContext : DbContext
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(rooms);
        ArgumentNullException.ThrowIfNull(table);
        ArgumentNullException.ThrowIfNull(query);
        var duties = rooms.Settings.Duties;
        if (duties.Mirrors.Exists(static mirror => mirror.Row == typeof(TRow)))
            throw new ArgumentException($"The table of '{typeof(TRow).Name}' has a mirror already. Join the queries.", nameof(table));
        var source = new MirrorSource((db, room) => query((TContext)db, room), located, roomOf);
        FindInterceptor<TState, TContext>(rooms).Sources.Add(source);
        duties.Mirrors.Add(new Mirror<TState, TKey, TRow>(table, (room, services, cancellationToken) =>
            ((IQueryable<TRow>)source.Build(services.GetRequiredService<TContext>(), room)).AsNoTracking()
                .ToArrayAsync(cancellationToken)));
        duties.AddToBuild(typeof(TRow).Name, query);
        return rooms;
    }

    /// <summary>Finds the interceptor that an earlier mirror of this host and context has registered, or adds it.</summary>
    private static ChangeInterceptor FindInterceptor<TState, TContext>(RoomsBuilder<TState> rooms)
        where TContext : DbContext
    {
        var known = rooms.Services.Select(static service => service.ImplementationInstance).OfType<ChangeInterceptor>();
        if (known.FirstOrDefault(static each => each.Context == typeof(TContext) && each.State == typeof(TState)) is { } found)
            return found;
        var added = new ChangeInterceptor(typeof(TContext), typeof(TState), rooms.Settings.CreateTable().StoreName);
        rooms.Services
            .AddSingleton(added)
            .ConfigureDbContext<TContext>(options => options.AddInterceptors(added))
            .AddSingleton<IHostedService>(all => new NoteReader<TState>(added, all.GetRequiredService<RoomHost<TState>>(), all));
        return added;
    }
}
