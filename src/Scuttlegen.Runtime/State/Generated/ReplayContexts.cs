using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <summary>Creates replay contexts for tests that call reducers directly. The package <c>Scuttlegen.Testing</c> uses it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ReplayContexts
{
    /// <summary>Creates the context that a reducer gets for one update.</summary>
    /// <param name="store">The id of the store. It is part of the seed of the random draws.</param>
    /// <param name="stamp">The update's place in the order of all updates.</param>
    /// <param name="sequence">The update's number in its feed, from 1 to 2⁴⁰ − 1.</param>
    /// <param name="timestamp">The time at which the author wrote the update, not before 1970. It is truncated to milliseconds.</param>
    /// <param name="drawName">The reducer's stable name. It is part of the seed of the random draws.</param>
    /// <param name="followsCut">The value of <see cref="ReplayContext.FollowsCut"/>.</param>
    /// <param name="version">The value of <see cref="ReplayContext.Version"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="version"/>, <paramref name="sequence"/> or <paramref name="timestamp"/> is out of its range.
    /// </exception>
    public static ReplayContext Create(
        StoreId store, Stamp stamp, ulong sequence, DateTimeOffset timestamp, string drawName, bool followsCut = false, int version = 1) =>
        CreateDecided(store, stamp, sequence, timestamp, serverTime: timestamp, drawName, followsCut, version);

    /// <summary>Does the same as <see cref="Create"/>, with a <see cref="ReplayContext.ServerTime"/> of its own.</summary>
    public static ReplayContext CreateDecided(
        StoreId store,
        Stamp stamp,
        ulong sequence,
        DateTimeOffset timestamp,
        DateTimeOffset serverTime,
        string drawName,
        bool followsCut,
        int version)
    {
        ArgumentNullException.ThrowIfNull(drawName);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(version);
        ArgumentOutOfRangeException.ThrowIfZero(sequence);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(sequence, WireLimits.MaxSequence);
        ArgumentOutOfRangeException.ThrowIfLessThan(timestamp, DateTimeOffset.UnixEpoch);
        var sources = new SourceTable();

        // FollowsCut is true if the update's logical time is at most CutTime. The highest CutTime makes that true for any stamp.
        var context = new ReplayContext(store, sources) { CutTime = followsCut ? ulong.MaxValue : 0 };
        context.Enter(
            new LogEntry(null, LogEntry.NoKind, stamp.Time, sequence, timestamp.ToUnixTimeMilliseconds(), sources.GetOrAdd(stamp.Source))
            {
                ServerTime = serverTime.ToUnixTimeMilliseconds(),
            },
            drawName,
            version);
        return context;
    }

    /// <summary>
    /// For CRDTs. Reports that a write has lost against an earlier one with the same stamp. Does nothing unless a store is reducing the
    /// update with that stamp on this thread.
    /// </summary>
    /// <param name="stamp">The stamp of both writes.</param>
    /// <param name="advice">What to change in the reducer.</param>
    public static void ReportLostWrite(Stamp stamp, string advice) => RejectedEdits.Folding?.ReportLostWrite(stamp, advice);
}
