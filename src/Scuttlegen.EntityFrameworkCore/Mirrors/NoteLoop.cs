using Microsoft.EntityFrameworkCore;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Passes each <see cref="MirrorNote"/> of one database on to its room, and then deletes it. Notes for all rooms take long, so they run
/// beside the others. Each database has its own loop, so a tenant whose database hangs holds up no other.
/// </summary>
internal sealed class NoteLoop<TState>(NoteReader<TState> reader, DatabaseId database, IEnumerable<string> rooms)
{
    private const int NotesPerQuery = 2000, MostLearnedRooms = 64;

    // A rest lets many changes share one refresh.
    private static readonly TimeSpan ShortestRest = TimeSpan.FromMilliseconds(100), LongestRest = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly Failures<string, Exception> _failures = new(reader.Host.Parts.Time);
    private readonly RoomHost<TState> _host = reader.Host;
    private Task _reading = Task.CompletedTask, _all = Task.CompletedTask;
    private bool _isWoken, _isReading, _hasLearned;

    // How often rows have changed without a note, and how many of these changes have reached the rooms.
    private long _unnoted, _passedUnnoted;

    /// <summary>The rooms of the database. A context needs the scope of one.</summary>
    public IEnumerable<string> Rooms { get; set; } = rooms;

    /// <summary>Completes when the present work has ended. It never fails.</summary>
    public Task Running => Task.WhenAll(_reading, _all);

    /// <summary>Why the last reading of notes, or the last check of all rooms, has failed.</summary>
    public Exception? Failure => _failures.Oldest?.Why;

    /// <param name="lacksNote">Whether rows have changed without a note.</param>
    /// <param name="stop">Ends the work.</param>
    public void Wake(bool lacksNote, CancellationToken stop)
    {
        lock (_gate)
        {
            _isWoken = true;
            if (lacksNote) Interlocked.Increment(ref _unnoted);
            if (!_isReading) (_isReading, _reading) = (true, Task.Run(() => RunAsync(stop), CancellationToken.None));
        }
    }

    /// <summary>Lends a context of the database, with the room whose scope it has.</summary>
    public Task<T> UseAsync<T>(Func<DbContext, string, Task<T>> work, CancellationToken stop) =>
        reader.UseAnyAsync(database, Rooms, work, stop);

    private async Task RunAsync(CancellationToken stop)
    {
        while (TakeWakening()) await RunAndRestAsync(nameof(ReadAsync), ReadAsync, stop).ConfigureAwait(false);

        bool TakeWakening()
        {
            lock (_gate)
            {
                (_isReading, _isWoken) = (_isWoken && !stop.IsCancellationRequested, false);
                return _isReading;
            }
        }
    }

    private async Task ReadAsync(CancellationToken stop)
    {
        var takesAll = _all.IsCompleted;
        var notes = await UseAsync((db, _) => RoomTables.Query<MirrorNote>(db)
            .Where(note => note.Host == reader.Notes.Host && (takesAll || note.Room != null))
            .OrderBy(static note => note.Id).Take(NotesPerQuery).ToListAsync(stop), stop).ConfigureAwait(false);
        reader.Signals.NoteReadable(database);
        var forAll = notes.FindAll(static note => note.Room is null);
        var unnoted = Volatile.Read(ref _unnoted);
        if (takesAll && (unnoted > Volatile.Read(ref _passedUnnoted) || forAll.Count > 0))
        {
            _all = Task.Run(
                () => RunAndRestAsync(nameof(PassOnToAllAsync), token => PassOnToAllAsync(forAll, unnoted, token), stop),
                CancellationToken.None);
            _ = _all.ContinueWith(_ => Wake(lacksNote: false, stop), TaskScheduler.Default);
        }

        var others = notes.FindAll(static note => note.Room is not null);
        var changed = others.Where(static note => NoteIds.IsNewsFor(note, note.Room!)).Select(static note => note.Room!);
        await _host.Mirrors!.NoteChangedAsync(changed.Distinct(), stop).ConfigureAwait(false);
        await DeleteAsync(others, stop).ConfigureAwait(false);
        if (notes.Count == NotesPerQuery) Wake(lacksNote: false, stop);
        if (!_hasLearned) await LearnAsync(stop).ConfigureAwait(false);
    }

    /// <summary>An instance that has no room open would never learn which tables matter. Rooms may have different queries.</summary>
    private async Task LearnAsync(CancellationToken stop)
    {
        var some = database == default
            ? await _host.Parts.Rooms.FindNamesAsync("", MostLearnedRooms).ConfigureAwait(false)
            : [await UseAsync(static (_, room) => Task.FromResult(room), stop).ConfigureAwait(false)];
        foreach (var (source, any) in reader.Sources.SelectMany(_ => some, static (source, any) => (source, any)))
            await reader.UseAsync(any, db => source.LearnAsync(db, any)).WaitAsync(stop).ConfigureAwait(false);
        _hasLearned = some is not [];
    }

    private async Task PassOnToAllAsync(List<MirrorNote> notes, long unnoted, CancellationToken stop)
    {
        var isConcerned = await reader.FindRoomsOfAsync(database, stop).ConfigureAwait(false);
        await _host.Mirrors!.NoteChangedAsync(room => isConcerned(room) && HasNews(room), stop).ConfigureAwait(false);
        Volatile.Write(ref _passedUnnoted, unnoted);
        await DeleteAsync(notes, stop).ConfigureAwait(false);

        bool HasNews(string room) => unnoted > Volatile.Read(ref _passedUnnoted) || notes.Exists(note => NoteIds.IsNewsFor(note, room));
    }

    private Task DeleteAsync(List<MirrorNote> notes, CancellationToken stop) => notes.ConvertAll(static note => note.Id) is [_, ..] ids
        ? UseAsync((db, _) => RoomTables.Query<MirrorNote>(db).Where(note => ids.Contains(note.Id)).ExecuteDeleteAsync(stop), stop)
        : Task.CompletedTask;

    private async Task RunAndRestAsync(string name, Func<CancellationToken, Task> work, CancellationToken stop)
    {
        var time = _host.Parts.Time;
        var began = time.GetTimestamp();
        var rest = LongestRest;
        try
        {
            await work(stop).ConfigureAwait(false);
            _failures.Forget(name);
            rest = new TimeSpan(Math.Clamp(time.GetElapsedTime(began).Ticks, ShortestRest.Ticks, LongestRest.Ticks));
        }
        catch (Exception failure)
        {
            _failures.Note(name, failure);
            if (!stop.IsCancellationRequested) _host.Parts.Logger.NotesNotRead(failure, reader.Signals.Context.Name);
        }

        // The rest only spares the database. It must also end while an application's test keeps its clock still.
        await Task.Delay(rest, TimeProvider.System, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
