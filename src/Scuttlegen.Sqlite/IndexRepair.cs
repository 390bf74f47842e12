using Microsoft.Extensions.Logging;

namespace Scuttlegen.Sqlite;

/// <summary>Rebuilds the damaged indexes of an open log. An index holds nothing of its own, so nothing is lost.</summary>
/// <remarks>
/// <c>REINDEX</c> would free the pages that a damaged index points to, and these may hold batches. So the rows are copied into a new file.
/// Only if all of that file is intact does it replace the log's content.
/// </remarks>
internal sealed class IndexRepair(LogFile file, ILogger logger)
{
    // Checking a log takes about as long as reading it. So damage that a rebuild cannot mend is examined only once.
    private bool _isHopeless;
    private bool _wasSuspectedInVain;

    /// <summary>Calls <see cref="TryRun"/> for a sign that may be harmless. After one false alarm, it ignores such signs.</summary>
    public bool TryRunOnSuspicion()
    {
        _wasSuspectedInVain = _wasSuspectedInVain || !TryRun();
        return !_wasSuspectedInVain;
    }

    /// <summary>Rebuilds the indexes if they are damaged, and all tables are intact.</summary>
    /// <returns>Whether it has rebuilt them. Otherwise the log is as it was.</returns>
    /// <exception cref="FeedStorageException">There is no room for that, or the disk fails.</exception>
    public bool TryRun()
    {
        if (_isHopeless) return false;
        try
        {
            if (LogStructure.FindDamage(file) is not { } damage) return false;
            _isHopeless = !damage.IsOnlyInIndexes;
            if (_isHopeless) return false;

            new LogRewrite(file).RunWithNewIndexes();
            logger.IndexRebuilt(file.Path, damage.Description);
            return true;
        }
        catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
        {
            // A row is damaged too. Reading it says which.
            _isHopeless = true;
            return false;
        }
        catch (FeedStorageException failure)
        {
            throw SqliteErrors.IndexNotRebuilt(file.Path, failure);
        }
    }
}
