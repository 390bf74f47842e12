using System.Collections.Immutable;
using Scuttlegen.Tables;
using Scuttlegen.Testing;

namespace OrderDesk.Tests;

public sealed class UpgradeTests
{
    [Fact]
    public void Version_2_adds_a_field_and_a_rule_while_version_1_is_offline()
    {
        var network = new SimulatedNetwork<NextStore, NextCustomer>(peers: 1);
        var (server, tablet) = (0, network.AddPeer<CustomerStore, Customer>());
        network.Run(TimeSpan.FromSeconds(5));

        network.Disconnect(tablet);
        network.Dispatch(tablet, new QuoteMade(Guid.NewGuid(), Bolts(1).Lines));
        network.Dispatch(server, new NextQuoteMade(Guid.NewGuid(), Bolts(2).Lines, Project: "Pier"));
        network.Run(TimeSpan.FromSeconds(1));
        network.Upgrade(tablet);
        network.Dispatch(tablet, new NextQuoteMade(Guid.NewGuid(), Bolts(3).Lines));
        network.Settle();

        var quotes = network.ConfirmedStateOf(tablet).Quotes;
        Assert.Equal([(1, ""), (2, "Pier")], quotes.Select(quote => (quote.Lines[0].Quantity, quote.Project)).Order());
    }
}

[GossipAction("quote.made")]
public sealed partial record NextQuoteMade(Guid Id, ImmutableList<Line> Lines, string Project = "");

[Row("quote")]
public sealed partial record NextQuote(Guid Id, ImmutableList<Line> Lines, DateTimeOffset Ends, bool IsExpired, string Project = "");

public sealed record NextCustomer(
    AccessControl Access, Table<string, Details> Details, Table<Guid, Order> Orders, Table<Guid, NextQuote> Quotes);

/// <summary>In version 2, each quote names a project. Of the old reducers, this repeats only the one that the test needs.</summary>
[GossipStore(typeof(NextCustomer), Name = "customer", Version = 2, StateVersion = 1, HasAuthority = true)]
public sealed partial class NextStore
{
    [Guard(Since = 2)]
    public static bool HasProject(NextCustomer customer, NextQuoteMade quote) => quote.Project.Length > 0;

    [Reducer]
    public static NextCustomer Apply(NextCustomer customer, NextQuoteMade quote, ReplayContext context) =>
        customer with { Quotes = customer.Quotes.Set(new(quote.Id, quote.Lines, context.ServerTime.AddDays(7), false, quote.Project)) };
}
