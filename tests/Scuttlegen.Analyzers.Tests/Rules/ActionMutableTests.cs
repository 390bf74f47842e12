using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class ActionMutableTests
{
    private const string Id = RuleIds.ActionMutable;

    [Fact]
    public Task What_can_be_changed_is_reported_where_it_is_declared() => RuleCheck.ReportsAtMarksAsync(Id,
        """
        [GossipAction] public sealed partial class Set
        {
            public string Text { get; set; } = ""; // here
            public string Own { get; private set; } = ""; // here
            public void Rename() => Own = "x";
            public List<int> Items { get; set; } = []; // here
            public int Field; // here
            internal List<Stack<int>> Stacks { get; init; } // here
            public StringBuilder Builder { get; } = new(); // here
        }
        public static class Outer
        {
            [GossipAction("x")] public sealed partial record Positional(
                Dictionary<string, StringBuilder> Map); // here
            [GossipAction] public partial record struct Moved(int X, Queue<int> Q); // here
        }
        """);

    [Fact]
    public Task Honest_actions_are_silent() => RuleCheck.ReportsAtMarksAsync(Id,
        """
        [GossipAction] public sealed partial record Fine(int[] Numbers, ImmutableArray<string> Texts, IReadOnlyList<int> Others)
        {
            public const int Max = 3;
            public static int Count;
            private int _cache;
            public required string Name { get; init; }
            public int Twice { get => _cache; set => _cache = value; }
        }
        [GossipAction] public partial record struct Moved(int X, int Y);
        [GossipAction] public sealed partial record Usual(
            List<int> A, IList<int[]> B, ICollection<int> C, HashSet<int> D, ISet<int> E, SortedSet<int> F, Dictionary<int, List<int>> G,
            IDictionary<int, int> H, SortedDictionary<int, int> I, SortedList<int, int> J,
            System.Collections.ObjectModel.Collection<int> K, System.Collections.ObjectModel.ObservableCollection<int> L);
        [GossipAction] public sealed partial class Paid
        {
            public Paid(int sum) { Sum = sum; }
            public int Sum { get; private set; }
        }
        [LocalAction] public sealed record Typed { public string Text { get; set; } = ""; public List<int> L = []; }
        public sealed class Unmarked { public int X { get; set; } }
        [GossipAction] public sealed partial class Quiet
        {
        #pragma warning disable SCUT3006
            public int X { get; set; }
        #pragma warning restore SCUT3006
        }
        """);
}
