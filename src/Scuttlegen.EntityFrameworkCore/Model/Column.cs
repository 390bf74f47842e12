using System.Collections;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.ChangeTracking;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>A scalar or complex property whose value comes from the projection's function.</summary>
internal sealed partial class Column(IPropertyBase property)
{
    private readonly bool _isGenerated =
        property is IProperty { ValueGenerated: not ValueGenerated.Never } scalar && !DefaultHidesValue(scalar);

    // Each write compares all rows, so these are looked up once.
    private readonly IClrPropertyGetter? _getter = property.IsShadowProperty() ? null : property.GetGetter();
    private readonly bool _isPlain = IsPlain(property.ClrType);

    public IPropertyBase Property => property;

    public ValueComparer KeyComparer => field ??= ((IProperty)property).GetKeyValueComparer();

    public object? In(Row row) => row.Overrides.IsEmpty ? _getter?.GetClrValueUsingContainingEntity(row.Entity) : row[property];

    /// <summary>Whether an insert replaces a valid value, such as 0 or null, by a default. EF Core takes it for "not set".</summary>
    public static bool DefaultHidesValue(IProperty property) =>
        !property.IsKey()
        && (property.IsNullable || property.Sentinel is not null)
        && (property.TryGetDefaultValue(out _)
            || (property.GetDefaultValueSql() is { } sql && (property.IsNullable || SqlLiteral().IsMatch(sql))));

    /// <summary>Whether the row leaves this value to the database, like a time of creation.</summary>
    public bool IsLeftOpen(Row row) => _isGenerated && Equals(In(row), property.Sentinel);

    public bool Differs(Row stored, Row wanted)
    {
        var before = In(stored);
        var after = In(wanted);
        var isSame = _isPlain ? Equals(before, after) : AreEqual(property, before, after);
        return !isSame && !IsLeftOpen(wanted);
    }

    /// <summary>Whether equal values of a type are stored alike. <c>Equals</c> of others may ignore case, offsets or fragments.</summary>
    private static bool IsPlain(Type type) => Nullable.GetUnderlyingType(type) is { } value
        ? IsPlain(value)
        : Type.GetTypeCode(type) != TypeCode.Object || type == typeof(Guid) || type == typeof(DateOnly);

    private static bool AreEqual(IPropertyBase member, object? x, object? y)
    {
        if (x is null || y is null || x == y) return x == y;
        if (IsPlain(member.ClrType)) return x.Equals(y);
        if (member is IProperty scalar)
        {
            return (ToProvider(scalar, x), ToProvider(scalar, y)) switch
            {
                (DateTimeOffset one, DateTimeOffset other) => one.EqualsExact(other),
                var (one, other) => StructuralComparisons.StructuralEqualityComparer.Equals(one, other)
                    || (scalar.GetTypeMapping().Converter is null && scalar.GetValueComparer().Equals(x, y)),
            };
        }

        var type = ((IComplexProperty)member).ComplexType;
        if (!member.IsCollection) return HaveEqualMembers(type, x, y);
        var items = EqualityComparer<object?>.Create((left, right) => HaveEqualMembers(type, left, right));
        return ((IEnumerable)x).Cast<object?>().SequenceEqual(((IEnumerable)y).Cast<object?>(), items);
    }

    /// <summary>Converts a value as for the database. If the converter throws, the value stays: saving its row reports the cause.</summary>
    public static object? ToProvider(IProperty property, object? value)
    {
        try
        {
            return property.GetTypeMapping().Converter is { } converter ? converter.ConvertToProvider(value) : value;
        }
        catch (Exception failure) when (Refusal.IsCause(failure))
        {
            return value;
        }
    }

    private static bool HaveEqualMembers(IComplexType type, object? x, object? y) => x is null || y is null
        ? x == y
        : type.GetMembers().All(member =>
            member.IsShadowProperty() || AreEqual(member, member.GetGetter().GetClrValue(x), member.GetGetter().GetClrValue(y)));

    [GeneratedRegex(@"^[(\s]*(-?\d|N?'|true|false)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex SqlLiteral();
}
