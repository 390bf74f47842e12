using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Reasons;

public sealed class ReasonTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_authority_without_a_host_tells_the_author(bool isEncrypted)
    {
        var room = new Room { IsEncrypted = isEncrypted };
        await using var server = await SignStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var ann = await SignStore.OpenAsync(room.Join(2), Cancel);
        await ann.Sync.WhenFirstSyncedAsync(Cancel);

        // More than one message holds.
        var wasWithheld = false;
        using var watch = ann.Sync.Subscribe(status => wasWithheld |= status.Rejected.Any(static each => each.Cause.IsReasonWithheld));
        var texts = Enumerable.Range(1000, 40).Select(static number => $"{number}").ToList();
        var causes = await Task.WhenAll(texts.Select(text => ann.Sync.WhenConfirmedAsync(ann.Dispatch(new Lettered(text)), Cancel)));
        Assert.Equal(texts, causes.Select(static cause => cause!.As<DoesNotFit>()?.Text));
        Assert.False(wasWithheld);
    }

    [Fact]
    public async Task Without_an_authority_the_guard_gives_the_reason_on_the_device()
    {
        await using var ann = await PlainSignStore.OpenAsync(cancellationToken: Cancel);
        ann.DispatchUnchecked(new Lettered("closed"));
        await Eventually.Holds(() => ann.Sync.Status.Rejected is [_]);
        Assert.Equal(new DoesNotFit("closed"), ann.Sync.Status.Rejected[0].Cause.As<DoesNotFit>());

        Assert.False(ann.CanDispatch(new Lettered(new string('x', 2000)), out var tooLarge));
        Assert.Contains("Shorten it to 1024", tooLarge.Message, StringComparison.Ordinal);
    }
}

[GossipAction]
public sealed partial record Lettered(string Text);

[Reason]
public sealed partial record DoesNotFit(string Text);

public sealed record Sign(string Text = "");

public static class SignRules
{
    [Guard]
    public static DoesNotFit? Fits(Sign sign, Lettered action) => action.Text.Length > 3 ? new(action.Text) : null;

    [Reducer]
    public static Sign Apply(Sign sign, Lettered action) => new(action.Text);
}

[GossipStore(typeof(Sign), HasAuthority = true)]
public sealed partial class SignStore;

[GossipStore(typeof(Sign))]
public sealed partial class PlainSignStore;
