using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt.Collections;
using Scuttlegen.Crdt.Trees;
using Scuttlegen.Wire;
using Moves = Scuttlegen.Crdt.Collections.SortedMap<Scuttlegen.Crdt.Trees.TreeMove, Scuttlegen.Crdt.Collections.Presence, Scuttlegen.Crdt.Collections.NaturalOrder<Scuttlegen.Crdt.Trees.TreeMove>>;

namespace Scuttlegen.Crdt;

/// <summary>
/// A movable tree CRDT. Nodes can be created, moved and removed concurrently. The result is always a tree: no node is duplicated, and there
/// are no cycles. Use it for folders, outlines, scene graphs, or tasks with subtasks.
/// </summary>
/// <remarks>
/// <para>
/// <b>Semantics:</b> every change of the structure is a move. A creation moves a new node, and a removal moves a node to the trash. All
/// moves are applied in one total order: by stamp, then number, then node. A move is skipped if, at its position in that order, its node or
/// its new parent has not been created, or if it would create a cycle.
/// </para>
/// <para>
/// So the later of two moves of one node wins. If one peer moves A below B and another moves B below A, the earlier move wins and the later
/// is skipped. A move is kept if the creation of its node or parent has not arrived, and takes effect when it does. Each node's value is a
/// separate last-writer-wins register, so renaming and moving do not conflict.
/// </para>
/// <para>
/// <b>Removal</b> moves a node and its subtree below <see cref="TreeNodeId.Trash"/>. Nodes that were concurrently created in that subtree,
/// or moved into it, are removed too. Nodes that were concurrently moved out of it stay. If one node is both removed and moved, the later
/// operation wins. Moving a node out of the trash restores it. So removed nodes keep their values until <see cref="EraseHidden"/>
/// overwrites them.
/// </para>
/// <para>
/// <b>Merge:</b> the union of the moves. For each node's value, the greater write wins: by logical time, then source, then value. There are
/// no other ties, because the set of moves determines the structure. <b>Deltas</b> are trees with only the changed moves and values.
/// </para>
/// <para>
/// <b>Children are ordered</b> by the moves that put them there. A created or moved node comes after its siblings, even if its parent stays
/// the same. To let users choose the order, put a sort key into the value.
/// </para>
/// <para>
/// <b>No observation is needed,</b> so an action only carries node ids. Reducers run in the order of stamps. So in a reducer, each move is
/// checked against the current state, and applied only once:
/// <code>
/// state with { Tree = state.Tree.Create(action.Parent, action.Title, context) }
/// state with { Tree = state.Tree.Move(action.Node, action.Parent, context) }
/// </code>
/// </para>
/// <para>
/// <b>The tree grows with every move,</b> by 300 to 500 bytes in memory and 20 bytes on the wire. No move can be dropped, not even one that
/// a later move has replaced. An earlier move may still arrive, and can change whether any later move creates a cycle.
/// </para>
/// <para>
/// <b>Complexity,</b> for n nodes and moves, and height h: a move that comes last in the order takes O(log n) for a leaf, and O(h log n)
/// for a node with children. If a move arrives late, before d others, the next read replays at most <c>max(4d, d + 32)</c> moves from a
/// checkpoint. Reading a node's value, parent or children takes O(log n). An ancestor test, and so <see cref="Contains"/>, takes
/// O(h log n).
/// </para>
/// <para>
/// A merge takes O(m log(n/m + 1)), where the smaller side has m moves, plus the replay. Shared parts of the two sets of moves are skipped.
/// No operation is recursive, so the depth of the tree is not limited.
/// </para>
/// <para>
/// M. Kleppmann, D. P. Mulligan, V. B. F. Gomes, A. R. Beresford, "A highly-available move operation for replicated trees", IEEE Trans.
/// Parallel Distrib. Syst. 33(7), 2022. The paper undoes and redoes moves. This type instead keeps earlier trees as checkpoints, which
/// share their structure.
/// </para>
/// </remarks>
/// <typeparam name="T">The type of the nodes' values: one that <see cref="ValueCodec{T}"/> supports.</typeparam>
[DebuggerDisplay("{Printed,nq}")]
public sealed partial class ReplicatedTree<T> : IDeltaCrdt<ReplicatedTree<T>, ReplicatedTree<T>>, ICborCodec<ReplicatedTree<T>>, IReadOnlyCollection<TreeNode<T>>
{
    private readonly Moves _moves;
    private readonly SortedMap<TreeNodeId, LWWRegister<T>, NaturalOrder<TreeNodeId>> _values;

    // What is worked out so far of the moves, at least up to some place in their order; the rest when somebody looks.
    private Timeline _timeline;

    private ReplicatedTree(Moves moves, SortedMap<TreeNodeId, LWWRegister<T>, NaturalOrder<TreeNodeId>> values, Timeline timeline) =>
        (_moves, _values, _timeline) = (moves, values, timeline);

    /// <summary>The empty tree: only <see cref="TreeNodeId.Root"/> and <see cref="TreeNodeId.Trash"/>, without children.</summary>
    public static ReplicatedTree<T> Empty { get; } = new(default, default, Timeline.Start);

    /// <summary>How many moves the tree stores, including creations and removals. No move is ever dropped.</summary>
    public int MoveCount => _moves.Count;

    /// <summary>The rule with which <see cref="MergeDelta"/> applies this as a delta. It is not encoded.</summary>
    private TieRule Ties { get; init; }

    private string Printed => Printer.Tree(this, TreeNodeId.Root);

    /// <summary>The first nodes, the same in every culture. In a reducer or guard, it is the type's name.</summary>
    public override string ToString() => Printer.PrintsTypeName ? GetType().ToString() : Printed;

    /// <summary>Creates a node as the last child of its parent.</summary>
    /// <param name="parent">The parent. A node that is created below the trash counts as removed.</param>
    /// <param name="value">The node's value.</param>
    /// <param name="dot">
    /// A new dot, which becomes the node's id. Its number also orders the creation among moves with the same stamp. In a reducer, use
    /// the overload that takes the context.
    /// </param>
    /// <param name="stamp">
    /// The stamp that orders the creation. In a reducer, use the overload that takes the context. Outside a store, pass the writer's own
    /// source and a logical time greater than that of every operation seen so far.
    /// </param>
    /// <exception cref="ArgumentException">
    /// The dot and the stamp have different sources, or <paramref name="parent"/> is the new node itself.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">The dot's sequence or the stamp's logical time is 0: both begin at 1.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Create(TreeNodeId parent, T value, Dot dot, Stamp stamp)
    {
        var node = new TreeNodeId(dot);
        if (dot.Source != stamp.Source) throw new ArgumentException("The dot and the stamp of one creation are of one source.", nameof(dot));
        var written = LWWRegister<T>.Empty.Set(value, stamp).Value;
        return Put(CreateMove(node, parent, stamp, dot.N, isCreation: true), Empty._values.Set(node, written));
    }

    /// <summary>
    /// Moves a node with its subtree, and makes it the last child of <paramref name="parent"/>. A move onto one of its descendants
    /// would create a cycle, so the node stays where it is. A move onto the node itself throws.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="parent">Its new parent. If that was removed, the node is removed.</param>
    /// <param name="stamp">The stamp that orders the move, as for <c>Create</c>.</param>
    /// <param name="n">
    /// Orders moves with the same stamp. If one action makes several moves that depend on each other, pass 0, 1, 2, … A creation uses the
    /// number of its dot. Moves with the same number are applied in the order of their nodes.
    /// </param>
    /// <exception cref="ArgumentException"><paramref name="node"/> is <see cref="TreeNodeId.Root"/> or <see cref="TreeNodeId.Trash"/>, or <paramref name="parent"/> itself.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The stamp's logical time is 0: logical times begin at 1.</exception>
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Move(TreeNodeId node, TreeNodeId parent, Stamp stamp, uint n = 0) =>
        Put(CreateMove(node, parent, stamp, Dot.NumberWithin(stamp.Part, n), isCreation: false), default);

    /// <summary>Moves a node with its subtree below <see cref="TreeNodeId.Trash"/>. A later move can restore it.</summary>
    /// <param name="node">The node.</param>
    /// <param name="stamp">The stamp that orders the removal, as for <c>Create</c>.</param>
    /// <param name="n">Orders moves with the same stamp, as for <c>Move</c>.</param>
    /// <exception cref="ArgumentException"><paramref name="node"/> is <see cref="TreeNodeId.Root"/> or <see cref="TreeNodeId.Trash"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The stamp's logical time is 0: logical times begin at 1.</exception>
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Remove(TreeNodeId node, Stamp stamp, uint n = 0) => Move(node, TreeNodeId.Trash, stamp, n);

    /// <summary>Writes a node's value. If the tree already holds a greater write for that node, nothing changes.</summary>
    /// <param name="node">The node. It may be removed, and its creation need not have arrived yet.</param>
    /// <param name="value">The value.</param>
    /// <param name="stamp">The stamp that orders the write. In a reducer, pass the context itself instead.</param>
    /// <exception cref="ArgumentException"><paramref name="node"/> is <see cref="TreeNodeId.Root"/> or <see cref="TreeNodeId.Trash"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The stamp's logical time is 0: logical times begin at 1.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> SetValue(TreeNodeId node, T value, Stamp stamp) =>
        PutValue(node, value, stamp, TieRule.GreaterOrReport);

    internal Mutation<ReplicatedTree<T>, ReplicatedTree<T>> PutValue(TreeNodeId node, T value, Stamp stamp, TieRule ties)
    {
        EnsureCreated(node);
        var held = _values.TryGetValue(node, out var found) ? found : LWWRegister<T>.Empty;
        var written = held.Put(value, stamp, ties).Value;
        if (ReferenceEquals(written, held)) return new(this, Empty);

        // Not a merge, which would not let a later action of one update replace an earlier one.
        return new(
            new ReplicatedTree<T>(_moves, _values.Set(node, written), _timeline),
            new ReplicatedTree<T>(default, Empty._values.Set(node, written), Timeline.Start) { Ties = ties });
    }

    /// <summary>
    /// Erases the values of all nodes that are not below the root: removed nodes, the nodes below them, and nodes whose creation has had
    /// no effect so far. Nothing below the root changes. O(n log n).
    /// </summary>
    /// <remarks>
    /// Each value is overwritten directly after its own place in the order. So a stale replica does not bring it back, and a write that
    /// would have replaced it still counts. The nodes and their moves stay, and hold only ids and stamps. A node that is restored, also
    /// concurrently, holds <paramref name="blank"/>.
    /// </remarks>
    /// <param name="blank">The new value of the erased nodes, such as an empty string.</param>
    /// <exception cref="ArgumentNullException"><paramref name="blank"/> is <see langword="null"/>.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> EraseHidden(T blank)
    {
        ArgumentNullException.ThrowIfNull(blank);
        var shown = new HashSet<TreeNodeId>(NamesBelow(TreeNodeId.Root));
        var values = Empty._values;
        foreach (var (node, held) in _values)
        {
            if (shown.Contains(node) || ValueCodec<T>.Default.Compare(held.Value, blank) == 0) continue;

            // The default source sorts before all writers.
            values = values.Set(node, held.Set(blank, new Stamp(checked(held.Stamp.Time + 1), default)));
        }

        var delta = new ReplicatedTree<T>(default, values, Timeline.Start);
        return new(Merge(delta), delta);
    }

    /// <inheritdoc/>
    public ReplicatedTree<T> Merge(ReplicatedTree<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return this;
        return Join(other, TieRule.Greater);
    }

    private ReplicatedTree<T> Join(ReplicatedTree<T> other, TieRule ties)
    {
        // The side with more moves goes on from what is worked out there, up to the first move that is new to it.
        var (larger, smaller) = MoveCount >= other.MoveCount ? (this, other) : (other, this);
        var added = new MoveUnion.Added();
        var moves = larger._moves.Merge(smaller._moves, new MoveUnion(added));
        var values = _values.Merge(other._values, new LaterRule(ties));
        if (Holds(moves, values)) return this;
        if (other.Ties != TieRule.Later && other.Holds(moves, values)) return other;
        return new ReplicatedTree<T>(moves, values, added.First is { } first ? larger._timeline.Before(first) : larger._timeline);
    }

    /// <inheritdoc/>
    public ReplicatedTree<T> MergeDelta(ReplicatedTree<T> delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        return Join(delta, delta.Ties);
    }

    /// <inheritdoc/>
    public bool IsSubsumedBy(ReplicatedTree<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return MoveCount <= other.MoveCount && other.Merge(this).Equals(other);
    }

    /// <summary>Whether both hold the same moves and the same writes of values.</summary>
    /// <remarks>
    /// Trees with the same shape can hold different moves, and then merge differently. To compare only the visible nodes, use
    /// <see cref="Enumerable.SequenceEqual{T}(IEnumerable{T}, IEnumerable{T})"/>.
    /// </remarks>
    public bool Equals([NotNullWhen(true)] ReplicatedTree<T>? other)
    {
        if (ReferenceEquals(this, other)) return true;
        return other is not null && Moves.AreEqual(_moves, other._moves, default(OwnEquality<Presence>))
            && SortedMap<TreeNodeId, LWWRegister<T>, NaturalOrder<TreeNodeId>>.AreEqual(_values, other._values, default(OwnEquality<LWWRegister<T>>));
    }

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as ReplicatedTree<T>);

    /// <summary>
    /// Hashes the stamps of the moves and the number of values. Leaves out the values, because their codec defines their equality.
    /// </summary>
    public override int GetHashCode()
    {
        var hash = default(HashCode);
        foreach (var entry in _moves) hash.Add(entry.Key.Stamp);
        hash.Add(_values.Count);
        return hash.ToHashCode();
    }

    /// <summary>Whether both hold the same moves and the same writes of values.</summary>
    public static bool operator ==(ReplicatedTree<T>? left, ReplicatedTree<T>? right) => left is null ? right is null : left.Equals(right);

    /// <summary>Whether they differ in a move or in a write of a value.</summary>
    public static bool operator !=(ReplicatedTree<T>? left, ReplicatedTree<T>? right) => !(left == right);

    private Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Put(TreeMove move, SortedMap<TreeNodeId, LWWRegister<T>, NaturalOrder<TreeNodeId>> values)
    {
        // What comes last goes on from here: worked out now, it is for every value that is made from this one.
        if (!_moves.TryCeiling(move, out var next, out _)) _ = Forest;
        else if (next.Contradicts(move)) GroupWrites.ReportLostMove(move.Stamp);
        var delta = new ReplicatedTree<T>(Empty._moves.Set(move, default), values, Timeline.Start);
        var value = Merge(delta);
        return new(value, ReferenceEquals(value, this) ? Empty : delta);
    }

    private bool Holds(Moves moves, SortedMap<TreeNodeId, LWWRegister<T>, NaturalOrder<TreeNodeId>> values) =>
        Moves.AreSame(moves, _moves) && SortedMap<TreeNodeId, LWWRegister<T>, NaturalOrder<TreeNodeId>>.AreSame(values, _values);

    private static TreeMove CreateMove(TreeNodeId node, TreeNodeId parent, Stamp stamp, uint n, bool isCreation)
    {
        EnsureCreated(node);
        if (stamp.Time == 0) throw new ArgumentOutOfRangeException(nameof(stamp), "A stamp's logical time begins at 1.");
        if (node == parent) throw new ArgumentException("A node is not its own parent.", nameof(parent));
        return new TreeMove(stamp, n, node, parent, isCreation);
    }

    private static void EnsureCreated(TreeNodeId node)
    {
        if (!node.IsCreated) throw new ArgumentException($"Nobody created the {node}: it cannot be moved, and has no value.", nameof(node));
    }

    private readonly struct LaterRule(TieRule ties) : IMergeRule<TreeNodeId, LWWRegister<T>>
    {
        public bool KeepsLeft => true;

        public bool KeepsRight => true;

        public bool TryLeft(TreeNodeId key, LWWRegister<T> value, out LWWRegister<T> kept)
        {
            kept = value;
            return true;
        }

        public bool TryRight(TreeNodeId key, LWWRegister<T> value, out LWWRegister<T> kept) => TryLeft(key, value, out kept);

        public bool TryBoth(TreeNodeId key, LWWRegister<T> left, LWWRegister<T> right, out LWWRegister<T> merged)
        {
            merged = left.Join(right, ties);
            return true;
        }
    }
}
