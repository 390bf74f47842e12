using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>The newest verified record of each slot of other peers. A record is dropped unless it is renewed in time.</summary>
internal sealed class HeardSlots
{
    /// <summary>How many slots are kept.</summary>
    public const int Capacity = 1024;

    /// <summary>How long a record is kept, by this peer's clock. Two renewals in a row may be lost.</summary>
    public static readonly TimeSpan Lifetime = 3 * OwnSlots.RenewalInterval;

    // How long an author has to refute a suspicion.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    // Sorted, so that an application lists the same people in the same order each time.
    private readonly SortedDictionary<Source, Author> _authors = [];

    public int Count { get; private set; }

    /// <summary>No record has to be dropped before this time.</summary>
    public TimeSpan Deadline { get; private set; } = TimeSpan.MaxValue;

    public IEnumerable<Author> Authors => _authors.Values;

    public IEnumerable<HeardSlot> All => _authors.Values.SelectMany(static author => author.Slots.Values);

    /// <summary>Whether a record would replace what is held.</summary>
    public bool IsNewer(PresenceRecord record) =>
        !_authors.TryGetValue(record.Source, out var author)
        || record.Epoch > author.Epoch
        || (record.Epoch == author.Epoch && (!author.Slots.TryGetValue(record.Slot, out var held) || record.Counter > held.Record.Counter));

    /// <summary>Finds a record of the same author with a higher epoch.</summary>
    public PresenceRecord? FindLaterEpoch(PresenceRecord record) =>
        _authors.TryGetValue(record.Source, out var author) && author.Epoch > record.Epoch ? author.Slots.Values.First().Record : null;

    /// <summary>Takes a verified record that <see cref="IsNewer"/>. Without room, a known author displaces an unknown one.</summary>
    /// <returns>Whether the slot was not in use before; <see langword="null"/> if there is no room.</returns>
    public bool? Add(PresenceRecord record, bool isKnown, TimeSpan now)
    {
        if (_authors.TryGetValue(record.Source, out var author) && record.Epoch > author.Epoch) Remove(author);
        var slot = _authors.TryGetValue(record.Source, out author) ? author.Slots.GetValueOrDefault(record.Slot) : null;
        var isNew = slot is null or { Record.IsLeave: true };
        if (slot is null)
        {
            if (Count == Capacity)
            {
                if (!isKnown || Authors.FirstOrDefault(other => !other.IsKnown && other != author) is not { } unknown) return null;
                Remove(unknown);
            }

            if (author is null) _authors.Add(record.Source, author = new Author(record.Source, record.Epoch));
            author.Slots.Add(record.Slot, slot = new HeardSlot { Record = record });
            Count++;
        }

        (author!.IsKnown, slot.Record, slot.Activity) = (isKnown, record, slot.Activity.Next(now));
        slot.ExpiresAt = now + Lifetime;
        if (Deadline == TimeSpan.MaxValue) Deadline = now + Lifetime;
        return isNew && !record.IsLeave;
    }

    /// <summary>Lets an author's records expire soon, unless one is newer than the suspicion.</summary>
    /// <returns>The suspicion to pass on; <see langword="null"/> if nothing has changed.</returns>
    public Suspicion? Suspect(Suspicion suspicion, TimeSpan now)
    {
        if (!_authors.TryGetValue(suspicion.Source, out var author)) return null;
        var counter = author.Slots.Values.Max(static slot => slot.Record.Counter);
        if (author.Epoch > suspicion.Epoch || (author.Epoch == suspicion.Epoch && counter > suspicion.Counter)) return null;
        var end = now + Grace;
        var slots = author.Slots.Values.Where(slot => !slot.Record.IsLeave && slot.ExpiresAt > end).ToList();
        if (slots.Count == 0) return null;
        foreach (var slot in slots) slot.ExpiresAt = end;
        if (end < Deadline) Deadline = end;
        return new Suspicion(author.Source, author.Epoch, counter);
    }

    /// <summary>Drops the records that were not renewed in time.</summary>
    /// <returns>Whether there were any.</returns>
    public bool Expire(TimeSpan now)
    {
        if (now < Deadline) return false;
        var expired = All.Where(slot => now >= slot.ExpiresAt).Select(static slot => slot.Record).ToList();
        foreach (var record in expired)
        {
            var slots = _authors[record.Source].Slots;
            slots.Remove(record.Slot);
            if (slots.Count == 0) _authors.Remove(record.Source);
        }

        Count -= expired.Count;
        Deadline = Count == 0 ? TimeSpan.MaxValue : All.Min(static slot => slot.ExpiresAt);
        return expired.Count > 0;
    }

    private void Remove(Author author)
    {
        _authors.Remove(author.Source);
        Count -= author.Slots.Count;
    }

    /// <summary>The slots of one source, in its highest epoch.</summary>
    internal sealed class Author(Source source, ulong epoch)
    {
        public Source Source => source;

        public ulong Epoch => epoch;

        public SortedList<int, HeardSlot> Slots { get; } = [];

        /// <summary>Whether this peer knows the author from elsewhere than its presence.</summary>
        public bool IsKnown { get; set; }

        /// <summary>Whether the application may see the author's slots.</summary>
        public bool IsShown { get; set; }
    }
}

/// <summary>A slot of another peer.</summary>
internal sealed class HeardSlot
{
    public required PresenceRecord Record { get; set; }

    public SlotActivity Activity { get; set; }

    public TimeSpan ExpiresAt { get; set; }

    /// <summary>The record that was last decrypted and read, with its value if it has one.</summary>
    public (PresenceRecord? Record, PresenceValue? Value) Opened { get; set; }
}
