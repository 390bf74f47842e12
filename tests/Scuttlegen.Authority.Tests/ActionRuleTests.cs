using System.ComponentModel.DataAnnotations;
using Scuttlegen.Tables;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.ActionRules;

/// <summary>An authority checks the validation attributes of new updates. The lax store stands for a build without them.</summary>
public sealed class ActionRuleTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_authority_rejects_an_action_whose_author_has_skipped_the_check()
    {
        var room = new Room();
        await using var server = await StrictStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var ann = await LaxStore.OpenAsync(room.Join(2), Cancel);
        await ann.Sync.WhenFirstSyncedAsync(Cancel);

        Stamp[] stamps = [ann.Dispatch(new LaxSale(-5)), ann.Dispatch(new LaxSale(1), new LaxSale(100)), ann.Dispatch(new LaxSale(7))];
        var causes = await Task.WhenAll(stamps.Select(stamp => ann.Sync.WhenConfirmedAsync(stamp, Cancel)));

        var broken = new BrokenRule("StrictSale", "Amount", "Range");
        Assert.Equal([broken, broken, null], causes.Select(static cause => cause?.As<BrokenRule>()));
        await Eventually.Holds(() => (server.State.Sold, ann.State.Sold) == (7, 7));
    }

    [Fact]
    public async Task A_new_attribute_leaves_decided_updates_as_they_are()
    {
        var room = new Room();
        await using var server = await LaxStore.OpenAsync(room.Join(Room.Server), Cancel);
        Assert.Null(await server.Sync.WhenConfirmedAsync(server.Dispatch(new LaxSale(-5)), Cancel));

        await using var ann = await StrictStore.OpenAsync(room.Join(2), Cancel);

        await Room.ConfirmedAsync(1, ann);
        Assert.Equal(-5, ann.State.Sold);
    }
}

[GossipAction("sale")]
public sealed partial record StrictSale([Range(1, 99)] int Amount);

[GossipAction("sale")]
public sealed partial record LaxSale(int Amount);

public sealed record StrictShop(int Sold = 0);

public sealed record LaxShop(int Sold = 0);

[GossipStore(typeof(StrictShop), Name = "shop", HasAuthority = true)]
public sealed partial class StrictStore
{
    [Reducer]
    public static StrictShop Sell(StrictShop shop, StrictSale action) => new(shop.Sold + action.Amount);
}

[GossipStore(typeof(LaxShop), Name = "shop", HasAuthority = true)]
public sealed partial class LaxStore
{
    [Reducer]
    public static LaxShop Sell(LaxShop shop, LaxSale action) => new(shop.Sold + action.Amount);
}
