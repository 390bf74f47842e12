using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms;

/// <summary>Limits the decisions that run at once in each database. All hosts of an application share it.</summary>
internal sealed class DecisionTurns
{
    private const int MostAtOnce = 16;

    private readonly ConcurrentDictionary<string, SemaphoreSlim> _turns = [];

    // SQLite has one writer, and lets the others poll on their threads. Elsewhere, decisions must not take the whole pool.
    public SemaphoreSlim Of(DbContext db) => _turns.GetOrAdd(
        db.Database.GetConnectionString() ?? "",
        _ => new SemaphoreSlim(db.Database.ProviderName?.EndsWith("Sqlite", StringComparison.Ordinal) == true ? 1 : MostAtOnce));
}
