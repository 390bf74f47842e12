using System.Collections.Immutable;
using Xunit;

namespace Scuttlegen.Testing.Tests;

[GossipAction]
public sealed partial record CardAdded(string Title);

public sealed record Card(Guid Id, string Title, DateTimeOffset Added);

public sealed record Board(ImmutableList<Card> Cards)
{
    public static Board Initial { get; } = new(ImmutableList<Card>.Empty);
}

public static class BoardReducers
{
    [Reducer]
    public static Board Apply(Board state, CardAdded action, ReplayContext context) =>
        state with { Cards = state.Cards.Add(new Card(context.NewGuid(), action.Title, context.Timestamp)) };
}

[GossipStore(typeof(Board))]
public sealed partial class BoardStore;

/// <summary>What the guide on reducers shows is what runs here.</summary>
public sealed class ReducerGuideTests
{
    [Fact]
    public void Successive_contexts_are_successive_updates()
    {
        var next = ReplayContextFactory.CreateSequence();
        var first = next();
        var second = next();
        Assert.Equal(ReplayContextFactory.Create().NewGuid(), first.NewGuid());
        Assert.NotEqual(Crdt.Dot.From(first), Crdt.Dot.From(second));
        Assert.True(second.Stamp > first.Stamp && second.Timestamp > first.Timestamp);
    }

    [Fact]
    public void A_card_gets_the_time_of_its_update()
    {
        var noon = new DateTimeOffset(2030, 5, 1, 12, 0, 0, TimeSpan.Zero);
        var board = BoardReducers.Apply(Board.Initial, new CardAdded("Buy milk"), ReplayContextFactory.Create(new TestUpdate { Timestamp = noon }));
        Assert.Equal(noon, Assert.Single(board.Cards).Added);
    }

    [Fact]
    public void Two_cards_get_two_ids()
    {
        var first = new TestUpdate();
        var second = first with { Sequence = 2 };
        var board = BoardReducers.Apply(Board.Initial, new CardAdded("Buy milk"), ReplayContextFactory.Create(first));
        board = BoardReducers.Apply(board, new CardAdded("Buy milk"), ReplayContextFactory.Create(second));
        Assert.NotEqual(board.Cards[0].Id, board.Cards[1].Id);
    }

    [Fact]
    public async Task A_store_draws_the_same_for_the_same_update()
    {
        await using var store = await BoardStore.OpenAsync();
        var stamp = store.Dispatch(new CardAdded("Buy milk"));
        var update = new TestUpdate
        {
            StoreId = store.StoreId, Source = stamp.Source, LogicalTime = stamp.Time, DrawName = "Scuttlegen.Testing.Tests.BoardReducers.Apply(CardAdded)",
        };
        Assert.Equal(ReplayContextFactory.Create(update).NewGuid(), store.State.Cards[0].Id);
    }

    [Fact]
    public async Task Cards_that_two_people_add_offline_are_on_both_boards()
    {
        var network = new InMemoryNetwork();
        var bobsConnection = network.Connect();
        await using var alice = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
        await using var bob = await BoardStore.OpenAsync(o => o.AllowUnsigned().UseTransport(bobsConnection));

        bobsConnection.Disconnect();
        alice.Dispatch(new CardAdded("Buy milk"));
        bob.Dispatch(new CardAdded("Buy bread"));
        bobsConnection.Reconnect();

        await alice.Sync.WhenUpToDateAsync(TestContext.Current.CancellationToken);
        await bob.Sync.WhenUpToDateAsync(TestContext.Current.CancellationToken);
        Assert.Equal(alice.ComputeStateHash(), bob.ComputeStateHash());
    }

    [Fact]
    public void The_time_of_the_verdict_can_differ_from_that_of_the_author()
    {
        var update = new TestUpdate();
        var late = ReplayContextFactory.Create(update with { ServerTime = update.Timestamp.AddDays(1) });
        Assert.Equal(TimeSpan.FromDays(1), late.ServerTime - late.Timestamp);
        Assert.Equal(update.Timestamp, ReplayContextFactory.Create(update).ServerTime);
    }

    [Fact]
    public void An_update_that_no_feed_can_hold_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => ReplayContextFactory.Create(new TestUpdate { Sequence = 0 }));
        Assert.Throws<ArgumentOutOfRangeException>(() => ReplayContextFactory.Create(new TestUpdate { Sequence = 1UL << 40 }));
        Assert.Throws<ArgumentOutOfRangeException>(() => ReplayContextFactory.Create(new TestUpdate { Timestamp = DateTimeOffset.MinValue }));
    }
}
