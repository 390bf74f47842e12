using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Authority.Tests.Undo;

[GossipAction]
public sealed partial record Typed(ReplicatedText.Edit Edit);

[GossipAction]
public sealed partial record TypedShort(ReplicatedText.ShortEdit Edit);

[GossipAction]
public sealed partial record Listed(ReplicatedList<string>.Edit Edit);

[GossipAction]
public sealed partial record NodeCreated(TreeNodeId Parent, int Value);

[GossipAction]
public sealed partial record NodeMoved(TreeNodeId Node, TreeNodeId Parent);

[GossipAction]
public sealed partial record Tagged(int Tag);

[GossipAction]
public sealed partial record Untagged(ORSet<int>.Removal Removal);

[GossipAction]
public sealed partial record Linked(int Key, int Value);

[GossipAction]
public sealed partial record Unlinked(int Value, ORMap<int, ORSet<int>>.Removal Removal);

[GossipAction]
public sealed partial record Filed(int Key, int Value);

[GossipAction]
public sealed partial record Unfiled(int Value, ORMap<int, ORSet<int>>.Removal Removal);

[GossipAction]
public sealed partial record Priced(int Key, int? Price);

[GossipAction]
public sealed partial record Painted(string Colour);

[GossipAction]
public sealed partial record Paid(int Amount);

[GossipAction]
public sealed partial record Locked(bool IsLocked);

/// <summary>Makes the reducer ignore text edits, although no guard refuses them.</summary>
[GossipAction]
public sealed partial record Frozen;

/// <summary>Brings the CRDTs of another store, so that a test decides exactly which edits are concurrent.</summary>
[GossipAction]
public sealed partial record Merged(Sheet Sheet);

[CrdtState]
public sealed partial record Sheet(
    ReplicatedText Text,
    ReplicatedList<string> List,
    ReplicatedTree<int> Tree,
    ORSet<int> Tags,
    ORMultiMap<int, int> Links,
    ORMap<int, ORSet<int>> Files,
    LWWMap<int, int> Prices);

public sealed record Look(string Colour);

public sealed record Desk(Sheet Sheet, Look Look, int Balance, bool IsLocked, bool IsFrozen)
{
    public static Desk Initial { get; } = new(Sheet.Empty, new Look("white"), 0, IsLocked: false, IsFrozen: false);

    public string Colour => Look.Colour;

    public string Shown => Sheet.Text.ToString();
}

[GossipStore(typeof(Desk), StateVersion = 1, OrdersByClock = false)]
public sealed partial class DeskStore;

[GossipStore(typeof(Desk), StateVersion = 1, HasAuthority = true)]
public sealed partial class ConfirmedDeskStore;

public static class DeskRules
{
    [Guard]
    public static bool MayType(Desk desk, Typed action) => !desk.IsLocked;

    [Guard]
    public static bool IsCovered(Desk desk, Paid action) => (long)desk.Balance + action.Amount >= 0;

    [Reducer]
    [SuppressMessage("Scuttlegen.State", "SCUT4019", Justification = "The tests need edits that a guard refuses.")]
    public static Desk Type(Desk desk, Typed action, ReplayContext context) =>
        desk.IsFrozen ? desk : desk with { Sheet = desk.Sheet with { Text = desk.Sheet.Text.Apply(action.Edit, Dot.From(context)) } };

    [Reducer]
    public static Sheet Type(Sheet sheet, TypedShort action, ReplayContext context) =>
        sheet with { Text = sheet.Text.Apply(action.Edit.By(context.Source), Dot.From(context)) };

    [Reducer]
    public static Sheet List(Sheet sheet, Listed action, ReplayContext context) =>
        sheet with { List = sheet.List.Apply(action.Edit, Dot.From(context), context.Stamp) };

    [Reducer]
    public static Sheet Create(Sheet sheet, NodeCreated action, ReplayContext context) =>
        sheet with { Tree = sheet.Tree.Create(action.Parent, action.Value, Dot.From(context), context.Stamp) };

    [Reducer]
    public static Sheet Move(Sheet sheet, NodeMoved action, ReplayContext context) =>
        sheet with { Tree = sheet.Tree.Move(action.Node, action.Parent, context.Stamp) };

    [Reducer]
    public static Sheet Tag(Sheet sheet, Tagged action, ReplayContext context) =>
        sheet with { Tags = sheet.Tags.Add(action.Tag, Dot.From(context)) };

    [Reducer]
    public static Sheet Untag(Sheet sheet, Untagged action) => sheet with { Tags = sheet.Tags.Remove(action.Removal) };

    [Reducer]
    public static Sheet Link(Sheet sheet, Linked action, ReplayContext context) =>
        sheet with { Links = sheet.Links.Add(action.Key, action.Value, Dot.From(context)) };

    [Reducer]
    public static Sheet Unlink(Sheet sheet, Unlinked action) => sheet with { Links = sheet.Links.Remove(action.Removal) };

    [Reducer]
    public static Sheet File(Sheet sheet, Filed action, ReplayContext context) =>
        sheet with { Files = sheet.Files.Update(action.Key, files => files.Add(action.Value, Dot.From(context))) };

    [Reducer]
    public static Sheet Unfile(Sheet sheet, Unfiled action) => sheet with { Files = sheet.Files.Remove(action.Removal) };

    [Reducer]
    public static Sheet Price(Sheet sheet, Priced action, ReplayContext context) => sheet with
    {
        Prices = action.Price is { } price
            ? sheet.Prices.Set(action.Key, price, context.Stamp)
            : sheet.Prices.Remove(action.Key, context.Stamp),
    };

    [Reducer]
    public static Sheet Merge(Sheet sheet, Merged action) => sheet.Merge(action.Sheet);

    [Reducer]
    public static Look Paint(Look look, Painted action) => new(action.Colour);

    [Reducer]
    public static Desk Pay(Desk desk, Paid action) => desk with { Balance = unchecked(desk.Balance + action.Amount) };

    [Reducer]
    public static Desk Lock(Desk desk, Locked action) => desk with { IsLocked = action.IsLocked };

    [Reducer]
    public static Desk Freeze(Desk desk, Frozen action) => desk with { IsFrozen = true };
}

internal static class DeskUndo
{
    public static UndoStack<Desk> NewStack(this Store<Desk> store) => new UndoStack<Desk>(store)
        .For<Typed>((a, step) => step.Invert(s => s.Sheet.Text, a.Edit) is { } edit ? a with { Edit = edit } : null)
        .For<TypedShort>((a, step) => step.Invert(s => s.Sheet.Text, a.Edit) is { } edit ? a with { Edit = edit } : null)
        .For<Listed>((a, step) => step.Invert(s => s.Sheet.List, a.Edit) is { } edit ? a with { Edit = edit } : null)
        .For<NodeCreated>((_, step) => MoveBack(step, new TreeNodeId(step.Dot)))
        .For<NodeMoved>((a, step) => MoveBack(step, a.Node))
        .For<Tagged>((a, step) => step.Invert(s => s.Sheet.Tags, a.Tag) is { } removal ? new Untagged(removal) : null)
        .For<Untagged>((a, step) =>
            step.TryRestore(s => s.Sheet.Tags.Contains(a.Removal.Element), out _) ? new Tagged(a.Removal.Element) : null)
        .For<Linked>((a, step) => step.Invert(s => s.Sheet.Links, a.Key, a.Value) is { } removal ? new Unlinked(a.Value, removal) : null)
        .For<Unlinked>((a, step) =>
            step.TryRestore(s => s.Sheet.Links[a.Removal.Key].Contains(a.Value), out _) ? new Linked(a.Removal.Key, a.Value) : null)
        .For<Filed>((a, step) => step.Invert(s => s.Sheet.Files, a.Key) is { } removal ? new Unfiled(a.Value, removal) : null)
        .For<Unfiled>((a, _) => new Filed(a.Removal.Key, a.Value))
        .For<Priced>((a, step) =>
            step.TryRestore(s => s.Sheet.Prices, a.Key, out var had, out var old) ? a with { Price = had ? old : null } : null)
        .For<Painted>((_, step) => step.TryRestore(s => s.Colour, out var old) ? new Painted(old) : null)
        .For<Paid>((a, _) => new Paid(-a.Amount));

    public static Stamp Type(this UndoStack<Desk> undo, int index, int length, string text, TimeSpan joinWithin = default) =>
        undo.Dispatch(desk => new Typed(desk.Sheet.Text.PrepareReplace(index, length, text)), joinWithin);

    private static NodeMoved? MoveBack(UndoStep<Desk> step, TreeNodeId node) =>
        step.Invert(s => s.Sheet.Tree, node) is { } parent ? new NodeMoved(node, parent) : null;
}
