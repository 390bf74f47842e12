using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>What the database holds of one room: the marks, and the rows of the tables that were read.</summary>
internal sealed class StoredRows(string room, Dictionary<string, ProjectionMark> marks)
{
    private readonly List<TableModel> _tables = [];
    private readonly HashSet<string> _filled = [];

    public HashSet<Row> Rows { get; set; } = new(Row.ByKey);

    public IReadOnlyCollection<ProjectionMark> Marks => marks.Values;

    /// <summary>Whether an earlier write has read the rows, so that the database may have changed since.</summary>
    public bool IsOld { get; set; }

    /// <summary>Reads the marks. They come before the rows: if somebody writes in between, a token is then out of date.</summary>
    public static async Task<StoredRows> ReadMarksAsync(DbContext database, string room, string[] names, CancellationToken stop)
    {
        var marks = ProjectionMark.In(database, names).Where(mark => mark.Room == room);
        return new StoredRows(room, await marks.ToDictionaryAsync(static mark => mark.Projection, stop).ConfigureAwait(false));
    }

    public bool HasMark(string name) => marks.ContainsKey(name) || _filled.Contains(name);

    /// <summary>Whether the projection writes the rows of a type.</summary>
    public bool Covers(IEntityType type) => _tables.Exists(table => table.Root == type.GetRootType()
        || table.Types.SelectMany(static row => row.AllParts)
            .Any(part => part.Link.TargetEntityType.GetRootType() == type.GetRootType() && (part.IsOwned || HasMark(part.Mark))));

    /// <summary>Reads the wanted tables that are not in memory, and forgets the others. A table that cannot be read is left out.</summary>
    public async Task ReadAsync(DbContext database, WantedRows wanted, CancellationToken stop)
    {
        var hasNewChildren = !wanted.Filled.All(HasMark);
        _filled.UnionWith(wanted.Filled);
        if (_tables.RemoveAll(table => hasNewChildren || !wanted.Tables.Contains(table)) > 0)
            Rows.RemoveWhere(row => !_tables.Exists(table => table.Root == row.Type.Table));
        foreach (var table in wanted.Tables.Except(_tables).ToList())
        {
            try
            {
                Rows.UnionWith(await table.ReadAsync(database, room, HasMark, stop).ConfigureAwait(false));
                _tables.Add(table);
            }
            catch (Exception failure) when (Refusal.IsCause(failure))
            {
                database.ChangeTracker.Clear();
                wanted.LeaveOut(table, "Reading it fails", failure);
            }
        }
    }

    /// <summary>The changes that replace some of the stored rows; <see langword="null"/> if they may concern other rows too.</summary>
    public List<Change>? FindChanges(WantedRows old, WantedRows wanted)
    {
        if (!old.AreIndependent || !wanted.AreIndependent || !wanted.Filled.All(HasMark)) return null;
        var replaced = new HashSet<Row>(Row.ByKey);
        foreach (var row in old.Rows)
        {
            if (!Rows.TryGetValue(row, out var stored)) return null;
            replaced.Add(stored);
        }

        var changes = Change.Between(replaced, wanted.Rows);
        return changes.Exists(change => change.Before is null && Rows.Contains(change.Row)) ? null : changes;
    }

    /// <summary>Makes new marks for some tables, and for the navigations that hold children for the first time.</summary>
    /// <param name="point">Where the rows come from. A mark that does not name its identity is always replaced.</param>
    /// <param name="needsMark">Gets a table, and the number of updates in its present mark.</param>
    public List<ProjectionMark> NextMarks(ProjectionPoint point, Func<TableModel, long, bool> needsMark) =>
    [
        .. _tables.SelectMany(table => table.Marks.Where(name => marks.GetValueOrDefault(name) is { } old
                ? needsMark(table, old.Updates) || MarkToken.Read(old.Token)?.Identity != point.Identity
                : needsMark(table, 0)))
            .Distinct()
            .Select(name => new ProjectionMark(name, room, point.Updates, MarkToken.Create(point))),
        .. _filled.Except(marks.Keys).Select(name => new ProjectionMark(name, room, Updates: 0, MarkToken.Create(point))),
    ];

    public void Stage(DbContext database, List<ProjectionMark> next)
    {
        foreach (var mark in next)
        {
            if (marks.TryGetValue(mark.Projection, out var old)) database.Attach(old with { }).CurrentValues.SetValues(mark);
            else database.Add(mark);
        }
    }

    public void Note(List<ProjectionMark> saved) => saved.ForEach(mark => marks[mark.Projection] = mark);
}
