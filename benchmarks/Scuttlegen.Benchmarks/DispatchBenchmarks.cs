using System.Diagnostics;
using System.Diagnostics.Metrics;
using BenchmarkDotNet.Attributes;

namespace Scuttlegen.Benchmarks;

[GossipAction]
public sealed partial record Incremented(int By);

public sealed record Counter(int Value)
{
    public static Counter Initial { get; } = new(0);
}

public static class CounterReducer
{
    [Reducer]
    public static Counter Apply(Counter state, Incremented action) => state with { Value = unchecked(state.Value + action.By) };
}

[GossipStore(typeof(Counter), StateVersion = 1)]
public sealed partial class CounterStore
{
    internal static Runtime.ReplayTable<Counter> Table { get; } = new GossipTable();
}

/// <summary>Dispatching 100,000 counter actions one by one on a store that gossips with nobody: encoded, stamped, logged, reduced, published, batched in the background.</summary>
public class DispatchBenchmarks
{
    private const int Count = 100_000;

    private readonly Incremented[] _actions = new Incremented[Count];
    private readonly MeterListener _metrics = new();
    private readonly ActivityListener _traces = new()
    {
        ShouldListenTo = static source => source.Name == StoreTelemetry.ActivitySourceName,
        Sample = static (ref _) => ActivitySamplingResult.AllDataAndRecorded,
    };

    private CounterStore _store = null!;

    /// <summary>Whether somebody listens to all metrics and traces of the store.</summary>
    [Params(false, true)]
    public bool IsWatched { get; set; }

    [GlobalSetup]
    public void SetUp()
    {
        if (IsWatched) Watch();
        for (var i = 0; i < Count; i++) _actions[i] = new Incremented(i);
    }

    [GlobalCleanup]
    public void CleanUp()
    {
        _metrics.Dispose();
        _traces.Dispose();
    }

    [IterationSetup]
    public void Open()
    {
        _store = CounterStore.OpenAsync().AsTask().GetAwaiter().GetResult();
    }

    [IterationCleanup]
    public void Close() => _store.DisposeAsync().AsTask().GetAwaiter().GetResult();

    private void Watch()
    {
        _metrics.InstrumentPublished = static (instrument, listener) =>
        {
            if (instrument.Meter.Name == StoreTelemetry.MeterName) listener.EnableMeasurementEvents(instrument);
        };
        _metrics.Start();
        ActivitySource.AddActivityListener(_traces);
    }

    [Benchmark(OperationsPerInvoke = Count)]
    public int Dispatch()
    {
        foreach (var action in _actions) _store.Dispatch(action);
        return _store.State.Value;
    }
}
