using System.Globalization;
using Scuttlegen.Hosting;
using Scuttlegen.Tables;

namespace Scuttlegen.Rooms;

/// <summary>Reads a schedule in which each row of a table has at most one entry. It looks only at the rows that have changed.</summary>
internal sealed class TableReader<TState, TKey, TRow>(
    Func<TState, Table<TKey, TRow>> select, Func<TRow, DateTimeOffset?> timeOf, Func<TRow, IGossipAction> actionOf)
    : ScheduleReader<TState>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    private readonly SortedSet<Planned> _byTime =
        new(Comparer<Planned>.Create(static (one, other) => (one.Time, one.Number).CompareTo((other.Time, other.Number))));

    private readonly Dictionary<TKey, Planned> _planned = [];
    private readonly Dictionary<TKey, BrokenRow> _broken = [];
    private Table<TKey, TRow> _table = [];
    private long _numbers;

    public override ScheduleListing Read(TState state, DateTimeOffset now)
    {
        Follow(select(state));
        var due = new List<ScheduleEntry>();
        foreach (var planned in _byTime.TakeWhile(each => ScheduleEntry.RoundUp(each.Time) <= now).ToList())
        {
            if (TryCreateEntry(planned) is { } entry) due.Add(entry);
        }

        var next = _byTime.Skip(due.Count).FirstOrDefault()?.Time;
        return new ScheduleListing(due, next is { } time ? ScheduleEntry.RoundUp(time) : null, [.. _broken.Values]);
    }

    public override int[] Count(TState state, List<ScheduleEntry> entries, EntryCodec<TState> codec) =>
        [.. entries.Select(entry => Lists(state, entry, codec) ? 1 : 0)];

    public override bool Lists(TState state, ScheduleEntry entry, EntryCodec<TState> codec)
    {
        var listed = ((RowEntry)entry).Row;
        if (select(state).Find(Table<TKey, TRow>.KeyOf(listed)) is not { } row) return false;
        try
        {
            return ReferenceEquals(row, listed) || (timeOf(row) == entry.Time && codec.IsSame(entry, entry.Time, actionOf(row)));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // Such a row has no entry. The next reading reports it.
            return false;
        }
    }

    private void Follow(Table<TKey, TRow> table)
    {
        foreach (var (before, after) in table.ChangesSince(_table))
        {
            var key = Table<TKey, TRow>.KeyOf(after ?? before!);
            Remove(key);
            try
            {
                if (after is not null && timeOf(after) is { } time) _byTime.Add(_planned[key] = new Planned(key, time, _numbers++));
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                SetAside(after!, failure);
            }
        }

        _table = table;
    }

    private RowEntry? TryCreateEntry(Planned planned)
    {
        var row = _table[planned.Key];
        try
        {
            return planned.Entry ??= new RowEntry(
                planned.Time, actionOf(row) ?? throw new InvalidOperationException("The schedule has returned null as the action."), row);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            SetAside(row, failure);
            return null;
        }
    }

    private void Remove(TKey key)
    {
        _broken.Remove(key);
        if (_planned.Remove(key, out var planned)) _byTime.Remove(planned);
    }

    private void SetAside(TRow row, Exception cause)
    {
        var key = Table<TKey, TRow>.KeyOf(row);
        Remove(key);
        var name = string.Create(CultureInfo.InvariantCulture, $"'{typeof(TRow).Name}' with the key {key}");
        _broken[key] = new BrokenRow(name, RowHash.Of(row), cause);
    }

    /// <summary>The number orders the rows with equal times.</summary>
    private sealed record Planned(TKey Key, DateTimeOffset Time, long Number)
    {
        public RowEntry? Entry { get; set; }
    }

    private sealed class RowEntry(DateTimeOffset time, IGossipAction action, TRow row) : ScheduleEntry(time, action)
    {
        public TRow Row => row;

        public override string RowContent => field ??= RowHash.Of(row);
    }
}
