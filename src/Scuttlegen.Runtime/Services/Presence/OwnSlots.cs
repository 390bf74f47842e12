namespace Scuttlegen.Sync;

/// <summary>The slots of this peer, and when each has to be sent.</summary>
internal sealed class OwnSlots
{
    /// <summary>How often an unchanged value is sent again.</summary>
    public static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(5);

    // All slots of a room share this many records per second.
    private const double RecordsPerSecond = 200;

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(50);

    private readonly List<Slot> _slots = [];

    /// <summary>How many slots have a value.</summary>
    public int Count { get; private set; }

    /// <summary>When the next record is due.</summary>
    public TimeSpan Deadline => _slots.Count == 0 ? TimeSpan.MaxValue : _slots.Min(static slot => slot.DueAt);

    public IEnumerable<(int Number, PresenceValue Value)> Values =>
        _slots.Index().Where(static slot => slot.Item.Value is not null).Select(static slot => (slot.Index, slot.Item.Value!));

    /// <returns>The number of the new slot.</returns>
    /// <exception cref="InvalidOperationException">All slots are in use.</exception>
    public int Add(PresenceValue value)
    {
        if (Count == PresenceRecord.MaxSlots)
        {
            throw new InvalidOperationException(
                $"The store has {PresenceRecord.MaxSlots} slots of presence already. Dispose each slot when its user leaves.");
        }

        if (Count == _slots.Count) _slots.Add(new Slot());
        var number = _slots.FindIndex(static slot => slot.Value is null);
        Set(number, value);
        return number;
    }

    /// <summary>Changes a slot's value. <see langword="null"/> leaves the slot.</summary>
    /// <returns>Whether that is a change.</returns>
    public bool Set(int number, PresenceValue? value)
    {
        var slot = _slots[number];
        if (value?.HasSameBytes(slot.Value) ?? slot.Value is null) return false;
        Count += (value is null ? 0 : 1) - (slot.Value is null ? 0 : 1);
        (slot.Value, slot.DueAt) = (value, slot.PausedUntil);
        return true;
    }

    /// <summary>Sends all values again soon, because somebody may lack them.</summary>
    /// <param name="otherSlots">How many slots the other peers have. They may all do the same now.</param>
    public void Repeat(int otherSlots)
    {
        foreach (var slot in _slots.Where(static slot => slot.Value is not null))
        {
            var due = slot.Activity.LastAt + PauseAmong(Count + otherSlots);
            if (due < slot.DueAt) slot.DueAt = due;
        }
    }

    /// <summary>Returns the slots that are due, and notes them as sent. A slot that was left has no value.</summary>
    /// <param name="now">The present time.</param>
    /// <param name="activeOthers">How many slots of other peers keep changing.</param>
    public List<(int Number, PresenceValue? Value)> TakeDue(TimeSpan now, int activeOthers)
    {
        var due = _slots.Index().Where(slot => slot.Item.DueAt <= now).ToList();
        foreach (var (_, slot) in due) slot.Activity = slot.Activity.Next(now);
        var pause = PauseAmong(activeOthers + _slots.Count(slot => slot.Activity.IsActive(now)));
        foreach (var (_, slot) in due)
            (slot.PausedUntil, slot.DueAt) = (now + pause, slot.Value is null ? TimeSpan.MaxValue : now + RenewalInterval);
        return due.ConvertAll(static slot => (slot.Index, slot.Item.Value));
    }

    /// <summary>Leaves all slots, without a pause.</summary>
    public void LeaveAll()
    {
        foreach (var slot in _slots.Where(static slot => slot.DueAt != TimeSpan.MaxValue)) (slot.Value, slot.DueAt) = (null, TimeSpan.Zero);
        Count = 0;
    }

    private static TimeSpan PauseAmong(int slots) => TimeSpan.FromSeconds(Math.Max(ShortestPause.TotalSeconds, slots / RecordsPerSecond));

    private sealed class Slot
    {
        public PresenceValue? Value { get; set; }

        public SlotActivity Activity { get; set; }

        public TimeSpan PausedUntil { get; set; }

        public TimeSpan DueAt { get; set; }
    }
}

/// <summary>When a slot's last record was sent or heard, and whether it came sooner than a renewal does.</summary>
internal readonly record struct SlotActivity(TimeSpan LastAt, bool HasRecord, bool CameSoon)
{
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(2);

    public SlotActivity Next(TimeSpan now) => new(now, HasRecord: true, CameSoon: HasRecord && now - LastAt < Soon);

    /// <summary>Whether the slot keeps changing.</summary>
    public bool IsActive(TimeSpan now) => CameSoon && now - LastAt < Soon;
}
