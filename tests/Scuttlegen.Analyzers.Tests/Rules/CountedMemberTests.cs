using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>SCUT4025 on members that are not called <c>Id</c>.</summary>
public sealed class CountedMemberTests
{
    private const string Counted = "s.Tickets.Add(new(s.Tickets.Count + 1, a.Text))";
    private const string Escalate = "s.Tickets.ConvertAll(t => t.Number == a.Number ? t with { IsUrgent = true } : t)";

    [Theory]
    [InlineData(Counted)]
    [InlineData("s.Tickets.Add(new(s.NextNumber, a.Text))")]
    [InlineData("s.Tickets.Add(new(s.Tickets.Max(t => t.Number) + 1, a.Text))")]
    [InlineData("s.Tickets.Add(new(s.Tickets[^1].Number + 1, a.Text))")]
    [InlineData("s.Tickets.Add(new((s.Tickets.LastOrDefault()?.Number ?? 0) + 1, a.Text))")]
    [InlineData("s.Tickets.Add(new(0, a.Text) { Number = s.Tickets.Count })")]
    [InlineData("s.Tickets.Add(new Ticket(0, a.Text) with { Number = s.Tickets.Count })")]
    [InlineData(Counted, "int TicketNumber", "s.Tickets.RemoveAll(t => t.Number == a.TicketNumber)")]
    [InlineData(Counted, "int? Number")]
    public async Task A_counted_member_that_an_action_carries_is_reported(
        string open, string carried = "int Number", string other = Escalate) =>
        Assert.Equal([RuleIds.CountedId], await FindAsync(DeskWith(open, carried, other)));

    [Theory]
    [InlineData(Counted, "int Priority", "s.Tickets")]
    [InlineData(Counted, "string Number", "s.Tickets")]
    [InlineData(Counted, "string Text, int Number", "s.Tickets.ConvertAll(t => t.Text == a.Text ? t with { Number = a.Number } : t)")]
    [InlineData(Counted, "string Text, int Number", "s.Tickets.Add(new(Math.Max(a.Number, 0), a.Text))")]
    [InlineData("s.Tickets.ConvertAll(t => t.Text == a.Text ? t with { Number = t.Number + 1 } : t)", "int Number", Escalate)]
    [InlineData("s.Tickets.SetItem(0, s.Tickets[0] with { Number = s.Tickets[0].Number + 1 })", "int Number", Escalate)]
    [InlineData("s.Tickets, Totals = new(s.Tickets.Count)", "int Number", Escalate)]
    [InlineData("s.Tickets.Add(new(0, a.Text, Count: s.Tickets.Count))", "int Count", "s.Tickets")]
    public async Task A_number_that_identifies_no_item_is_not_reported(string open, string carried, string other) =>
        Assert.Empty(await FindAsync(DeskWith(open, carried, other)));

    [Fact]
    public Task After_the_fix_the_right_ticket_is_escalated() => DeskWith(Counted, "int Number", Escalate, """
        var network = new SimulatedNetwork<Desks, S>(2);
        network.Disconnect(1);
        foreach (var (peer, name) in new[] { (0, "Ann"), (1, "Bob") })
        {
            network.Dispatch(peer, new Opened(name));
            network.Dispatch(peer, new Escalated(network[peer].Tickets[0].Number));
        }

        network.Connect(1);
        network.Settle();
        return await Task.FromResult(network[0].Tickets.Count(t => t.IsUrgent).ToString());
        """).AssertFixGivesAsync(RuleIds.CountedId, "2");

    [Fact]
    public async Task A_position_does_not_become_random()
    {
        var program = DeskWith(Counted, "int Number", Escalate);
        await program.EditAsync(static text => text.Replace("Number", "Position", StringComparison.Ordinal));
        Assert.Empty(await program.OffersAsync(RuleIds.CountedId));
    }

    [Fact]
    public async Task A_mistake_behind_many_helpers_is_found()
    {
        var helpers = Enumerable.Range(0, 150).ToList();
        var program = DeskWith($"{Counted}, NextNumber = Far.Sum()", "int Number", Escalate);
        program.Add("Far.cs", $$"""
            using Scuttlegen.Crdt;
            static class Far
            {
                public static int Sum() { {{string.Concat(helpers.Select(static n => $"Do{n}(); "))}} return Last(); }
                {{string.Concat(helpers.Select(static n => $"static void Do{n}() {{ }} "))}}
                static int Last() => (int)GCounter.Empty.Increment(default).Value.Value;
            }
            """);

        var found = Analysis.OfCompiledProgram(await program.FindAsync()).ToList();
        Assert.Contains(found, static one => one.Id == RuleIds.ReplicaIdMixedUp);
    }

    private static async Task<List<string>> FindAsync(Application program) =>
    [
        .. Analysis.OfCompiledProgram(await program.FindAsync())
            .Select(static found => found.Id)
            .Where(static id => id is RuleIds.CountedId or "AD0001"),
    ];

    private static Application DeskWith(string open, string carried, string other, string run = "return await Task.FromResult(\"\");") =>
        CrdtProgram.Of(
            $$"""
            [GossipAction] public sealed partial record Opened(string Text);
            [GossipAction] public sealed partial record Escalated({{carried}});
            public sealed record Ticket(int Number, string Text, bool IsUrgent = false, int Count = 0);
            public sealed record Totals(int Number);
            public sealed record S(ImmutableList<Ticket> Tickets, Totals? Totals = null, int NextNumber = 0);
            [GossipStore(typeof(S))] public sealed partial class Desks
            {
                [Reducer] public static S Open(S s, Opened a) => s with { Tickets = {{open}} };
                [Reducer] public static S Escalate(S s, Escalated a) => s with { Tickets = {{other}} };
            }
            """,
            run);
}
