namespace Scuttlegen.Crdt.Collections;

/// <summary>A merge that keeps the left map, and visits each of its pairs outside the subtrees that both maps share.</summary>
/// <param name="visit">Gets the key, the left value, and the right value or <paramref name="missing"/>.</param>
/// <param name="missing">Stands for the value of a key that the right map lacks.</param>
internal readonly struct ChangedPairs<TKey, TValue>(Action<TKey, TValue, TValue> visit, TValue missing) : IMergeRule<TKey, TValue>
{
    public bool KeepsLeft => false;

    public bool KeepsRight => false;

    public bool TryLeft(TKey key, TValue value, out TValue kept) => TryBoth(key, value, missing, out kept);

    public bool TryRight(TKey key, TValue value, out TValue kept)
    {
        kept = value;
        return false;
    }

    public bool TryBoth(TKey key, TValue left, TValue right, out TValue merged)
    {
        visit(key, left, right);
        merged = left;
        return true;
    }
}
