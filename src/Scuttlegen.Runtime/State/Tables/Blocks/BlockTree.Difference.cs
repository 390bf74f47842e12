namespace Scuttlegen.Tables;

/// <content>Compares two trees of any shapes, without entering the nodes that both have.</content>
internal readonly partial struct BlockTree<TKey, TItem>
{
    /// <summary>The items that differ, in key order. The default value stands for an item that one tree lacks.</summary>
    public IEnumerable<(TItem? Before, TItem? After)> DifferencesFrom(BlockTree<TKey, TItem> older, Func<TItem, TItem, bool> areSame)
    {
        var before = new Cursor(older);
        var after = new Cursor(this);
        while (!before.IsAtEnd || !after.IsAtEnd)
        {
            if (before.TrySkipShared(after)) continue;
            var order = before.IsAtEnd ? 1 : after.IsAtEnd ? -1 : _format.Compare(before.Key, after.Key);

            // Of two nodes that begin alike, the smaller one may be a part of the larger one.
            var first = order < 0 || (order == 0 && before.NodeSize >= after.NodeSize) ? before : after;
            if (first.TryDescend()) continue;

            var old = order <= 0 ? before.Take() : default;
            var now = order >= 0 ? after.Take() : default;
            if (order != 0 || !areSame(old!, now!)) yield return (old, now);
        }
    }

    /// <summary>What is left of a tree: the rest of one leaf, and then whole nodes.</summary>
    private sealed class Cursor(BlockTree<TKey, TItem> tree)
    {
        private readonly Stack<ArraySegment<Node>> _above = new();
        private ArraySegment<Node> _nodes = tree._root is { } root ? new[] { root } : [];
        private TItem[] _items = [];
        private int _place;

        public bool IsAtEnd => _place == _items.Length && _nodes.Count == 0;

        public TKey Key => NextNode is { } node ? node.First : tree._format.KeyOf(_items[_place]);

        public int NodeSize => NextNode?.Count ?? 0;

        private Node? NextNode => _place == _items.Length && _nodes.Count > 0 ? _nodes[0] : null;

        public TItem Take() => _items[_place++];

        /// <summary>Skips what is next on both sides. After a cut the trees share no objects, but most of their bytes.</summary>
        public bool TrySkipShared(Cursor other)
        {
            if (NextNode is not { } ours || other.NextNode is not { } theirs)
            {
                var items = CountShared<TItem>(_items.AsSpan(_place), other._items.AsSpan(other._place));
                _place += items;
                other._place += items;
                return items > 0;
            }

            var nodes = ours == theirs ? CountShared<Node>(_nodes, other._nodes) : HaveSameBytes(ours, theirs) ? 1 : 0;
            if (nodes == 0) return false;
            SkipNodes(nodes);
            other.SkipNodes(nodes);
            return true;
        }

        public bool TryDescend()
        {
            if (NextNode is not { } node) return false;
            SkipNodes(1);
            if (node is Branch branch)
            {
                if (_nodes.Count > 0) _above.Push(_nodes);
                _nodes = branch.Children;
                return true;
            }

            _items = ((Leaf)node).Items;
            _place = 0;
            return true;
        }

        private static bool HaveSameBytes(Node ours, Node theirs) =>
            ours is Leaf { Block: { } one } && theirs is Leaf { Block: { } two } && one.Bytes.AsSpan().SequenceEqual(two.Bytes);

        // Comparing references reads none of the objects, which would each miss the processor's cache.
        private static int CountShared<T>(ReadOnlySpan<T> ours, ReadOnlySpan<T> theirs)
        {
            var count = 0;
            while (count < ours.Length && count < theirs.Length && ReferenceEquals(ours[count], theirs[count])) count++;
            return count;
        }

        private void SkipNodes(int count) => _nodes = _nodes.Count == count && _above.TryPop(out var rest) ? rest : _nodes.Slice(count);
    }
}
