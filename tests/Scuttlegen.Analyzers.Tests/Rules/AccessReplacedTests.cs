using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class AccessReplacedTests
{
    private const string Board = """
        [GossipAction] public sealed partial record Cleared;
        public sealed record Board(AccessControl Access, int Cards) { public static Board Initial => new(AccessControl.Initial, 0); }

        """;

    [Theory]
    [InlineData("=> Board.Initial;")]
    [InlineData("=> s.Cards == 0 ? s : Board.Initial with { Cards = 0 };")]
    [InlineData("=> new(AccessControl.Initial, 0);")]
    [InlineData("{ var next = Board.Initial; return next; }")]
    [InlineData("=> Fresh(); static Board Fresh() => new(AccessControl.Initial, 0);")]
    public Task After_the_fix_the_owner_may_still_write(string body) => CrdtProgram.Of(
        Board + $"[GossipStore(typeof(Board))] partial class Rules {{ [Reducer] public static Board Clear(Board s, Cleared a) {body} }}",
        """
        await Task.Yield();
        var owner = PeerId.NewRandom();
        var board = Rules.Clear(new(AccessControl.Begin(AccessControl.Initial, Genesis.Create(owner)), 5), new());
        return $"{board.Access.MayWrite(owner)} {board.Cards}";
        """).AssertFixGivesAsync(RuleIds.AccessReplaced, "True 0");

    [Fact]
    public Task Only_results_without_the_incoming_roles_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        Board + """
        public sealed record Restored(Board Board);
        public sealed record Old(AccessControl Roles);
        public static class Rules
        {
            [Reducer] public static Board A(Board s, Restored a) => a.Board; // SCUT4024
            [Reducer] public static Board B(Board s, Cleared a) { s = Board.Initial; return s; } // SCUT4024
            [Reducer] public static AccessControl C(AccessControl s, Cleared a) => AccessControl.Initial; // SCUT4024
            [StateMigration(From = 1)] public static Board D(Old s) => Board.Initial; // SCUT4024
            [StateMigration(From = 2)] public static Board E(Old s) => new(s.Roles, 0);
            [Reducer] public static Board I(Board s, Cleared a) => new(Board.Initial.Access, 0); // SCUT4024
            [Reducer] public static Board J(Board s, Cleared a) { return new(Now().Access, 0); Board Now() => s; }
            [Reducer(Until = 1)] public static Board F(Board s, Cleared a) => Board.Initial;
            [Reducer] public static Board G(Board s, Cleared a) { var n = Board.Initial; n = n with { Access = s.Access }; return n; }
            [Reducer] public static Board H(Board s, Cleared a) { while (s.Cards > 0) s = s with { Cards = 0 }; return s; }
        }
        """,
        RuleIds.AccessReplaced);
}
