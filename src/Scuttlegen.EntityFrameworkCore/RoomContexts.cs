using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>Lends the application's context in the scope of a room, and knows which rooms share a database.</summary>
internal sealed class RoomContexts(Type context, RoomScopes scopes, IServiceProvider services)
{
    // A name may be deleted, and given to a room of another tenant.
    private static readonly TimeSpan Memory = TimeSpan.FromMinutes(5);

    // A hook that hangs for one tenant must not keep the others from being checked.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5), NextRoomAfter = TimeSpan.FromSeconds(1);

    // The waits for slow hooks overlap, but not all rooms ask at once.
    private static readonly TimeSpan NextLookupAfter = TimeSpan.FromMilliseconds(20);

    private readonly TimeProvider _time = services.GetService<TimeProvider>() ?? TimeProvider.System;
    private readonly ILogger _logger = services.GetRequiredService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms");
    private readonly ConcurrentDictionary<string, Lookup> _lookups = [];

    // The rooms that have last lent a context for their whole database.
    private readonly ConcurrentDictionary<DatabaseId, string> _lenders = [];
    private long _forgottenAt;

    /// <summary>Whether rooms may have different databases. Then no context is created outside of a room.</summary>
    public bool DifferByRoom => scopes.ArePrepared;

    /// <param name="room">The room's name. Any will do, unless the contexts <see cref="DifferByRoom"/>.</param>
    /// <param name="work">Gets the context and its scope.</param>
    public Task<T> UseAsync<T>(string room, Func<DbContext, IServiceProvider, Task<T>> work) =>
        scopes.RunAsync(room, userId: null, scope => work(Resolve(scope), scope));

    /// <inheritdoc cref="RoomScopes.RunNestedAsync"/>
    public Task<T> UseNestedAsync<T>(string room, string? userId, Func<DbContext, IServiceProvider, Task<T>> work) =>
        scopes.RunNestedAsync(room, userId, scope => work(Resolve(scope), scope));

    /// <summary>Runs work once, in the first scope of these rooms that gets ready. The hook may fail or hang for some tenants.</summary>
    public async Task UseAnyAsync(
        DatabaseId database, IEnumerable<string> rooms, Func<DbContext, IServiceProvider, string, Task> work, CancellationToken stop)
    {
        var chosen = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var (attempts, last) = (new Dictionary<string, Task>(), _lenders.GetValueOrDefault(database));
        foreach (var room in (DifferByRoom ? rooms.OrderBy(room => room != last) : rooms.Take(1)).TakeWhile(_ => !chosen.Task.IsCompleted))
        {
            stop.ThrowIfCancellationRequested();
            attempts[room] = scopes.RunAsync(room, userId: null, scope =>
                Resolve(scope) is var db && chosen.TrySetResult(room) ? work(db, scope, room) : Task.CompletedTask);
            await ((Task)Task.WhenAny(chosen.Task, attempts[room])).WaitAsync(NextRoomAfter, _time, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.WhenAny(chosen.Task, Task.WhenAll(attempts.Values)).Unwrap().WaitAsync(stop).ConfigureAwait(false);
        var lender = _lenders[database] = await chosen.Task.ConfigureAwait(false);
        foreach (var (room, failed) in attempts.Where(each => each.Key != lender && each.Value.IsFaulted))
            _logger.DatabaseNotChecked(failed.Exception!.GetBaseException(), context.Name, room);
        await attempts[lender].WaitAsync(stop).ConfigureAwait(false);
    }

    /// <summary>
    /// Calls a function for each database with the rooms that it has, so that one query serves them all. A failure is logged, and does not
    /// keep the other databases from their turn.
    /// </summary>
    /// <returns>The databases that have failed, with their rooms.</returns>
    public async Task<List<IGrouping<DatabaseId, string>>> ForEachDatabaseAsync(
        IEnumerable<string> rooms, Func<DbContext, IServiceProvider, IGrouping<DatabaseId, string>, Task> work, CancellationToken stop)
    {
        var failed = new List<IGrouping<DatabaseId, string>>();
        foreach (var group in await GroupAsync(rooms, stop).ConfigureAwait(false))
        {
            try
            {
                await UseAnyAsync(group.Key, group, (db, scope, _) => work(db, scope, group), stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                _logger.DatabaseNotChecked(failure, context.Name, group.First());
                failed.Add(group);
            }
        }

        return failed;
    }

    /// <summary>Groups rooms by their databases. A room whose context cannot be created is logged, and left out.</summary>
    public async Task<ILookup<DatabaseId, string>> GroupAsync(IEnumerable<string> rooms, CancellationToken stop)
    {
        if (!DifferByRoom) return rooms.ToLookup(static _ => default(DatabaseId));
        if (_time.GetElapsedTime(_forgottenAt) > Memory)
        {
            foreach (var ended in _lookups.Where(static lookup => lookup.Value.Result.IsCompleted)) _lookups.TryRemove(ended);
            _forgottenAt = _time.GetTimestamp();
        }

        var lookups = new List<(string Room, Lookup Lookup)>();
        foreach (var room in rooms) lookups.Add((room, await BeginLookupAsync(room, stop).ConfigureAwait(false)));
        var found = new List<(DatabaseId Database, string Room)>();
        foreach (var (room, lookup) in lookups)
        {
            try
            {
                var database = lookup.Result.IsCompleted ? lookup.Result : lookup.InTime;
                found.Add((await database.WaitAsync(stop).ConfigureAwait(false), room));
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                // The hook is the application's code, and may throw anything. The room's own work reports that too.
                _logger.DatabaseNotChecked(failure, context.Name, room);
            }
        }

        return found.ToLookup(static each => each.Database, static each => each.Room);
    }

    /// <summary>Keeps a lookup that runs or has succeeded. One that has failed begins again, with less patience.</summary>
    private async ValueTask<Lookup> BeginLookupAsync(string room, CancellationToken stop)
    {
        if (_lookups.TryGetValue(room, out var last) && last.Result is { IsFaulted: false, IsCanceled: false }) return last;
        stop.ThrowIfCancellationRequested();
        var result = UseAsync(room, static (db, _) => Task.FromResult(DatabaseId.Of(db)));
        var lookup = new Lookup(result, result.WaitAsync(last is null ? Patience : NextRoomAfter, _time, CancellationToken.None));
        _lookups[room] = lookup;
        await ((Task)result).WaitAsync(NextLookupAfter, TimeProvider.System, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return lookup;
    }

    private DbContext Resolve(IServiceProvider scope) => (DbContext)scope.GetRequiredService(context);

    /// <summary>The search for a room's database. <paramref name="InTime"/> fails if that takes too long.</summary>
    private sealed record Lookup(Task<DatabaseId> Result, Task<DatabaseId> InTime);
}

/// <summary>Tells the databases of tenants apart. A schema for each tenant needs a model for each.</summary>
internal readonly record struct DatabaseId(string? ConnectionString, IModel? Model)
{
    // An application's tests may save to a provider in memory.
    public static DatabaseId Of(DbContext db) => new(db.Database.IsRelational() ? db.Database.GetConnectionString() : null, db.Model);
}
