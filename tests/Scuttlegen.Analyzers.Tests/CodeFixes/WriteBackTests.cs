using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Runs reducers before and after their changes become copies. Each line of a list is one reducer.</summary>
public sealed class WriteBackTests
{
    private const string Mutable = """
        public class Player { public int Id { get; init; } public int Score { get; set; } public List<int> Hand { get; set; } = [3, 1]; }
        public class State
        {
            public List<Player> Players { get; set; } = [new() { Id = 0 }, new() { Id = 1 }, new() { Id = 2, Score = 4 }];
            public Dictionary<int, Player> Seats { get; set; } = new() { [1] = new(), [2] = new() };
            public Stack<int> Pile { get; set; } = new([1, 2, 3]);
            public HashSet<int> Seen { get; set; } = [1];
            public int[] Cells { get; set; } = { 2, 1, 3 };
            public byte Turn { get; set; }
            public Player Current => Players[Turn];
            public int Draw() => Pile.Pop();
            public Player? Find(int id) => Players.Find(one => one.Id == id);
        }
        """;

    private const string Helpers = """
        static class Help
        {
            public static void Pay(Player p, int sum) { if (sum < 0) return; p.Score += sum; }
            public static State Next(State s) { s.Turn++; return s; }
            public static void Deal(State s, Player p) => p.Hand.Add(s.Pile.Pop());
            public static Player? Get(State s, int id) { foreach (var p in s.Players) if (p.Id == id) return p; return null; }
            public static void Order(List<int> cards) => cards.Sort();
            public static int Sum(List<int> cards) => cards.Sum();
        }
        """;

    private const string Converted = """
        s.Players[a.One].Hand.Add(7); s.Players[^1].Hand.Sort(); s.Seats[3] = new(); s.Seats[1].Score--;
        var p = s.Current; s.Turn++; p.Score = 5; p.Hand.Clear(); s.Current.Score = p.Score + 1;
        var x = s.Players[1]; var y = s.Players.First(p => p.Id == a.One); x.Score -= 2; y.Score += 5; x.Score *= 2;
        var x = s.Find(9); var y = s.Find(1)!; y.Score++; if (x != null) x.Score++;
        if (s.Find(a.One) is { } p) p.Score++; else s.Turn = 2;
        var p = s.Find(7); if (p == null) { p = new() { Id = 7 }; s.Players.Add(p); } p.Score++;
        var p = new Player(); s.Players.Add(p); p.Hand.Add(s.Pile.Pop()); s.Pile.Push(9);
        var p = s.Players[1]; s.Players.Remove(p); p.Score = 8; s.Seats.Add(5, p);
        var p = s.Players[1]; var hand = p.Hand; s.Players[1].Score = 3; hand.Add(p.Score);
        var me = s.Players[0]; foreach (var p in s.Players.Where(x => x.Id < 2)) { p.Score++; me.Score += 10; }
        foreach (var p in s.Players) { s.Seats[1].Score += p.Score; s.Players[2].Score++; }
        foreach (var p in s.Seats.Values) p.Score = 2;
        if (!s.Seats.TryGetValue(4, out var p)) s.Seats[4] = p = new(); p.Score++;
        if (s.Seen.Add(2)) s.Turn++; if (s.Seen.Add(1)) s.Turn++; s.Seats.TryAdd(1, new() { Id = 5 });
        (s.Cells[0], s.Cells[2]) = (s.Cells[2], s.Cells[0]); s.Cells[s.Turn++] += 4;
        Array.Sort(s.Cells); Help.Order(s.Current.Hand); Help.Pay(s.Players[1], Help.Sum(s.Current.Hand)); Help.Next(s);
        s.Players.OrderByDescending(p => p.Score).First().Score++; s.Players.RemoveAll(p => p.Id == 1);
        s.Players.ForEach(p => p.Score += 2); foreach (var (seat, p) in s.Seats) p.Hand.Add(seat);
        s.Current.Hand.Add(s.Draw()); s.Draw(); Help.Get(s, 2)!.Score++;
        var x = s.Players[0]; var y = s.Players[0]; x.Score = 1; s.Players.Reverse(); s.Cells[0] = y.Score;
        var p = s.Find(1); if (p is null || !p.Hand.Remove(3)) return s; if (a.One == 0 && s.Seen.Add(5)) s.Turn++;
        foreach (var p in s.Players) { Help.Deal(s, p); p.Score = p.Hand.Count; }
        var p = s.Find(9); p?.Hand.Add(1); s.Find(2)?.Hand.Clear();
        var best = s.Players.Where(p => p.Score > 0).ToList(); foreach (var from in best) from.Score = best.Count;
        s.Current.Score = s.Pile.Count > 2 ? s.Pile.Pop() : -1; s.Cells[0] = s.Pile.Count > 2 ? s.Draw() : a.One > 0 ? s.Turn++ : 7;
        foreach (var pair in s.Seats.Where(x => x.Key > 1)) { pair.Value.Score += pair.Key; pair.Value.Hand.Add(pair.Value.Score); }
        foreach (var pair in s.Seats) { s.Seats[2].Score++; s.Cells[0] += pair.Value.Score; }
        var p = s.Players[0]; try { p.Score++; p.Hand.RemoveAt(9); s.Turn = 2; } catch (ArgumentException) { s.Turn++; }
        try { Help.Pay(s.Players[0], 2); Help.Pay(s.Seats[9], 2); } catch (KeyNotFoundException) { return s; }
        while (s.Pile.TryPop(out var top)) { if (top == 2) continue; s.Players.ElementAt(1).Hand.Add(top); }
        if (s.Seats.Remove(1, out var p)) { p.Score = 3; s.Players.Add(p); } s.Seats.Remove(9, out _);
        foreach (var p in s.Players.OrderByDescending(x => x.Score).ThenBy(x => -x.Id).Take(2)) p.Score = ++s.Turn;
        foreach (var p in s.Players.Where(x => x.Id > s.Turn).ToList()) { p.Score++; s.Turn = 2; }
        var old = s; switch (a.One) { case 1: s.Turn = 1; break; } s.Cells[0] = old.Turn;
        """;

    private const string PicksByOrder = """
        s.Seats[2].Score = 1; var p = s.Seats.Values.First(x => x.Score == 1); p.Hand.Clear(); s.Seats.Values.Last().Score++;
        var p = s.Seats.Values.FirstOrDefault(x => x.Id == 9); s.Seats[1].Score++; if (p != null) p.Score++;
        """;

    private const string Doubtful = """
        var p = s.Players[1]; s.Players.RemoveAt(0); p.Score = 9;
        var all = s.Players.ToList(); s.Players[0].Score = 1; s.Cells[0] = all[0].Score;
        var all = s.Players.ToList(); all[0].Score = 1; s.Cells[0] = all.Count;
        var all = new List<Player>(); all.Add(s.Players[0]); all[0].Score = 1; s.Cells[0] = all.Count;
        var one = s.Players[2]; s.Find(one.Id)!.Score++;
        s.Cells[0] = s.Turn + s.Turn++;
        s.Cells[0] = s.Turn + (a.One > 0 ? s.Turn++ : 0);
        try { if (a.One > 0) return s; } finally { s.Turn++; }
        try { s.Pile.Pop(); } catch (InvalidOperationException) { s.Turn++; }
        try { s.Players.First(p => p.Id == 9).Score++; } catch (InvalidOperationException) { s.Turn++; }
        var p = s.Players[0]; try { p = s.Players[1]; s.Turn++; p = s.Players[0]; } catch { p.Score++; }
        foreach (var pair in s.Seats) { pair.Value.Score++; s.Seats.Remove(2); }
        s.Cells[0] = s.Current.Id + s.Turn++;
        if (a.One == 0 && s.Seen.Add(5)) s.Turn++; else s.Turn = 2;
        var good = s.Players.Where(p => p.Score > 0); s.Players[0].Score = 1; s.Cells[0] = good.Count();
        var p = s.Players[0]; for (var i = 0; i < 2; i++) { p.Score++; p = s.Players[2]; }
        foreach (var p in s.Players.ToList()) { p.Score++; if (p.Id == 0) s.Players.Remove(p); }
        var p = s.Players[0]; s.Turn = 1; void Raise() => p.Score++; Raise();
        """;

    [Theory, Slow]
    [InlineData("SCUT2002", "SCUT4002")]
    [InlineData("SCUT4002", "SCUT2002")]
    public async Task Copies_give_the_same_states(string first, string second)
    {
        var program = Of(Mutable + Helpers, Converted);
        var before = await program.RunAsync();
        foreach (var rule in new[] { first, second })
        {
            await program.FixAllAsync(rule);
            Assert.Equal(before, await program.RunAsync());
            Assert.DoesNotContain(await program.FindAsync(), found => found.Id == rule);
        }

        // Several reducers take an index from their action.
        Assert.DoesNotContain(await program.FindWarningsAsync(), static found => found.Id != "SCUT4026");
    }

    [Fact]
    public async Task A_dictionary_whose_order_matters_is_copied_but_not_sorted()
    {
        var program = Of(Mutable + Helpers, PicksByOrder);
        var before = await program.RunAsync();
        await program.FixAllAsync("SCUT2002");
        await program.FixAllAsync("SCUT4002");

        Assert.Equal(before, await program.RunAsync());
        var left = Assert.Single(await program.FindAsync(), static found => found.Id is "SCUT2002" or "SCUT4002");
        Assert.Contains("Seats", left.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_copy_is_offered_where_it_could_mean_something_else() =>
        Assert.Empty(await Of(Mutable, Doubtful).OffersAsync("SCUT2002"));

    [Theory]
    [InlineData("s.Leader = s.Players[0];")]
    [InlineData("var p = new Player(); s.Players.Add(p); s.Seats[7] = p;")]
    public async Task An_object_that_the_state_holds_twice_is_not_copied(string setup)
    {
        var types = Mutable.Replace("public byte", "public Player? Leader { get; set; } public byte", StringComparison.Ordinal)
            + $"static class Setup {{ static void Run(State s) {{ {setup} }} }}";
        var offer = Assert.Single(await Of(types, "s.Players[0].Score++;").OffersAsync("SCUT2002"));
        Assert.StartsWith("Add a reminder", offer.Title, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("static Action<int> Adder(State s) => card => s.Deck.Add(card);")]
    [InlineData("static State New() => new() { Deck = { 1, 2 } };")]
    [InlineData("static void Fill(State[] all) { foreach (var deck in all.Select(s => s.Deck)) deck.Sort(); }")]
    [InlineData("static ICollection<int> Open(State s) => s.Deck;")]
    [InlineData("static State New() { var deck = new List<int>(); var s = new State { Deck = deck }; deck.Add(1); return s; }")]
    public async Task A_list_stays_if_another_file_would_lose_a_change(string member)
    {
        var program = Of("public sealed record State { public List<int> Deck { get; init; } = [0]; }", "");
        program.Add("Other.cs", $"using System; using System.Collections.Generic; using System.Linq; static class Other {{ {member} }}");
        Assert.Empty(await program.OffersAsync("SCUT4002"));
    }

    [Theory]
    [InlineData("s.Deck.Add(1);", 0)]
    [InlineData("var deck = s.Deck; deck.AddRange([1, 2]);", 0)]
    [InlineData("_ = s.Deck.Count;", 1)]
    public async Task A_list_stays_only_if_another_project_fills_it(string body, int offers)
    {
        var program = Of("public sealed record State { public List<int> Deck { get; init; } = []; }", "");
        program.AddDependentProject($"static class Other {{ static void Use(State s) {{ {body} }} }}");
        Assert.Equal(offers, (await program.OffersAsync("SCUT4002")).Count);
    }

    [Fact, Slow]
    public async Task Copies_keep_comparers_and_the_first_spelling_of_a_key()
    {
        var program = Of(
            """
            public sealed record State
            {
                private static readonly StringComparer Own = StringComparer.OrdinalIgnoreCase;
                public Dictionary<string, int> Stock { get; } = new(StringComparer.OrdinalIgnoreCase);
                public Dictionary<string, int> Exact { get; } = new();
                public HashSet<string> Tags { get; } = new(StringComparer.OrdinalIgnoreCase) { "A" };
                public Dictionary<string, int> Custom { get; } = new(Own);
                internal int[,] Grid { get; } = new int[2, 2];
                public int Cell => Grid[1, 0];
            }
            """,
            """
            s.Stock["Tea"] = 1; s.Stock["tea"]++; s.Exact["A"] = 1; s.Exact["a"] = 2; s.Tags.Add("a"); s.Tags.Add("b");
            s.Custom["A"] = 1; s.Custom["a"]++; s.Custom.Add("B", 1); s.Custom.Remove("b"); s.Grid[1, 0] += 3; s.Tags.Remove("a");
            """);
        var before = await program.RunAsync();
        await program.FixAllAsync("SCUT4002");
        Assert.Equal(before, await program.RunAsync());
        var left = await program.FindWarningsAsync();
        Assert.DoesNotContain(left, static found => found.Id == "SCUT2002");

        // Custom and Grid have no immutable type.
        Assert.Equal(2, left.Count(static found => found.Id == "SCUT4002"));
    }

    [Fact]
    public Task Dropped_results_reach_the_state() => Of(
        """
        public sealed record Player(ImmutableList<int> Hand);
        public sealed record State
        {
            public ImmutableArray<Player> Players { get; init; } = [new([])];
            internal ORMap<int, ORSet<int>> Map { get; init; } = ORMap<int, ORSet<int>>.Empty;
            internal ORSet<int> Tags { get; init; } = ORSet<int>.Empty;
            public int Sum => Tags.Sum() + Map.Sum(entry => entry.Value.Sum());
        }
        """,
        "var p = s.Players[0]; for (var i = 0; i < 2; i++) p.Hand.Add(i); s.Tags.Add(4, Dot.From(context)); "
            + "s.Map[1].Add(2, Dot.From(context));")
        .AssertFixGivesAsync("SCUT4008", """{"Players":[{"Hand":[0,1]}],"Sum":6}""");

    [Theory]
    [InlineData("var all = s.Items.Add(1); all.Add(2);")]
    [InlineData("var all = s.Items.Add(1); for (var i = 0; i < 2; i++) all.Add(i);")]
    public async Task A_dropped_result_is_not_assigned_to_an_unread_local(string body) => Assert.Empty(
        await Of("public sealed record State { public ImmutableList<int> Items { get; init; } = []; }", body).OffersAsync("SCUT4008"));

    internal static Application Of(string types, string bodies)
    {
        var lines = bodies.Split('\n');
        var runs = lines.Select(static (_, index) =>
            $"System.Text.Json.JsonSerializer.Serialize(Rules.On{index}x(new State(), new(1), ReplayContextFactory.Create()))");
        var program = CrdtProgram.Of(
            $"using System.Collections.Generic;\n{types}",
            $"return await Task.FromResult(string.Join('\\n', {string.Join(", ", runs)}));");
        foreach (var (index, body) in lines.Index())
        {
            // Without a store, the generator has little to do after each fix.
            program.Add($"Rule{index}.cs", $$"""
                #pragma warning disable SCUT0006
                using System; using System.Collections.Generic; using System.Linq; using Scuttlegen; using Scuttlegen.Crdt;
                [GossipAction] public sealed partial record A{{index}}(int One);
                static partial class Rules { [Reducer] public static State On{{index}}x(State s, A{{index}} a, ReplayContext context)
                { {{body}} return s; } }
                """);
        }

        return program;
    }
}
