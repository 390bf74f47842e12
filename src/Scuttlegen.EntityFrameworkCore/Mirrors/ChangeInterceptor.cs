using System.Collections.Immutable;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using System.Threading.Channels;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>
/// Notices when a context changes what the mirrors of one host read. <c>SaveChanges</c> also saves a <see cref="MirrorNote"/>, so a crash
/// does not hide the change. A statement such as <c>ExecuteUpdate</c> is noted only in memory, and concerns all rooms.
/// </summary>
internal sealed partial class ChangeInterceptor(Type context, Type state, string host)
    : SaveChangesInterceptor, IDbCommandInterceptor, IDbTransactionInterceptor
{
    // Beyond these, one note stands for all rooms.
    private const int MostNotes = 1000, MostLookups = 32;

    private readonly ConditionalWeakTable<DbContext, Changes> _uncommitted = [];
    private readonly Channel<bool> _committed =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private ImmutableDictionary<DatabaseId, bool> _commits = [];

    public Type Context => context;

    public Type State => state;

    public string Host => host;

    public List<MirrorSource> Sources { get; } = [];

    /// <summary>Completes after a change was committed.</summary>
    public async Task WaitAsync(CancellationToken stop) => await _committed.Reader.ReadAsync(stop).ConfigureAwait(false);

    /// <summary>The databases with commits since the last call, each with whether statements were among these.</summary>
    public IReadOnlyDictionary<DatabaseId, bool> TakeCommits() => Interlocked.Exchange(ref _commits, []);

    public override InterceptionResult<int> SavingChanges(DbContextEventData eventData, InterceptionResult<int> result) =>
        AddNotesAsync(eventData.Context!, result, static entry => Task.FromResult(entry.GetDatabaseValues())).GetAwaiter().GetResult();

    // The caller counts only its own entities.
    public override int SavedChanges(SaveChangesCompletedEventData eventData, int result)
    {
        var notes = DetachNotes(eventData.Context!);
        if (eventData.Context!.Database.CurrentTransaction is null) NoteCommitted(eventData.Context);
        return result - notes;
    }

    public override void SaveChangesFailed(DbContextErrorEventData eventData) => DetachNotes(eventData.Context!);

    public int NonQueryExecuted(DbCommand command, CommandExecutedEventData eventData, int result)
    {
        var isStatement =
            eventData.CommandSource is CommandSource.ExecuteUpdate or CommandSource.ExecuteDelete or CommandSource.ExecuteSqlRaw;
        if (!isStatement || result <= 0 || eventData.Context is not { } db || !NamesMirroredTable(db, command.CommandText)) return result;
        _uncommitted.GetOrCreateValue(db).HasStatements = true;
        if (db.Database.CurrentTransaction is null) NoteCommitted(db);
        return result;
    }

    public void TransactionCommitted(DbTransaction transaction, TransactionEndEventData eventData) => NoteCommitted(eventData.Context);

    public override ValueTask<InterceptionResult<int>> SavingChangesAsync(
        DbContextEventData eventData, InterceptionResult<int> result, CancellationToken cancellationToken = default) =>
        new(AddNotesAsync(eventData.Context!, result, entry => entry.GetDatabaseValuesAsync(cancellationToken)));

    public override ValueTask<int> SavedChangesAsync(
        SaveChangesCompletedEventData eventData, int result, CancellationToken cancellationToken = default) =>
        new(SavedChanges(eventData, result));

    public override Task SaveChangesFailedAsync(DbContextErrorEventData eventData, CancellationToken cancellationToken = default) =>
        Task.FromResult(DetachNotes(eventData.Context!));

    public ValueTask<int> NonQueryExecutedAsync(
        DbCommand command, CommandExecutedEventData eventData, int result, CancellationToken cancellationToken = default) =>
        new(NonQueryExecuted(command, eventData, result));

    public Task TransactionCommittedAsync(
        DbTransaction transaction, TransactionEndEventData eventData, CancellationToken cancellationToken = default)
    {
        NoteCommitted(eventData.Context);
        return Task.CompletedTask;
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex Words { get; }

    private async Task<InterceptionResult<int>> AddNotesAsync(
        DbContext db, InterceptionResult<int> result, Func<EntityEntry, Task<PropertyValues?>> read)
    {
        DetachNotes(db);
        if (result.HasResult || db.Model.FindEntityType(typeof(MirrorNote)) is null) return result;
        foreach (var room in await FindRoomsAsync(db, read).ConfigureAwait(false))
            _uncommitted.GetOrCreateValue(db).Notes.Add(db.Add(new MirrorNote(Guid.NewGuid(), host, room)).Entity);
        return result;
    }

    private async Task<List<string?>> FindRoomsAsync(DbContext db, Func<EntityEntry, Task<PropertyValues?>> read)
    {
        var tracked = db.ChangeTracker.Entries().ToList();
        var changed = tracked.FindAll(static entry => entry.State != EntityState.Unchanged && !RoomTables.IsOwn(entry.Metadata));
        var located = Sources.SelectMany(source => source.Locate(changed, tracked), static (source, entry) => (source, entry)).ToList();
        var existing = located.Select(static each => each.entry).Where(static entry => entry?.State != EntityState.Added).ToHashSet();
        if (existing.Contains(null) || existing.Count > MostLookups) return [null];
        var stored = new Dictionary<EntityEntry, PropertyValues?>();
        foreach (var entry in existing) stored[entry!] = await read(entry!).ConfigureAwait(false);
        if (stored.ContainsValue(null)) return [null];
        try
        {
            var rooms = located.SelectMany(each => each.source.FindRooms(each.entry!, stored.GetValueOrDefault(each.entry!))).ToHashSet();
            return rooms.Count > MostNotes || !rooms.All(RoomMessage.IsName) ? [null] : [.. rooms];
        }
        catch (Exception failure)
        {
            // The application's roomOf may throw anything. That must not fail its save.
            db.GetService<ILoggerFactory>().CreateLogger("Scuttlegen.Rooms").RoomsNotFound(failure, context.Name);
            return [null];
        }
    }

    private bool NamesMirroredTable(DbContext db, string sql)
    {
        var words = Words.Matches(sql).Select(static word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var named = db.Model.GetEntityTypes().Where(entity => words.Contains(Words.Match(entity.GetTableName() ?? "").Value)).ToList();

        // The host's own statements have a column Room, which may also be a table of the application.
        return !named.Exists(RoomTables.IsOwn) && named.Exists(entity => Sources.Exists(source => source.Reads(entity)));
    }

    private int DetachNotes(DbContext db)
    {
        if (!_uncommitted.TryGetValue(db, out var changes)) return 0;
        var count = changes.Notes.Count;
        changes.Notes.ForEach(note => db.Entry(note).State = EntityState.Detached);
        changes.Notes.Clear();
        return count;
    }

    /// <summary>SaveChanges commits its own transaction before it has ended. Its notes are still needed then.</summary>
    private void NoteCommitted(DbContext? db)
    {
        if (db is null || !_uncommitted.TryGetValue(db, out var changes)) return;
        if (changes.Notes is []) _uncommitted.Remove(db);
        ImmutableInterlocked.AddOrUpdate(ref _commits, DatabaseId.Of(db), changes.HasStatements, (_, had) => had || changes.HasStatements);
        _committed.Writer.TryWrite(true);
    }

    private sealed class Changes
    {
        public List<MirrorNote> Notes { get; } = [];

        public bool HasStatements { get; set; }
    }
}
