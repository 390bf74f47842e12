using System.Numerics;
using System.Runtime.InteropServices;

namespace Scuttlegen.Crdt.Collections;

/// <content>
/// Reads of all pairs. A view or a reducer repeats them after each change, so each begins with the result for the version that was read
/// last, and looks only at the leaves in which the two differ. No result depends on which version that is.
/// </content>
internal readonly partial struct HashTrie<TKey, TValue, TKeys>
{
    /// <summary>The pairs in the order of their keys. The array is shared, and must not be changed.</summary>
    public (TKey Key, TValue Value)[] ToSortedArray()
    {
        if (_root is null) return [];
        if (Count == 1 && _root is Array) return LeafAt(_root);
        var recent = Recent();
        var last = recent?.Order;
        if (last is not null && Sharing.AreOne(last.Root, _root)) return last.Result;

        var pairs = (last is null ? null : TryUpdate(last)) ?? SortAll();
        recent?.Order = new(_root, pairs);
        return pairs;
    }

    /// <summary>Counts the values that match. All maps that were made from one another must pass the same condition.</summary>
    public int CountWhere(Func<TValue, bool> matches)
    {
        var recent = Recent();
        var last = recent?.Count;
        var count = last?.Result ?? 0;
        Compare(last?.Root, _root, (value, sign) => count += matches(value.Value) ? sign : 0);
        recent?.Count = new(_root!, count);
        return count;
    }

    /// <summary>Visits the pairs outside the subtrees that both versions share: the old ones with -1, and the new ones with 1.</summary>
    private static void Compare(object? old, object? now, Action<(TKey Key, TValue Value), int> visit)
    {
        if (Sharing.AreOne(old, now)) return;
        if (old is TrieBranch left && now is TrieBranch right)
        {
            for (var index = 0; index < TrieBranch.Size; index++) Compare(left[index], right[index], visit);
            return;
        }

        foreach (var pair in new Unordered(old)) visit(pair, -1);
        foreach (var pair in new Unordered(now)) visit(pair, 1);
    }

    private static void Sort(Span<(TKey Key, TValue Value)> pairs)
    {
        if (TKeys.ByteCodec is { } codec) ByteOrder.Sort(pairs, codec);
        else pairs.Sort(new ByKey(TKeys.Current));
    }

    /// <summary>Copies a sorted array without the pairs at <paramref name="gaps"/>, and with the sorted <paramref name="added"/>.</summary>
    private static (TKey Key, TValue Value)[] Splice(
        (TKey Key, TValue Value)[] old, List<int> gaps, List<(TKey Key, TValue Value)> added)
    {
        var pairs = new (TKey Key, TValue Value)[old.Length - gaps.Count + added.Count];
        var (read, written, gap) = (0, 0, 0);
        foreach (var pair in added)
        {
            var place = Search(old, pair);
            CopyUpTo(place < 0 ? ~place : place);
            pairs[written++] = pair;
        }

        CopyUpTo(old.Length);
        return pairs;

        void CopyUpTo(int end)
        {
            for (; gap < gaps.Count && gaps[gap] < end; gap++)
            {
                CopyRun(gaps[gap]);
                read++;
            }

            CopyRun(end);
        }

        void CopyRun(int end)
        {
            Array.Copy(old, read, pairs, written, end - read);
            written += end - read;
            read = end;
        }
    }

    private static int Search((TKey Key, TValue Value)[] sorted, (TKey Key, TValue Value) pair) =>
        sorted.AsSpan().BinarySearch(pair, new ByKey(TKeys.Current));

    /// <summary>Small maps remember nothing.</summary>
    private RecentReads? Recent() =>
        _root is TrieBranch { Count: >= RecentReads.MinCount } root ? (RecentReads)(root.RecentReads ??= new RecentReads()) : null;

    private (TKey Key, TValue Value)[] SortAll()
    {
        var pairs = new (TKey Key, TValue Value)[Count];
        CopyTo(pairs, _root!);
        Sort(pairs);
        return pairs;
    }

    /// <summary>Returns <see langword="null"/> if sorting all pairs is less work.</summary>
    private (TKey Key, TValue Value)[]? TryUpdate(Reading<(TKey Key, TValue Value)[]> last)
    {
        List<(TKey Key, TValue Value)> removed = [], added = [];
        Compare(last.Root, _root, (pair, sign) => (sign < 0 ? removed : added).Add(pair));

        // Each step of a search may encode two keys, and a sort encodes each key once.
        var steps = (long)(removed.Count + added.Count) * BitOperations.Log2((uint)Count);
        if (2 * steps > Count) return null;

        var gaps = removed.ConvertAll(pair => Search(last.Result, pair));
        gaps.Sort();

        // A key is missing only if an application has changed it in place.
        if (gaps is [< 0, ..]) return null;
        Sort(CollectionsMarshal.AsSpan(added));
        return Splice(last.Result, gaps, added);
    }

    /// <summary>The result of a read, with the version that it belongs to.</summary>
    private sealed record Reading<T>(object Root, T Result);

    /// <summary>Threads may replace each other's readings, because any reading is a valid start.</summary>
    private sealed class RecentReads
    {
        public const int MinCount = 64;

        public Reading<(TKey Key, TValue Value)[]>? Order { get; set; }

        public Reading<int>? Count { get; set; }
    }
}
