using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

/// <summary>Stores whose attribute does not name <c>OrdersByClock</c>.</summary>
public sealed class DefaultOrderTests
{
    private const byte Ann = 2;
    private const byte Ben = 3;
    private const ulong RoughTimes = 1UL << 32;

    private readonly Room _room = new();
    private readonly RunningClock _clock = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_later_edit_wins_against_a_busy_peer()
    {
        await using var ann = await SignStore.OpenAsync(_room.Join(Ann, isAuthority: false), Cancel);
        await using var ben = await SignStore.OpenAsync(WithClock(_room.Join(Ben, isOffline: true)), Cancel);
        for (var i = 0; i < 1000; i++) ann.Dispatch(new Painted("earlier"));
        _clock.DaysAhead = TimeSpan.FromMinutes(1).TotalDays;
        ben.Dispatch(new Painted("later"));
        _room[Ben].Reconnect();
        await Eventually.Holds(() => ann.History.Count == 1001);
        Assert.Equal("later", ann.State.Text);
    }

    [Fact]
    public async Task An_encrypted_store_must_choose_unless_it_has_an_authority()
    {
        var room = new Room { IsEncrypted = true };
        var refusal = await Assert.ThrowsAsync<ArgumentException>(async () => await SignStore.OpenAsync(room.Join(Ann), Cancel));
        Assert.Contains("OrdersByClock = false", refusal.Message, StringComparison.Ordinal);

        await using var server = await ConfirmedSignStore.OpenAsync(room.Join(Room.Server), Cancel);
        Assert.InRange(server.Dispatch(new Painted("secret")).Time, 1UL, 10UL);
    }

    [Fact]
    public async Task A_store_that_begins_with_an_authority_does_not_order_by_the_clock()
    {
        await using var server = await ConfirmedSignStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await using var ann = await ConfirmedSignStore.OpenAsync(_room.Join(Ann), Cancel);
        ann.Dispatch(new Painted("first"));
        await Room.ConfirmedAsync(1, server, ann);
        Assert.InRange(ann.Dispatch(new Painted("second")).Time, 1UL, RoughTimes);
    }

    [Fact]
    public async Task Adding_an_authority_keeps_the_order_of_the_clock()
    {
        var disk = new InMemoryFeedStorage(Room.Peer(Ann));
        Stamp first;
        await using (var before = await SignStore.OpenAsync(_room.Join(Ann, disk), Cancel))
            first = await before.DispatchAsync(new Painted("first"), Cancel);

        // The server and Ben begin with empty logs.
        await using var server = await ConfirmedSignStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await using var ann = await ConfirmedSignStore.OpenAsync(_room.Join(Ann, disk), Cancel);
        await using var ben = await ConfirmedSignStore.OpenAsync(WithClock(_room.Join(Ben)), Cancel);
        await Room.ConfirmedAsync(1, server, ann, ben);

        _clock.DaysAhead = 365;
        Assert.True(ben.Dispatch(new Painted("with a wrong date")).Time > first.Time + RoughTimes);
        _clock.DaysAhead = 0;
        await Room.ConfirmedAsync(2, server, ann, ben);
        Assert.Equal("with a wrong date", ann.State.Text);
        Assert.InRange(ben.Dispatch(new Painted("last")).Time, first.Time, first.Time + RoughTimes);
    }

    private Func<StoreOptions, StoreOptions> WithClock(Func<StoreOptions, StoreOptions> join) =>
        o => join(o with { TimeProvider = _clock });
}

[GossipAction]
public sealed partial record Painted(string Text);

public sealed record Sign(string Text = "")
{
    [Reducer]
    public static Sign Paint(Sign sign, Painted action) => sign with { Text = action.Text };
}

[GossipStore(typeof(Sign), Name = "sign")]
public sealed partial class SignStore;

[GossipStore(typeof(Sign), Name = "sign", HasAuthority = true)]
public sealed partial class ConfirmedSignStore;
