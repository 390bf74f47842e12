using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Authority.Tests.Undo;

[GossipAction] public sealed partial record FolderCreated(TreeNodeId Parent);
[GossipAction] public sealed partial record FolderMoved(TreeNodeId Node, TreeNodeId Parent);

public sealed record Drive(ReplicatedTree<int> Tree)
{
    public static Drive Initial { get; } = new(ReplicatedTree<int>.Empty);

    [Reducer]
    public static Drive Apply(Drive s, FolderCreated a, ReplayContext c) => new(s.Tree.Create(a.Parent, 0, Dot.From(c), c.Stamp));

    [Reducer]
    public static Drive Apply(Drive s, FolderMoved a, ReplayContext c) => new(s.Tree.Move(a.Node, a.Parent, c.Stamp));
}

[GossipStore(typeof(Drive))]
public sealed partial class DriveStore;

/// <summary>Ann undoes the creation of a folder in which Bob has created another.</summary>
public sealed class TreeUndoTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_stack_refuses_that_undo_and_goes_on_with_older_steps(bool isRedone)
    {
        await using var store = await DriveStore.OpenAsync(cancellationToken: Cancel);
        var (ann, bob) = (StackOf(store), StackOf(store));
        ann.Dispatch(new FolderCreated(TreeNodeId.Root));
        var older = store.State.Tree.Single().Id;
        ann.Dispatch(new FolderCreated(TreeNodeId.Root));
        if (isRedone) Assert.Null(ann.Undo() ?? ann.Redo());
        bob.Dispatch(new FolderCreated(store.State.Tree.Single(node => node.Id != older).Id));
        Assert.Contains("others have put below", ann.Undo()?.Message, StringComparison.Ordinal);
        Assert.Equal(3, store.State.Tree.Count);

        Assert.Null(ann.Undo());
        Assert.Equal((2, false), (store.State.Tree.Count, store.State.Tree.Contains(older)));
    }

    [Fact]
    public async Task A_user_can_redo_the_removal_of_a_folder_with_its_children()
    {
        await using var store = await DriveStore.OpenAsync(cancellationToken: Cancel);
        var ann = StackOf(store);
        store.Dispatch(new FolderCreated(TreeNodeId.Root));
        var folder = store.State.Tree.Single().Id;
        store.Dispatch(new FolderCreated(folder));
        ann.Dispatch(new FolderMoved(folder, TreeNodeId.Trash));
        Assert.Null(ann.Undo() ?? ann.Redo());
        Assert.Empty(store.State.Tree);
    }

    private static UndoStack<Drive> StackOf(Store<Drive> store) => new UndoStack<Drive>(store)
        .For<FolderCreated>((_, step) => MoveBack(step, new TreeNodeId(step.Dot)))
        .For<FolderMoved>((a, step) => MoveBack(step, a.Node));

    private static FolderMoved? MoveBack(UndoStep<Drive> step, TreeNodeId node) =>
        step.Invert(s => s.Tree, node) is { } parent ? new FolderMoved(node, parent) : null;
}
