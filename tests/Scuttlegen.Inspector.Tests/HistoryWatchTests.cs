using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector.Tests;

/// <summary>The inspector looks only at the parts of a history that have changed.</summary>
public sealed class HistoryWatchTests
{
    [Fact]
    public async Task It_finds_the_same_as_a_comparison_of_all_updates()
    {
        await using var travellers = await Travellers.MeetAsync();
        var store = ((IInspectableStore)travellers.Ann).Inspect();

        // More than one chunk of the log.
        for (var amount = 0; amount < 1200; amount++) travellers.Ann.Dispatch(new MoneyPaid(amount));
        await travellers.MeetAgainAsync();
        var watch = new HistoryWatch(store.GetHistory());
        var filter = new UpdateFilter("MoneyPaid", travellers.Ben.Source, null, null, Search: null, Folds: false);
        var filtered = Filter(store, filter);
        for (var round = 1; round <= 4; round++)
        {
            var former = travellers.Ann.History.Select(static update => update.Stamp).ToList();
            await travellers.HearLateAsync(
                ben =>
                {
                    for (var amount = 0; amount < round * 300; amount++) ben.Dispatch(new MoneyPaid(amount));
                },
                ann =>
                {
                    ann.Dispatch(new GoalSet("The lake"));
                    former.Add(ann.History.LastStamp!.Value);
                    Follow();
                });
            Follow();
            var known = former.ToHashSet();
            foreach (var stamp in travellers.Ann.History.Select(static update => update.Stamp).Where(stamp => !known.Contains(stamp)))
                Assert.Equal(former.Count(earlier => earlier > stamp), watch.FindLate(stamp)?.Passed ?? 0);
            var fresh = Filter(store, filter);
            fresh.Follow(watch, isTimeUp: static () => false);
            Assert.Equal(fresh.Places, filtered.Places);
            Assert.Equal(150 * round * (round + 1), filtered.Places.Count);
        }

        void Follow()
        {
            filtered.Forget(watch.Follow(store.GetHistory(), DateTimeOffset.UnixEpoch));
            filtered.Follow(watch, isTimeUp: static () => false);
        }
    }

    /// <summary>Otherwise, the inspector would take the time of its next question for that of the arrival.</summary>
    [Fact]
    public async Task It_hears_of_updates_that_change_nothing()
    {
        await using var travellers = await Travellers.MeetAsync();
        var changes = 0;
        using var subscription = ((IInspectableStore)travellers.Ann).Inspect().Subscribe(() => Interlocked.Increment(ref changes));
        travellers.Ben.DispatchUnchecked(new ItemTaken(7, "Ben"));
        await Eventually.Holds(() => travellers.Ann.History.Count == 1);
        Assert.Same(Trip.Initial, travellers.Ann.State);
        Assert.NotEqual(0, changes);
    }

    private static FilteredPlaces Filter(StoreInspection store, UpdateFilter filter) =>
        new(store, filter, new KeyStrokes(store, new ContractLayouts(store.Contract)), getText: static (_, _, _) => "");
}
