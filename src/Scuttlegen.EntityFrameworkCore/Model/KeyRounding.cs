using System.Data.SqlTypes;
using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage;

namespace Scuttlegen.Rooms;

/// <summary>
/// Rounds a key or a foreign key as its column would, before it is compared or written. Otherwise the row that is read back looks like
/// another one, and is deleted together with the application's rows that refer to it.
/// </summary>
internal sealed partial class KeyRounding(IProperty property, Func<object, object>? round)
{
    public IProperty Property => property;

    /// <returns><see langword="null"/> if the property is no key, or if its column keeps all values.</returns>
    public static KeyRounding? For(IProperty property, string provider)
    {
        if (!(property.IsKey() || property.IsForeignKey()) || property.Name == TableModel.RoomProperty) return null;
        if (property.FindTypeMapping() is not RelationalTypeMapping mapping) return null;

        // SQLite ignores the declared type of a column. The same name of a type may mean something else in an unknown database.
        var (isSqlServer, isMySql) = (Is("SqlServer"), Is("MySql"));
        var round = isSqlServer || isMySql || Is("Npgsql") ? FindRule(mapping.StoreType, isSqlServer, isMySql) : null;

        // A converter may round too, as one to whole seconds does.
        return round is null && mapping.Converter is null ? null : new KeyRounding(property, round);

        bool Is(string name) => provider.Contains(name, StringComparison.Ordinal);
    }

    /// <returns><see langword="null"/> if the value stays as it is.</returns>
    public object? Apply(object? value)
    {
        try
        {
            var converter = property.GetTypeMapping().Converter;
            if (value is null || (converter is null ? value : converter.ConvertToProvider(value)) is not { } stored) return null;
            stored = round?.Invoke(stored) ?? stored;
            var read = converter is null ? stored : converter.ConvertFromProvider(stored);
            return property.GetKeyValueComparer().Equals(read, value) ? null : read;
        }
        catch (Exception failure) when (Refusal.IsCause(failure))
        {
            // Saving the row reports the cause.
            return null;
        }
    }

    private static Func<object, object>? FindRule(string storeType, bool isSqlServer, bool isMySql)
    {
        var type = StoreType().Match(storeType);
        return (type.Groups["name"].Value.ToUpperInvariant(), Facet("precision")) switch
        {
            ("DECIMAL" or "NUMERIC", not null) => ToScale(Facet("scale") ?? 0),
            ("MONEY" or "SMALLMONEY", _) when isSqlServer => ToScale(4),
            ("DATE", _) => static value => MapTicks(value, static ticks => ticks - (ticks % TimeSpan.TicksPerDay)),
            ("DATETIME", _) when isSqlServer =>
                static value => value is DateTime time ? new DateTime(new SqlDateTime(time).Value.Ticks, time.Kind) : value,
            ("SMALLDATETIME", _) => ToUnit(TimeSpan.TicksPerMinute, driverUnit: 1),
            ("DATETIME2" or "DATETIMEOFFSET" or "TIME", var digits) when isSqlServer => ToDigits(digits ?? 7, driverUnit: 1),

            // The other drivers cut times to microseconds. MySQL's times have whole seconds by default.
            ("TIMESTAMP" or "TIMESTAMPTZ" or "DATETIME" or "TIME" or "INTERVAL", var digits) =>
                ToDigits(digits ?? (isMySql ? 0 : 6), TimeSpan.TicksPerMicrosecond),
            _ => null,
        };

        int? Facet(string name) => int.TryParse(type.Groups[name].Value, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    private static Func<object, object> ToScale(int scale) =>
        value => value is decimal number ? decimal.Round(number, scale, MidpointRounding.AwayFromZero) : value;

    private static Func<object, object>? ToDigits(int digits, long driverUnit) =>
        digits >= 7 ? null : ToUnit((long)Math.Pow(10, 7 - digits), driverUnit);

    private static Func<object, object> ToUnit(long unit, long driverUnit) => value => MapTicks(
        value, ticks => (long)decimal.Round((decimal)(ticks - (ticks % driverUnit)) / unit, MidpointRounding.AwayFromZero) * unit);

    // PostgreSQL stores the largest time as infinity, and returns it unchanged.
    private static object MapTicks(object value, Func<long, long> map) => value switch
    {
        DateTime time when time != DateTime.MaxValue => new DateTime(map(time.Ticks), time.Kind),
        DateTimeOffset time when time != DateTimeOffset.MaxValue => new DateTimeOffset(map(time.Ticks), time.Offset),
        TimeOnly time => new TimeOnly(map(time.Ticks)),
        TimeSpan time => new TimeSpan(map(time.Ticks)),
        _ => value,
    };

    [GeneratedRegex(@"^(?<name>\w+)\s*(\(\s*(?<precision>\d+)\s*(,\s*(?<scale>\d+))?)?", RegexOptions.ExplicitCapture)]
    private static partial Regex StoreType();
}
