using Scuttlegen.Runtime;

namespace Scuttlegen.Sync;

/// <summary>Keeps pending updates out of the state while one of them may kill the process. They take effect with their verdicts.</summary>
internal sealed class Predictions(FeedSet feeds, IConfirmingFeed own)
{
    private static readonly UnappliedCause Skipped =
        new(UnappliedReason.Halted, Kind: null, Detail: "after a crash, this update is not applied before its verdict.");

    // The last sequence of each feed when the store was opened.
    private ulong[]? _stored;

    /// <summary>Whether to skip the updates that are pending when the store is opened.</summary>
    public bool SkipsStored { get; set; }

    /// <summary>Says whether to skip the updates of other keys now.</summary>
    public Func<bool> SkipsOthers { get; set; } = static () => false;

    public static bool IsSkipped(LogEntry entry) => ReferenceEquals(entry.Action, Skipped);

    /// <summary>Returns the entries for the history. The first call belongs to the opening.</summary>
    public List<LogEntry> Filter(List<LogEntry> pending)
    {
        _stored ??= SkipsStored ? [.. Enumerable.Range(0, feeds.Count).Select(index => feeds[index].LastSequence)] : [];
        return SkipsStored || SkipsOthers() ? pending.ConvertAll(Filter) : pending;
    }

    private LogEntry Filter(LogEntry entry) =>
        entry.Sequence <= _stored!.ElementAtOrDefault(entry.Source)
        || (SkipsOthers() && feeds[entry.Source].Source.Peer != own.Feed.Source.Peer)
            ? new LogEntry(Skipped, LogEntry.NoKind, entry.Time, entry.Sequence, entry.WallClock, entry.Source)
            : entry;
}
