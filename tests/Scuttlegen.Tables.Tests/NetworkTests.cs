using System.ComponentModel.DataAnnotations;
using Scuttlegen.People;
using Scuttlegen.Testing;
using static Scuttlegen.Tables.Tests.Samples;

namespace Scuttlegen.Tables.Tests;

/// <summary>Tables and rights among several peers, with rewinds, cuts and upgrades.</summary>
public sealed class NetworkTests
{
    private static readonly Product Saw = new(1, "Saw");
    private static readonly SimulationOptions WithCuts = new() { CutsLogs = true };

    [Fact]
    public void Offline_changes_of_different_members_both_win()
    {
        var network = new SimulatedNetwork<ShopStore, Shop>(peers: 2);
        network.Dispatch(0, Saw.PrepareAdd());
        network.Settle();
        network.Disconnect(1);
        network.Dispatch(0, Saw.PreparePatch(Saw with { Name = "Jigsaw" }));
        network.Dispatch(1, Saw.PreparePatch(Saw with { Price = 5 }));
        network.Settle();
        Assert.Equal(new Product(1, "Jigsaw", Price: 5), network[1].Products[1]);
    }

    [Fact]
    public void No_state_breaks_a_rule() => Simulate.Store<ShopStore, Shop>(IsValid, seeds: QuickRun.Shorten(100), options: WithCuts);

    [Fact]
    public void Tables_of_many_blocks_converge() => Simulate.Store<ShopStore, Shop>(
        IsValid,
        static (random, shop) => random.Next(shop.Products.IsEmpty ? 1 : 4) switch
        {
            0 => new Imported(Products(random.Next(40, 200))),
            1 => new Discounted(random.Next(5), random.Next(-9, 3)),
            2 => new Corrected([random.Next(200)], Patch<Product>.Empty.With("Code", $"{random.Next(3)}")),
            _ => shop.Products.ByGroup()[0].PrepareRemove(),
        },
        QuickRun.Shorten(40),
        WithCuts);

    [Fact]
    public void A_failed_simulation_prints_its_edits_as_code()
    {
        var failure = Assert.Throws<SimulationException>(static () => Simulate.Store<OldStore, OldNotes>(
            static (random, _, _) => random.Next(2) == 0 ? new Line(1, "a").PrepareAdd() : new Line(1, "a").PreparePatch(new(1, "b")),
            static notes => notes.Lines.ByText("b").Count == 0));
        Assert.Contains("new RowAdded<Line>(new Line(1, \"a\"))", failure.Message);
        Assert.Contains("Patch<Line>.Empty.With(\"Text\", \"b\")", failure.Message);
    }

    [Fact]
    public void Random_edits_have_an_effect() => Assert.Throws<SimulationException>(
        static () => Simulate.Store<BookStore, Book>(static book => book.Lines.IsEmpty || book.Pages.IsEmpty));

    [Fact]
    public void An_upgrade_may_append_a_member_and_add_rules_that_old_rows_break()
    {
        var network = new SimulatedNetwork<NewStore, NewNotes>(peers: 0);
        var server = network.AddPeer<OldStore, OldNotes>();
        var phone = network.AddPeer<OldStore, OldNotes>(keeps: static (old, now) => now.Lines.Keys.All(old.Lines.ContainsKey));
        for (var id = 0; id < 80; id++) network.Dispatch(server, new Line(id, "too long").PrepareAdd());
        network.Run(TimeSpan.FromSeconds(10));
        network.Cut(server);
        network.Run(TimeSpan.FromSeconds(10));
        network.Dispatch(phone, new Line(80, "too long").PrepareAdd());
        network.Run(TimeSpan.FromSeconds(10));

        network.Upgrade(server);
        network.Dispatch(phone, new RowPatched<int, Line>(2, Patch<Line>.Empty.With("Text", "ok")));
        network.Dispatch(phone, new Line(81, "too long").PrepareAdd());
        network.Run(TimeSpan.FromSeconds(10));
        network.Dispatch(server, new RowPatched<int, StrictLine>(1, Patch<StrictLine>.Empty.With("Weight", 1)));
        network.Run(TimeSpan.FromSeconds(10));
        network.Upgrade(phone);
        network.Settle();

        var lines = network.ConfirmedStateOf(phone).Lines;
        Assert.Equal(Enumerable.Range(0, 81), lines.Keys);
        Assert.Equal([new(1, "too long", 1), new(2, "ok")], lines.Between(1, 2));
    }

    [Theory]
    [InlineData(0, "Clerk", 1, true, 99)]
    [InlineData(1, "Clerk", 0, false, -1)]
    [InlineData(1, "Buyer", 1, false, -1)]
    [InlineData(1, "Manager", 1, true, -1)]
    public void Only_declared_authors_have_an_effect(int peer, string role, int added, bool approves, int credit)
    {
        var network = new SimulatedNetwork<OfficeStore, Office>(peers: 2);
        var author = network.Dispatch(peer, new Spent(1)).Source.Peer;
        network.Dispatch(0, new PersonSet(new Person(author, "", [role])), Saw.PrepareAdd());
        network.Settle();
        network.Dispatch(peer, new Product(2, "Axe").PrepareAdd());
        network.Dispatch(peer, new Approved(1));
        network.Dispatch(peer, new Credited(100));
        network.Dispatch(peer, Saw.PreparePatch(Saw with { Price = 5 }));
        network.Settle();

        var office = network.ConfirmedStateOf(1);
        Assert.Equal((1 + added, approves, credit), (office.Stock.Count, office.Stock[1].IsApproved, office.Credit));
        Assert.Equal(role == "Buyer" ? 5 : 0, office.Stock[1].Price);
    }

    private static bool IsValid(Shop shop) => shop.Products.All(static row => row.Price >= 0 && row.Name.Length > 0)
        && shop.Products.Where(static row => row.Code is not null).CountBy(static row => row.Code!).All(static code => code.Value == 1)
        && shop.Products.ByGroup().SequenceEqual(shop.Products.OrderBy(static row => (row.Group, row.Price)));
}

public sealed record OldNotes([EditedBy(AccessRole.Writer)] Table<int, Line> Lines);

[GossipStore(typeof(OldNotes), Name = "notes", StateVersion = 1, HasAuthority = true)]
public sealed partial class OldStore;

[Row("Line"), SortedBy(nameof(Text), IsUnique = true)]
public sealed partial record StrictLine(int Id, [MaxLength(3)] string Text, int Weight = 7);

public sealed record NewNotes([EditedBy(AccessRole.Writer)] Table<int, StrictLine> Lines);

[GossipStore(typeof(NewNotes), Name = "notes", StateVersion = 1, HasAuthority = true)]
public sealed partial class NewStore;
