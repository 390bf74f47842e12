using System.Collections.Immutable;
using System.Globalization;
using Scuttlegen.Runtime;

namespace Scuttlegen.Tables.Tests;

public sealed class ConditionalPatchTests
{
    private static readonly Shipment Seen = new(1, 500, [], DateTime.UnixEpoch, new Uri("https://example.com/#a"));

    [Theory]
    [InlineData("510", "510.0", false)]
    [InlineData("510.50", "510.5", false)]
    [InlineData("510", "500.00", false)]
    [InlineData("0", "-0.00", false)]
    [InlineData("510", "51.0", true)]
    [InlineData("510", "-510", true)]
    [InlineData("1", "1.0000000000000000000000000001", true)]
    public void Only_another_number_conflicts(string saved, string stored, bool conflicts)
    {
        var form = Seen.Edit();
        form.Kilos = decimal.Parse(saved, CultureInfo.InvariantCulture);
        Assert.Equal(conflicts, Conflicts(form, Seen with { Kilos = decimal.Parse(stored, CultureInfo.InvariantCulture) }));
    }

    [Fact]
    public void Numbers_within_a_member_are_compared_by_value()
    {
        var form = Seen.Edit();
        form.Fees = [new(5, "EUR")];
        Assert.False(Conflicts(form, Seen with { Fees = [new(5.00m, "EUR")] }));
        Assert.True(Conflicts(form, Seen with { Fees = [new(5.00m, "USD")] }));
    }

    [Fact]
    public void A_time_that_has_lost_its_kind_does_not_conflict()
    {
        var form = Seen.Edit();
        form.Due = Seen.Due.AddDays(1);
        Assert.False(Conflicts(form, Seen with { Due = DateTime.SpecifyKind(form.Due, DateTimeKind.Unspecified) }));
        Assert.True(Conflicts(form, Seen with { Due = form.Due.AddTicks(1) }));
    }

    [Fact]
    public void A_change_that_Equals_overlooks_conflicts()
    {
        var form = Seen.Edit();
        form.Link = new Uri("https://example.com/#b");
        Assert.True(Conflicts(form, Seen with { Link = new Uri("https://example.com/#c") }));
    }

    [Fact]
    public void A_patch_still_changes_trailing_zeros() =>
        Assert.Equal("{ Kilos = 500.0 }", Patch<Shipment>.Between(Seen, Seen with { Kilos = 500.0m }).ToString());

    private static bool Conflicts(RowForm<int, Shipment> form, Shipment stored) =>
        TableCode.CheckPatch([stored], form.PreparePatchIfUnchanged()) is not null;
}

[Row]
public sealed partial record Shipment(int Id, decimal? Kilos, ImmutableArray<ShipmentFee> Fees, DateTime Due, Uri Link);

public sealed record ShipmentFee(decimal Amount, string Currency);
