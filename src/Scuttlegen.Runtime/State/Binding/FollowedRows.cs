using System.Collections.ObjectModel;
using System.Collections.Specialized;
using System.ComponentModel;

namespace Scuttlegen.Tables;

/// <summary>A list that turns into one range after another, with an event for each row that comes, goes, moves or changes.</summary>
internal sealed class FollowedRows<TRow> : ObservableCollection<TRow>
    where TRow : class, IRow<TRow>
{
    // A list control draws itself again faster than it handles more events.
    private const int MostSteps = 256;

    private RowRange<TRow>? _shown;

    private List<TRow> Rows => (List<TRow>)Items;

    public void Show(RowRange<TRow> range)
    {
        var older = _shown;

        // If a row cannot be read, the next range resets the list.
        _shown = null;
        var isFollowed = older is not null
            && (range.ChangesSince(older, MostSteps) is { } changes ? TryFollow(range, changes) : range.Equals(older));
        if (!isFollowed) Reset(range);
        _shown = range;
    }

    /// <summary>The list's version of the row that has the key of another; <see langword="null"/> if it has none.</summary>
    public TRow? FindWithKeyOf(TRow? row) => row is not null && _shown?.IndexOfKey(row) is >= 0 and var index ? this[index] : null;

    private bool TryFollow(RowRange<TRow> range, List<RowChange<TRow>> changes)
    {
        var order = Comparer<TRow>.Create(range.Compare);
        foreach (var (before, after) in changes)
        {
            var from = before is null ? -1 : Rows.BinarySearch(before, order);
            if (from < 0) continue;
            if (after is not null && range.Contains(after)) Replace(from, after, order);
            else RemoveAt(from);
        }

        // The bounds of the range may have moved, too.
        var steps = 0;
        while (Count > 0 && !range.Contains(this[0]) && ++steps <= MostSteps) RemoveAt(0);
        while (Count > 0 && !range.Contains(this[^1]) && ++steps <= MostSteps) RemoveAt(Count - 1);
        if (steps > MostSteps || range.Count - Count > MostSteps) return false;
        while (Count < range.Count)
        {
            var gap = FindFirstGap(range);
            Insert(gap, range[gap]);
        }

        return true;
    }

    private void Replace(int from, TRow row, Comparer<TRow> order)
    {
        var found = Rows.BinarySearch(row, order);
        var to = found >= 0 ? found : ~found > from ? ~found - 1 : ~found;
        if (to != from) Move(from, to);
        this[to] = row;
    }

    /// <summary>The list is the range without some rows. So both agree up to the first missing row, and nowhere after it.</summary>
    private int FindFirstGap(RowRange<TRow> range)
    {
        int low = 0, high = Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (range.Compare(this[middle], range[middle]) == 0) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    private void Reset(RowRange<TRow> range)
    {
        Rows.Clear();
        Rows.AddRange(range);
        OnPropertyChanged(new PropertyChangedEventArgs(nameof(Count)));
        OnPropertyChanged(new PropertyChangedEventArgs("Item[]"));
        OnCollectionChanged(new NotifyCollectionChangedEventArgs(NotifyCollectionChangedAction.Reset));
    }
}
