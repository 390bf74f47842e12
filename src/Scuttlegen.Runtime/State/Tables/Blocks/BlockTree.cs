using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen.Tables;

/// <summary>
/// An immutable B+ tree with counts: it finds an item by key or by position in O(log n), and a change copies one path. Each node knows its
/// first key and its count, so a leaf can stay encoded until one of its items is needed.
/// </summary>
/// <remarks>
/// The sorted map of the CRDTs cannot serve here. Its package depends on this one, and its merges are proved pure, which a leaf that
/// decodes itself is not.
/// </remarks>
internal readonly partial struct BlockTree<TKey, TItem>
{
    // The most items of a leaf, and children of a branch. Twenty rows of an index may lie in twenty leaves, which must all be decoded.
    public const int Capacity = 32;

    private readonly BlockFormat<TKey, TItem> _format;
    private readonly Node? _root;

    /// <summary>Builds the tree of items whose keys ascend strictly.</summary>
    public BlockTree(BlockFormat<TKey, TItem> format, IEnumerable<TItem> sorted)
        : this(format, Stack([.. sorted.Chunk(Capacity).Select(items => new Leaf(format, items))]))
    {
    }

    private BlockTree(BlockFormat<TKey, TItem> format, Node? root)
    {
        _format = format;
        _root = root;
    }

    public int Count => _root?.Count ?? 0;

    public IEnumerable<TItem> Items => LeavesOf(_root).SelectMany(static leaf => leaf.Items);

    /// <summary>The items, leaf by leaf. The arrays must not be changed.</summary>
    public IEnumerable<TItem[]> Blocks => LeavesOf(_root).Select(static leaf => leaf.Items);

    public TItem this[int position]
    {
        get
        {
            var node = _root!;
            while (node is Branch { Children: var children })
            {
                var place = 0;
                while (position >= children[place].Count) position -= children[place++].Count;
                node = children[place];
            }

            return ((Leaf)node).Items[position];
        }
    }

    public bool TryFind(TKey key, [MaybeNullWhen(false)] out TItem item)
    {
        var node = _root;
        while (node is Branch branch) node = branch.Children[ChildFor(branch, key)];
        var items = ((Leaf?)node)?.Items ?? [];
        var place = Search(items, key);
        item = place < 0 ? default : items[place];
        return place >= 0;
    }

    /// <summary>Counts the items at the start whose keys satisfy a condition. No later key may satisfy it.</summary>
    public int CountWhile(Func<TKey, bool> isBefore)
    {
        if (_root is not { } node || !isBefore(node.First)) return 0;
        var count = 0;
        while (node is Branch { Children: var children })
        {
            var place = CountWhile(children, static child => child.First, isBefore) - 1;
            for (var i = 0; i < place; i++) count += children[i].Count;
            node = children[place];
        }

        return count + CountWhile(((Leaf)node).Items, _format.KeyOf, isBefore);
    }

    public int CountBelow(TKey key)
    {
        var compare = _format.Compare;
        return CountWhile(other => compare(other, key) < 0);
    }

    /// <summary>Adds an item, or replaces the one with its key.</summary>
    public BlockTree<TKey, TItem> Set(TItem item) =>
        WithRoot(_root is null ? new Leaf(_format, [item]) : Replace(_root, _format.KeyOf(item), [item]));

    public BlockTree<TKey, TItem> Remove(TKey key) => _root is null ? this : WithRoot(Replace(_root, key, []));

    private BlockTree<TKey, TItem> WithRoot(Node? root)
    {
        while (root is Branch { Children: [var only] }) root = only;
        return new(_format, root?.Width > Capacity ? new Branch(Split(root)) : root);
    }

    /// <summary>Puts one item or none at a key. The result may be too wide or too narrow, which its parent corrects.</summary>
    private Node? Replace(Node node, TKey key, ReadOnlySpan<TItem> replacement)
    {
        if (node is Leaf { Items: var old })
        {
            var found = Search(old, key);
            var items = found < 0 ? Splice(old, ~found, 0, replacement) : Splice(old, found, 1, replacement);
            return items.Length == 0 ? null : new Leaf(_format, items);
        }

        var children = ((Branch)node).Children;
        var place = ChildFor((Branch)node, key);
        var child = Replace(children[place], key, replacement);
        var count = node.Count - children[place].Count + (child?.Count ?? 0);
        if (child is null) return count == 0 ? null : new Branch(Splice(children, place, 1, []), count);

        var joins = child.Width < Capacity / 4 && replacement.IsEmpty && children.Length > 1;
        if (joins) child = place == 0 ? Join(child, children[1]) : Join(children[--place], child);
        var replaced = joins ? 2 : 1;
        return new Branch(
            child.Width > Capacity ? Splice(children, place, replaced, Split(child)) : Splice(children, place, replaced, [child]), count);
    }

    private Node Join(Node left, Node right) => left is Leaf leaf
        ? new Leaf(_format, [.. leaf.Items, .. ((Leaf)right).Items])
        : new Branch([.. ((Branch)left).Children, .. ((Branch)right).Children]);

    private Node[] Split(Node node)
    {
        var half = node.Width / 2;
        return node is Leaf leaf
            ? [new Leaf(_format, leaf.Items[..half]), new Leaf(_format, leaf.Items[half..])]
            : [new Branch(((Branch)node).Children[..half]), new Branch(((Branch)node).Children[half..])];
    }

    /// <summary>The last child that does not begin above a key, or else the first child.</summary>
    private int ChildFor(Branch branch, TKey key)
    {
        int low = 1, high = branch.Children.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_format.Compare(branch.Children[middle].First, key) <= 0) low = middle + 1;
            else high = middle;
        }

        return low - 1;
    }

    /// <summary>The place of a key, or the complement of the place that it would get.</summary>
    private int Search(TItem[] items, TKey key)
    {
        int low = 0, high = items.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            var order = _format.Compare(_format.KeyOf(items[middle]), key);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle;
        }

        return ~low;
    }

    private static int CountWhile<T>(T[] parts, Func<T, TKey> keyOf, Func<TKey, bool> isBefore)
    {
        int low = 0, high = parts.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (isBefore(keyOf(parts[middle]))) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    private static T[] Splice<T>(T[] old, int place, int removed, ReadOnlySpan<T> added) =>
        [.. old.AsSpan(0, place), .. added, .. old.AsSpan(place + removed)];

    /// <summary>Builds the levels above some leaves.</summary>
    private static Node? Stack(Node[] level)
    {
        while (level.Length > 1) level = [.. level.Chunk(Capacity).Select(static children => new Branch(children))];
        return level.FirstOrDefault();
    }

    private static IEnumerable<Leaf> LeavesOf(Node? node) => node switch
    {
        Branch branch => branch.Children.SelectMany(LeavesOf),
        Leaf leaf => [leaf],
        _ => [],
    };

    private abstract class Node(TKey first, int count)
    {
        public TKey First { get; } = first;

        /// <summary>The number of items below it; at least 1.</summary>
        public int Count { get; } = count;

        public int Width => this is Branch branch ? branch.Children.Length : Count;
    }

    private sealed class Branch(Node[] children, int count) : Node(children[0].First, count)
    {
        public Branch(Node[] children)
            : this(children, children.Sum(static child => child.Count))
        {
        }

        public Node[] Children => children;
    }

    private sealed class Leaf : Node
    {
        private TItem[]? _items;

        public Leaf(BlockFormat<TKey, TItem> format, TItem[] items)
            : base(format.KeyOf(items[0]), items.Length) => _items = items;

        public Leaf(EncodedBlock<TKey, TItem> block)
            : base(block.First, block.Count) => Block = block;

        /// <summary>The bytes that it was read from. They stay, so that saving and hashing only copy them.</summary>
        public EncodedBlock<TKey, TItem>? Block { get; }

        public TItem[] Items => _items ?? LazyInitializer.EnsureInitialized(ref _items, Block!.Decode);
    }
}
