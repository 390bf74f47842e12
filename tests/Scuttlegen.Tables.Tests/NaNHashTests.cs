using System.Collections.Immutable;

namespace Scuttlegen.Tables.Tests;

/// <summary>Processors give different signs to the NaN that they compute.</summary>
public sealed class NaNHashTests
{
    private static readonly double OfArm = BitConverter.UInt64BitsToDouble(0x7FF8_0000_0000_0000);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_state_hash_ignores_the_sign_of_NaN(bool areRowsEncoded)
    {
        var expected = await HashAsync(double.NaN, areRowsEncoded: false);
        Assert.Equal(expected, await HashAsync(OfArm, areRowsEncoded));
        Assert.NotEqual(await HashAsync(0.0, areRowsEncoded), await HashAsync(-0.0, areRowsEncoded));
    }

    private static async Task<string?> HashAsync(double value, bool areRowsEncoded)
    {
        await using var store = await GaugeStore.OpenAsync(static o => o, TestContext.Current.CancellationToken);
        for (var id = 0; id < 900; id++)
            store.Dispatch(new Gauge(id, id == 100 ? value : 1, id == 400 ? [1, value] : [], id == 700 ? [(float)value] : []).PrepareAdd());
        if (areRowsEncoded)
            Assert.NotNull(await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, TestContext.Current.CancellationToken));
        return store.ComputeStateHash();
    }
}

[Row]
public sealed partial record Gauge(int Id, double Mean, ImmutableArray<double> Means, ImmutableArray<float> Shares);

public sealed record Gauges([EditedBy(AccessRole.Writer)] Table<int, Gauge> All);

[GossipStore(typeof(Gauges), StateVersion = 1)]
public sealed partial class GaugeStore;
