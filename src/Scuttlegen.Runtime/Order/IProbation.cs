using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Finds the update that kills an authority's process. After an unclean exit, the authority judges one update at a time for a while, and
/// notes each durably first.
/// </summary>
internal interface IProbation
{
    /// <summary>An update is rejected once the process has died so often while judging it.</summary>
    const int CrashesToReject = 2;

    bool IsOn { get; }

    /// <summary>How often the process has died while it judged an update.</summary>
    int CrashesOf(Origin update);

    /// <summary>Notes each update and judges it, until <paramref name="judge"/> returns <see langword="false"/>.</summary>
    /// <param name="updates">Updates without crashes, or a single one.</param>
    /// <param name="judge">Runs the guards and reducers of an update.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    Task JudgeAsync(List<PendingUpdate> updates, Func<PendingUpdate, bool> judge, CancellationToken cancellationToken);
}
