using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// Reports metrics and traces. Their listeners are code of the application. So they are called without the lock, and their exceptions are
/// caught.
/// </content>
internal sealed partial class StoreDriver<TState> : IMeteredStore
{
    // Since when this peer has had updates to fetch, to merge or to re-issue; null if it has none. The lag is measured from here.
    private TimeSpan? _lacksSince;

    // Whether a listener has thrown. Only the first exception is logged.
    private bool _hasListenerThrown;

    // The seconds until the verdicts that were shown since the last turn.
    private readonly System.Collections.Concurrent.ConcurrentQueue<double> _verdictDelays = [];

    string IMeteredStore.Name => StoreName;

    private string StoreName => _replica.Table.StoreName;

    /// <inheritdoc cref="StoreReading.MeasureSync"/>
    public Func<SyncReading?> MeasureSync { get; set; } = static () => null;

    StoreReading IMeteredStore.Read() => Access.Read(replica => new StoreReading(
        GetStatistics(),
        GetHealth(),
        Dispatched: (long)replica.WrittenCount,
        Replaying: _replayer.Duration,
        Lag: _lacksSince is { } since ? Now - since : TimeSpan.Zero,
        Events: EventLog.Names.Select(name => (name, (double)_notifier.CountOf(name))),
        MeasureSync)
    {
        Date = _time.GetUtcNow(),
        LastCut = replica.Cut?.Record.WallClock ?? 0,
    });

    private void StartMetrics()
    {
        StoreMetrics.Add(this);
        _replica.Order?.OwnVerdicts.Shown += verdicts =>
        {
            if (!StoreMetrics.VerdictDelay.Enabled) return;
            foreach (var (update, _) in verdicts) _verdictDelays.Enqueue(Math.Max(0, (_time.GetUtcNow() - update.Timestamp).TotalSeconds));
        };
    }

    /// <summary>Starts measuring the lag when the state begins to lack updates, and stops when it has all. Needs the lock.</summary>
    private void NoteLag() => _lacksSince = _replica.IsConverging ? _lacksSince ?? Now : null;

    /// <summary>Traces a dispatch until its update is durable.</summary>
    private ValueTask<WriteResult> TraceDispatchAsync(int kind, Func<ValueTask<WriteResult>> write) =>
        StoreTracing.RunAsync("dispatch", StoreName, async activity =>
        {
            activity?.SetTag("scuttlegen.action.kind", _replica.Table.NameOf(kind));
            var result = await write().ConfigureAwait(false);
            if (result.Refusal is { } cause) StoreTracing.NoteFailure(activity, typeof(ActionRefusedException), cause.Message);
            return result;
        });

    /// <summary>Records how long it took to store the output of a turn, and how late the batches of other peers have arrived.</summary>
    private void ReportStored(TurnOutput output, PeerId self, TimeSpan duration)
    {
        if (!MetricsSupport.IsOn) return;
        while (_verdictDelays.TryDequeue(out var delay)) ReportVerdict(delay);
        if (!output.HasDataToStore || !(StoreMetrics.StorageDuration.Enabled || StoreMetrics.UpdateDelay.Enabled)) return;
        ReportDurations(output, self, duration);
    }

    private void ReportDurations(TurnOutput output, PeerId self, TimeSpan duration)
    {
        Report(() =>
        {
            var store = KeyValuePair.Create<string, object?>(StoreTelemetry.StoreName, StoreName);
            StoreMetrics.StorageDuration.Record(duration.TotalSeconds, store);

            // The delay is the time from writing an update on another peer to storing it here. So leave out this peer's own batches.
            foreach (var batch in output.Batches.Where(batch => batch.Source.Peer != self))
            {
                // Skip encrypted batches: their headers have 0 in place of the time at which they were written.
                if (BatchHeader.Read(batch.Header.Span).BaseWallClock is > 0 and var written)
                    StoreMetrics.UpdateDelay.Record(Math.Max(0, WallClock - written) / 1000.0, store);
            }
        });
    }

    private void ReportVerdict(double delay) =>
        Report(() => StoreMetrics.VerdictDelay.Record(delay, KeyValuePair.Create<string, object?>(StoreTelemetry.StoreName, StoreName)));

    /// <summary>Tells the result of a replay that was too long to run under the lock. Traces it if it has applied updates.</summary>
    public void ReplayEnded(DateTimeOffset began, long updates)
    {
        _notifier.TellImmediateSubscribers();
        if (updates > 0 && StoreTracing.IsOn) Report(() => StoreTracing.Replayed(StoreName, began, _time.GetUtcNow(), updates));
    }

    private void Report(Action report)
    {
        try
        {
            report();
        }
        catch (Exception exception)
        {
            if (!_hasListenerThrown) _logger.ListenerThrew(exception);
            _hasListenerThrown = true;
        }
    }
}
