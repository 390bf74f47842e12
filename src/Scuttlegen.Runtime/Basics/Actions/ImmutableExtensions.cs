using System.Collections.Immutable;

namespace Scuttlegen.Extensions;

/// <summary>Changes one element of an immutable list, array or dictionary. The package imports this namespace.</summary>
public static class ImmutableExtensions
{
    /// <summary>Replaces the first item that matches by a changed one. Without a match, it returns the same items.</summary>
    public static ImmutableList<T> Update<T>(this ImmutableList<T> items, Predicate<T> match, Func<T, T> change) =>
        IndexOf(items, match) is >= 0 and var index ? items.UpdateAt(index, change) : items;

    /// <summary>Replaces the first item that matches by a changed one.</summary>
    /// <exception cref="InvalidOperationException">No item matches.</exception>
    public static ImmutableList<T> UpdateExisting<T>(this ImmutableList<T> items, Predicate<T> match, Func<T, T> change) =>
        IndexOf(items, match) is >= 0 and var index ? items.UpdateAt(index, change) : throw NoMatch();

    /// <summary>Replaces the item at an index by a changed one.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such item.</exception>
    public static ImmutableList<T> UpdateAt<T>(this ImmutableList<T> items, int index, Func<T, T> change)
    {
        ArgumentNullException.ThrowIfNull(items);
        ArgumentNullException.ThrowIfNull(change);
        return items.SetItem(index, change(items[index]));
    }

    /// <summary>Replaces the first item that matches by a changed one. Without a match, it returns the same items.</summary>
    public static ImmutableArray<T> Update<T>(this ImmutableArray<T> items, Predicate<T> match, Func<T, T> change) =>
        IndexOf(items, match) is >= 0 and var index ? items.UpdateAt(index, change) : items;

    /// <summary>Replaces the first item that matches by a changed one.</summary>
    /// <exception cref="InvalidOperationException">No item matches.</exception>
    public static ImmutableArray<T> UpdateExisting<T>(this ImmutableArray<T> items, Predicate<T> match, Func<T, T> change) =>
        IndexOf(items, match) is >= 0 and var index ? items.UpdateAt(index, change) : throw NoMatch();

    /// <summary>Replaces the item at an index by a changed one.</summary>
    /// <exception cref="IndexOutOfRangeException">There is no such item.</exception>
    public static ImmutableArray<T> UpdateAt<T>(this ImmutableArray<T> items, int index, Func<T, T> change)
    {
        ArgumentNullException.ThrowIfNull(change);
        return items.SetItem(index, change(items[index]));
    }

    /// <summary>Replaces the value of a key by a changed one. Without that key, it returns the same entries.</summary>
    public static ImmutableSortedDictionary<TKey, TValue> Update<TKey, TValue>(
        this ImmutableSortedDictionary<TKey, TValue> entries, TKey key, Func<TValue, TValue> change)
        where TKey : notnull
    {
        ArgumentNullException.ThrowIfNull(entries);
        ArgumentNullException.ThrowIfNull(change);
        return entries.TryGetKey(key, out var stored) ? entries.SetItem(stored, change(entries[stored])) : entries;
    }

    /// <summary>Replaces the value of a key by a changed one.</summary>
    /// <exception cref="KeyNotFoundException">There is no such key.</exception>
    public static ImmutableSortedDictionary<TKey, TValue> UpdateExisting<TKey, TValue>(
        this ImmutableSortedDictionary<TKey, TValue> entries, TKey key, Func<TValue, TValue> change)
        where TKey : notnull
    {
        ArgumentNullException.ThrowIfNull(entries);
        return entries.ContainsKey(key) ? entries.Update(key, change) : throw NoKey();
    }

    /// <summary>Replaces the value of a key by a changed one. Without that key, it returns the same entries.</summary>
    public static ImmutableDictionary<TKey, TValue> Update<TKey, TValue>(
        this ImmutableDictionary<TKey, TValue> entries, TKey key, Func<TValue, TValue> change)
        where TKey : notnull
    {
        ArgumentNullException.ThrowIfNull(entries);
        ArgumentNullException.ThrowIfNull(change);
        return entries.TryGetKey(key, out var stored) ? entries.SetItem(stored, change(entries[stored])) : entries;
    }

    /// <summary>Replaces the value of a key by a changed one.</summary>
    /// <exception cref="KeyNotFoundException">There is no such key.</exception>
    public static ImmutableDictionary<TKey, TValue> UpdateExisting<TKey, TValue>(
        this ImmutableDictionary<TKey, TValue> entries, TKey key, Func<TValue, TValue> change)
        where TKey : notnull
    {
        ArgumentNullException.ThrowIfNull(entries);
        return entries.ContainsKey(key) ? entries.Update(key, change) : throw NoKey();
    }

    private static int IndexOf<T>(ImmutableList<T> items, Predicate<T> match)
    {
        ArgumentNullException.ThrowIfNull(items);
        return items.FindIndex(match);
    }

    private static int IndexOf<T>(ImmutableArray<T> items, Predicate<T> match)
    {
        ArgumentNullException.ThrowIfNull(match);
        for (var index = 0; index < items.Length; index++)
        {
            if (match(items[index])) return index;
        }

        return -1;
    }

    private static InvalidOperationException NoMatch() => new("No item matches. To change nothing then, call Update.");

    private static KeyNotFoundException NoKey() => new("The dictionary does not have the key. To change nothing then, call Update.");
}
