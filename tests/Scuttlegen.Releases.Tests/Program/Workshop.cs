using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

public enum Urgency
{
    Minor,
    Major,
    Critical = 5,
}

[Flags]
public enum Trades
{
    None = 0,
    Wood = 1,
    Metal = 2,
    Paint = 8,
}

[GossipAction("job.added")]
public sealed partial record JobAdded(string Title, Urgency Urgency);

[GossipAction("job.changed")]
public sealed partial record JobChanged(Guid Job, string Title, Trades Trades);

[GossipAction("job.removed")]
public sealed partial record JobRemoved(Guid Job);

[GossipAction("lot.drawn")]
public sealed partial record LotDrawn;

[GossipAction("typed")]
public sealed partial record Typed(ReplicatedText.ShortEdit Edit);

[GossipAction("catalogue.set")]
public sealed partial record CatalogueSet(Catalogue Catalogue);

public sealed record Job(Guid Id, string Title, Urgency Urgency, Trades Trades = Trades.None);

/// <summary><see cref="OlderApplication.Workshop"/>, as snapshots of version 1 hold it.</summary>
public sealed record WorkshopV1(AccessControl Access, ImmutableSortedDictionary<Guid, string> Titles);

/// <summary>A state that can be cut. It is in its second version, and so are its rules.</summary>
/// <param name="Wins">The sequences of the updates whose lots have won.</param>
public sealed record Workshop(
    AccessControl Access, ImmutableList<Job> Jobs, ImmutableList<ulong> Wins, ReplicatedText Notes, Catalogue? Catalogue)
{
    public static Workshop Initial { get; } = new(AccessControl.Initial, [], [], ReplicatedText.Empty, null);
}

public static class WorkshopRules
{
    [Reducer(Until = 1), DrawsAs("OlderApplication.WorkshopRules.Add(job.added)")]
    public static Workshop AddLast(Workshop state, JobAdded action, ReplayContext context) =>
        state with { Jobs = state.Jobs.Add(new Job(context.NewGuid(), action.Title, action.Urgency)) };

    [Reducer(Since = 2), DrawsAs("OlderApplication.WorkshopRules.Add(job.added)")]
    public static Workshop AddFirst(Workshop state, JobAdded action, ReplayContext context) =>
        state with { Jobs = state.Jobs.Insert(0, new Job(context.NewGuid(), action.Title, action.Urgency)) };

    [Guard(Since = 2)]
    public static bool HasTitle(Workshop state, JobAdded action) => action.Title.Length > 0;

    [Reducer]
    public static Workshop Change(Workshop state, JobChanged action)
    {
        var index = state.Jobs.FindIndex(job => job.Id == action.Job);
        if (index < 0) return state;
        return state with { Jobs = state.Jobs.SetItem(index, state.Jobs[index] with { Title = action.Title, Trades = action.Trades }) };
    }

    [Reducer]
    public static Workshop Remove(Workshop state, JobRemoved action) =>
        state with { Jobs = state.Jobs.RemoveAll(job => job.Id == action.Job) };

    [Guard]
    public static bool IsLucky(Workshop state, LotDrawn action, ReplayContext context) => context.NextBoolean();

    [Reducer]
    public static Workshop Win(Workshop state, LotDrawn action, ReplayContext context) =>
        state with { Wins = state.Wins.Add(context.Sequence) };

#pragma warning disable SCUT4020 // The frozen logs of this store keep no places.
    [Reducer]
    public static Workshop Type(Workshop state, Typed action, ReplayContext context) =>
        state with { Notes = state.Notes.Apply(action.Edit.By(context.Source), Dot.From(context)) };
#pragma warning restore SCUT4020

    [Reducer]
    public static Workshop Set(Workshop state, CatalogueSet action) => state with { Catalogue = action.Catalogue };
}

[GossipStore(typeof(Workshop), Name = "workshop", Version = 2, StateVersion = 2, OrdersByClock = false)]
public sealed partial class WorkshopStore
{
    [StateMigration(From = 1)]
    private static Workshop Migrate(WorkshopV1 old) =>
        new(old.Access, [.. old.Titles.Select(job => new Job(job.Key, job.Value, Urgency.Minor))], [], ReplicatedText.Empty, null);
}
