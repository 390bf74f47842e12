using System.Collections.Concurrent;
using Scuttlegen.Generators.Tests.Fixtures;
using Scuttlegen.Runtime;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Replay;

/// <summary>An author notices that an update of its own does not count, also when somebody else's late update decides it.</summary>
[Slow]
public sealed class OwnRefusalTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Of_two_who_take_one_seat_while_apart_the_loser_is_told()
    {
        var network = new InMemoryNetwork();
        var connection = network.Connect();
        await using var one = await SeatStore.OpenAsync(o => o.AllowUnsigned().UseTransport(connection), Cancel);
        await using var two = await SeatStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        var told = new ConcurrentQueue<(SeatStore Store, UpdateRefused Refused)>();
        using var first = one.SubscribeToEvents(happened => Note(one, happened));
        using var second = two.SubscribeToEvents(happened => Note(two, happened));
        connection.Disconnect();
        var stamps = new Dictionary<SeatStore, Stamp>
        {
            [one] = await one.DispatchAsync(new Seated("one"), Cancel),
            [two] = await two.DispatchAsync(new Seated("two"), Cancel),
        };
        Assert.Empty(told);
        connection.Reconnect();
        await Eventually.Holds(() => one.History.Count == 2 && two.History.Count == 2 && !told.IsEmpty);
        var (loser, refused) = Assert.Single(told);
        Assert.Equal((stamps[loser], "Seated", "SeatReducers.IsFree"), (refused.Stamp, refused.Kind, refused.Guard));
        Assert.Equal(loser == one ? "two" : "one", one.State.Taken);

        // Whoever asks afterwards is told the same on both.
        foreach (var store in new[] { one, two })
        {
            var (update, cause) = Assert.Single(store.History.Unapplied());
            Assert.Equal((refused.Stamp, refused.Guard), (update.Stamp, cause.DecidedBy));
        }

        void Note(SeatStore store, StoreEvent happened)
        {
            if (happened is UpdateRefused refusal) told.Enqueue((store, refusal));
        }
    }

    [Fact]
    public async Task A_late_update_that_makes_an_update_count_is_told()
    {
        var network = new InMemoryNetwork();
        var connection = network.Connect();
        var clock = new FixedDate();
        await using var host = await HouseStore.OpenAsync(o => Join(o, connection), Cancel);
        await using var guest = await HouseStore.OpenAsync(o => Join(o, network.Connect()), Cancel);
        var told = new ConcurrentQueue<StoreEvent>();
        using var subscription = guest.SubscribeToEvents(happened =>
        {
            if (happened is UpdateRefused or UpdateNoLongerRefused) told.Enqueue(happened);
        });
        connection.Disconnect();

        // At equal logical times either peer may come first: the door is open when the guest enters all the same.
        guest.Dispatch(new DoorClosed());
        guest.Dispatch(new DoorClosed());
        var stamp = await guest.DispatchUncheckedAsync(new Entered("Ann"), Cancel);
        for (var i = 0; i < 3; i++) await host.DispatchAsync(new DoorOpened(), Cancel);
        await Eventually.Holds(() => told.Count == 1);
        connection.Reconnect();
        await Eventually.Holds(() => told.Count == 2);
        Assert.Equal([new UpdateRefused(stamp, "Entered", "HouseRules.IsOpen"), new UpdateNoLongerRefused(stamp, "Entered")], told);
        Assert.Equal("Ann ", guest.State.Guests);
        Assert.Empty(guest.History.Unapplied());

        StoreOptions Join(StoreOptions o, InMemoryTransport link) => o.AllowUnsigned().UseTransport(link) with { TimeProvider = clock };
    }

    /// <summary>Random late updates: what was told is always what folding everything from the start says.</summary>
    [Fact]
    public void What_was_told_is_what_a_fold_from_the_start_says() => OwnThreads.Run(2000, static seed => new Run(seed).Check());

    /// <summary>Logical times follow the date, so a pause between two dispatches would change their order. Timers still run.</summary>
    private sealed class FixedDate : TimeProvider
    {
        private readonly DateTimeOffset _date = System.GetUtcNow();

        public override DateTimeOffset GetUtcNow() => _date;
    }

    private sealed class Run(int seed)
    {
        private static readonly StoreId Store = StoreId.Create("mill", "");

        private readonly Random _random = new(seed);
        private readonly SourceTable _sources = new();

        public void Check()
        {
            for (byte i = 0; i < 3; i++)
            {
                var id = new byte[PeerId.Size];
                id[0] = (byte)(9 - i);
                _sources.GetOrAdd(new Source(new PeerId(id), 0));
            }

            var table = MillStore.Table;
            var refusals = new OwnRefusals(_sources, _sources[1].Peer) { IsWatching = true };
            var watched = new WatchedTable<Mill>(table, refusals);
            var context = new ReplayContext(Store, _sources);
            var log = new ReplayLog<Mill>(watched, new StampOrder(_sources), context, static (_, _) => { }, checkpointInterval: 4);
            var rest = Enumerable.Range(1, 20 + _random.Next(80)).Select(time => (ulong)time).ToList();
            var refused = new HashSet<Stamp>();
            while (rest.Count > 0)
            {
                var incoming = new List<LogEntry>();
                for (var n = 1 + _random.Next(4); n > 0 && rest.Count > 0; n--)
                {
                    var i = _random.Next(3) == 0 ? _random.Next(rest.Count) : 0;
                    var action = Draw();
                    incoming.Add(new LogEntry(action, table.Kinds.IndexOf(action.GetType().Name), rest[i], rest[i], 0, _random.Next(3)));
                    rest.RemoveAt(i);
                }

                log.Merge(incoming.ToArray());
                foreach (var (stamp, _, guard) in refusals.TakeChanged())
                    Assert.True(guard is null ? refused.Remove(stamp) : refused.Add(stamp), $"seed {seed}: {stamp} was told twice");
                CheckAgainstFold(log, refused);
            }
        }

        private void CheckAgainstFold(ReplayLog<Mill> log, HashSet<Stamp> refused)
        {
            var history = new History<Mill>(MillStore.Table, Store, _sources, log.View(), log.CopyCheckpoints(), log.State);
            var unapplied = history.Unapplied().ToDictionary(item => item.Update.Stamp, item => item.Cause.Reason);
            foreach (var update in history.Where(update => update.Source == _sources[1]))
            {
                // One that a guard refused before and whose reducer throws now does not count either: that is told as such.
                var isRefused = unapplied.TryGetValue(update.Stamp, out var reason);
                if (isRefused && reason == UnappliedReason.Exception) continue;
                Assert.True(isRefused == refused.Contains(update.Stamp), $"seed {seed}: told otherwise of {update.Stamp}");
            }
        }

        private object Draw() => _random.Next(10) switch
        {
            0 => new Ground(_random.Next(4)),
            1 => new Poured(_random.Next(4)),
            2 => new Emptied(),
            3 => new Painted((Color)_random.Next(2)),
            4 => new Swapped(),
            5 or 6 or 7 => new Sifted(_random.Next(5)),
            _ => new Stamped(_random.Next(4)),
        };
    }
}
