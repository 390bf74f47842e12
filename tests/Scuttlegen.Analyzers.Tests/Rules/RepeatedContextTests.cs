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
