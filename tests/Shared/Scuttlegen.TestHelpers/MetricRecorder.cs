using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Scuttlegen.Tests;

/// <summary>Reads the metrics of the stores with one name.</summary>
internal sealed class MetricRecorder : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, double> _values = new();
    private readonly ConcurrentDictionary<string, int> _recordings = new();

    public MetricRecorder(string store, Action? recording = null)
    {
        _listener.InstrumentPublished = static (instrument, listener) =>
        {
            if (instrument.Meter.Name == StoreTelemetry.MeterName) listener.EnableMeasurementEvents(instrument);
        };
        _listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) =>
        {
            if (tags[0].Value as string != store) return;
            var key = tags.Length == 1 ? instrument.Name : $"{instrument.Name} {tags[1].Value}";
            _values[key] = value;
            _recordings.AddOrUpdate(key, 1, static (_, count) => count + 1);
            if (!instrument.IsObservable) recording?.Invoke();
        });
        _listener.Start();
    }

    /// <summary>Collects all metrics, and returns the value of one. A space separates its name from the value of its attribute.</summary>
    public double Read(string metric)
    {
        _listener.RecordObservableInstruments();
        return _values.GetValueOrDefault(metric, double.NaN);
    }

    /// <summary>How often a value of a histogram was recorded.</summary>
    public int Recordings(string histogram) => _recordings.GetValueOrDefault(histogram);

    public void Dispose() => _listener.Dispose();
}
