using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>Reports the progress of opening a store to all callers that wait for the store.</summary>
internal sealed class OpeningProgress : IProgress<double>
{
    private ImmutableArray<IProgress<double>> _listeners = [];
    private double _value;

    /// <summary>The progress that was reported last, from 0 to 1.</summary>
    public double Value => Volatile.Read(ref _value);

    /// <summary>Adds a listener, and reports the current progress to it.</summary>
    public void Add(IProgress<double> listener)
    {
        ImmutableInterlocked.Update(ref _listeners, static (all, added) => all.Add(added), listener);
        listener.Report(Value);
    }

    public void Remove(IProgress<double> listener) =>
        ImmutableInterlocked.Update(ref _listeners, static (all, removed) => all.Remove(removed), listener);

    public void Report(double value)
    {
        Volatile.Write(ref _value, value);
        foreach (var listener in _listeners) listener.Report(value);
    }
}
