using System.Globalization;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>Breaks cycles among changes, by values that a row has only within the transaction.</summary>
/// <param name="rows">The stored and the wanted rows.</param>
internal sealed class Detours(IEnumerable<Row> rows)
{
    private static readonly DateTime FarFuture = new(9000, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly Dictionary<IProperty, double> _largest = [];
    private int _count;

    /// <summary>
    /// Returns the first half of a change, if it has one. An update frees its values in unique indexes. An insert or a delete passes
    /// through a row without optional foreign keys.
    /// </summary>
    public Change? Find(Change change)
    {
        var start = change.Before ?? change.Row;
        var type = start.Type.Entity;
        var halfway = change is ({ } before, { } after)
            ? type.GetIndexes().Where(index => index.IsUnique && before.Type == after.Type)
                .Where(index => index.Properties.Any(property => !Equals(before[property], after[property])))
                .Aggregate(start, Free)
            : type.GetForeignKeys().Aggregate(start, static (row, key) => row.Without(key));
        return halfway == start ? null : change with { After = halfway };
    }

    private Row Free(Row row, IIndex index)
    {
        foreach (var property in index.Properties.Reverse().Where(property => !property.IsKey() && property != row.Type.Room?.Property))
        {
            var spare = property.IsForeignKey() ? null : FindSpare(property, row[property]);
            if (spare is not null || property.IsNullable) return row.With(property, spare);
        }

        return row;
    }

    private object? FindSpare(IProperty property, object? value) => value switch
    {
        string => Guid.NewGuid().ToString("N")[..(property.GetMaxLength() is > 0 and < 32 and var length ? length : 32)],
        Guid => Guid.NewGuid(),
        DateTime time => DateTime.SpecifyKind(FarFuture.AddDays(-++_count), time.Kind),
        DateTimeOffset => new DateTimeOffset(FarFuture.AddDays(-++_count)),
        DateOnly => DateOnly.FromDateTime(FarFuture.AddDays(-++_count)),
        short => short.CreateSaturating(NextNumber(property)),
        int => int.CreateSaturating(NextNumber(property)),
        long => long.CreateSaturating(NextNumber(property)),
        decimal => decimal.CreateSaturating(NextNumber(property)),
        double => NextNumber(property),
        _ => null,
    };

    /// <summary>Counts upwards, because check constraints often forbid negative numbers.</summary>
    private double NextNumber(IProperty property)
    {
        if (!_largest.TryGetValue(property, out var largest))
        {
            largest = rows.Where(row => property.DeclaringType.IsAssignableFrom(row.Type.Entity))
                .Max(row => Convert.ToDouble(row[property], CultureInfo.InvariantCulture));
        }

        return _largest[property] = largest + 1;
    }
}
