using System.Collections.Immutable;
using Scuttlegen;

namespace OlderApplication;

public enum Urgency
{
    Minor,
    Major,
    Critical = 5,
}

[GossipAction("job.added")]
public sealed partial record JobAdded(string Title, Urgency Urgency);

/// <summary>The next version has other rules, and migrates this state.</summary>
public sealed record Workshop(AccessControl Access, ImmutableSortedDictionary<Guid, string> Titles)
{
    public static Workshop Initial { get; } = new(AccessControl.Initial, ImmutableSortedDictionary<Guid, string>.Empty);
}

public static class WorkshopRules
{
    [Reducer]
    public static Workshop Add(Workshop state, JobAdded action, ReplayContext context) =>
        state with { Titles = state.Titles.SetItem(context.NewGuid(), action.Title) };
}

[GossipStore(typeof(Workshop), Name = "workshop", StateVersion = 1, OrdersByClock = false)]
public sealed partial class WorkshopStore;
