using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Runs reducers whose statements are simplified before their changes become copies. Each line of a list is one reducer.</summary>
public sealed class LoweringTests
{
    private const string Types = """
        public class Team
        {
            public int Id { get; init; }
            public int Points { get; set; }
            public void Win() => Points += 3;
        }
        public class State
        {
            public List<Team> Teams { get; set; } = [new() { Id = 0 }, new() { Id = 1, Points = 1 }];
            public Dictionary<int, Team> Seats { get; set; } = new() { [1] = new(), [2] = new() { Points = 2 } };
            public Dictionary<int, List<int>> Goals { get; set; } = new();
            public ICollection<int> Log { get; set; } = new List<int> { 1 };
            public int Turn { get; set; }
            public Team? Find(int id) => Teams.Find(one => one.Id == id);
        }
        """;

    private const string Helpers = """
        static class Help
        {
            public static void Win(State s, int id) => s.Find(id)?.Win();
            public static State Next(State s) { s.Turn++; return s; }
        }
        """;

    private const string Converted = """
        s.Teams.FirstOrDefault(t => t.Id == a.One)?.Win(); var none = s.Find(9); none?.Win(); s.Seats.GetValueOrDefault(2)?.Win();
        if (a.One == 1) s.Find(9)?.Win(); else s.Turn = 5; Help.Win(s, 0); Help.Win(s, 9); s?.Find(1)?.Win();
        for (var i = 0; i < 3; i++) { var t = i > 0 ? s.Teams[1] : s.Seats[2]; var old = t.Points; t.Win(); s.Turn += old; }
        var x = s.Teams[1]; var y = s.Teams[a.One]; var w = a.One > 0 ? x : y; var l = a.One > 0 ? y : x; w.Win(); l.Points *= 2;
        var w = s.Turn++ > 0 ? s.Teams[0] : s.Teams[1]; var l = s.Turn++ > 0 ? s.Teams[0] : s.Teams[1]; l.Points--; w.Win();
        (a.One > 1 ? s.Teams[0] : s.Teams[1]).Points += 2;
        for (var i = 2; i < 4; i++) { var t = s.Seats.GetValueOrDefault(i) ?? new(); t.Win(); s.Seats[i] = t; }
        for (var i = 0; i < 2; i++) { var all = s.Goals.GetValueOrDefault(a.One) ?? []; all.Add(i); s.Goals[a.One] = all; }
        for (var i = 2; i < 4; i++) { var t = s.Seats.TryGetValue(i, out var old) ? old : new Team(); t.Win(); s.Seats[i] = t; }
        s.Seats.Single(x => x.Value.Points == 2).Value.Points++; var t = s.Seats.OrderBy(x => x.Key).First().Value; t.Win();
        if (a.One > 0) return a.One switch { 0 => s, _ when s.Turn == 0 => Help.Next(s), _ => throw new ArgumentException() };
        var t = s.Teams[s.Turn++ % s.Teams.Count]; t.Win(); s.Teams[s.Turn++].Points++;
        s.Log.Add(1); s.Log.Add(2); if (s.Log.Remove(1)) s.Turn++;
        """;

    private const string Doubtful = """
        var t = s.Seats.GetValueOrDefault(3) ?? new(); t.Points = s.Seats.Count; s.Seats[3] = t;
        var keys = s.Seats.Keys; var t = s.Seats.GetValueOrDefault(3) ?? new(); t.Points = keys.Count; s.Seats[3] = t;
        while (s.Turn == 0) { var t = s.Seats.GetValueOrDefault(3) ?? new(); t.Points++; if (a.One > 0) break; s.Seats[3] = t; }
        var k = 1; var t = s.Seats.GetValueOrDefault(k) ?? new(); t.Points++; k++; s.Seats[k] = t;
        var t = s.Seats.GetValueOrDefault(1) ?? new(); t.Points++;
        var t = a.One > 0 ? s.Teams[1] : s.Teams[0]; s.Teams.RemoveAt(0); t.Points++;
        s.Seats.FirstOrDefault(x => x.Key == 9).Value.Points++;
        s.Log = new HashSet<int> { 1 }; s.Log.Add(1);
        """;

    [Fact, Slow]
    public async Task Copies_give_the_same_states()
    {
        var program = WriteBackTests.Of(Types + Helpers, Converted);
        var before = await program.RunAsync();
        await program.FixAllAsync("SCUT4002");
        Assert.Equal(before, await program.RunAsync());
        Assert.DoesNotContain(await program.FindAsync(), static found => found.Id is "SCUT2002" or "SCUT4002");
    }

    [Fact]
    public async Task No_copy_is_offered_where_it_could_mean_something_else() =>
        Assert.Empty(await WriteBackTests.Of(Types, Doubtful).OffersAsync("SCUT2002"));
}
