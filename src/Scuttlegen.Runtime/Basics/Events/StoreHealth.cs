using System.Collections.Immutable;
using Scuttlegen.Monitoring;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;

namespace Scuttlegen;

/// <summary>
/// The current problems of an open store. <see cref="Problems"/> lists them. Each other property has the details of one problem, and is
/// <see langword="null"/> or zero if the store does not have it.
/// </summary>
/// <remarks>Two readings are equal if the problems are the same. Durations, such as <see cref="StoringFor"/>, are not compared.</remarks>
public sealed record StoreHealth
{
    private readonly Uncompared<TimeSpan> _archiveFailingFor, _storingFor;

    /// <summary>
    /// Why the store stopped for good, for example because its storage failed; <see langword="null"/> if it has not stopped.
    /// </summary>
    public StoreFaultedException? Fault { get; init; }

    /// <summary>
    /// Why the state no longer follows the log; <see langword="null"/> if it does. Opening the store again can end this. With an
    /// authority, a later snapshot can too.
    /// </summary>
    public HistoryHalted? Halt { get; init; }

    /// <summary>
    /// The cut from which other peers go on, but this peer cannot; <see langword="null"/> if it knows of none. This peer may then get no
    /// more updates. It needs an upgrade (<see cref="UpgradeNeeded"/>) or a room key.
    /// </summary>
    public CutNotReadable? UnreadableCut { get; init; }

    /// <summary>Why this version of the application is too old for the store; <see langword="null"/> if nothing says so.</summary>
    /// <remarks>Without an authority, the unknown actions of writers are listed only in <see cref="Problems"/>.</remarks>
    public UpgradeNeeded? UpgradeNeeded { get; init; }

    /// <summary>
    /// The newest divergence: another peer computed a different state from the same updates. <see langword="null"/> if there was none since
    /// the store was opened.
    /// </summary>
    public DivergenceDetected? Divergence { get; init; }

    /// <summary>
    /// The update after which the states of this peer and another one differ, and the parts that differ. It is set later than
    /// <see cref="Divergence"/>, once the peers have found that update. If they found the causes of several divergences since the store was
    /// opened, this is the newest; <see langword="null"/> if they found none.
    /// </summary>
    public DivergenceTraced? DivergenceCause { get; init; }

    /// <summary>
    /// Says that the state is incomplete, because the log was recovered without its snapshot; <see langword="null"/> if it was not, or if
    /// other peers have given back what was missing.
    /// </summary>
    public CutMissing? MissingCut { get; init; }

    /// <summary>Says that this peer lacks the state with which the store begins; <see langword="null"/> if it does not.</summary>
    public BeginningMissing? MissingBeginning { get; init; }

    /// <summary>Why the authority is paused; <see langword="null"/> if this peer confirms, or is no authority.</summary>
    public AuthorityPaused? AuthorityPause { get; init; }

    /// <summary>The last update that has exhausted or killed this authority; <see langword="null"/> if none since the opening.</summary>
    public PoisonUpdateRejected? PoisonUpdate { get; init; }

    /// <summary>
    /// Why the last attempt to make a snapshot of the state has failed, or why an automatic compaction is overdue; otherwise
    /// <see langword="null"/>. Until one succeeds, the log grows, and nothing can be erased.
    /// </summary>
    public string? CutFailure { get; init; }

    /// <summary>Why no other peer can be reached; <see langword="null"/> if the transport is connected, or if there is none.</summary>
    public TransportDisconnected? Disconnection { get; init; }

    /// <summary>Why the transport's archive does not work; <see langword="null"/> if it does, or if there is none.</summary>
    public ArchiveFailed? ArchiveFailure { get; init; }

    /// <summary>How long the current <see cref="ArchiveFailure"/> has lasted; zero while the archive works.</summary>
    public TimeSpan ArchiveFailingFor { get => _archiveFailingFor.Value; init => _archiveFailingFor = new(value); }

    /// <summary>
    /// How long the storage has been writing the newest updates; zero if it writes none. If this time keeps growing, the disk hangs.
    /// </summary>
    public TimeSpan StoringFor { get => _storingFor.Value; init => _storingFor = new(value); }

    /// <summary>
    /// All current problems, the most severe first. They include those without a property here, such as a revoked role, a missing room key
    /// or a wrong clock. <see cref="StoringFor"/> is left out, because only the application knows how long is too long.
    /// </summary>
    public ImmutableArray<StoreProblem> Problems =>
        [.. ListConditions().OrderByDescending(static problem => problem.Severity).DistinctBy(static problem => problem.Message)];

    /// <summary>Why the server refuses frames to single peers; <see langword="null"/> if it does not.</summary>
    internal string? DirectRefusal { get; init; }

    /// <summary>Why the store's bridge does not work; <see langword="null"/> if it does.</summary>
    internal string? BridgeFailure { get; init; }

    /// <summary>How automatic backups are doing; <see langword="null"/> if they are off.</summary>
    internal BackupHealth? Backups { get; init; }

    /// <summary>The problems that the sync status has found.</summary>
    internal ProblemList Found { get; init; }

    /// <summary>Lists the current conditions, in the order of <see cref="StoreCondition"/>.</summary>
    internal List<StoreProblem> ListConditions()
    {
        var all = new List<StoreProblem>();
        Add(StoreCondition.Fault, Fault?.Message);
        Add(StoreCondition.BelowMinimumVersion, UpgradeNeeded is { MinimumVersion: not null } required ? required.Message : null);
        Add(StoreCondition.Halted, Halt?.Message);
        Add(StoreCondition.UnreadableSnapshot, UnreadableCut?.Message);
        Add(StoreCondition.LostSnapshot, MissingCut?.Message);
        Add(StoreCondition.AuthorityPaused, AuthorityPause?.Message);
        Add(StoreCondition.NoBeginning, MissingBeginning?.Message);
        Add(StoreCondition.UpgradeAdvised, UpgradeNeeded?.Message);
        Add(StoreCondition.Diverged, Divergence?.Message);
        Add(StoreCondition.DirectFramesRefused, DirectRefusal);
        Add(StoreCondition.ArchiveFails, ArchiveFailure?.Message);
        Add(StoreCondition.BridgeFails, BridgeFailure);
        Add(StoreCondition.CutFails, CutFailure is { } reason ? $"The log cannot be cut. {reason}" : null);
        Add(StoreCondition.BackupFails, Backups?.Failure);
        Add(StoreCondition.PoisonUpdate, PoisonUpdate?.Message);
        Add(StoreCondition.Disconnected, Disconnection is { IsFailure: true } failure ? failure.Message : null);
        all.AddRange(Found.Items);
        all.Sort(static (one, other) => one.Condition - other.Condition);
        return all;

        void Add(StoreCondition condition, string? message)
        {
            if (message is not null) all.Add(new StoreProblem(condition, message));
        }
    }

    /// <summary>Returns the health after an event.</summary>
    internal StoreHealth After(StoreEvent happened) => happened switch
    {
        PoisonUpdateRejected poison => this with { PoisonUpdate = poison },
        DivergenceDetected divergence => this with { Divergence = divergence },
        DivergenceTraced traced => this with { DivergenceCause = traced },
        TransportDisconnected disconnection => this with { Disconnection = disconnection },
        TransportConnected => this with { Disconnection = null },
        DirectFramesRefused refusal => this with { DirectRefusal = refusal.HasEnded ? null : refusal.Reason },
        ArchiveFailed failure => this with { ArchiveFailure = failure },
        ArchiveReached => this with { ArchiveFailure = null },
        _ => this,
    };
}
