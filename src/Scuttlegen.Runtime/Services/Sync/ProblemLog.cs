using Microsoft.Extensions.Logging;
using Scuttlegen.Monitoring;

namespace Scuttlegen.Sync;

/// <summary>Logs when a condition begins and ends. Those with a property in <see cref="StoreHealth"/> have their own messages.</summary>
internal sealed class ProblemLog(ILogger logger)
{
    private StoreProblem[] _logged = [];
    private bool _hasLoggedLostWrite;

    /// <summary>Logs the first write that a reducer has lost.</summary>
    public void NoteLostWrite(string? reason)
    {
        if (reason is null || _hasLoggedLostWrite) return;
        _hasLoggedLostWrite = true;
        logger.WriteLost(reason);
    }

    public void Note(StoreHealth health)
    {
        if (health.Found.Items.Length == 0 && _logged.Length == 0) return;
        var present = Array.FindAll(health.Found.Items, static problem => problem.Rule.IsLogged);
        foreach (var begun in Except(present, _logged))
        {
            if (begun.Rule.IsError) logger.SeriousProblemBegan(begun.Name, begun.Message);
            else logger.ProblemBegan(begun.Name, begun.Message);
        }

        foreach (var ended in Except(_logged, present)) logger.ProblemEnded(ended.Name, ended.Message);
        _logged = present;
    }

    private static IEnumerable<StoreProblem> Except(StoreProblem[] problems, StoreProblem[] others) =>
        problems.ExceptBy(others.Select(static other => other.Condition), static problem => problem.Condition);
}
