using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Scuttlegen.Monitoring;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// The metrics of all stores in this process. Most of them are read from the open stores only when they are collected, so they cost nothing
/// in between. The values of all rooms of a store are combined: there may be any number of rooms, but a metric should have few time series.
/// </summary>
internal static class StoreMetrics
{
    private static readonly Meter Meter = new(StoreTelemetry.MeterName, StoreTelemetry.Version);
    private static readonly Lock Gate = new();
    private static readonly double[] Delays = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 60, 600, 3600, 86400];

    private static readonly HashSet<string> ProblemNames =
        [.. from rule in Enum.GetValues<StoreCondition>().Select(ConditionRule.Of) where rule.IsCounted select rule.Name];

    // The references are weak, so the garbage collector can free a store that is never disposed.
    private static readonly ConditionalWeakTable<IMeteredStore, object?> Open = [];

    // The series of all counters. A counter must never decrease, so when a store closes, these series go on including that store's last
    // values.
    private static readonly List<StoreSeries> Counters = [];

    static StoreMetrics()
    {
        Count("scuttlegen.update.dispatched", "{update}", "Updates that were dispatched here.", static now => now.Dispatched);
        Count(
            "scuttlegen.rewinds",
            "{rewind}",
            "How often late updates made the store replay its history.",
            static now => now.Statistics.Rewinds);
        Count(
            "scuttlegen.update.replayed",
            "{update}",
            "Updates that were applied because of rewinds.",
            static now => now.Statistics.UpdatesReplayed);
        Count("scuttlegen.replay.time", "s", "Time spent on merging and replaying updates.", static now => now.Replaying.TotalSeconds);
        Count("scuttlegen.pulls", "{pull}", "Requests for missing updates.", static now => now.Statistics.Pulls);
        Count(
            "scuttlegen.network.io",
            "By",
            "Bytes of the frames that were sent and received",
            "network.io.direction",
            static now => [("transmit", now.Statistics.BytesSent), ("receive", now.Statistics.BytesReceived)]);
        Count(
            "scuttlegen.frame.refused",
            "{frame}",
            "Frames, or batches in them, that were refused",
            StoreTelemetry.ErrorType,
            static now => Enum.GetValues<Refusal>().Select(
                reason => (reason.ToString(), (double)now.Statistics.FramesRefusedFor.GetValueOrDefault(reason))));
        Count(
            "scuttlegen.frame.dropped",
            "{frame}",
            "Frames that were dropped because the inbox was full.",
            static now => now.Statistics.FramesDropped);
        Count(
            "scuttlegen.events",
            "{event}",
            "Events that were raised",
            "scuttlegen.event.name",
            static now => now.Events);

        Sum("scuttlegen.store.count", "{store}", "Open stores. Each room counts.", static _ => 1);
        Sum(
            "scuttlegen.store.problem.count",
            "{store}",
            "Open stores that have a problem",
            "scuttlegen.store.problem",
            static now => ProblemsOf(now.Health));
        Sum(
            "scuttlegen.sync.phase.count",
            "{store}",
            "Open stores that can sync",
            "scuttlegen.sync.phase",
            static now => PhasesOf(now.MeasureSync()));
        Sum("scuttlegen.peer.count", "{peer}", "Other peers that are present.", static now => now.Statistics.Peers);
        Sum("scuttlegen.source.count", "{source}", "Sources that have written to the log.", static now => now.Statistics.Sources);
        Sum("scuttlegen.update.count", "{update}", "Updates in the history.", static now => now.Statistics.Updates);
        Sum(
            "scuttlegen.update.missing",
            "{update}",
            "Updates that this peer still has to fetch.",
            static now => now.Statistics.UpdatesMissing);
        Sum(
            "scuttlegen.update.pending",
            "{update}",
            "Updates in the history that the authority has not decided yet.",
            static now => now.Statistics.UpdatesPending);
        Sum(
            "scuttlegen.update.unsent",
            "{update}",
            "This peer's updates that the other side does not hold yet or, with an authority, has not decided.",
            static now => now.MeasureSync()?.Unsent ?? 0);
        Sum(
            "scuttlegen.update.rejected",
            "{update}",
            "This peer's rejected updates that are not dismissed. Without an authority, missing until code or a health check uses Sync.",
            static now => now.MeasureSync()?.Rejected);
        Sum("scuttlegen.log.size", "By", "Size of the updates in the history.", static now => now.Statistics.LogBytes);
        Sum(
            "scuttlegen.storage.pending",
            "By",
            "Size of the dispatched updates that are not durable yet.",
            static now => now.Statistics.PendingBytes);

        Longest(
            "scuttlegen.storage.stall",
            "For how long the storage has been writing the newest updates; 0 if it writes none.",
            static now => now.Health.StoringFor);
        Longest(
            "scuttlegen.convergence.lag",
            "For how long the state has lacked updates that this peer knows of; 0 if it lacks none.",
            static now => now.Lag);
        Longest(
            "scuttlegen.sync.contact.age",
            "The time since the other side last answered.",
            static now => now.MeasureSync()?.SinceContact ?? TimeSpan.Zero);
        Longest(
            "scuttlegen.sync.age",
            "The time since the store was last up to date, and the other side took its updates.",
            static now => now.MeasureSync()?.SinceSync ?? TimeSpan.Zero);
        Longest(
            "scuttlegen.compaction.age",
            "The time since the last compaction, by any peer. Missing before the first one.",
            static now => now.LastCut > 0 ? TimeSpan.FromMilliseconds(Math.Max(0, now.Date.ToUnixTimeMilliseconds() - now.LastCut)) : null);
        Longest(
            "scuttlegen.backup.age",
            "The time since the last automatic backup; before the first one, since the opening. Missing if they are off.",
            static now => now.Date - now.Health.Backups?.Last.Value);
    }

    /// <summary>How long the storage took to write the updates of a turn, in seconds.</summary>
    public static Histogram<double> StorageDuration { get; } = Meter.CreateHistogram(
        "scuttlegen.storage.duration",
        "s",
        "How long the storage took to write new updates.",
        advice: new InstrumentAdvice<double>
        {
            HistogramBucketBoundaries = [0.0001, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
        });

    /// <summary>How old the updates of other peers were when they were stored here, in seconds.</summary>
    public static Histogram<double> UpdateDelay { get; } = Meter.CreateHistogram(
        "scuttlegen.update.delay",
        "s",
        "How old the updates of other peers were when they were stored here, by the clocks of both peers. Not measured if encrypted.",
        advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = Delays });

    /// <summary>How long this peer's own updates were pending, in seconds.</summary>
    public static Histogram<double> VerdictDelay { get; } = Meter.CreateHistogram(
        "scuttlegen.verdict.delay",
        "s",
        "The time from dispatching an update here until the authority's verdict on it was shown here.",
        advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = Delays });

    /// <summary>Shows a store in the metrics, until it is removed.</summary>
    public static void Add(IMeteredStore store)
    {
        lock (Gate) Open.AddOrUpdate(store, null);
    }

    /// <summary>Removes a store that is closed. Does nothing if the store was not added.</summary>
    public static void Remove(IMeteredStore store)
    {
        lock (Gate)
        {
            if (!Open.Remove(store)) return;
            var last = store.Read();
            foreach (var counter in Counters) counter.Keep(store.Name, last);
        }
    }

    private static IEnumerable<(string Tag, double Value)> ProblemsOf(StoreHealth health)
    {
        var present = health.ListConditions().FindAll(static problem => problem.Rule.IsCounted);
        return ProblemNames.Select(name => (name, present.Exists(problem => problem.Name == name) ? 1.0 : 0));
    }

    private static IEnumerable<(string Tag, double Value)> PhasesOf(SyncReading? sync) =>
        Enum.GetValues<SyncPhase>().Select(phase => (phase.ToString(), phase == sync?.Phase ? 1.0 : 0));

    /// <summary>Creates a counter, which adds up the values of open and closed stores.</summary>
    private static void Count(string name, string unit, string description, Func<StoreReading, double> read) =>
        Count(name, unit, description, null, now => [("", read(now))]);

    private static void Count(
        string name, string unit, string description, string? attribute, Func<StoreReading, IEnumerable<(string Tag, double Value)>> read)
    {
        var series = new StoreSeries(attribute, read, static (one, other) => one + other);
        Counters.Add(series);
        Meter.CreateObservableCounter(name, () => Measure(series), unit, Describe(description, attribute));
    }

    /// <summary>Creates a metric that adds up the values of the open stores only, so it may decrease.</summary>
    private static void Sum(string name, string unit, string description, Func<StoreReading, double?> read) =>
        Sum(name, unit, description, null, now => IfKnown(read(now)));

    private static void Sum(
        string name, string unit, string description, string? attribute, Func<StoreReading, IEnumerable<(string Tag, double Value)>> read)
    {
        var series = new StoreSeries(attribute, read, static (one, other) => one + other);
        Meter.CreateObservableUpDownCounter(name, () => Measure(series), unit, Describe(description, attribute));
    }

    /// <summary>Creates a gauge that shows the longest duration among the open stores.</summary>
    private static void Longest(string name, string description, Func<StoreReading, TimeSpan?> read)
    {
        var series = new StoreSeries(null, now => IfKnown(read(now)?.TotalSeconds), Math.Max);
        Meter.CreateObservableGauge(name, () => Measure(series), "s", description);
    }

    private static IEnumerable<(string Tag, double Value)> IfKnown(double? value) => value is { } known ? [("", known)] : [];

    private static string Describe(string description, string? attribute) =>
        attribute is null ? description : $"{description}, by {attribute}.";

    private static IEnumerable<Measurement<double>> Measure(StoreSeries series)
    {
        lock (Gate) return series.Measure(Open.Select(static store => store.Key));
    }
}
