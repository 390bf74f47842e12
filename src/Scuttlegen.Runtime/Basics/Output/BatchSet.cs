namespace Scuttlegen;

/// <summary>A set of stored batches. It tells the branches of a fork apart, and ignores signatures.</summary>
internal sealed class BatchSet
{
    private readonly Dictionary<(Source Source, ulong ChainBefore), List<StoredBatch>> _byPlace = [];
    private readonly HashSet<Source> _sources = [];

    public void Add(StoredBatch batch)
    {
        _sources.Add(batch.Source);
        _byPlace.TryAdd((batch.Source, batch.ChainBefore), []);
        _byPlace[(batch.Source, batch.ChainBefore)].Add(batch);
    }

    public bool HasSource(Source source) => _sources.Contains(source);

    public bool Contains(StoredBatch batch) =>
        _byPlace.TryGetValue((batch.Source, batch.ChainBefore), out var siblings) && siblings.Exists(other => AreEqual(batch, other));

    private static bool AreEqual(StoredBatch x, StoredBatch y) =>
        x.Header.Span.SequenceEqual(y.Header.Span) && x.Body.Span.SequenceEqual(y.Body.Span);
}
