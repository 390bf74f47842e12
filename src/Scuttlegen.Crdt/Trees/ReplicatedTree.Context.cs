using System.Runtime.CompilerServices;
using static Scuttlegen.Crdt.ContextWrites;

namespace Scuttlegen.Crdt;

public sealed partial class ReplicatedTree<T>
{
    /// <summary>Creates a node. <see cref="TreeNodeId.From"/> gives its id.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Create(TreeNodeId parent, T value, ReplayContext context, long n = 0) =>
        Create(parent, value, DotOf(context, n), StampOf(context));

    /// <summary>Moves a node. A move onto one of its descendants has no effect, and a move onto the node itself throws.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Move(TreeNodeId node, TreeNodeId parent, ReplayContext context, long n = 0) =>
        Move(node, parent, StampOf(context), Dot.NumberOf(n));

    /// <summary>Moves a node into the trash.</summary>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> Remove(TreeNodeId node, ReplayContext context, long n = 0) =>
        Remove(node, StampOf(context), Dot.NumberOf(n));

    /// <summary>Writes a node's value, unless a later update has written it. An update's last write wins.</summary>
    /// <remarks>The node may be removed, and its creation need not have arrived yet.</remarks>
    /// <exception cref="ArgumentException"><paramref name="node"/> is the root or the trash.</exception>
    /// <exception cref="UnsupportedValueTypeException"><typeparamref name="T"/> has no codec.</exception>
    [OverloadResolutionPriority(-1)]
    public Mutation<ReplicatedTree<T>, ReplicatedTree<T>> SetValue(TreeNodeId node, T value, ReplayContext context) =>
        PutValue(node, value, StampOf(context), TieRule.Later);
}
