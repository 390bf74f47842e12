using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Passes each <see cref="MirrorNote"/> on to its room, and then deletes it. Notes for all rooms take long, so they run beside the others.
/// </summary>
internal sealed class NoteReader<TState>(ChangeInterceptor changes, RoomHost<TState> host, IServiceProvider services) : BackgroundService
{
    private const int NotesPerQuery = 2000;

    // Finds the notes of an instance that has crashed, and those of a transaction that EF Core has not committed itself.
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    // A rest lets many changes share one refresh.
    private static readonly TimeSpan ShortestRest = TimeSpan.FromMilliseconds(100), LongestRest = TimeSpan.FromSeconds(5);

    private readonly TimeProvider _time = host.Parts.Time;
    private readonly RoomContexts _contexts = new(changes.Context, host.Parts.Scopes, services);
    private Task _all = Task.CompletedTask;
    private bool _hasCheckedInterceptor;

    private NoteDatabases Databases => field ??= new NoteDatabases(_contexts, host.Parts.Rooms);

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!_contexts.DifferByRoom) await UseAsync("", static _ => Task.FromResult(true)).ConfigureAwait(false);
        await base.StartAsync(cancellationToken).ConfigureAwait(false);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = _time.CreateTimer(_ => changes.Signal(), state: null, PollInterval, PollInterval);
        while (!stoppingToken.IsCancellationRequested)
        {
            await RunAndRestAsync(ReadAsync, stoppingToken).ConfigureAwait(false);
            await changes.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await _all.ConfigureAwait(false);
    }

    private async Task ReadAsync(CancellationToken stop)
    {
        var takesAll = _all.IsCompleted;
        var (notes, failures) = (new List<Found>(), new List<Exception>());
        foreach (var database in await Databases.ChooseAsync(changes.TakeDatabases(), stop).ConfigureAwait(false))
        {
            try
            {
                var found = await UseAsync(database, db => RoomTables.Query<MirrorNote>(db)
                    .Where(note => note.Host == changes.Host && (takesAll || note.Room != null))
                    .OrderBy(static note => note.Id).Take(NotesPerQuery).ToListAsync(stop)).ConfigureAwait(false);
                notes.AddRange(found.Select(note => new Found(note, database)));
                if (found.Count == NotesPerQuery) changes.Signal();
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                // The notes of the other tenants still go on.
                failures.Add(failure);
            }
        }

        var forAll = notes.FindAll(static found => found.Note.Room is null);
        if (takesAll && (changes.TakeStatements() || forAll.Count > 0))
        {
            _all = Task.Run(() => RunAndRestAsync(token => PassOnAsync([null], forAll, token), stop), CancellationToken.None);
            _ = _all.ContinueWith(_ => changes.Signal(), TaskScheduler.Default);
        }

        var others = notes.FindAll(static found => found.Note.Room is not null);
        await PassOnAsync(others.Select(static found => found.Note.Room).Distinct(), others, stop).ConfigureAwait(false);
        if (failures is not []) throw new AggregateException(failures);

        // An instance that has no room open would never learn which entities matter.
        if (changes.Sources.TrueForAll(static source => source.IsKnown)) return;
        foreach (var room in await host.Parts.Rooms.FindNamesAsync("", 1).ConfigureAwait(false))
            await UseAsync(room, db => Task.FromResult(changes.Sources.ConvertAll(each => each.Build(db, room)))).ConfigureAwait(false);
    }

    private async Task PassOnAsync(IEnumerable<string?> rooms, List<Found> notes, CancellationToken stop)
    {
        foreach (var room in rooms) await host.Duties!.NoteChangedAsync(room, stop).ConfigureAwait(false);
        foreach (var group in notes.GroupBy(static found => found.Database, static found => found.Note.Id))
        {
            var ids = group.ToList();
            await UseAsync(group.Key, db => RoomTables.Query<MirrorNote>(db).Where(note => ids.Contains(note.Id)).ExecuteDeleteAsync(stop))
                .ConfigureAwait(false);
        }
    }

    private async Task RunAndRestAsync(Func<CancellationToken, Task> work, CancellationToken stop)
    {
        var began = _time.GetTimestamp();
        var rest = LongestRest;
        try
        {
            await work(stop).ConfigureAwait(false);
            rest = new TimeSpan(Math.Clamp(_time.GetElapsedTime(began).Ticks, ShortestRest.Ticks, LongestRest.Ticks));
        }
        catch (Exception failure)
        {
            if (!stop.IsCancellationRequested) host.Parts.Logger.NotesNotRead(failure, changes.Context.Name);
        }

        // The rest only spares the database. It must also end while an application's test keeps its clock still.
        await Task.Delay(rest, TimeProvider.System, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private Task<T> UseAsync<T>(string room, Func<DbContext, Task<T>> work) => _contexts.UseAsync(room, (db, scope) =>
    {
        RoomTables.Check(changes.Context, db, scope);
        if (!Interlocked.Exchange(ref _hasCheckedInterceptor, true)
            && db.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()?.Interceptors?.Contains(changes) != true)
        {
            host.Parts.Logger.Mistake($"Mirrors follow the changes of '{changes.Context.Name}' only on their timer. "
                + "Register it with AddDbContext, and pass its DbContextOptions to the base class.");
        }

        return work(db);
    });

    /// <summary>A note, with a room that stands for its database.</summary>
    private sealed record Found(MirrorNote Note, string Database);
}
