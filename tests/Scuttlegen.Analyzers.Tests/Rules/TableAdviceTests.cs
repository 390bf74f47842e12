using System.Globalization;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class TableAdviceTests
{
    private const string Trips = """
        using System.ComponentModel.DataAnnotations; using Scuttlegen.Tables;
        // pragma
        [Row] public sealed partial record Trip(int Id, Place To);
        public sealed record Place([Required] string City);
        public sealed record Plan([EditedBy(AccessRole.Writer)] Table<int, Trip> Trips);
        [GossipStore(typeof(Plan))] public sealed partial class Plans
        {
            [Guard] public static bool Has(Plan s, RowAdded<Trip> a) => a.Row.To.City != "";
            [Guard] public static bool Keeps(Plan s, RowPatched<int, Trip> a) => a.Patch.ApplyTo(s.Trips[a.Key]).To.City != "";
        }
        """;

    [Fact]
    public async Task The_advice_for_an_unenforced_rule_leads_to_a_clean_program_that_enforces_it()
    {
        var finding = Assert.Single(await CrdtProgram.Of(Trips).FindAsync(), static found => found.Id == "SCUT0033");
        Assert.Matches("RowAdded and RowPatched.*#pragma", finding.GetMessage(CultureInfo.InvariantCulture));

        var followed = CrdtProgram.Of(
            Trips.Replace("// pragma", "#pragma warning disable SCUT0033", StringComparison.Ordinal),
            """
            await Task.Yield();
            var network = new SimulatedNetwork<Plans, Plan>(1);
            var trip = new Trip(1, new("Rome"));
            return string.Join(
                ' ',
                Try(trip.PreparePatch(trip with { To = new("Oslo") })!),
                Try(new Trip(2, new("")).PrepareAdd()),
                Try(trip.PrepareAdd()),
                Try(trip.PreparePatch(trip with { To = new("") })!));

            string Try(IGossipAction action)
            {
                try { network.Dispatch(0, action); return "Taken"; }
                catch (ActionRefusedException refused) { return $"{refused.Cause.Reason}"; }
            }
            """);
        Assert.DoesNotContain(await followed.FindAsync(), static found => found is { Id: "SCUT0033", IsSuppressed: false });
        Assert.Equal("Guard Guard Taken Guard", await followed.RunAsync());
    }
}
