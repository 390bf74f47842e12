using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Where the re-issues stand in the history, as <see cref="Reissues"/> has decided.</summary>
/// <param name="overrides">
/// The re-issues that do not stand at their own stamps, by their own source and sequence. The value is the original's place, or
/// <see langword="null"/> if the re-issue has no effect.
/// </param>
internal sealed class Placement(Dictionary<(int Source, ulong Sequence), HistoryPlace?> overrides)
{
    /// <summary>Gives an update its place in the history. Only a re-issue can change: it may move, or lose its effect.</summary>
    public LogEntry Place(LogEntry entry)
    {
        if (!overrides.TryGetValue((entry.Source, entry.Sequence), out var place)) return entry;
        return place is { } former
            ? new LogEntry(entry.Action, entry.Kind, former.Time, former.Sequence, entry.WallClock, former.Source)
            : new LogEntry(UnappliedCause.Repeated, LogEntry.NoKind, entry.Time, entry.Sequence, entry.WallClock, entry.Source);
    }

    /// <summary>Whether an update is a re-issue that has its original's place.</summary>
    public bool Moves(LogEntry entry) => overrides.GetValueOrDefault((entry.Source, entry.Sequence)) is not null;

    /// <summary>The re-issues that have their originals' places.</summary>
    public IEnumerable<(int Source, ulong Sequence, HistoryPlace Place)> FindMoved()
    {
        foreach (var ((source, sequence), place) in overrides)
        {
            if (place is { } former) yield return (source, sequence, former);
        }
    }

    /// <summary>A copy that later decisions do not change. Any thread may read it.</summary>
    public Placement Copy() => new(new(overrides));
}
