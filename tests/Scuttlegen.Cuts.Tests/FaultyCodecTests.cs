using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Cuts.Tests;

/// <summary>A snapshot takes the place of updates, so a codec's mistake must not get into it.</summary>
public sealed class FaultyCodecTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("is read differently", "would be different", null)]
    [InlineData("loses its end...", "the codec of Badge", null)]
    [InlineData("cannot be read", "could not be read again", typeof(KeyNotFoundException))]
    [InlineData("has another type", "could not be read again", typeof(WireFormatException))]
    public async Task A_value_that_does_not_come_back_is_neither_cut_nor_exported(string text, string reason, Type? cause)
    {
        await using var store = await BadgeStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new Joined(text));
        CutRefusedException[] refusals =
        [
            await Assert.ThrowsAsync<CutRefusedException>(() => store.CutAsync(Pads.Everything, Cancel).AsTask()),
            await Assert.ThrowsAsync<CutRefusedException>(() => store.ExportStateAsync(Cancel).AsTask()),
        ];
        Assert.All(refusals, refusal => Assert.Contains(reason, refusal.Message, StringComparison.Ordinal));
        Assert.All(refusals, refusal => Assert.Equal(cause, refusal.InnerException?.GetType()));
        Assert.Equal(text, Assert.Single(store.State.Worn).Text);
        Assert.Single(store.History);

        store.Dispatch(new Joined("comes back"));
        Assert.Equal(2, (await store.CutAsync(Pads.Everything, Cancel))!.Updates);
        Assert.Equal("comes back", Assert.Single(store.State.Worn).Text);
    }
}

/// <summary>Its codec makes the mistake that its text names.</summary>
public sealed record Badge(string Text) : ICborCodec<Badge>
{
    public static int GetMaxSize(Badge value) => CborSize.OfText(value.Text);

    public static void Write(ref CborWriter writer, Badge value)
    {
        if (value.Text == "has another type") writer.WriteBoolean(true);
        else writer.WriteString(value.Text.TrimEnd('.'));
    }

    public static Badge Read(ref CborReader reader) => reader.ReadString() switch
    {
        "is read differently" => new("something else"),
        "cannot be read" => throw new KeyNotFoundException(),
        var text => new(text),
    };
}

public sealed record Badges(ImmutableList<Badge> Worn)
{
    public static Badges Initial { get; } = new([]);
}

[GossipStore(typeof(Badges), StateVersion = 1)]
public sealed partial class BadgeStore
{
    [Reducer]
    public static Badges Wear(Badges state, Joined action) => new([new Badge(action.Name)]);
}
