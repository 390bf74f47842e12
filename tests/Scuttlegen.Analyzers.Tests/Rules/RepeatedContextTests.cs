using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class RepeatedContextTests
{
    private const string Poll = """
        [GossipAction] public sealed partial record Voted(int Name);
        [GossipStore(typeof(ORSet<int>))] public sealed partial class Poll
        {
            [Reducer] public static ORSet<int> Vote(ORSet<int> s, Voted a, ReplayContext c) => s.Add(a.Name, Dot.From(c));
        }

        """;

    [Theory]
    [InlineData("s = Poll.Vote(s, new(1), ReplayContextFactory.Create()); s = Poll.Vote(s, new(2), ReplayContextFactory.Create());")]
    [InlineData("s = Poll.Vote(Poll.Vote(s, new(1), ReplayContextFactory.Create()), new(2), ReplayContextFactory.Create());")]
    [InlineData("for (var n = 1; n < 3; n++) { var c = ReplayContextFactory.Create(); s = Poll.Vote(s, new(n), c); }")]
    [InlineData("var c = ReplayContextFactory.Create(); var one = Poll.Vote(s, new(1), c); s = Poll.Vote(one, new(2), c);")]
    [InlineData("s = Enumerable.Range(1, 2).Aggregate(s, (all, n) => Poll.Vote(all, new(n), ReplayContextFactory.Create()));")]
    public Task After_the_fix_both_votes_are_kept(string code) => CrdtProgram
        .Of(Poll, $"await Task.Yield(); var s = ORSet<int>.Empty; {code} return string.Concat(s);")
        .AssertFixGivesAsync(RuleIds.RepeatedContext, "12");

    [Theory]
    [InlineData("Create", "var all = Likes.Add(s, new(), ann).Merge(Likes.Add(s, new(), bob));", "2")]
    [InlineData("Create", "var all = Likes.Add(s, new(), bob); s = Likes.Add(s, new(), ann); all = s.Merge(all);", "2")]
    [InlineData("Create", "var all = Likes.Add(s, new(), ann).Merge(Likes.Add(s, new(), bob)).Merge(Likes.Add(s, new(), eve));", "3")]
    [InlineData("CreateSequence", "var all = Likes.Add(s, new(), ann()).Merge(Likes.Add(s, new(), bob()));", "2")]
    public Task After_the_fix_a_merge_keeps_the_like_of_each_peer(string factory, string code, string likes) => CrdtProgram
        .Of(
            """
            [GossipAction] public sealed partial record Liked;
            [GossipStore(typeof(GCounter))] public sealed partial class Likes
            {
                [Reducer] public static GCounter Add(GCounter s, Liked a, ReplayContext c) => s.Increment(c.Source);
            }
            """,
            $"""
            var ann = ReplayContextFactory.{factory}();
            var bob = ReplayContextFactory.{factory}();
            var eve = ReplayContextFactory.{factory}();
            await Task.Yield(); var s = GCounter.Empty; {code} return all.Value.ToString();
            """)
        .AssertFixGivesAsync(RuleIds.RepeatedContext, likes);

    [Fact]
    public Task Only_merges_of_two_peers_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        Poll + """
        record Tests(ORSet<int> Votes)
        {
            static readonly Func<ReplayContext> Next = ReplayContextFactory.CreateSequence();
            static ORSet<int> Vote(ORSet<int> s, int n) => Poll.Vote(s, new(n), ReplayContextFactory.Create());
            static Tests Wrap(Tests t, ReplayContext c) => new(Poll.Vote(t.Votes, new(1), c));
            object A() => Vote(Votes, 1).Merge(Vote(Votes, 2)); // SCUT0046
            object B() => Wrap(this, Next()).Votes.Merge(Wrap(this, ReplayContextFactory.Create()).Votes); // SCUT0046
            object C() { var one = Vote(Votes, 1); Vote(Votes, 2); return one.Merge(one).Merge(Votes); }
            object D() { var one = Poll.Vote(Votes, new(1), Next()); return one.Merge(Poll.Vote(one, new(2), Next())); }
            object E(Voted a) { var c = ReplayContextFactory.Create(); return Poll.Vote(Votes, a, c).Merge(Poll.Vote(Votes, a, c)); }
        }
        """,
        RuleIds.RepeatedContext);

    [Fact]
    public Task Only_calls_that_build_on_each_other_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        Poll + """
        class Tests
        {
            static readonly ReplayContext Shared = ReplayContextFactory.Create();
            static ORSet<int> Vote(ORSet<int> s) => Poll.Vote(s, new(1), ReplayContextFactory.Create());
            object A(ORSet<int> s) => Vote(Vote(s)); // SCUT0046
            object B(ORSet<int> s) => Poll.Vote(Vote(s), new(2), Shared); // SCUT0046
            object C(ORSet<int> s) => Vote(s).Equals(Vote(s));
            object D(ORSet<int> s) => Poll.Vote(Vote(s), new(2), ReplayContextFactory.Create(new() { Sequence = 2 }));
            object E(ORSet<int> s) { s = Vote(s); s = ORSet<int>.Empty; return Vote(s); }
            object F(ORSet<int> s, Voted a) { var c = ReplayContextFactory.Create(); return Poll.Vote(Poll.Vote(s, a, c), a, c); }
        }
        """,
        RuleIds.RepeatedContext);
}
