using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

/// <summary>A simulated upgrade follows members and values of enums that got another name, and lists what it could not compare.</summary>
public sealed class RenamedMemberTests
{
    private enum OldSize { Small, Large }

    private enum RenamedSize { Small, Big }

    private enum ShiftedSize { Tiny, Small, Large }

    [Fact]
    public void A_renamed_member_that_loses_its_value_is_found()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Upgrade<OldErrandStore, OldErrand, ErrandStore, Errand>(
            oldActions: (_, _) => new ErrandAssigned("root"), actions: (_, _) => null, seeds: 5));
        Assert.Equal("An upgrade changes State.Responsible (was Assignee) from \"root\" to \"\".", thrown.Finding);
    }

    [Fact]
    public void The_result_lists_what_was_not_compared()
    {
        var result = Simulate.Upgrade<OldErrandStore, OldErrand, ErrandStore, Errand>(
            oldActions: (_, _) => new ErrandAssigned("ann"), actions: (_, _) => null, seeds: 5);
        Assert.Equal(
            ["Errand.Rank, which only the new version has", "OldErrand.IsDone, which only the old version has"], result.NotCompared);
        Assert.Contains("Not compared:\n  Errand.Rank", result.ToString(), StringComparison.Ordinal);

        var kept = Simulate.Upgrade<OldErrandStore, OldErrand, ErrandStore, Errand>((x, y) => x.Title == y.Title, seeds: 2);
        Assert.Equal(["all but this: (x, y) => x.Title == y.Title"], kept.NotCompared);
    }

    [Fact]
    public void A_value_of_an_enum_may_get_another_name_but_not_that_of_another_value()
    {
        Assert.Null(StateDifference.Find(OldSize.Large, RenamedSize.Big));
        Assert.Null(StateDifference.Find(OldSize.Large, ShiftedSize.Large));
        Assert.NotNull(StateDifference.Find(OldSize.Small, RenamedSize.Big));
        Assert.NotNull(StateDifference.Find(OldSize.Small, ShiftedSize.Tiny));
    }

    [Fact]
    public void Tuples_of_copied_types_are_compared() =>
        Assert.Equal("State.Item2", StateDifference.Find((OldSize.Small, 1), (RenamedSize.Small, 2))?.Path);
}

[GossipAction]
public sealed partial record ErrandAssigned(string User);

public sealed record OldErrand(string Title, string Assignee, bool IsDone)
{
    public static OldErrand Initial { get; } = new("t", "", false);

    [Reducer]
    public static OldErrand Assign(OldErrand state, ErrandAssigned action) => state with { Assignee = action.User };
}

[GossipStore(typeof(OldErrand), Name = "Errand")]
public sealed partial class OldErrandStore;

public sealed record Errand(int Rank, string Title, string Responsible)
{
    public static Errand Initial { get; } = new(0, "t", "");

    [Reducer]
    public static Errand Assign(Errand state, ErrandAssigned action) =>
        state with { Responsible = action.User == "root" ? "" : action.User };
}

[GossipStore(typeof(Errand), Name = "Errand")]
public sealed partial class ErrandStore;
