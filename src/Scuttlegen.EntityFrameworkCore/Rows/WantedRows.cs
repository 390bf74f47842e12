using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Collects the rows that the functions return for one state, and sets aside those that no database could take.</summary>
/// <param name="room">The room's name; empty for a store outside a host.</param>
/// <param name="capacity">The likely number of rows.</param>
internal sealed class WantedRows(string room, int capacity)
{
    private readonly Queue<Row> _withNavigations = [];
    private bool _hasLinkedRows;

    public HashSet<Row> Rows { get; } = new(capacity, Row.ByKey);

    /// <summary>The tables to write.</summary>
    public List<TableModel> Tables { get; } = [];

    /// <summary>The <see cref="Part.Mark"/> of each navigation that holds children.</summary>
    public HashSet<string> Filled { get; } = [];

    public List<Problem> Problems { get; } = [];

    /// <summary>Whether each row stands for itself: none is set aside, and none is set by the navigation of another one.</summary>
    public bool AreIndependent => Problems.Count == 0 && !_hasLinkedRows;

    public void Add(TableModel table, IEnumerable<object> entities)
    {
        Tables.Add(table);
        try
        {
            foreach (var entity in entities) Add(Row.Of(table.Types, entity).WithStoredKeys());
        }
        catch (Exception failure)
        {
            LeaveOut(table, "Its function fails", failure);
        }
    }

    public void LeaveOut(TableModel table, string reason, Exception cause)
    {
        Tables.Remove(table);
        Rows.RemoveWhere(row => row.Type.Table == table.Root);
        Problems.Add(new Problem($"'{table.Marks[0]}' is not written. {reason} with {cause.GetType().Name}.", cause));
    }

    /// <summary>Adds the rows that only the navigations of other rows hold. Call it after all tables were added.</summary>
    public void FollowNavigations()
    {
        while (_withNavigations.TryDequeue(out var next))
        {
            foreach (var row in next.SelfAndParts)
            {
                var filled = row.Type.Parts.Where((part, index) => !part.IsOwned && row.Parts[index] is not []);
                Filled.UnionWith(filled.Select(static part => part.Mark));
                foreach (var link in row.Type.Dependents) AddChildren(row, link);
                foreach (var link in row.Type.Unwritten.Where(link => row.Follow(link).Any()))
                    Problems.Add(new Problem($"{next} is written without '{link.Name}'. Project the table with the foreign key too."));
            }
        }
    }

    private void AddChildren(Row parent, INavigation link)
    {
        if (Tables.Find(table => table.Root == link.TargetEntityType.GetRootType()) is not { } table) return;
        foreach (var entity in parent.Follow(link))
        {
            _hasLinkedRows = true;
            var child = Row.Of(table.Types, entity, parent: (parent, link.ForeignKey)).WithStoredKeys();
            if (Rows.TryGetValue(child, out var known)) new Change(known, known.ReferringTo(link.ForeignKey, parent.Get)).ApplyTo(Rows);
            else Add(child);
        }
    }

    private void Add(Row row)
    {
        var fault = FindFault(row) ?? (Rows.Add(row) ? null : "Two rows have one key, and only the first is written.");
        if (fault is not null) Problems.Add(new Problem($"{row} is set aside: {fault}"));
        else if (row.Parts.Length + row.Type.Dependents.Count + row.Type.Unwritten.Count > 0) _withNavigations.Enqueue(row);
    }

    private string? FindFault(Row row)
    {
        if (room.Length > 0 && !room.Equals(row.Type.Room?.In(row))) return $"It names another room than '{room}'.";
        foreach (var column in row.Type.Key)
        {
            if (column.IsLeftOpen(row)) return $"Its key is not set. Set '{column.Property.Name}', or call ValueGeneratedNever for it.";
        }

        return null;
    }
}

/// <summary>Names a row or a table that differs from the state, for the health check. Only the cause may quote values.</summary>
internal sealed record Problem(string Message, Exception? Cause = null);
