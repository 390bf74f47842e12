using System.Collections.Immutable;
using Scuttlegen.Crdt;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

public sealed record Address(string Street, int? Number = null);

[GossipAction]
public sealed partial record Everything(
    bool Flag,
    int Number,
    decimal Price,
    string Text,
    string? Note,
    Guid Id,
    Column Column,
    DateTimeOffset Time,
    TimeSpan Length,
    PeerId Peer,
    Stamp Stamp,
    ImmutableArray<int> Numbers,
    Address Address)
{
    public int Extra { get; init; }
}

public sealed record Remark(string Text, Remark? Answer);

[GossipAction]
public sealed partial record Remarked(
    ImmutableList<Remark> Remarks, ImmutableHashSet<int> Marks, ImmutableSortedDictionary<string, int> Votes, char Letter, TimeOnly Time)
{
    public required string By { get; init; }

    public DateTime Utc { get; init; }
}

public sealed record Remarks(ImmutableList<Remarked> Actions)
{
    public static Remarks Initial { get; } = new(ImmutableList<Remarked>.Empty);
}

public static class RemarksReducers
{
    [Reducer]
    public static Remarks Add(Remarks state, Remarked action) => new(state.Actions.Add(action));
}

[GossipStore(typeof(Remarks))]
public sealed partial class RemarksStore;

public sealed record Seen(ImmutableList<Everything> Actions)
{
    public static Seen Initial { get; } = new(ImmutableList<Everything>.Empty);
}

public static class SeenReducers
{
    [Reducer]
    public static Seen Add(Seen state, Everything action) => new(state.Actions.Add(action));
}

[GossipStore(typeof(Seen))]
public sealed partial class SeenStore;

[GossipAction]
public sealed partial record Placed(ReplicatedList<int>.Edit Place);

public sealed record Places(ReplicatedList<int> Items)
{
    public static Places Initial { get; } = new(ReplicatedList<int>.Empty);
}

public static class PlacesReducers
{
    [Reducer]
    public static Places Place(Places state, Placed action, ReplayContext context) =>
        new(state.Items.Apply(action.Place, Dot.From(context), context.Stamp));
}

[GossipStore(typeof(Places))]
public sealed partial class PlacesStore;

/// <summary>Actions that the simulation makes up, and how it writes them.</summary>
public sealed class RandomActionTests
{
    [Fact]
    public void Members_of_all_usual_types_are_made_up()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<SeenStore, Seen>(
            seen => seen.Actions.Count < 3 || seen.Actions.All(action => action.Numbers.Length < 2)));
        Assert.Contains("network.Dispatch(0, new Everything(", thrown.Code, StringComparison.Ordinal);
    }

    [Fact]
    public void Collections_and_values_that_hold_their_own_type_are_made_up()
    {
        var seen = new List<Remarked>();
        Simulate.Store<RemarksStore, Remarks>(remarks =>
        {
            if (remarks.Actions is [.., var last]) seen.Add(last);
            return true;
        }, seeds: 10);
        Assert.Contains(seen, action => action.Remarks.Exists(remark => remark.Answer is not null));
        Assert.Contains(seen, action => action.Marks.Count > 1 && action.Votes.Count > 1);
        Assert.All(seen, action => Assert.NotNull(action.By));
    }

    /// <summary>The code must make the same action on machines with other cultures and time zones.</summary>
    [Fact]
    public void Times_are_written_without_text()
    {
        var utc = new DateTime(2030, 5, 1, 12, 30, 0, DateTimeKind.Utc);
        var remarked = new Remarked([], [], ImmutableSortedDictionary<string, int>.Empty, 'a', default) { By = "", Utc = utc };
        var thrown = Assert.Throws<SimulationException>(
            () => Simulate.Store<RemarksStore, Remarks>(remarks => remarks.Actions.IsEmpty, (_, _) => remarked));
        Assert.Contains("Utc = 2030-05-01 12:30:00Z", thrown.Story, StringComparison.Ordinal);
        Assert.Equal("new DateTime(2030, 5, 1, 12, 30, 0, DateTimeKind.Utc)", CSharpLiteral.TryWrite(utc));
        Assert.Equal("new DateTime(1, DateTimeKind.Local)", CSharpLiteral.TryWrite(new DateTime(1, DateTimeKind.Local)));
        Assert.Equal(
            "new DateTimeOffset(2030, 5, 1, 12, 30, 0, TimeSpan.FromSeconds(3600))",
            CSharpLiteral.TryWrite(new DateTimeOffset(2030, 5, 1, 12, 30, 0, TimeSpan.FromHours(1))));
        Assert.Equal("new DateOnly(2030, 5, 1)", CSharpLiteral.TryWrite(new DateOnly(2030, 5, 1)));
        Assert.Equal("-0d", CSharpLiteral.TryWrite(-0d));
    }

    [Fact]
    public void An_action_that_only_the_application_can_make_must_be_given()
    {
        var thrown = Assert.Throws<ArgumentException>(() => RandomValues.MakerOf(typeof(ORSet<int>.Delta), "Merged.Delta"));
        Assert.Contains("a value for Merged.Delta of type ORSet<Int32>.Delta.", thrown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_action_without_short_code_is_written_as_bytes()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<PlacesStore, Places>(
            places => places.Items.Count < 1, (_, places) => new Placed(places.Items.PrepareInsert(0, 7))));
        var bytes = thrown.Code.Split('"')[^2];
        Assert.Contains($"network.Dispatch(0, network.Read(0, \"Placed\", \"{bytes}\"));", thrown.Code, StringComparison.Ordinal);
        var network = new SimulatedNetwork<PlacesStore, Places>(peers: 1);
        network.Dispatch(0, network.Read(0, "Placed", bytes));
        Assert.Equal([7], network[0].Items);
    }
}
