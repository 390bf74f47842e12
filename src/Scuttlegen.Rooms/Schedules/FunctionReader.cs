namespace Scuttlegen.Rooms;

/// <summary>Reads a schedule that is a function of the whole state. Any action may change any of its entries.</summary>
internal sealed class FunctionReader<TState>(Func<TState, IEnumerable<(DateTimeOffset Time, IGossipAction Action)>> list)
    : ScheduleReader<TState>
{
    public override ScheduleListing Read(TState state, DateTimeOffset now)
    {
        var due = new List<ScheduleEntry>();
        DateTimeOffset? next = null;
        foreach (var (time, action) in list(state))
        {
            var dueAt = ScheduleEntry.RoundUp(time);
            if (dueAt <= now) due.Add(new ScheduleEntry(time, action));
            else if (!(next <= dueAt)) next = dueAt;
        }

        return new ScheduleListing([.. due.OrderBy(static entry => entry.Time)], next, Broken: []);
    }

    public override int[] Count(TState state, List<ScheduleEntry> entries, EntryCodec<TState> codec)
    {
        var times = entries.Select(static entry => entry.Time).ToHashSet();
        var listed = list(state).Where(each => times.Contains(each.Time));
        if (entries is [var only]) return [listed.Count(each => codec.IsSame(only, each.Time, each.Action))];
        var counts = listed.CountBy(each => codec.KeyOf(new ScheduleEntry(each.Time, each.Action))).ToDictionary();
        return [.. entries.Select(entry => counts.Count == 0 ? 0 : counts.GetValueOrDefault(codec.KeyOf(entry)))];
    }

    public override bool Lists(TState state, ScheduleEntry entry, EntryCodec<TState> codec) =>
        list(state).Any(each => codec.IsSame(entry, each.Time, each.Action));
}
