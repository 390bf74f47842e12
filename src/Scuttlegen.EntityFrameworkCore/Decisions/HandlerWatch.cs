using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Scuttlegen.Rooms;

/// <summary>Finds out whether the handlers of a decision have ignored the database: no command of the context, and no write.</summary>
internal sealed class HandlerWatch : IDbCommandInterceptor
{
    // The transaction has one id. The savepoint gets a second one with its first write.
    private const string CountIds = "SELECT count(*) FROM pg_locks WHERE pid = pg_backend_pid() AND locktype = 'transactionid'";
    private const string MayCount = "SELECT has_table_privilege(to_regclass('pg_locks'), 'SELECT') "
        + "AND has_function_privilege(to_regproc('pg_lock_status'), 'EXECUTE')";

    private readonly ConditionalWeakTable<DbContext, HandlerWatch> _unused = [];
    private readonly AsyncLocal<bool> _isInHandler = new();

    public static HandlerWatch Instance { get; } = new();

    /// <summary>Call this in the handlers' savepoint. The function returns <see langword="false"/> if the database cannot tell.</summary>
    public async Task<Func<Task<bool>>> BeginAsync(DbContext db, CancellationToken cancellationToken)
    {
        var (caller, dialect) = (new Caller(db, true, cancellationToken), NoteDialect.Of(db));
        var isPostgres = db.Database.ProviderName?.StartsWith("Npgsql", StringComparison.Ordinal) == true;
        var before = isPostgres ? 1L : await dialect.ReadWriteMarkAsync(caller).ConfigureAwait(false);
        _unused.AddOrUpdate(db, this);

        // Interceptors do not see the commands of ADO.NET.
        return async () => before is not null && _unused.Remove(db) && before.Equals(
            await (isPostgres ? CountIdsAsync() : dialect.ReadWriteMarkAsync(caller)).ConfigureAwait(false));

        // A forbidden query would abort the decision.
        async Task<object?> CountIdsAsync() => await caller.ReadScalarAsync(MayCount).ConfigureAwait(false) is true
            ? await caller.ReadScalarAsync(CountIds).ConfigureAwait(false)
            : null;
    }

    /// <summary>The host's own queries do not count. This holds until the calling asynchronous method ends.</summary>
    public void EnterHandler() => _isInHandler.Value = true;

    public DbCommand CommandCreated(CommandEndEventData eventData, DbCommand result)
    {
        if (_isInHandler.Value && eventData.Context is { } db) _unused.Remove(db);
        return result;
    }
}
