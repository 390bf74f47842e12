using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Follows foreign keys in memory, so that no cascade in the database changes a projected row unnoticed.</summary>
internal static class References
{
    /// <summary>Finds the rows that would still refer to a row which some changes delete.</summary>
    public static List<(Row Row, IForeignKey Key)> FindBroken(HashSet<Row> stored, IReadOnlyList<Change> changes)
    {
        var broken = new List<(Row, IForeignKey)>();
        var written = changes.Select(static change => change.After).OfType<Row>();
        var deleted = KeysOf(changes.Select(static change => change.Before).OfType<Row>()).ToHashSet();
        if (deleted.Count > 0) deleted.ExceptWith(KeysOf(written));
        if (deleted.Count == 0) return broken;

        // The database may ignore case. It does not if another stored row has exactly that key.
        var similar = deleted.Select(IgnoreCase).ToHashSet();
        var remaining = new Lazy<HashSet<KeyValue>>(() => [.. KeysOf(stored).Except(deleted)]);
        var lastValues = similar.Select(static key => key.Last).ToHashSet();
        var changed = changes.Select(static change => change.Before).ToHashSet();
        var rows = stored.Where(static row => row.Type.ForeignKeys.Length + row.Parts.Length > 0).Concat(written);
        foreach (var row in rows) Visit(row, row);
        return broken;

        void Visit(Row row, Row part)
        {
            foreach (var key in part.Type.ForeignKeys)
            {
                // One value rules out most rows.
                if (!lastValues.Contains(Fold(ValueOf(key.Properties[^1], part))) || changed.Contains(row)) continue;
                var target = ValueOf(key.PrincipalKey, key.Properties, part);
                if (similar.Contains(IgnoreCase(target)) && !remaining.Value.Contains(target)) broken.Add((row, key));
            }

            foreach (var children in part.Parts)
            {
                foreach (var child in children) Visit(row, child);
            }
        }
    }

    private static IEnumerable<KeyValue> KeysOf(IEnumerable<Row> rows) =>
        from row in rows
        from part in row.SelfAndParts
        from key in part.Type.Entity.GetReferencingForeignKeys()
        where !key.IsOwnership
        select ValueOf(key.PrincipalKey, key.PrincipalKey.Properties, part);

    private static KeyValue ValueOf(IKey key, IReadOnlyList<IProperty> properties, Row row) =>
        properties.Aggregate(new KeyValue(null, key), (rest, property) => new KeyValue(rest, ValueOf(property, row)));

    private static object? ValueOf(IProperty property, Row row)
    {
        var value = Column.ToProvider(property, row[property]);
        return value is byte[] bytes ? Convert.ToHexString(bytes) : value;
    }

    private static KeyValue IgnoreCase(KeyValue key) => key.Rest is null ? key : new KeyValue(IgnoreCase(key.Rest), Fold(key.Last));

    private static object? Fold(object? value) => value is string text ? text.ToUpperInvariant() : value;

    /// <summary>A key of the model followed by its values, as a linked list with value equality.</summary>
    private sealed record KeyValue(KeyValue? Rest, object? Last);
}
