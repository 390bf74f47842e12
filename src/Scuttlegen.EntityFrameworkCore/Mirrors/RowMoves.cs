using System.Collections.Immutable;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Counts the writes that may change which rows a mirror has, and not only their values. In doubt, a write counts.</summary>
internal sealed class RowMoves
{
    // The columns by which the query may filter, join, group or sort, and those of its key.
    private ImmutableHashSet<string> _choosing = ImmutableHashSet.Create<string>(StringComparer.OrdinalIgnoreCase);
    private long _count;

    public long Count => Interlocked.Read(ref _count);

    public void Note() => Interlocked.Increment(ref _count);

    /// <param name="sql">A query.</param>
    /// <param name="columns">The columns of its tables.</param>
    /// <param name="isInput">Whether the application builds the mirror's query from its results.</param>
    public void Learn(string sql, IEnumerable<string> columns, bool isInput)
    {
        var start = isInput ? 0 : Math.Max(0, sql.IndexOf("FROM", StringComparison.OrdinalIgnoreCase));
        var named = columns.Where(column => sql.AsSpan(start).Contains(column, StringComparison.OrdinalIgnoreCase)).ToList();
        ImmutableInterlocked.Update(ref _choosing, known => known.Union(named));
    }

    public bool MayFollowFrom(EntityEntry entry) => entry.State != EntityState.Modified || entry.Metadata.GetComplexProperties().Any()
        || entry.Properties.Any(each =>
            (each.IsModified || each.Metadata.ValueGenerated.HasFlag(ValueGenerated.OnUpdate)) && MayChoose(each.Metadata));

    /// <summary>A property within JSON has no column.</summary>
    private bool MayChoose(IProperty property) => property.GetTableColumnMappings().Select(static each => each.Column.Name).ToList()
        is var columns && (columns is [] || Volatile.Read(ref _choosing).Overlaps(columns));
}
