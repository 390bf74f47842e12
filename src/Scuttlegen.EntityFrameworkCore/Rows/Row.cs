using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Encodings.Web;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Scuttlegen.Rooms;

/// <summary>An entity with its parts. The entity may belong to a state, so it is never changed, and never given to EF Core.</summary>
/// <param name="type">Its type.</param>
/// <param name="entity">The entity.</param>
/// <param name="parts">The rows in each of <see cref="RowType.Parts"/>.</param>
/// <param name="overrides">The values that the entity lacks, or that replace its own.</param>
internal sealed class Row(RowType type, object entity, Row[][] parts, ImmutableDictionary<IPropertyBase, object?> overrides)
{
    private const int LongestValueShown = 60;

    private int? _hash;

    /// <summary>Compares table and key, as the change tracker does.</summary>
    public static IEqualityComparer<Row> ByKey { get; } = EqualityComparer<Row>.Create(
        static (x, y) => x!.Type.Table == y!.Type.Table && x.HasSame(x.Type.Key, y), static row => row._hash ??= row.HashKey());

    public RowType Type => type;

    public object Entity => entity;

    public Row[][] Parts => parts;

    public ImmutableDictionary<IPropertyBase, object?> Overrides => overrides;

    public IEnumerable<Row> SelfAndParts =>
        parts.Length == 0 ? [this] : parts.SelectMany(static rows => rows).SelectMany(static row => row.SelfAndParts).Prepend(this);

    public object? this[IPropertyBase property] =>
        !overrides.IsEmpty && overrides.TryGetValue(property, out var value) ? value : Read(entity, property);

    /// <param name="types">The types that the entity may have, the most derived first.</param>
    /// <param name="entity">The entity.</param>
    /// <param name="tracker">The context that tracks it, if one does.</param>
    /// <param name="parent">The row in whose navigation it is.</param>
    public static Row Of(RowType[] types, object entity, DbContext? tracker = null, (Row Row, IForeignKey Key)? parent = null)
    {
        var type = FindType(types, entity);
        var parts = type.Parts.Count == 0 ? [] : new Row[type.Parts.Count][];
        var row = new Row(type, entity, parts, ImmutableDictionary<IPropertyBase, object?>.Empty);
        if (parent is var (above, key)) row = row.ReferringTo(key, above.Get);
        return tracker is null && type.Principals.Count + type.Parts.Count == 0 ? row : Complete(row, tracker);
    }

    public IEnumerable<object> Follow(INavigationBase link) =>
        this[link] is not { } value ? [] : link.IsCollection ? ((IEnumerable)value).OfType<object>() : [value];

    public object? Get(IProperty property) => this[property];

    public Row With(IPropertyBase property, object? value) => new(type, entity, parts, overrides.SetItem(property, value));

    /// <summary>Gives a new row and its parts the keys that the database will return.</summary>
    public Row WithStoredKeys()
    {
        foreach (var rows in parts)
        {
            for (var index = 0; index < rows.Length; index++) rows[index] = rows[index].WithStoredKeys();
        }

        var row = this;
        foreach (var rounding in type.Roundings)
        {
            if (rounding.Apply(this[rounding.Property]) is { } rounded) row = row.With(rounding.Property, rounded);
        }

        return row;
    }

    /// <summary>Fills the properties of a foreign key that are not set.</summary>
    public Row ReferringTo(IForeignKey key, Func<IProperty, object?> principal) => key.Properties.Zip(key.PrincipalKey.Properties)
        .Where(pair => this[pair.First] is null or "" || Equals(this[pair.First], pair.First.Sentinel))
        .Aggregate(this, (row, pair) => principal(pair.Second) is { } value ? row.With(pair.First, value) : row);

    /// <summary>Sets an optional foreign key to null.</summary>
    public Row Without(IForeignKey key) => key.Properties
        .Where(property => property is { IsNullable: true, Name: not TableModel.RoomProperty } && this[property] is not null)
        .Aggregate(this, static (row, property) => row.With(property, null));

    public bool HasSame(Column[] key, Row other)
    {
        if (entity == other.Entity && overrides == other.Overrides) return true;
        foreach (var column in key)
        {
            if (!column.KeyComparer.Equals(column.In(this), column.In(other))) return false;
        }

        return true;
    }

    /// <summary>Whether this stored row needs no write to become the wanted one.</summary>
    public bool Matches(Row wanted)
    {
        if (entity == wanted.Entity && overrides == wanted.Overrides) return true;
        if (type != wanted.Type) return false;
        foreach (var column in type.Columns)
        {
            if (column.Differs(this, wanted)) return false;
        }

        for (var part = 0; part < parts.Length; part++)
        {
            if (CompareParts(part, wanted) is not ([], [])) return false;
        }

        return true;
    }

    /// <summary>Finds the parts in one navigation that only one of two rows has. JSON has an order, and is replaced as a whole.</summary>
    public (List<Row> Removed, List<Row> Added) CompareParts(int part, Row wanted)
    {
        var removed = parts[part].ToList();
        var added = new List<Row>();
        foreach (var row in wanted.Parts[part])
        {
            var index = removed.FindIndex(stored => stored.Matches(row));
            if (index < 0 || (index > 0 && type.Parts[part].IsJson)) added.Add(row);
            else removed.RemoveAt(index);
        }

        return type.Parts[part].IsJson && removed.Count + added.Count > 0 ? ([.. parts[part]], [.. wanted.Parts[part]]) : (removed, added);
    }

    /// <summary>Type and key. The key is escaped, because the database may have refused one of its characters.</summary>
    public override string ToString()
    {
        var values = type.Key.Select(column => Convert.ToString(column.In(this), CultureInfo.InvariantCulture) ?? "")
            .Select(static text => text.Length > LongestValueShown ? text[..LongestValueShown] + "…" : text);
        return $"{type.Entity.ShortName()} ({JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(string.Join(", ", values))})";
    }

    private static object? Read(object entity, IPropertyBase property) =>
        property.IsShadowProperty() ? null : property.GetGetter().GetClrValueUsingContainingEntity(entity);

    private static RowType FindType(RowType[] types, object entity)
    {
        foreach (var type in types)
        {
            if (type.Entity.ClrType.IsInstanceOfType(entity)) return type;
        }

        throw new InvalidOperationException($"A row is null, or its type is not projected: '{entity?.GetType().Name}'.");
    }

    private static Row Complete(Row row, DbContext? tracker)
    {
        foreach (var column in row.Type.Columns)
        {
            if (tracker is not null && column.Property.IsShadowProperty())
                row = row.With(column.Property, tracker.Entry(row.Entity).Member(column.Property).CurrentValue);
        }

        foreach (var link in row.Type.Principals)
        {
            if (row[link] is { } principal) row = row.ReferringTo(link.ForeignKey, property => Read(principal, property));
        }

        foreach (var (index, part) in row.Type.Parts.Index())
            row.Parts[index] = [.. row.Follow(part.Link).Select(child => Of(part.Types, child, tracker, (row, part.Link.ForeignKey)))];
        return row;
    }

    private int HashKey()
    {
        var hash = new HashCode();
        hash.Add(type.Table);
        foreach (var column in type.Key) hash.Add(column.In(this) is { } value ? column.KeyComparer.GetHashCode(value) : 0);
        return hash.ToHashCode();
    }
}
