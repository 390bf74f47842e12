using System.Collections.Immutable;
using Xunit;

namespace Scuttlegen.Crdt.Tests;

/// <summary>A peer is restored from a backup and writes before it hears the others. What they did to its cards, tags, texts and counters
/// meanwhile holds.</summary>
public sealed class RestoredAuthorTests
{
    [Fact]
    public async Task What_others_did_to_an_authors_work_outlives_the_restore_of_its_disk()
    {
        var network = new InMemoryNetwork();
        var wire = network.Connect();
        await using var bob = await SharedBoardStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
        var disk = new InMemoryFeedStorage();
        await using (var ann = await OpenAsync(disk, wire))
        {
            ann.Dispatch(new CardMade("common"));
            await ann.DispatchAsync(static state => new Written(state.Text.PrepareInsert(0, "Hello")));
            await AgreeAsync(ann, bob, static state => state.Text.ToString() == "Hello");
        }

        var backup = await CopyAsync(disk, bob.StoreId);
        await using (var ann = await OpenAsync(disk, wire))
        {
            ann.Dispatch(new CardMade("card"));
            ann.Dispatch(new Labelled("gone"));
            ann.Dispatch(new Labelled("kept"));
            ann.Dispatch(new Voted(3));
            ann.Dispatch(new Named("by Ann"));
            ann.Dispatch(static state => new Written(state.Text.PrepareInsert(5, " world")));
            await AgreeAsync(ann, bob, static state => state.Text.ToString() == "Hello world");
        }

        bob.Dispatch(new CardNamed(bob.State.Cards.Single(static card => card.Value == "card").Key, "renamed"));
        bob.Dispatch(static state => new Unlabelled(state.Tags.Observe("gone")));
        bob.Dispatch(new Named("by Bob"));
        bob.Dispatch(static state => new Written(state.Text.PrepareInsert(6, "wide ")));
        Assert.Equal("Hello wide world", bob.State.Text.ToString());

        wire.Disconnect();
        await using var restored = await OpenAsync(backup, wire);
        restored.Dispatch(new CardMade("offline"));
        restored.Dispatch(new Labelled("late"));
        restored.Dispatch(new Voted(2));
        await restored.DispatchAsync(new CardMade("offline too"));
        wire.Reconnect();
        await AgreeAsync(restored, bob, static state => state.Cards.Count == 4 && state.Votes.Value == 5);

        var board = bob.State;
        Assert.Equal(["common", "offline", "offline too", "renamed"], board.Cards.Values.Order(StringComparer.Ordinal));
        Assert.Equal(["kept", "late"], board.Tags.Order(StringComparer.Ordinal));
        Assert.Equal("by Bob", board.Name.Value);
        Assert.Equal("Hello wide world", board.Text.ToString());
        Assert.Equal(bob.ComputeStateHash(), restored.ComputeStateHash());
    }

    private static ValueTask<SharedBoardStore> OpenAsync(InMemoryFeedStorage disk, InMemoryTransport wire) =>
        SharedBoardStore.OpenAsync(o => o.AllowUnsigned().UseTransport(wire) with { StorageFactory = _ => disk }, TestContext.Current.CancellationToken);

    private static async Task<InMemoryFeedStorage> CopyAsync(InMemoryFeedStorage disk, StoreId store)
    {
        var copy = new InMemoryFeedStorage();
        var self = await disk.OpenAsync(store, TestContext.Current.CancellationToken);
        await copy.OpenAsync(store, TestContext.Current.CancellationToken);
        await copy.RecordAsync(self, await disk.ReadProofsAsync(TestContext.Current.CancellationToken), TestContext.Current.CancellationToken);
        await copy.AppendAsync(await disk.ReadAsync(TestContext.Current.CancellationToken).ToListAsync(TestContext.Current.CancellationToken), TestContext.Current.CancellationToken);
        await disk.DisposeAsync();
        await copy.DisposeAsync();
        return copy;
    }

    private static async Task AgreeAsync(SharedBoardStore one, SharedBoardStore other, Func<SharedBoard, bool> condition)
    {
        using var changed = new SemaphoreSlim(0);
        using var first = one.Subscribe(_ => changed.Release());
        using var second = other.Subscribe(_ => changed.Release());
        while (!(condition(one.State) && condition(other.State) && one.ComputeStateHash() == other.ComputeStateHash()))
            Assert.True(await changed.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken), $"They do not agree: {one.State} and {other.State}");
    }
}

[GossipAction]
public sealed partial record CardMade(string Text);

[GossipAction]
public sealed partial record CardNamed(Guid Card, string Text);

[GossipAction]
public sealed partial record Labelled(string Tag);

[GossipAction]
public sealed partial record Unlabelled(ORSet<string>.Removal Removal);

[GossipAction]
public sealed partial record Voted(int Votes);

[GossipAction]
public sealed partial record Named(string Name);

[GossipAction]
public sealed partial record Written(ReplicatedText.Edit Edit);

public sealed record SharedBoard(ImmutableDictionary<Guid, string> Cards, ORSet<string> Tags, GCounter Votes, LWWRegister<string> Name, ReplicatedText Text)
{
    public static SharedBoard Initial { get; } = new(ImmutableDictionary<Guid, string>.Empty, ORSet<string>.Empty, GCounter.Empty, LWWRegister<string>.Empty, ReplicatedText.Empty);
}

public static class SharedBoardReducer
{
    [Reducer]
    public static SharedBoard Apply(SharedBoard state, CardMade action, ReplayContext context) => state with { Cards = state.Cards.Add(context.NewGuid(), action.Text) };

    [Reducer]
    public static SharedBoard Apply(SharedBoard state, CardNamed action) =>
        state.Cards.ContainsKey(action.Card) ? state with { Cards = state.Cards.SetItem(action.Card, action.Text) } : state;

    [Reducer]
    public static SharedBoard Apply(SharedBoard state, Labelled action, ReplayContext context) => state with { Tags = state.Tags.Add(action.Tag, Dot.From(context)) };

    [Reducer]
    public static SharedBoard Apply(SharedBoard state, Unlabelled action) => state with { Tags = state.Tags.Remove(action.Removal) };

    [Reducer]
    public static SharedBoard Apply(SharedBoard state, Voted action, ReplayContext context) => state with { Votes = state.Votes.Increment(context.Source, (ulong)action.Votes) };

    [Reducer]
    public static SharedBoard Apply(SharedBoard state, Named action, ReplayContext context) => state with { Name = state.Name.Set(action.Name, context.Stamp) };

    [Reducer]
    public static SharedBoard Apply(SharedBoard state, Written action, ReplayContext context) => state with { Text = state.Text.Apply(action.Edit, Dot.From(context)) };
}

[GossipStore(typeof(SharedBoard), OrdersByClock = false)]
public sealed partial class SharedBoardStore;
