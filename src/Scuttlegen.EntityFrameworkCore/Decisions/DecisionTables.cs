using System.Data;
using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The context of a host's decisions, and their isolation.</summary>
internal sealed record DecisionDatabase(Type State, Type Context, IsolationLevel Isolation);

/// <summary>Keeps decisions in the tables <c>RoomClaim</c> and <c>RoomDecision</c>. Each attempt has a new context.</summary>
internal sealed class DecisionTables : IDecisionTables
{
    private const string Savepoint = "decision";
    private const int MostAttempts = 8;

    // A clash may come from a race, as when two rooms take the same next number. A new run sees the other row.
    private const int MostClashes = 3;

    private readonly DecisionDatabase _database;
    private readonly RoomContexts _contexts;
    private readonly DecisionTurns _turns;

    /// <exception cref="InvalidOperationException">The model lacks the tables.</exception>
    public DecisionTables(DecisionDatabase database, RoomContexts contexts, DecisionTurns turns)
    {
        (_database, _contexts, _turns) = (database, contexts, turns);
        RoomTables.CheckAtStart(database.Context, contexts);
    }

    public async Task<RoomClaim> ClaimAsync(
        string room, long from, Func<DecisionRows, Task<DecisionRows>> review, CancellationToken cancellationToken)
    {
        var claim = new RoomClaim(room, Guid.NewGuid(), End: 0);

        // The reads must see what was committed while this transaction waited for the row.
        await TransactAsync(room, userId: null, IsolationLevel.ReadCommitted, ClaimAsync, cancellationToken).ConfigureAwait(false);
        return claim;

        async Task ClaimAsync(DbContext db, IDbContextTransaction transaction, IServiceProvider services)
        {
            var row = Claims(db).Where(each => each.Room == room);
            if (await row.ExecuteUpdateAsync(set => set.SetProperty(each => each.Token, claim.Token), cancellationToken)
                .ConfigureAwait(false) == 0)
            {
                await RoomTables.InsertAsync(db, claim with { End = 0 }, cancellationToken).ConfigureAwait(false);
            }

            var end = await row.Select(static each => each.End).SingleAsync(cancellationToken).ConfigureAwait(false);
            var stored = await Decisions(db, room).Where(each => each.Position >= from)
                .Concat(Decisions(db, room).Where(static each => each.Position == null))
                .ToListAsync(cancellationToken).ConfigureAwait(false);
            var reviewed = await review(new DecisionRows(end, stored)).ConfigureAwait(false);
            claim = claim with { End = reviewed.End };
            if (claim.End != end)
                await row.ExecuteUpdateAsync(set => set.SetProperty(each => each.End, claim.End), cancellationToken).ConfigureAwait(false);
            foreach (var each in reviewed.Rows) await WriteAsync(db, each, each.Key, cancellationToken).ConfigureAwait(false);
        }
    }

    public async Task DecideAsync(RoomClaim claim, IDecisionAttempt attempt, CancellationToken cancellationToken)
    {
        var (room, token, before) = claim;
        var (key, end) = (attempt.EarlierKey, attempt.End);
        var isRepeated = false;
        SentValues? sent = null;
        for (var run = 1; ; run++)
        {
            try
            {
                await TransactAsync(room, attempt.UserId, _database.Isolation, DecideAsync, cancellationToken).ConfigureAwait(false);
                return;
            }
            catch (Exception failure)
                when (attempt.MayBeRefused && (DatabaseErrors.FindRefusal(failure) ?? sent?.FindRefusal(failure)) is { } refusal)
            {
                // The rejection gets a new transaction. A deferred constraint fails the commit, and other errors may end it too.
                if (run >= MostClashes || DatabaseErrors.Classify(refusal) is not DatabaseError.Clash) attempt.Refuse(refusal);
            }
        }

        async Task DecideAsync(DbContext db, IDbContextTransaction transaction, IServiceProvider services)
        {
            // This also stops a retry after a commit whose answer was lost.
            var locked = await Claims(db).Where(row => row.Room == room && row.Token == token && row.End == before)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.End, end), cancellationToken).ConfigureAwait(false);
            if (locked == 0) throw new IOException("The room's row has changed: by a restore, another instance, or an unanswered commit.");
            var earlier = key is not null
                ? await Decisions(db, room).SingleOrDefaultAsync(row => row.Key == key, cancellationToken).ConfigureAwait(false)
                : null;

            // A handler's scan of a small table may have caused the conflict, so a repetition keeps the settings against scans.
            if (!isRepeated) await Dialect.RunAsync(db, Dialect.Of(db).BeforeHandlers, cancellationToken).ConfigureAwait(false);
            isRepeated = true;
            await transaction.CreateSavepointAsync(Savepoint, cancellationToken).ConfigureAwait(false);
            var isIgnored = await HandlerWatch.Instance.BeginAsync(db, cancellationToken).ConfigureAwait(false);
            if (attempt.EditsMirrors) NoteIds.MarkAsEdit(transaction, _database.State, DutyList.NameIn(room));
            sent = new SentValues();
            var decided = await TransactionGuard.Instance
                .RunAsync(db, sent, () => attempt.RunAsync(earlier, services, () => SaveAsync(db, cancellationToken), cancellationToken))
                .ConfigureAwait(false);
            if (db.Database.CurrentTransaction != transaction) throw new InvalidOperationException(TransactionGuard.Message);
            if (!decided.IsAccepted) await transaction.RollbackToSavepointAsync(Savepoint, cancellationToken).ConfigureAwait(false);
            else if (earlier is null) await attempt.CheckSavedAsync(isIgnored, cancellationToken).ConfigureAwait(false);
            await WriteAsync(db, decided, replaced: earlier?.Key, cancellationToken).ConfigureAwait(false);
            if (attempt.Report is { } report) await WriteAsync(db, report, report.Key, cancellationToken).ConfigureAwait(false);
            attempt.BeginCommit();
        }
    }

    public async Task<Dictionary<string, long>> FindEndsAsync(List<string> rooms, CancellationToken cancellationToken)
    {
        var (ids, ends) = (rooms.ToDictionary(DutyList.NameIn), new Dictionary<string, long>());
        await _contexts.ForEachDatabaseAsync(ids.Keys, ReadAsync, cancellationToken).ConfigureAwait(false);
        return ends;

        async Task ReadAsync(DbContext db, IServiceProvider _, IEnumerable<string> names)
        {
            var some = names.Select(name => ids[name]).ToList();
            var found = await Claims(db).Where(row => some.Contains(row.Room))
                .ToDictionaryAsync(row => row.Room, row => row.End, cancellationToken).ConfigureAwait(false);
            foreach (var id in some) ends[id] = found.GetValueOrDefault(id);
        }
    }

    public Task<List<StoredDecision>> FindAsync(string room, long from, long before, CancellationToken cancellationToken) =>
        UseAsync(room, db => Between(db, room, from, before).ToListAsync(cancellationToken));

    public Task<List<StoredDecision>> FindAsync(string room, string prefix, CancellationToken cancellationToken)
    {
        // Unlike a pattern, a range uses the primary key in any collation. EF Core translates only this kind of comparison.
        var (first, last) = (prefix.PadRight(RoomTables.KeyLength, '0'), prefix.PadRight(RoomTables.KeyLength, 'f'));
#pragma warning disable CA1310
        return UseAsync(room, db => Decisions(db, room).Where(row => row.Key.CompareTo(first) >= 0 && row.Key.CompareTo(last) <= 0)
            .OrderBy(static row => row.Key).ToListAsync(cancellationToken));
#pragma warning restore CA1310
    }

    public Task<List<StoredDecision>> FindApartAsync(string room, CancellationToken cancellationToken) =>
        UseAsync(room, db => Decisions(db, room).Where(static row => row.Position == null).ToListAsync(cancellationToken));

    public Task<RoomClaim?> FindAgreementAsync(string room, CancellationToken cancellationToken) =>
        UseAsync(room, db => ClaimOf(db, AgreementOf(room)).SingleOrDefaultAsync(cancellationToken));

    public Task<bool> StoreAgreementAsync(RoomClaim agreement, long decidedEnd, CancellationToken cancellationToken) =>
        UseAsync(agreement.Room, async db =>
        {
            var claim = await ClaimOf(db, agreement.Room).SingleOrDefaultAsync(cancellationToken).ConfigureAwait(false);
            if ((claim?.End ?? 0) < decidedEnd) return false;
            var row = agreement with { Room = AgreementOf(agreement.Room) };
            await ClaimOf(db, row.Room).ExecuteDeleteAsync(cancellationToken).ConfigureAwait(false);
            await RoomTables.InsertAsync(db, row, cancellationToken).ConfigureAwait(false);
            return true;
        });

    public Task SetApartAsync(StoredDecision row, CancellationToken cancellationToken) => UseAsync(row.Room, db => Decisions(db, row.Room)
        .Where(each => each.Key == row.Key)
        .ExecuteUpdateAsync(
            set => set.SetProperty(each => each.Position, (long?)null).SetProperty(each => each.Mismatch, row.Mismatch),
            cancellationToken));

    public Task DismissAsync(string room, string key, CancellationToken cancellationToken) => UseAsync(room, db => Decisions(db, room)
        .Where(row => row.Key == key).ExecuteUpdateAsync(set => set.SetProperty(row => row.Mismatch, (string?)null), cancellationToken));

    public Task EraseAsync(string room, long before, CancellationToken cancellationToken) =>
        UseAsync(
            room, db => EraseAsync(Decisions(db, room).Where(row => row.Position == null || row.Position < before), cancellationToken));

    public Task PruneAsync(string room, long from, long before, Predicate<StoredDecision> isOld, CancellationToken cancellationToken) =>
        UseAsync(room, async db =>
        {
            var apart = Decisions(db, room).Where(static row => row.Position == null && row.Content != null);
            var old = (await apart.ToListAsync(cancellationToken).ConfigureAwait(false)).FindAll(isOld).ConvertAll(static row => row.Key);
            if (old is not []) await EraseAsync(apart.Where(row => old.Contains(row.Key)), cancellationToken).ConfigureAwait(false);
            return await EraseAsync(Between(db, room, from, before), cancellationToken).ConfigureAwait(false);
        });

    public Task ForgetAsync(string room, long before, CancellationToken cancellationToken) =>
        UseAsync(room, db => Between(db, room, from: 0, before).ExecuteDeleteAsync(cancellationToken));

    public Task DeleteAsync(string room, CancellationToken cancellationToken) => UseAsync(room, async db =>
    {
        // After this, no decision can commit any more.
        var token = Guid.NewGuid();
        await Claims(db).Where(row => row.Room == room)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Token, token), cancellationToken).ConfigureAwait(false);
        await Decisions(db, room).Where(static row => row.Mismatch != null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Mismatch, DecisionReport.Deleted), cancellationToken)
            .ConfigureAwait(false);
        return await EraseAsync(Decisions(db, room), cancellationToken).ConfigureAwait(false);
    });

    private static Task<int> EraseAsync(IQueryable<StoredDecision> rows, CancellationToken cancellationToken) => rows
        .Where(static row => row.Content != null)
        .ExecuteUpdateAsync(set => set.SetProperty(row => row.Content, (byte[]?)null), cancellationToken);

    private static IQueryable<StoredDecision> Between(DbContext db, string room, long from, long before) =>
        Decisions(db, room).Where(row => row.Position >= from && row.Position < before);

    /// <summary>Moves the slash to the front. No room has such an id, and it fits into the same column.</summary>
    private static string AgreementOf(string room) => "/" + room.Replace("/", "", StringComparison.Ordinal);

    private static IQueryable<RoomClaim> ClaimOf(DbContext db, string room) => Claims(db).Where(row => row.Room == room);

    private static IQueryable<RoomClaim> Claims(DbContext db) => RoomTables.Query<RoomClaim>(db);

    private static IQueryable<StoredDecision> Decisions(DbContext db, string room) =>
        RoomTables.Query<StoredDecision>(db).Where(row => row.Room == room);

    private static Task SaveAsync(DbContext db, CancellationToken cancellationToken) =>
        db.ChangeTracker.HasChanges() ? db.SaveChangesAsync(cancellationToken) : Task.CompletedTask;

    private static async Task WriteAsync(DbContext db, StoredDecision row, string? replaced, CancellationToken cancellationToken)
    {
        if (replaced is not null)
            await Decisions(db, row.Room).Where(each => each.Key == replaced).ExecuteDeleteAsync(cancellationToken).ConfigureAwait(false);
        await RoomTables.InsertAsync(db, row, cancellationToken).ConfigureAwait(false);
    }

    private static async Task ReleaseAsync(DbContext db)
    {
        try
        {
            await Dialect.RunAsync(db, Dialect.Of(db).AfterEnd, CancellationToken.None).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is DbException or InvalidOperationException)
        {
            // The connection is broken, so its pool drops it. This failure must not hide the outcome of the transaction.
        }

        await db.Database.CloseConnectionAsync().ConfigureAwait(false);
    }

    private async Task TransactAsync(
        string room,
        string? userId,
        IsolationLevel isolation,
        Func<DbContext, IDbContextTransaction, IServiceProvider, Task> work,
        CancellationToken cancellationToken)
    {
        // A handler that ignores the cancellation must not keep its turn.
        await UseAsync(room, async outer =>
        {
            var turns = _turns.Of(outer);
            await turns.WaitAsync(cancellationToken).ConfigureAwait(false);
            try
            {
                return await outer.Database.CreateExecutionStrategy().ExecuteAsync(RetryAsync, cancellationToken)
                    .WaitAsync(cancellationToken).ConfigureAwait(false);
            }
            finally
            {
                turns.Release();
            }
        }).ConfigureAwait(false);

        // Conflicts are normal at this isolation, and the default strategy does not retry.
        async Task<bool> RetryAsync(CancellationToken token)
        {
            for (var attempt = 1; ; attempt++)
            {
                try
                {
                    return await _contexts.UseNestedAsync(DutyList.NameIn(room), userId, RunAsync).ConfigureAwait(false);
                }
                catch (Exception failure) when (attempt < MostAttempts && DatabaseErrors.Classify(failure) is DatabaseError.Conflict)
                {
                    // A random pause separates the two transactions. It must also end while an application's test keeps its clock still.
                    var pause = TimeSpan.FromMilliseconds(Random.Shared.Next(2 << attempt));
                    await Task.Delay(pause, TimeProvider.System, token).ConfigureAwait(false);
                }
            }
        }

        async Task<bool> RunAsync(DbContext db, IServiceProvider services)
        {
            await db.Database.OpenConnectionAsync(cancellationToken).ConfigureAwait(false);
            try
            {
                var transaction = await db.Database.BeginTransactionAsync(isolation, cancellationToken).ConfigureAwait(false);
                await using var ending = transaction.ConfigureAwait(false);
                await Dialect.RunAsync(db, Dialect.Of(db).AtStart, cancellationToken).ConfigureAwait(false);
                await work(db, transaction, services).ConfigureAwait(false);
                await transaction.CommitAsync(cancellationToken).ConfigureAwait(false);
                return true;
            }
            finally
            {
                await ReleaseAsync(db).ConfigureAwait(false);
            }
        }
    }

    private Task<T> UseAsync<T>(string room, Func<DbContext, Task<T>> work) =>
        _contexts.UseAsync(DutyList.NameIn(room), (db, scope) => work(RoomTables.Check(_database.Context, db, scope)));
}
