using System.Collections.Immutable;
using Scuttlegen.Crdt;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

/// <summary>The simulation reads states by reflection: trees, registers, unions, and types without a canonical form.</summary>
public sealed class StateShapeTests
{
    [Fact]
    public void A_state_with_a_tree_is_simulated_and_printed()
    {
        Simulate.Upgrade<OutlineStore, Outline, OutlineStore, Outline>(seeds: 5);
        var thrown = Assert.Throws<SimulationException>(
            () => Simulate.Store<OutlineStore, Outline>(outline => outline.Tree.Count < 2, (_, _) => new HeadingAdded("one")));
        Assert.Contains("Last = one at ", thrown.Finding, StringComparison.Ordinal);
    }

    [Fact]
    public void Another_case_of_a_union_is_a_change_even_if_its_members_are_equal()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Upgrade<OldChoreStore, OldChore, ChoreStore, Chore>(
            oldActions: (random, _) => new ChoreMarked(random.Next(2) == 0), actions: (_, _) => null));
        Assert.Equal("An upgrade changes State.Status from OldOpen { } to Done { }.", thrown.Finding);
    }

    [Fact]
    public void Copies_of_a_case_without_members_are_equal() => Simulate.Upgrade<OldChoreStore, OldChore, ChoreStore, Chore>(
        oldActions: (_, _) => new ChoreMarked(true), actions: (_, _) => null, seeds: 5);

    [Fact]
    public void States_without_a_canonical_form_are_compared_by_their_properties() => Simulate.Store<DrawingStore>(seeds: 10);
}

[GossipAction]
public sealed partial record HeadingAdded(string Title);

public sealed record Outline(ReplicatedTree<string> Tree, LWWRegister<string> Last)
{
    public static Outline Initial { get; } = new(ReplicatedTree<string>.Empty, LWWRegister<string>.Empty);

    [Reducer]
    public static Outline Add(Outline state, HeadingAdded action, ReplayContext context) => new(
        state.Tree.Create(TreeNodeId.Root, action.Title, Dot.From(context), context.Stamp), state.Last.Set(action.Title, context.Stamp));
}

[GossipStore(typeof(Outline), OrdersByClock = false)]
public sealed partial class OutlineStore;

[GossipAction]
public sealed partial record ChoreMarked(bool IsDone);

[GossipUnion(typeof(OldOpen), typeof(OldDone))]
public abstract record OldStatus;

public sealed record OldOpen : OldStatus;

public sealed record OldDone : OldStatus;

public sealed record OldChore(OldStatus Status)
{
    public static OldChore Initial { get; } = new(new OldOpen());

    [Reducer]
    public static OldChore Mark(OldChore state, ChoreMarked action) => new(action.IsDone ? new OldDone() : new OldOpen());
}

[GossipStore(typeof(OldChore), Name = "Chore")]
public sealed partial class OldChoreStore;

[GossipUnion(typeof(Open), typeof(Done))]
public abstract record Status;

public sealed record Open : Status;

public sealed record Done : Status;

public sealed record Chore(Status Status)
{
    public static Chore Initial { get; } = new(new Open());

    /// <summary>A chore that is done stays done.</summary>
    [Reducer]
    public static Chore Mark(Chore state, ChoreMarked action) => action.IsDone ? new(new Done()) : state;
}

[GossipStore(typeof(Chore), Name = "Chore")]
public sealed partial class ChoreStore;

[GossipAction]
public sealed partial record CircleDrawn(int Radius);

public interface IShape;

public sealed record Circle(int Radius) : IShape;

#pragma warning disable SCUT4001 // The test is about a state without a canonical form.
public sealed record Drawing(ImmutableList<IShape> Shapes)
{
    public static Drawing Initial { get; } = new([]);

    [Reducer]
    public static Drawing Draw(Drawing state, CircleDrawn action) => new(state.Shapes.Add(new Circle(action.Radius)));
}

[GossipStore(typeof(Drawing))]
public sealed partial class DrawingStore;
#pragma warning restore SCUT4001
