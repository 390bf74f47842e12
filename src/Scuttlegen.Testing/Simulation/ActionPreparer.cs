using Scuttlegen.Crdt;
using Scuttlegen.Runtime;
using Parts = System.Collections.Generic.List<(Scuttlegen.Testing.StatePath Path, object Value)>;

namespace Scuttlegen.Testing;

/// <summary>
/// Makes one random action, and prepares its observations and edits. Only the reducer knows which CRDT a member is for. So each CRDT of
/// the state proposes a value, and a preview shows whether that value changes this same CRDT. The action's other members stay as drawn.
/// </summary>
internal sealed class ActionPreparer<TState>(SteppedReplica<TState> replica, Choices choices, RandomValues.Maker make)
{
    private const int TriesPerTree = 4;

    private readonly StateValues _known = new(replica.State);
    private readonly List<PreparedMember> _members = [];
    private object[] _neutral = [];
    private Parts _parts = [];
    private Parts? _edited;

    /// <returns><see langword="null"/> if the action needs nodes that no tree has yet.</returns>
    public object? Prepare()
    {
        _known.Prepare = member =>
        {
            _members.Add(member with { Author = replica.Source });
            return member.Neutral();
        };
        var action = make(choices, _known);

        // An action without prepared members needs no preview of its reducer.
        if (_members.Count == 0) return action;
        var random = new Random(_members[0].Seed);
        _parts = [.. CrdtsIn(replica.State).OrderBy(_ => random.Next())];
        _neutral = [.. _members.Select(static member => member.Neutral())];
        if (_neutral.Any(static value => value is TreeNodeId) && !TryChooseNodes(random)) return null;
        var baseline = Preview(_neutral);
        object[] named = [.. StateParts.Of(action).Select(static part => part.Value)];
        return Make([.. _neutral.Select((value, index) => value is TreeNodeId ? value : Choose(index, named, baseline))]);
    }

    private static Parts CrdtsIn(TState state) =>
        StateParts.Of(state).FindAll(static part => part.Value.GetType().Assembly == typeof(Dot).Assembly);

    private static bool IsTree((StatePath Path, object Value) part) => StateParts.Is(part.Value, typeof(ReplicatedTree<>));

    private object Choose(int index, object[] named, Parts baseline)
    {
        // Marks and anchors belong to the text that the action edits, if it edits one.
        var member = _members[index];
        var isMarks = member.Type == typeof(TextMarks.Edit);
        var edited = isMarks || member.Type == typeof(SequenceAnchor) ? _edited : null;
        foreach (var (path, crdt) in edited ?? _parts)
        {
            foreach (var value in member.Propose(crdt, named))
            {
                if (edited is not null || value is SequenceAnchor) return value;
                if (Show(Preview([.. _neutral[..index], value, .. _neutral[(index + 1)..]])).SequenceEqual(Show(baseline))) continue;
                if (crdt is ReplicatedText) _edited = [(path, crdt)];
                return value;

                Parts Show(Parts parts) =>
                    parts.FindAll(part => isMarks ? part.Value is TextMarks && part.Path.Owner == path.Owner : part.Path == path);
            }
        }

        return member.FromEmpty();
    }

    /// <summary>Gives the action nodes of the tree that it changes. A tree throws if the root is moved, or a node into itself.</summary>
    private bool TryChooseNodes(Random random)
    {
        var (trees, count) = (_parts.FindAll(IsTree), _neutral.Count(static value => value is TreeNodeId));
        object[]? harmless = null;
        foreach (var tree in trees.SelectMany(static tree => Enumerable.Repeat(tree, TriesPerTree)))
        {
            object[] nodes = [.. StateParts.ChildrenOf(tree.Value).Select(static node => StateParts.Read(node.Value!, "Id")!)];
            if (nodes.Length >= count) harmless = nodes;
            Put([.. nodes, random.Next(8) == 0 ? TreeNodeId.Trash : TreeNodeId.Root]);
            if (!Preview(_neutral).Contains(tree)) return true;
        }

        // The action may create its tree. Or it changes none, for example because its reducer throws, which the simulation must find.
        Put([TreeNodeId.Root]);
        if (Preview(_neutral).Where(IsTree).Except(trees).Any()) return true;
        if (harmless is not null) Put(harmless);
        return harmless is not null;

        void Put(object[] nodes)
        {
            random.Shuffle(nodes);
            var next = 0;
            _neutral = [.. _neutral.Select(value => value is TreeNodeId ? nodes[next++ % nodes.Length] : value)];
        }
    }

    private Parts Preview(object[] values) => CrdtsIn(replica.Preview(Make(values)));

    private IGossipAction Make(object[] values)
    {
        var next = 0;
        _known.Prepare = _ => values[next++];
        return (IGossipAction)make(choices.Repeat(), _known)!;
    }
}
