using Scuttlegen.Tests;

namespace Scuttlegen.Cuts.Tests;

/// <summary>Everything that an application can ask a store whose log was cut.</summary>
public sealed class HistoryAfterCutTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_history_begins_with_the_snapshot()
    {
        await using var pad = await Pads.OpenAsync(null);
        var first = pad.Dispatch(new LineAdded("a"));
        var last = pad.Dispatch(new LineAdded("b"));
        var old = pad.History;
        await pad.CutAsync(Pads.Everything, Cancel);
        Assert.Empty(pad.History);
        Assert.Equal(["a", "b"], pad.History.InitialState.Lines);
        Assert.Equal(["a", "b"], pad.History.StateAt(new Stamp(last.Time + 100, last.Source)).Lines);

        var next = pad.Dispatch(new LineAdded("c"));
        Assert.True(next > last);
        Assert.Single(pad.History);
        Assert.Equal(["a", "b", "c"], pad.History.WithStates().Single().State.Lines);
        Assert.Equal(["a", "b", "c"], pad.History.WithStatesBackwards().Single().State.Lines);
        Assert.Equal(["a", "b", "c"], pad.History.StateAt(next).Lines);
        Assert.Throws<HistoryCutException>(() => pad.History.StateAt(first));
        Assert.Equal((1, 2), (pad.Statistics.Updates, pad.Statistics.UpdatesCut));
        Assert.Empty(pad.History.Unapplied());

        // A history that was taken before the cut does not change.
        Assert.Equal(2, old.Count);
        Assert.Equal(["a"], old.StateAt(first).Lines);
    }

    [Fact]
    public async Task There_is_no_state_at_a_covered_update()
    {
        await using var pad = await Pads.OpenAsync(null);
        pad.Dispatch(new LineAdded("a"));
        var last = pad.Dispatch(new LineAdded("b"));
        await pad.CutAsync(Pads.Everything, Cancel);
        Assert.Throws<HistoryCutException>(() => pad.History.StateAt(last));
    }

    [Fact]
    public async Task Guards_judge_updates_by_the_snapshot()
    {
        var network = new InMemoryNetwork();
        await using var pad = await Pads.OpenAsync(network);
        pad.Dispatch(new PageTurned(1));
        pad.Dispatch(new PageTurned(2));
        await pad.CutAsync(Pads.Everything, Cancel);
        Assert.False(pad.CanDispatch(new PageTurned(1)));
        Assert.True(pad.CanDispatch(new PageTurned(3)));
        await using var guest = await Pads.OpenAsync(network);
        await Pads.AgreeAsync(pad, guest);
        Assert.True(guest.CanDispatch(new PageTurned(3)));
        guest.Dispatch(new PageTurned(3));
        guest.DispatchUnchecked(new PageTurned(9));
        await Pads.AgreeAsync(pad, guest);
        Assert.Equal(3, pad.State.Page);
        Assert.Single(guest.History.Unapplied());
    }

    [Fact]
    public async Task Every_peer_is_told_once_and_subscribers_see_no_other_state()
    {
        var network = new InMemoryNetwork();
        await using var owner = await Pads.OpenAsync(network);
        await using var guest = await Pads.OpenAsync(network);
        var (owners, guests) = (Pads.Listen(owner), Pads.Listen(guest));
        guest.Dispatch(new DraftTyped("draft"));
        owner.Dispatch(new LineAdded("a"));
        await Pads.AgreeAsync(owner, guest);
        var seen = new List<(int, string)>();
        using var subscription = guest.Subscribe(state => seen.Add((state.Lines.Count, state.Draft)), Delivery.Immediate);
        await owner.CutAsync(Pads.Everything, Cancel);
        await Pads.AgreeAsync(owner, guest);
        await Eventually.Holds(() => owners().OfType<LogCut>().Any() && guests().OfType<LogCut>().Any());
        Assert.Equal(owners().OfType<LogCut>().Single(), guests().OfType<LogCut>().Single());
        Assert.All(seen, static item => Assert.Equal((1, "draft"), item));
        Assert.DoesNotContain(guests(), static happened => happened is DivergenceDetected or ReducerThrew or CutNotReadable);
    }

    [Fact]
    public async Task Local_actions_stay_where_they_are()
    {
        await using var pad = await Pads.OpenAsync(null);
        pad.Dispatch(new LineAdded("a"));
        pad.Dispatch(new DraftTyped("one"));
        await pad.CutAsync(Pads.Everything, Cancel);
        Assert.Equal("one", pad.State.Draft);
        pad.Dispatch(new DraftTyped("two"));
        pad.Dispatch(new LineAdded("b"));
        await pad.CutAsync(Pads.Everything, Cancel);
        Assert.Equal(("two", 2), (pad.State.Draft, pad.State.Lines.Count));
    }
}
