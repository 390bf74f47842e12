using System.Data.Common;
using Microsoft.EntityFrameworkCore;

namespace Scuttlegen.Rooms;

/// <summary>An insert, an update or a delete.</summary>
internal sealed record Change(Row? Before, Row? After)
{
    public Row Row => After ?? Before!;

    public static List<Change> Between(HashSet<Row> stored, HashSet<Row> wanted)
    {
        var changes = new List<Change>();
        var kept = 0;
        foreach (var row in wanted)
        {
            if (stored.TryGetValue(row, out var before)) kept++;
            if (before?.Matches(row) != true) changes.Add(new Change(before, row));
        }

        if (kept < stored.Count) changes.AddRange(stored.Where(row => !wanted.Contains(row)).Select(static row => new Change(row, null)));
        return changes;
    }

    public void ApplyTo(HashSet<Row> rows)
    {
        rows.Remove(Row);
        if (After is not null) rows.Add(After);
    }
}

/// <summary>A change that EF Core or the database does not take.</summary>
internal sealed record Refusal(Change Change, Exception Cause)
{
    /// <summary>Whether the row's own values are at fault: by the driver, a column's type, NOT NULL or a check constraint.</summary>
    public static bool IsByValue(Exception cause) => cause is DbUpdateException
    {
        InnerException: not (null or DbException) or DbException { SqlState: ['2', '2', ..] or "23502" or "23514" },
    };

    /// <summary>Whether the data may have caused a failure. If not, the database is away or busy, and other rows would fail too.</summary>
    public static bool IsCause(Exception failure) => failure switch
    {
        OperationCanceledException or TimeoutException or IOException or ObjectDisposedException => false,

        // These classes of SQLSTATE stand for the connection, a deadlock, resources, and a cancelled statement.
        DbException { IsTransient: true } or DbException { SqlState: ['0', '8', ..] or ['4', '0', ..] or ['5', '3' or '7', ..] } => false,
        _ => failure.InnerException is not { } inner || IsCause(inner),
    };
}
