using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Fixes for assignments to an immutable state, and for states that may hold one object twice.</summary>
public sealed class NestedUpdateTests
{
    private const string Reminder = "Add a reminder to store an id in place of a second 'Player'";

    private const string Immutable = """
        public sealed record Todo(int Id, bool Done);
        public sealed record Todos(ImmutableList<Todo> Items, int Count, ImmutableSortedDictionary<int, Todo> Map);
        public static class Rules
        {
            static bool Is(Todo todo) => todo.Done;
            [Reducer] public static Todos Apply(Todos s, int a) { REDUCER return s; }
            public static Todos Other(Todos s) { OTHER return s; }
        }
        """;

    private const string Mutable = """
        using System.Collections.Generic;
        public class Player { public int Score { get; set; } }
        public record Box(Player Held);
        public class Game
        {
            public List<Player> Players { get; set; } = [];
            public List<Player> Bench { get; set; } = [];
            public Player? Current { get; set; }
            public void Select(Player player) => Current = player;
        }
        public static class Rules
        {
            [Reducer] public static Game Score(Game g, int a) { g.Players[0].Score++; return g; }
            public static Game Other(Game g) { OTHER return g; }
        }
        """;

    [Theory]
    [InlineData("s.Count++;", "CS8852", "return s with { Count = s.Count + 1 };")]
    [InlineData("s.Items.Add(new(a, false)); s.Count += a;", "SCUT4008", "{ Items = s.Items.Add(new(a, false)), Count = s.Count + a }")]
    [InlineData("s.Items.Add(new(++s.Count, false));", "CS8852", "Count = count, Items = s.Items.Add(new(count, false))")]
    [InlineData("var t = s.Items.Last(Is); t.Id = a;", "CS8852", "var t = s.Items[tIndex];")]
    [InlineData("var t = s.Items.MaxBy(Is)!; t.Id = a;", "CS8852", "var t = s.Items.ElementAtOrDefault(tIndex)!;")]
    [InlineData("s.Map[a] = new(a, true);", "CS0200", "Map = s.Map.SetItem(a, new(a, true))")]
    [InlineData("s.Map[a].Done = true;", "CS8852", "Map = s.Map.UpdateExisting(a, todo => todo with { Done = true })")]
    [InlineData("s.Items[0].Done = !s.Items[0].Done;", "CS8852", "s.Items.UpdateAt(0, todo => todo with { Done = !todo.Done })")]
    [InlineData("var t = s.Items.First(Is); t.Done = false;", "CS8852", "s.Items.UpdateExisting(Is, t => t with { Done = false })")]
    [InlineData("var t = s.Items.Find(Is); if (t is null) return s; t.Id = a;", "CS8852", "s.Items.Update(Is, t => t with { Id = a })")]
    [InlineData("var t = s.Items.Find(Is); if (t is null) return s; t.Id = a; s.Count++;", "CS8852", "s.Items.ElementAtOrDefault(tIndex)")]
    public async Task An_assignment_to_an_immutable_state_becomes_a_copy(string code, string finding, string copy)
    {
        var program = CrdtProgram.Of(Immutable.Replace("REDUCER", code).Replace("OTHER", ""));
        await program.ApplyFirstAsync(finding);
        Assert.Contains(copy, await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
        Assert.DoesNotContain(await program.FindWarningsAsync(), static found => found.Id.StartsWith("CS", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("s.Map[a].Done = true; s.Map[a].Id++;", "todo => todo with { Done = true, Id = todo.Id + 1 }", 1)]
    [InlineData("s.Map[a].Id++; s.Map[a].Done = s.Map[a].Id > 1;", "todo => todo with { Done = todo.Id > 1 }", 2)]
    [InlineData("s.Map[a].Id++; s.Map[0].Done = true;", "UpdateExisting(0, todo =>", 2)]
    [InlineData("s.Map[s.Map[0].Id].Id++; s.Map[s.Map[0].Id].Done = true;", "todo => todo with { Done = true }", 2)]
    [InlineData("var t = s.Map[a]; if (a > 0) t.Id++; else t.Done = true;", "return s with { Map = s.Map.SetItem(a, t) };", 1)]
    [InlineData("var t = s.Map[a]; t.Id++; if (a > 0) t.Done = true;", "return s with { Map = s.Map.SetItem(a, t) };", 1)]
    [InlineData("var t = s.Map[a]; t.Id++; if (s.Map[0].Id > 0) t.Done = true;", "s = s with { Map = s.Map.SetItem(a, t) };", 2)]
    [InlineData("var t = new Todo(a, true); s.Map[s.Map.Count] = t; s.Map[s.Map.Count] = t;", "SetItem(s.Map.Count, t)", 2)]
    [InlineData("int Next() => s.Map[a].Id + 1; s.Map[a].Id = a; s.Count = Next();", "s = s with { Count = Next() };", 2)]
    [InlineData("var q = new Lazy<int>(() => s.Count); s.Count++; s.Items = [new(q.Value, true)];", "Count = s.Count + 1 };", 2)]
    [InlineData("Func<bool> f = () => s.Map[a].Id > 0; var t = s.Map[a]; t.Id++; if (f()) t.Done = true;", "SetItem(a, t) };", 2)]
    public async Task Changes_share_one_copy_of_the_state_unless_the_later_one_could_see_the_earlier(string code, string part, int copies)
    {
        var program = CrdtProgram.Of(Immutable.Replace("REDUCER", code).Replace("OTHER", ""));
        await program.ApplyFirstAsync(code.Contains("] = t;", StringComparison.Ordinal) ? "CS0200" : "CS8852");
        var source = await program.ReadAsync(CrdtProgram.File);
        Assert.Contains(part, source, StringComparison.Ordinal);
        Assert.Equal(copies, source.Split(" s with").Length - 1);
        Assert.DoesNotContain(await program.FindWarningsAsync(), static found => found.Id.StartsWith("CS", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_element_that_is_searched_in_an_immutable_array_is_updated()
    {
        var source = Immutable.Replace("ImmutableList", "ImmutableArray").Replace("OTHER", "");
        var program = CrdtProgram.Of(source.Replace("REDUCER", "var t = s.Items.First(Is); t.Id = a;"));
        await program.ApplyFirstAsync("CS8852");
        Assert.Contains("s.Items.UpdateExisting(Is, t =>", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_statement_that_no_longer_fits_behind_its_condition_gets_a_block()
    {
        var code = "\n        if (s.Items.Exists(todo => todo.Id == a && todo.Done) && s.Map.ContainsKey(a)) s.Map[a] = new(a, true);\n";
        var program = CrdtProgram.Of(Immutable.Replace("REDUCER", code).Replace("OTHER", ""));
        await program.ApplyFirstAsync("CS0200");
        Assert.Matches(@"ContainsKey\(a\)\)\s+\{\s+s = s with", await program.ReadAsync(CrdtProgram.File));
    }

    [Fact]
    public async Task A_comment_stays_with_its_change_and_not_with_the_write_back()
    {
        var code = "\n        var t = s.Map[a];\n        t.Id = 10; // welcome bonus\n        s.Count = t.Id;\n";
        var program = CrdtProgram.Of(Immutable.Replace("REDUCER", code).Replace("OTHER", ""));
        await program.ApplyFirstAsync("CS8852");
        Assert.Contains("// welcome bonus\n        t = t with", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_that_is_created_on_first_use_becomes_immutable()
    {
        var source = Mutable.Replace("public Player? Current", "public List<int>? Tags { get; set; }\npublic Player? Current")
            .Replace("g.Players[0].Score++;", "g.Tags ??= new List<int>(); g.Tags.Add(a);").Replace("OTHER", "");
        var program = CrdtProgram.Of(source);
        await program.AcceptEveryFixAsync();
        Assert.Contains("ImmutableList<int>? Tags", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Changes_two_levels_deep_are_written_back_once()
    {
        var source = Immutable.Replace("bool Done", "bool Done, ImmutableList<Step> Steps").Replace("OTHER", "")
            .Replace("REDUCER", "var t = s.Map[a]; var step = t.Steps[0]; step.Size = a; step.Rank = 1; if (a > 0) step.Size++;");
        var program = CrdtProgram.Of(source + "public sealed record Step(int Size, int Rank);");
        await program.ApplyFirstAsync("CS8852");
        Assert.Equal(2, (await program.ReadAsync(CrdtProgram.File)).Split("SetItem").Length - 1);
    }

    [Fact]
    public async Task A_loop_over_the_list_of_a_searched_element_names_each_index()
    {
        var source = Immutable.Replace("bool Done", "bool Done, ImmutableList<Step> StepsToTake").Replace("OTHER", "")
            .Replace("REDUCER", "foreach (var step in s.Items.First(Is).StepsToTake) step.SizeInMillimetres = a;");
        var program = CrdtProgram.Of(source + "public sealed record Step(int SizeInMillimetres);");
        await program.ApplyFirstAsync("CS8852");
        var result = await program.ReadAsync(CrdtProgram.File);
        Assert.Contains("var step = s.Items[todoIndex].StepsToTake[stepIndex];", result, StringComparison.Ordinal);
        Assert.Matches(@"\n( +)Items = s.Items.UpdateAt\(\n\1    todoIndex,", result);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("s = Other(s);", 1)]
    public async Task Only_reducers_and_their_helpers_get_that_fix(string call, int offers) => Assert.Equal(
        offers, (await CrdtProgram.Of(Immutable.Replace("REDUCER", call).Replace("OTHER", "s.Count++;")).OffersAsync("CS8852")).Count);

    [Theory]
    [InlineData("g.Current ??= g.Players[0];")]
    [InlineData("g.Current = g.Current ?? g.Players.MaxBy(one => one.Score);")]
    [InlineData("g.Select(g.Players[0]);")]
    [InlineData("g.Current = g.Players[0]; g.Bench.Clear();")]
    [InlineData("g.Bench = g.Players.Where(one => one.Score > 0).ToList();")]
    [InlineData("g.Bench.AddRange(g.Players);")]
    [InlineData("g.Players.Add(g.Players[0]);")]
    [InlineData("var one = new Player(); g.Players.Add(one); g.Current = g.Current is null ? one : g.Current;")]
    [InlineData("g.Current = new Box(g.Players[0]).Held;")]
    [InlineData("g.Current = (Player)new object[] { g.Players[0] }[0];")]
    public async Task If_the_state_may_hold_the_object_twice_the_only_offer_advises_an_id(string code)
    {
        var program = Game(code);
        Assert.Equal(Reminder, Assert.Single(await program.OffersAsync(RuleIds.InputMutated)).Title);
        await program.ApplyFirstAsync(RuleIds.InputMutated);
        Assert.Empty(await program.OffersAsync(RuleIds.InputMutated));
    }

    [Fact]
    public async Task An_assignment_that_does_not_compile_also_gives_an_object_a_second_place()
    {
        var source = Immutable.Replace("int Count,", "Todo Chosen,").Replace("OTHER", "");
        var offers = await CrdtProgram.Of(source.Replace("REDUCER", "s.Chosen = s.Items[a]; s.Chosen.Id++;")).OffersAsync("CS8852");
        Assert.Equal([Reminder.Replace("Player", "Todo")], offers.Select(static offer => offer.Title).Distinct());
    }

    [Theory]
    [InlineData("g.Current ??= new Player();")]
    [InlineData("g.Select(new Player());")]
    [InlineData("if (g.Current is not { } one) return g; g.Bench.Add(one); g.Current = null;")]
    [InlineData("var one = g.Players.Find(p => p.Score > 0); if (one is null) { one = new(); g.Players.Add(one); }")]
    [InlineData("var one = g.Players[0]; g.Players.Remove(one); g.Bench.Add(one);")]
    [InlineData("g.Players = g.Players.OrderBy(one => one.Score).ToList();")]
    [InlineData("var one = new Player(); if (g.Current is null) { g.Current = one; } else { g.Bench.Add(one); }")]
    public async Task A_copy_is_offered_if_each_object_has_one_place(string code) =>
        Assert.StartsWith(
            "Make a changed copy",
            Assert.Single(await Game(code).OffersAsync(RuleIds.InputMutated)).Title, StringComparison.Ordinal);

    [Theory]
    [InlineData("_ = g.Players[0] == g.Current;", "g.Players[0] == g.Current")]
    [InlineData("g.Bench.RemoveAll(one =>\n one\n != g.Current);", "one != g.Current")]
    [InlineData("_ = g.Players[0].Equals(g.Current);", "g.Players[0].Equals(g.Current)")]
    [InlineData("_ = g.Players.IndexOf(g.Players[^1]);", "g.Players.IndexOf(g.Players[^1])")]
    [InlineData("_ = g.Bench.Contains(new Player());", "g.Bench.Contains(new Player())")]
    [InlineData("_ = g.Players.Distinct();", "g.Players.Distinct()")]
    [InlineData("_ = new HashSet<Player>();", "HashSet<Player>")]
    public async Task A_class_whose_objects_are_compared_does_not_become_a_record(string code, string comparison)
    {
        var program = Game(code);
        await program.AcceptEveryFixAsync();
        var source = await program.ReadAsync(CrdtProgram.File);
        Assert.Contains("public class Player", source, StringComparison.Ordinal);
        Assert.Contains($"records compare by value, so compare ids in '{comparison}'.", source, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "_ = g.Current == null || null != g.Current || g.Players[0].Score == g.Bench[0].Score;")]
    [InlineData("", "_ = g.Players.Select(one => one.Score).Contains(1) && new Dictionary<int, Player>().ContainsKey(1);")]
    [InlineData("public int Id { get; init; }", "_ = g.Players[0] == g.Current;")]
    public async Task A_class_becomes_a_record_if_no_comparison_changes_its_result(string member, string code)
    {
        var program = CrdtProgram.Of(Mutable.Replace("public int Score", member + "public int Score").Replace("OTHER", code));
        await program.ApplyFirstAsync(RuleIds.InputMutated);
        Assert.Contains("public record Player", await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    private static Application Game(string code) => CrdtProgram.Of(Mutable.Replace("OTHER", code));
}
