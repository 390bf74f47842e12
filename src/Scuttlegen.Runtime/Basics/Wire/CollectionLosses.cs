using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Scuttlegen.Wire;

/// <summary>Finds the data of a collection that its items do not show. Each method describes the loss, or returns null.</summary>
internal static class CollectionLosses
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>Finds the members of a class that derives from a collection of .NET.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "A native program checks the fields that it can list.")]
    public static string? OfType(object collection)
    {
        var hasFields = false;
        var type = collection.GetType();
        while (type.BaseType is { } inherited && inherited != typeof(object) && !IsOfPlatform(type))
        {
            hasFields |= type.GetFields(Declared).Length > 0;
            type = inherited;
        }

        return hasFields && type.IsGenericType && IsOfPlatform(type)
            ? $"only the items of a '{collection.GetType().Name}' are serialized. Pass a plain collection, and send other members beside it"
            : null;
    }

    public static string? OfSet<T>(IEnumerable<T> items) => OfType(items) ?? OfComparer<T>(ComparerOfSet(items), items.Any());

    public static string? OfMap<TKey, TValue>(IEnumerable<KeyValuePair<TKey, TValue>> items) =>
        OfType(items) ?? OfComparer<TKey>(ComparerOfMap(items), items.Any());

    private static object? ComparerOfSet<T>(IEnumerable<T> items) => items switch
    {
        HashSet<T> set => set.Comparer,
        SortedSet<T> set => set.Comparer,
        ImmutableHashSet<T> set => set.KeyComparer,
        ImmutableSortedSet<T> set => set.KeyComparer,
        FrozenSet<T> set => set.Comparer,
        _ => null,
    };

#pragma warning disable CS8714 // A constraint on the key would give warnings in generated code.
    private static object? ComparerOfMap<TKey, TValue>(IEnumerable<KeyValuePair<TKey, TValue>> items) => items switch
    {
        Dictionary<TKey, TValue> map => map.Comparer,
        SortedDictionary<TKey, TValue> map => map.Comparer,
        SortedList<TKey, TValue> map => map.Comparer,
        ImmutableDictionary<TKey, TValue> map => map.KeyComparer,
        ImmutableSortedDictionary<TKey, TValue> map => map.KeyComparer,
        ConcurrentDictionary<TKey, TValue> map => map.Comparer,
        FrozenDictionary<TKey, TValue> map => map.Comparer,
        _ => null,
    };
#pragma warning restore CS8714

    private static string? OfComparer<T>(object? comparer, bool hasItems)
    {
        if (comparer is null || !hasItems || IsUsual<T>(comparer)) return null;
        return $"a collection has the comparer {comparer.GetType().Name}, which is not serialized. "
            + "Pass a list or a collection with the default comparer, and apply the comparer in the reducer";
    }

    // The comparer of this assembly is SortOrder<T>.
    private static bool IsUsual<T>(object comparer) => comparer.Equals(EqualityComparer<T>.Default)
        || comparer.Equals(StringComparer.Ordinal)
        || comparer.Equals(Comparer<T>.Default)
        || comparer.GetType().Assembly == typeof(CollectionLosses).Assembly;

    private static bool IsOfPlatform(Type type) => type.IsArray || type.Namespace?.StartsWith("System.", StringComparison.Ordinal) == true;
}
