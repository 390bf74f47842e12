using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Finds the update that kills an authority's process. After an unclean exit, the authority notes for a while what it is about to
/// judge: one update, or a whole run of a backlog. If the process dies in a run, its updates are judged one at a time.
/// </summary>
internal interface IProbation
{
    /// <summary>An update is rejected once the process has died so often while judging it.</summary>
    const int CrashesToReject = 2;

    bool IsOn { get; }

    /// <summary>How often the process has died while it judged an update.</summary>
    int CrashesOf(Origin update);

    /// <summary>Notes updates without crashes as one run and judges them, unless the process has died in a run with one of them.</summary>
    /// <returns>Whether <paramref name="judge"/> was called.</returns>
    Task<bool> TryJudgeRunAsync(List<PendingUpdate> updates, Action judge, CancellationToken cancellationToken);

    /// <summary>Notes each update and judges it, until <paramref name="judge"/> returns <see langword="false"/>.</summary>
    /// <param name="updates">Updates without crashes, or a single one.</param>
    /// <param name="judge">Runs the guards and reducers of an update.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    Task JudgeAsync(List<PendingUpdate> updates, Func<PendingUpdate, bool> judge, CancellationToken cancellationToken);
}
