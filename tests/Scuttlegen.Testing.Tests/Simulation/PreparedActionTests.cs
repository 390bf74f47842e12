using Scuttlegen.Crdt;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation.Prepared;

/// <summary>Random actions with observations and edits.</summary>
public sealed class PreparedActionTests
{
    private static readonly Lazy<List<(Studio Before, object Action, Studio After)>> Steps = new(Play);

    [Fact]
    public void The_default_simulation_runs_for_all_types() => Assert.True(Simulate.Store<StudioStore>(seeds: 10).Updates > 50);

    [Fact]
    public void Each_observation_takes_effect()
    {
        Always<Untagged>((s, _, t) => t.Shelf.Tags.Count == Math.Max(0, s.Shelf.Tags.Count - 1));
        Always<Left>((s, _, t) => t.Shelf.Rooms.Count == Math.Max(0, s.Shelf.Rooms.Count - 1));
        Always<Unvoted>((s, _, t) => t.Shelf.Votes.Count == Math.Max(0, s.Shelf.Votes.Count - 1));
        Always<Unlisted>((_, a, t) => t.Shelf.Lists[a.Key].Count == 0);
        Always<Allowed>((_, a, t) => t.Shelf.Rights.Contains(a.Word));
        Always<Chosen>((_, a, t) => t.Shelf.Fields[a.Key] is [2]);
        Always<Switched>((_, _, t) => !t.Shelf.Lamp.IsEnabled && t.Shelf.Consent.IsEnabled && t.Shelf.Count.Value == 0);
    }

    [Fact]
    public void Each_edit_fits_the_value_that_its_reducer_changes()
    {
        Always<Titled>((s, a, t) => t.PageOf(a.Page).Title.Length - s.PageOf(a.Page).Title.Length == Growth(a.Edit.By(default)));
        Always<Written>((s, a, t) => t.PageOf(a.Page).Body.Length - s.PageOf(a.Page).Body.Length == Growth(a.Edit));
        Always<Ordered>((s, a, t) => t.PageOf(a.Page).List is { IsWaiting: false } list && list != s.PageOf(a.Page).List);
        Always<Planted>((s, a, t) => a.Parent.IsTrash || t.PageOf(a.Page).Tree.Count > s.PageOf(a.Page).Tree.Count);
        Always<Grafted>((s, a, _) => s.PageOf(a.Page).Tree.Contains(a.Node));
        Assert.Contains(Steps.Value, step => step.Action is Titled { Edit.DeletedCount: > 0 });
        Assert.Contains(Steps.Value, step => step.After.PageOf(true).List.Count < step.Before.PageOf(true).List.Count);
        Assert.Contains(
            Steps.Value.SelectMany(step => step.After.Pages.Values),
            page => page.Marks.ToHtml(page.Body).Contains("<strong>", StringComparison.Ordinal));

        static long Growth(ReplicatedText.Edit edit) => edit.Text.Length - edit.DeletedCount;
    }

    [Fact]
    public void A_failure_is_shrunk_to_a_story_with_the_edits()
    {
        var thrown = Assert.Throws<SimulationException>(() => Simulate.Store<PlacesStore, Places>(places => places.Items.Count < 3));
        Assert.InRange(thrown.Code.Split("network.Read(").Length - 1, 2, 3);
    }

    private static void Always<TAction>(Func<Studio, TAction, Studio, bool> holds)
    {
        var steps = Steps.Value.FindAll(step => step.Action is TAction);
        Assert.True(steps.Count > 5, typeof(TAction).Name);
        Assert.All(steps, step => Assert.True(holds(step.Before, (TAction)step.Action, step.After), $"{step.Action}"));
    }

    private static List<(Studio, object, Studio)> Play()
    {
        var version = ApplicationVersion<Studio>.Of<StudioStore>(actions: RandomActions<Studio>.Of<StudioStore>());
        var (run, steps) = (new NetworkRun(version, new LinkFaults()), new List<(Studio, object, Studio)>());
        run.AddPeer(version);
        run.AddPeer(version);
        for (var seed = 0; seed < 400; seed++)
        {
            run.Run(TimeSpan.FromSeconds(1));
            var process = run.Peers[seed % 2].Process!;
            var before = (Studio)process.State;
            if (process.DrawAction(new Choices(seed * seed, null), seed % 2) is not { } action) continue;
            run.Dispatch(seed % 2, action);
            steps.Add((before, action, (Studio)process.State));
        }

        return steps;
    }
}
