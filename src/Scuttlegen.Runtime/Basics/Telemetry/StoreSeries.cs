using System.Diagnostics.Metrics;

namespace Scuttlegen;

/// <summary>
/// The measured values of one metric. Usually there is one for each store name. If the metric has an attribute, such as the kind of a
/// problem, there is one for each store name and each tag. A tag is a value of that attribute, such as "divergence".
/// </summary>
/// <param name="attribute">The name of the attribute; <see langword="null"/> if the metric has none.</param>
/// <param name="read">Gets the measured values of one store, each with its tag. The tag is empty if the metric has no attribute.</param>
/// <param name="combine">Combines the measured values of two stores with the same name.</param>
internal sealed class StoreSeries(
    string? attribute, Func<StoreReading, IEnumerable<(string Tag, double Value)>> read, Func<double, double, double> combine)
{
    private readonly Dictionary<(string Store, string Tag), double> _kept = [];

    /// <summary>Keeps the last values of a store that is closed, so that they stay in the result of <see cref="Measure"/>.</summary>
    public void Keep(string store, StoreReading last) => Add(_kept, store, last);

    /// <summary>Combines the values of open stores, and those that were kept.</summary>
    public IEnumerable<Measurement<double>> Measure(IEnumerable<IMeteredStore> open)
    {
        var all = new Dictionary<(string Store, string Tag), double>(_kept);
        foreach (var store in open) Add(all, store.Name, store.Read());
        return all.Select(series => new Measurement<double>(series.Value, TagsOf(series.Key)));
    }

    private void Add(Dictionary<(string Store, string Tag), double> all, string store, StoreReading reading)
    {
        foreach (var (tag, value) in read(reading))
            all[(store, tag)] = all.TryGetValue((store, tag), out var others) ? combine(others, value) : value;
    }

    private KeyValuePair<string, object?>[] TagsOf((string Store, string Tag) key) => attribute is null
        ? [new(StoreTelemetry.StoreName, key.Store)]
        : [new(StoreTelemetry.StoreName, key.Store), new(attribute, key.Tag)];
}
