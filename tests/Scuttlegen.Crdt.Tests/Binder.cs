namespace Scuttlegen.Crdt.Tests;

[CrdtState]
public sealed partial record Binder(
    LWWRegister<string> Status,
    LWWMap<int, string> Names,
    ReplicatedTree<string> Tree,
    ReplicatedList<int> List,
    ORMap<int, ORSet<int>> Files,
    ORSet<int> Tags);

/// <summary>Writes each letter in turn to a register, a key and a new node. A hyphen removes the key.</summary>
[GossipAction]
public sealed partial record LettersWritten(string Letters);

/// <summary>Writes each letter in turn with the update's stamp.</summary>
[GossipAction]
public sealed partial record LettersStamped(string Target, string Letters);

[GossipAction]
public sealed partial record BinderListed(ReplicatedList<int>.Edit Edit);

[GossipAction]
public sealed partial record BinderFiled(int Key, int Value, ORMap<int, ORSet<int>>.Removal? Removal = null);

[GossipAction]
public sealed partial record BinderTagged(int Tag, ORSet<int>.Removal? Removal = null);

[GossipAction]
public sealed partial record BinderPrinted;

[GossipStore(typeof(Binder), StateVersion = 1, OrdersByClock = false)]
public sealed partial class BinderStore
{
    [Reducer]
    public static Binder Write(Binder state, LettersWritten action, ReplayContext context)
    {
        state = state.With(tree: state.Tree.Create(TreeNodeId.Root, "m", Dot.From(context), context.Stamp));
        foreach (var letter in action.Letters)
        {
            state = state.With(
                status: state.Status.Set($"{letter}", context),
                names: letter == '-' ? state.Names.Remove(0, context) : state.Names.Set(0, $"{letter}", context),
                tree: state.Tree.SetValue(new TreeNodeId(Dot.From(context)), $"{letter}", context));
        }

        return state;
    }

#pragma warning disable SCUT4016 // The tests need lost writes.
    [Reducer]
    public static Binder WriteStamped(Binder state, LettersStamped action, ReplayContext context)
    {
        var node = new TreeNodeId(Dot.From(context));
        foreach (var letter in action.Letters)
        {
            state = (action.Target, letter) switch
            {
                ("register", _) => state.With(status: state.Status.Set($"{letter}", context.Stamp)),
                ("map", '-') => state.With(names: state.Names.Remove(0, context.Stamp)),
                ("map", _) => state.With(names: state.Names.Set(0, $"{letter}", context.Stamp)),
                ("node", _) => state.With(tree: state.Tree.SetValue(node, $"{letter}", context.Stamp)),
                ("move", '-') => state.With(tree: state.Tree.Remove(node, context.Stamp)),
                ("move", _) => state.With(tree: state.Tree.Move(node, TreeNodeId.Root, context.Stamp)),
                _ => state with { Status = state.Status.Merge(LWWRegister<string>.Empty.Set($"{letter}", context.Stamp)) },
            };
        }

        return state;
    }
#pragma warning restore SCUT4016

    [Reducer]
    public static Binder List(Binder state, BinderListed action, ReplayContext context) =>
        state.With(list: state.List.Apply(action.Edit, Dot.From(context), context.Stamp));

    [Reducer]
    public static Binder File(Binder state, BinderFiled action, ReplayContext context) => state.With(files: action.Removal is null
        ? state.Files.Update(action.Key, files => files.Add(action.Value, Dot.From(context)))
        : state.Files.Remove(action.Removal));

    [Reducer]
    public static Binder Tag(Binder state, BinderTagged action, ReplayContext context) =>
        state.With(tags: action.Removal is null ? state.Tags.Add(action.Tag, Dot.From(context)) : state.Tags.Remove(action.Removal));

    [Reducer]
    public static Binder Print(Binder state, BinderPrinted action, ReplayContext context) =>
        state.With(status: state.Status.Set($"{state.Tags}", context));
}
