using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;

namespace Scuttlegen.Rooms;

/// <summary>
/// A database that the application writes with a connection string that no room's scope has. It may be a room's database in another
/// spelling, which a probe shows. Otherwise its tenant has no rooms, and its notes are deleted: a new room reads all rows anyway.
/// </summary>
internal sealed class UnknownDatabase<TState>(
    NoteReader<TState> reader, IEnumerable<NoteReader<TState>> readers, DatabaseId database, RelationalOptionsExtension provider)
{
    private const int NotesPerQuery = 2000;

    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1), Patience = TimeSpan.FromSeconds(5);

    // Another host of the same store may have this tenant's rooms. It looks for notes every 10 seconds.
    private static readonly TimeSpan TimeForOthers = TimeSpan.FromSeconds(12);

    private readonly ConcurrentDictionary<NoteLoop<TState>, bool> _isReadBy = [];
    private readonly Channel<bool> _woken = Channel.CreateBounded<bool>(1);
    private bool _lacksNote, _isFailing;

    // The notes that no room of this host needs any more, and since when.
    private Dictionary<Guid, long> _unneeded = [];

    /// <summary>Completes after the stop. It never fails.</summary>
    public Task Running { get; private set; } = Task.CompletedTask;

    private IEnumerable<NoteLoop<TState>> PossibleLoops =>
        readers.SelectMany(static each => each.Loops).Where(loop => _isReadBy.GetValueOrDefault(loop, true));

    /// <inheritdoc cref="NoteLoop{TState}.Wake"/>
    public void Wake(bool lacksNote, CancellationToken stop)
    {
        foreach (var loop in PossibleLoops) loop.Wake(lacksNote: false, stop);
        if (lacksNote) Volatile.Write(ref _lacksNote, true);
        _woken.Writer.TryWrite(true);
        if (Running.IsCompleted) Running = Task.Run(() => RunAsync(stop), CancellationToken.None);
    }

    private async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await _woken.Reader.ReadAsync(stop).ConfigureAwait(false);
                if (!PossibleLoops.Any(_isReadBy.ContainsKey)) await ClearAsync(stop).WaitAsync(stop).ConfigureAwait(false);
                _isFailing = false;
            }
            catch (Exception failure)
            {
                if (!_isFailing && !stop.IsCancellationRequested) reader.LogFailure(failure);
                _isFailing = true;
            }

            foreach (var loop in Interlocked.Exchange(ref _lacksNote, false) ? PossibleLoops : []) loop.Wake(lacksNote: true, stop);
            await Task.Delay(Rest, TimeProvider.System, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ClearAsync(CancellationToken stop)
    {
        // The application's own context needs a scope of this tenant, and only a room can have one.
        var options = new DbContextOptionsBuilder().UseModel(database.Model!).Options;
        using var db = new DbContext(options.WithExtension(provider.Connection is null ? provider : provider.WithConnection(null)));
        if (db.Database.GetConnectionString() != database.ConnectionString) db.Database.SetConnectionString(database.ConnectionString);
        var (notes, time) = (RoomTables.Query<MirrorNote>(db), reader.Host.Parts.Time);

        // A query would create the file of a deleted tenant again.
        var isFile = db.Database.ProviderName == "Microsoft.EntityFrameworkCore.Sqlite";
        if (isFile && !await db.Database.CanConnectAsync(stop).ConfigureAwait(false)) return;

        // The notes are read before the rooms are listed, so a room that is not listed has seen their changes.
        var ids = await notes.Where(note => note.Host == reader.Notes.Host).Select(static note => note.Id).Order().Take(NotesPerQuery)
            .ToListAsync(stop).ConfigureAwait(false);
        var hasNew = !ids.TrueForAll(_unneeded.ContainsKey);
        if ((hasNew || ids is []) && !await TryPassOnAsync(db, hasNew, stop).ConfigureAwait(false)) return;
        _unneeded = ids.ToDictionary(static id => id, id => _unneeded.GetValueOrDefault(id, time.GetTimestamp()));

        // A pile of notes must shrink faster than it grows.
        var isPile = ids.Count == NotesPerQuery;
        var old = ids.FindAll(id => isPile || time.GetElapsedTime(_unneeded[id]) >= TimeForOthers);
        if (old is not []) await notes.Where(note => old.Contains(note.Id)).ExecuteDeleteAsync(stop).ConfigureAwait(false);
        if (isPile || old.Count < ids.Count) _woken.Writer.TryWrite(true);
    }

    /// <summary>Finds out whether a loop reads this database. If none does, passes the notes on to the rooms that may need them.</summary>
    private async Task<bool> TryPassOnAsync(DbContext db, bool hasNotes, CancellationToken stop)
    {
        var host = reader.Host;
        var rooms = await host.Parts.Rooms.FindNamesAsync("", int.MaxValue).ConfigureAwait(false);
        foreach (var each in readers) await each.FindDatabasesAsync(stop).ConfigureAwait(false);
        if (PossibleLoops.Any()) await ProbeAsync(db, stop).ConfigureAwait(false);
        if (!hasNotes || PossibleLoops.Any(_isReadBy.ContainsKey)) return false;

        // A room whose scope or database fails may belong here. It keeps trying by itself.
        var doubtful = readers.Where(static each => each.Sources is not [])
            .SelectMany(each => rooms.Except(each.Loops.Where(_isReadBy.ContainsKey).SelectMany(static loop => loop.Rooms)));
        await host.Mirrors!.NoteChangedAsync(doubtful.Distinct(), stop).ConfigureAwait(false);
        return true;
    }

    /// <summary>Stores a note for no host, and looks for it in the rooms' databases.</summary>
    private async Task ProbeAsync(DbContext db, CancellationToken stop)
    {
        // A connection that may not delete must fail before it leaves a probe behind.
        var id = Guid.NewGuid();
        await ProbeIn(db).ExecuteDeleteAsync(stop).ConfigureAwait(false);
        await RoomTables.InsertAsync(db, new MirrorNote(id, Host: "?", Room: null), stop).ConfigureAwait(false);
        foreach (var loop in PossibleLoops)
        {
            // A loop reports the failures of its database itself.
            var search = loop.UseAsync((other, _) => ProbeIn(other).AnyAsync(stop), stop).WaitAsync(Patience, reader.Host.Parts.Time, stop);
            await ((Task)search).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (search.IsCompletedSuccessfully) _isReadBy[loop] = await search.ConfigureAwait(false);
        }

        await ProbeIn(db).ExecuteDeleteAsync(CancellationToken.None).ConfigureAwait(false);

        IQueryable<MirrorNote> ProbeIn(DbContext context) => RoomTables.Query<MirrorNote>(context).Where(note => note.Id == id);
    }
}
