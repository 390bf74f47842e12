using System.Collections;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Testing;

/// <summary>The way to a value. It finds the same CRDT in another state.</summary>
/// <param name="Owner">The way to the object that holds the value.</param>
/// <param name="Step">A member's name, a key or an index.</param>
internal sealed record StatePath(StatePath? Owner, object? Step);

/// <summary>Lists the objects in a state or an action, with their paths.</summary>
internal static class StateParts
{
    private const int MaxParts = 5000;

    /// <summary>Searches breadth first, so that one large collection does not hide the members beside it.</summary>
    public static List<(StatePath Path, object Value)> Of(object? root)
    {
        List<(StatePath Path, object Value)> parts = root is null ? [] : [(new(null, null), root)];
        for (var index = 0; index < parts.Count && parts.Count < MaxParts; index++)
        {
            foreach (var (step, value) in ChildrenOf(parts[index].Value).Take(MaxParts / 10))
            {
                if (value is not null) parts.Add((new(parts[index].Path, step), value));
            }
        }

        return parts;
    }

    /// <summary>The keys and values of a map, the indices and items of another collection, or the members of an object.</summary>
    public static IEnumerable<(object? Step, object? Value)> ChildrenOf(object value) => value switch
    {
        _ when DataMembers.IsScalar(value.GetType()) => [],
        IEnumerable when value is ValueType && Read(value, "IsDefault") is true => [],
        IEnumerable items => items.Cast<object?>()
            .Select(static (item, index) => IsPair(item) ? (Read(item!, "Key"), Read(item!, "Value")) : (index, item)),
        ITuple tuple => Enumerable.Range(0, tuple.Length).Select(index => ((object?)index, tuple[index])),
        _ => DataMembers.Shown(value.GetType()).Select(member => ((object?)member.Name, member.GetValue(value))),
    };

    public static bool IsPair(object? item) => Is(item, typeof(KeyValuePair<,>));

    public static bool Is(object? value, Type definition) =>
        value?.GetType() is { IsGenericType: true } type && type.GetGenericTypeDefinition() == definition;

    public static object? Read(object value, string property) => value.GetType().GetProperty(property)?.GetValue(value);
}
