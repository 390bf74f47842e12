namespace Scuttlegen;

/// <summary>Why the store has not taken an entry of the archive.</summary>
internal enum Hindrance
{
    /// <summary>Not known yet. For example, the feed may have forked. It is read once more, from its beginning.</summary>
    Unclear,

    /// <summary>A quota limits the updates or bytes in a second.</summary>
    Rate,

    /// <summary>An admission has not let a batch enter yet.</summary>
    Admission,

    /// <summary>An admission has let no batch enter for a while.</summary>
    NotAdmitted,

    /// <summary>A date, a lasting quota or a later version. The sync status has its own conditions for these.</summary>
    Refused,

    /// <summary>The feed is unsigned in a signed store, or the reverse. So no writer of this store has written it.</summary>
    Foreign,

    /// <summary>The entry follows a snapshot that the store has not adopted.</summary>
    Snapshot,

    /// <summary>The archive lacks an earlier entry.</summary>
    Gap,

    Damaged,
}

/// <summary>A feed of which the store still lacks batches after reading the archive.</summary>
/// <param name="End">The feed's last entry at that time.</param>
/// <param name="Entry">The first entry that the store has not taken.</param>
/// <param name="Hindrance">Why it has not.</param>
/// <param name="Why">The reason in words.</param>
internal sealed record UntakenFeed(ArchiveEntryInfo End, ArchiveEntryInfo Entry, Hindrance Hindrance, string Why)
{
    /// <summary>Where the feed ended in the store. Once that changes, the reason is out of date.</summary>
    public (ulong Last, ulong FrozenAt) Held { get; init; }

    /// <summary>Since when <see cref="Held"/> has not changed.</summary>
    public TimeSpan Since { get; init; }

    /// <summary>The logical time of the entry, if that is too far ahead.</summary>
    public ulong? EarlyTime { get; init; }

    public TimeSpan Pause { get; init; }

    public TimeSpan RetryAt { get; init; }

    /// <summary>Whether the store is expected to take the entry without anybody's help.</summary>
    public bool IsDelayed => Hindrance is Hindrance.Unclear or Hindrance.Rate or Hindrance.Admission;

    /// <summary>The problem to report if the feed is a writer's; <see langword="null"/> if there is none.</summary>
    public string? Problem => Hindrance switch
    {
        Hindrance.Gap => DescribeGap(Entry),
        Hindrance.NotAdmitted => Refusal,
        Hindrance.Damaged => $"{Refusal} Delete that entry, and connect a peer that has the updates. It adds them to the archive again.",
        _ => null,
    };

    private string Refusal => $"This peer lacks updates of {End.Source}. It cannot take entry {Entry.Position} of the archive: {Why}.";

    public static string DescribeGap(ArchiveEntryInfo later) =>
        $"The archive lacks updates of {later.Source}, so this peer cannot use the later ones either. Connect a peer that has them. "
        + $"They are then added to the archive again. If nobody has written them, delete entry {later.Position}.";
}
