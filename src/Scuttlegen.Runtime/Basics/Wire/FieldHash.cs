using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Scuttlegen.Wire;

/// <summary>
/// Hashes the data in the fields of objects, without the identity of any object. Two decoded copies differ here if reading them has made
/// new data, as <c>_id = Guid.NewGuid()</c> does.
/// </summary>
internal sealed class FieldHash
{
    // Ends cycles. It is deep enough for a typed id in an item of a private list.
    private const int MaxDepth = 6;

    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public FieldHash(IEnumerable objects) => Value = OfSet(objects, MaxDepth);

    public int Value { get; }

    /// <summary>Whether a field holds an empty array. Readers share such arrays, so they have one identity in all copies.</summary>
    public bool HasEmptyArray { get; private set; }

    /// <summary>Whether some objects were too deep to be hashed.</summary>
    public bool IsPartial { get; private set; }

    private int Of(object? value, int depth)
    {
        HasEmptyArray |= value is Array { Length: 0 };
        return value switch
        {
            null => 0,
            IConvertible or Guid => value.GetHashCode(),
            _ when depth == 0 => LeaveOut(),
            Delegate function => Of(function.Target, depth - 1),

            // Before the collections, because a default ImmutableArray cannot be enumerated.
            ValueType => OfFields(value, depth - 1),
            IList items => items.Cast<object?>().Aggregate(0, (hash, item) => HashCode.Combine(hash, Of(item, depth - 1))),
            ICollection items => OfSet(items, depth - 1),
            IEnumerable items when value.GetType().Name == "HashSet`1" => OfSet(items, depth - 1),
            _ => OfFields(value, depth - 1),
        };
    }

    private int LeaveOut()
    {
        IsPartial = true;
        return 0;
    }

    private int OfSet(IEnumerable items, int depth) => items.Cast<object?>().Aggregate(0, (sum, item) => unchecked(sum + Of(item, depth)));

    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "A native program compares the fields that it can list.")]
    private int OfFields(object value, int depth)
    {
        var hash = new HashCode();
        for (var type = value.GetType(); type is not null; type = type.BaseType)
        {
            foreach (var field in type.GetFields(Declared)) hash.Add(Of(field.GetValue(value), depth));
        }

        return hash.ToHashCode();
    }
}
