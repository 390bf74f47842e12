namespace Scuttlegen;

/// <summary>
/// Counts occurrences by key, and says which of them to report: the first, second, fourth, eighth and so on. So a flood of occurrences does
/// not cause a flood of events. Only a limited number of keys are counted separately. Each further key is counted under a common key, which
/// <paramref name="commonKeyOf"/> returns for it.
/// </summary>
/// <param name="commonKeyOf">Gets a key that is not counted separately, and returns its common key.</param>
internal sealed class OccurrenceCounts<TKey>(Func<TKey, TKey> commonKeyOf)
    where TKey : notnull
{
    private const int Capacity = 4096;

    private readonly Dictionary<TKey, long> _counts = [];

    /// <summary>The number of occurrences of all keys.</summary>
    public long Total { get; private set; }

    /// <summary>Counts an occurrence.</summary>
    /// <param name="key">The key.</param>
    /// <param name="occurrences">How often this key, or its common key, has been counted so far.</param>
    /// <returns>Whether to report this occurrence.</returns>
    public bool Count(TKey key, out long occurrences)
    {
        Total++;
        if (_counts.Count >= Capacity && !_counts.ContainsKey(key)) key = commonKeyOf(key);
        occurrences = _counts.GetValueOrDefault(key) + 1;
        _counts[key] = occurrences;
        return long.IsPow2(occurrences);
    }
}
