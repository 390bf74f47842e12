using System.Collections;

namespace Scuttlegen.Crdt;

/// <summary>Views of the keys and of the values of a map.</summary>
internal static class MapParts
{
    public static IReadOnlyCollection<TKey> KeysOf<TKey, TValue>(IReadOnlyCollection<KeyValuePair<TKey, TValue>> map) =>
        new Part<KeyValuePair<TKey, TValue>, TKey>(map, static entry => entry.Key);

    public static IReadOnlyCollection<TValue> ValuesOf<TKey, TValue>(IReadOnlyCollection<KeyValuePair<TKey, TValue>> map) =>
        new Part<KeyValuePair<TKey, TValue>, TValue>(map, static entry => entry.Value);

    private sealed class Part<TEntry, T>(IReadOnlyCollection<TEntry> map, Func<TEntry, T> select) : IReadOnlyCollection<T>
    {
        public int Count => map.Count;

        public IEnumerator<T> GetEnumerator() => map.Select(select).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
