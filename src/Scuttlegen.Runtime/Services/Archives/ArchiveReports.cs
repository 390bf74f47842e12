using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>Tells the application and the log what is wrong with an archive, without repeating itself.</summary>
internal sealed partial class ArchiveReports(IArchivedStore store, ILogger logger)
{
    // A message may differ at each attempt, and anybody who may write to the archive can add any number of feeds.
    private const int MostLogged = 64;

    private readonly HashSet<ArchiveProblem> _problems = [];
    private readonly HashSet<string> _reasons = [];
    private readonly HashSet<ArchiveEntryInfo> _entries = [];
    private string? _wrongSetting;

    /// <summary>Raises an event once for each kind of problem. The health always has the latest reason.</summary>
    public void NoteFailure(ArchiveException failure)
    {
        var failed = new ArchiveFailed(failure.Problem, failure.Message);
        var isNewReason = _reasons.Count < MostLogged && _reasons.Add(failure.Message);
        if (_problems.Add(failure.Problem))
        {
            store.Tell(failed);
            return;
        }

        store.UpdateHealth(failed);
        if (isNewReason) ArchiveStillFails(logger, failure.Message);
    }

    /// <summary>Says that the archive can be used again, if it could not, or that it has a wrong setting.</summary>
    public void NoteSuccess(string? wrongSetting)
    {
        if (_problems.Count > 0 || wrongSetting != _wrongSetting)
            store.Tell(wrongSetting is null ? new ArchiveReached() : new ArchiveFailed(ArchiveProblem.WrongSettings, wrongSetting));
        _wrongSetting = wrongSetting;
        _problems.Clear();
        _reasons.Clear();
    }

    public void NoteUntaken(UntakenFeed feed)
    {
        if (feed.IsDelayed || feed.Hindrance == Hindrance.Snapshot) return;
        if (_entries.Count < MostLogged && _entries.Add(feed.Entry)) EntryNotTaken(logger, feed.Entry.Position, feed.End.Source, feed.Why);
    }

    /// <summary>Says that the store closes although the archive has not confirmed all updates of this peer.</summary>
    public void NoteUnconfirmed()
    {
        // The store itself warns of pending updates, and of those that no other peer can have.
        if (store.Joins > 0 && !store.HasPendingOnDisk) ClosedUnarchived(logger);
    }

    [LoggerMessage(1130, LogLevel.Warning, "This peer does not take entry {Position} of the archive, in the feed {Source}: {Reason}.")]
    private static partial void EntryNotTaken(ILogger logger, ulong position, Source source, string reason);

    [LoggerMessage(1131, LogLevel.Warning, "The archive now fails for another reason: {Reason}")]
    private static partial void ArchiveStillFails(ILogger logger, string reason);

    [LoggerMessage(
        1133,
        LogLevel.Warning,
        "The store closed before the archive had confirmed its updates, so later peers may miss them. "
        + "Open it again, and wait for FlushAsync.")]
    private static partial void ClosedUnarchived(ILogger logger);
}
