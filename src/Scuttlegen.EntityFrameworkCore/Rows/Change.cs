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
    public static bool IsByValue(Exception cause) => cause is DbUpdateException { InnerException: { } inner }
        && (inner is not DbException || DatabaseErrors.Classify(inner) is DatabaseError.BadValue);

    /// <summary>Whether the data may have caused a failure. If not, the database is away or busy, and other rows would fail too.</summary>
    public static bool IsCause(Exception failure) => failure is DbUpdateConcurrencyException { InnerException: null }
        || DatabaseErrors.Classify(failure) is not (DatabaseError.Outage or DatabaseError.Conflict);
}
