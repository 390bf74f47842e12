using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Assigns a small index to each source that this peer knows. Log entries refer to a source by its index. Sources are never removed.
/// </summary>
/// <param name="capacity">How many sources the table can hold.</param>
/// <param name="limit">
/// How many sources this peer accepts. Sources that are read from the storage are added even if the limit is exceeded.
/// </param>
internal sealed class SourceTable(int capacity = SourceTable.MaxSources, int limit = SourceTable.MaxSources)
{
    /// <summary>The largest number of sources that a table can hold, because an index has <see cref="IndexBits"/> bits.</summary>
    public const int MaxSources = 1 << IndexBits;

    /// <summary>How many bits a log entry has for the index of its source.</summary>
    public const int IndexBits = 24;

    private readonly Dictionary<Source, int> _indices = [];

    // When the array is full, a larger copy replaces it. An entry never changes after it was set, so readers of old views of the history
    // can use the array without a lock.
    private volatile Source[] _sources = new Source[4];
    private int _count;

    // The index that was found last. Taking one batch looks its source up a dozen times, and comparing a source is faster than hashing it.
    private int _lastFound;

    public int Count => _count;

    public Source this[int index] => _sources[index];

    /// <summary>
    /// Whether a source of another peer can be added: the limit is not reached, and more than one place is free. The last place is reserved
    /// for a new source of this peer itself.
    /// </summary>
    public bool CanAddOther => _count < Math.Min(capacity - 1, limit);

    /// <summary>Returns the index of a source. Adds the source if it is not in the table yet.</summary>
    /// <exception cref="OverflowException">The source is new, and the table is full.</exception>
    public int GetOrAdd(Source source)
    {
        if (TryGetIndex(source, out var index)) return index;
        if (_count == capacity)
            throw new OverflowException($"This peer knows {capacity} sources already. Its history cannot hold updates of more.");
        if (_count == _sources.Length)
        {
            var grown = new Source[2 * _count];
            _sources.CopyTo(grown, 0);
            _sources = grown;
        }

        _sources[_count] = source;
        _indices.Add(source, _count);
        return _count++;
    }

    public bool TryGetIndex(Source source, out int index)
    {
        index = _lastFound;
        if (index < _count && _sources[index] == source) return true;
        if (!_indices.TryGetValue(source, out index)) return false;
        _lastFound = index;
        return true;
    }
}
