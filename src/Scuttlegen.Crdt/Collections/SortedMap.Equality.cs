namespace Scuttlegen.Crdt.Collections;

internal readonly partial struct SortedMap<TKey, TValue, TOrder>
{
    /// <summary>Whether both have the same keys with equal values, whatever the shapes of their trees. Blocks that both share are not looked into.</summary>
    public static bool AreEqual<TEquality>(SortedMap<TKey, TValue, TOrder> left, SortedMap<TKey, TValue, TOrder> right, TEquality equality)
        where TEquality : struct, IValueEquality<TValue>
    {
        if (AreSame(left, right)) return true;
        if (left.Count != right.Count) return false;

        // After one change, two versions share all but one path.
        while (left._root is Branch one && right._root is Branch other)
        {
            if (Sharing.AreOne(one.Left, other.Left)) (left, right) = (new(one.Right), new(other.Right));
            else if (Sharing.AreOne(one.Right, other.Right)) (left, right) = (new(one.Left), new(other.Left));
            else break;
        }

        var (ours, theirs) = (left.GetEnumerator(), right.GetEnumerator());
        var order = TOrder.Current;
        while (ours.MoveNext())
        {
            theirs.MoveNext();
            if (ours.SkipBlock(ref theirs)) continue;
            var (our, their) = (ours.Current, theirs.Current);
            if (order.Compare(our.Key, their.Key) != 0 || !equality.AreEqual(our.Value, their.Value)) return false;
        }

        return true;
    }
}
