using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>A store whose figures the metrics show.</summary>
internal interface IMeteredStore
{
    /// <summary>The name of the store. All rooms of a store have the same one.</summary>
    string Name { get; }

    /// <summary>Reads all figures at once.</summary>
    StoreReading Read();
}

/// <summary>The figures of a store at one moment.</summary>
/// <param name="Statistics">The numbers that applications can read, too.</param>
/// <param name="Health">The current problems.</param>
/// <param name="Dispatched">How many updates were dispatched since the store was opened.</param>
/// <param name="Replaying">For how long the store has merged and replayed updates since it was opened.</param>
/// <param name="Lag">For how long the state has lacked updates that this peer knows of; zero if it lacks none.</param>
/// <param name="Events">How often each event was raised, by the name of its type.</param>
/// <param name="MeasureSync">Returns the figures of the sync status; <see langword="null"/> if the store cannot sync.</param>
internal sealed record StoreReading(
    StoreStatistics Statistics,
    StoreHealth Health,
    long Dispatched,
    TimeSpan Replaying,
    TimeSpan Lag,
    IEnumerable<(string Name, double Count)> Events,
    Func<SyncReading?> MeasureSync)
{
    public DateTimeOffset Date { get; init; }

    /// <summary>When the last cut was made, in milliseconds since the Unix epoch; 0 if none was.</summary>
    public long LastCut { get; init; }
}

/// <summary>The figures of a store's sync status.</summary>
internal sealed record SyncReading(SyncPhase Phase, int Unsent, TimeSpan SinceContact, TimeSpan SinceSync)
{
    /// <summary>The number of listed rejections; <see langword="null"/> if the store does not look for them.</summary>
    public int? Rejected { get; init; }
}
