using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Libraries;

public sealed class LibraryChangeTests
{
    private const string Domain = """
        public sealed record Card(int Rank);
        public sealed record Seat(Purse Purse);
        public sealed class Purse { public int Coins { get; set; } public Purse Copy() => new() { Coins = Coins }; }
        public sealed class Ticket { public int Uses { get; private set; } public void Use() => Uses++; }
        public sealed class Label(int size) { public int Size { get; private set; } = size; public Label Grow() => new(1) { Size = 2 }; }
        public interface IRule { bool Apply(Purse purse); }
        public sealed class Fine : IRule { public bool Apply(Purse purse) => purse.Coins-- > 0; }
        public class Hook { public void Fire() => OnFire(); protected virtual void OnFire() { } }
        public sealed class Bag : IEnumerable<Purse>
        {
            private readonly List<Purse> _all = [];
            public void Add(Purse purse) => _all.Add(purse);
            public IEnumerator<Purse> GetEnumerator() => _all.GetEnumerator();
            System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => GetEnumerator();
        }
        public sealed class Party(List<Hero> heroes)
        {
            public event Action<Card>? Drawn;
            public void Deal() { foreach (var hero in heroes) Drawn?.Invoke(hero.Draw()); }
        }
        public sealed class Bank : ICloneable
        {
            private Dictionary<string, List<Purse>> _byName = [];
            private Bank? _next;
            public bool Charge(string name) => _byName.TryGetValue(name, out var all) && all.First().Coins-- > 0;
            public int Close() { var last = this; while (last._next is not null) last = last._next; last._byName.Clear(); return 0; }
            public object Clone() => new Bank { _byName = new(_byName) };
            public Bank Deep()
            {
                var copy = new Bank { _next = _next?.Deep() };
                foreach (var (name, all) in _byName) copy._byName[name] = [.. all.Select(one => one.Copy())];
                return copy;
            }
            public static Bank operator +(Bank bank, string name) { bank._byName.Add(name, []); return bank; }
        }
        public sealed class Hero
        {
            private readonly Dictionary<int, int> _squares = [], _counts = [];
            private List<Purse> _spare = [];
            private List<Card> _cards = [];
            private int[] _marks = new int[3];
            private int? _total;
            private int _sum;
            private bool _isDirty = true, _isClosed;
            private string? _owner;
            public Hero() { }
            public Hero(Purse purse) => Purse = purse;
            public Hero(IEnumerable<Card> cards) => _cards = [.. cards];
            public Purse Purse { get; set; } = new();
            public int Total => _total ??= _spare.Sum(one => one.Coins);
            public int Sum { get { if (_isDirty) { _sum = _spare.Count; _isDirty = false; } return _sum; } }
            public int Square(int n) { if (!_squares.TryGetValue(n, out var v)) _squares[n] = v = n * n; return v; }
            public int Count(int n) { _counts.TryGetValue(n, out var v); return _counts[n] = v + 1; }
            public bool TryClose() { if (_isClosed) return false; _isClosed = true; return true; }
            public string Claim(string name) => _owner ??= name;
            public void Check() { foreach (var one in _spare) if (one.Coins < 0) throw new InvalidOperationException($"{one}"); }
            public void Earn() => Purse.Coins++;
            public void Pay(Purse other) => other.Coins += Purse.Coins;
            public int Mark() => _marks[0]++;
            public Card Draw() { var top = _cards[0]; _cards.RemoveAt(0); _total = null; return top; }
            public int Tax() { _spare.ForEach(one => one.Coins--); return 0; }
            public void Visit(Action<Purse> visit) => visit(Purse);
            public bool TryFind(out Purse found) { found = Purse; return true; }
            public IEnumerable<Purse> All() { foreach (var one in _spare) yield return one; }
            public Hero ToSelf() => this;
            public Hero Clone() => (Hero)MemberwiseClone();
            public Hero Half() => new() { _spare = new(_spare), _marks = (int[])_marks.Clone() };
            public Hero Deep()
            {
                var copy = Clone();
                copy.Purse = Purse.Copy();
                copy._spare = _spare.Select(one => one.Copy()).ToList();
                return copy;
            }
            public static void Rob(Hero hero) => hero.Purse.Coins = 0;
        }
        """;

    private const string Calls = """
        s.Hero.Check();
        s.Hero.Earn(); // SCUT2002
        s.Hero.Mark(); // SCUT2002
        s.Hero.Draw(); // SCUT2002
        s.Hero.Tax(); // SCUT2002
        Hero.Rob(s.Hero); // SCUT2002
        s.Hero.Pay(new Purse());
        new Hero().Pay(s.Hero.Purse); // SCUT2002
        new Hero(s.Hero.Purse).Earn(); // SCUT2002
        new Hero(s.Hero.Purse.Copy()).Earn();
        new Hero { Purse = s.Hero.Purse }.Earn(); // SCUT2002
        new Hero(s.Cards).Draw();
        s.Hero.Purse.Coins++; // SCUT2002
        s.Hero.ToSelf().Earn(); // SCUT2002
        s.Hero.Clone().Earn(); // SCUT2002
        s.Hero.Clone().TryClose();
        var copy = s.Hero.Clone(); copy.Purse = new(); copy.Earn();
        s.Hero.Half().Mark();
        s.Hero.Half().Tax(); // SCUT2002
        s.Hero.Deep().Earn();
        s.Hero.Deep().Tax();
        s.Hero.Deep().Mark(); // SCUT2002
        Copy(s.Hero).Earn(); static Hero Copy(Hero hero) => hero.Deep();
        Mark(s.Hero); static int Mark(Hero hero) => hero.Mark(); // SCUT2002
        s.Hero.Visit(purse => _ = purse.Coins);
        s.Hero.Visit(purse => purse.Coins++); // SCUT2002
        s.Hero.TryFind(out var found); found.Coins++; // SCUT2002
        foreach (var one in s.Hero.All()) one.Coins++; // SCUT2002
        foreach (var one in s.Hero.Deep().All()) one.Coins++;
        foreach (var one in new Bag { s.Purse }) one.Coins++; // SCUT2002
        Deal(Build(s)); static void Deal(Party p) => p.Deal(); static Party Build(Desk d) => new([new Hero(d.Cards)]);
        Deal(Build(s)); static void Deal(Party p) => p.Deal(); static Party Build(Desk d) => new([d.Hero]); // SCUT2002
        var party = new Party([new Hero(s.Cards)]); var drawn = new List<Card>(); party.Drawn += drawn.Add; party.Deal();
        ((Bank)s.Bank.Clone()).Charge(""); // SCUT2002
        ((Bank)s.Bank.Clone()).Close();
        s.Bank.Close(); // SCUT2002
        s.Bank.Deep().Charge("");
        s.Bank.Deep().Close();
        var bank = s.Bank; bank += ""; // SCUT2002
        s.Rule.Apply(s.Purse); // SCUT2002
        s.Hook.Fire(); // SCUT2002
        _ = s.Hero.Total;
        _ = s.Hero.Sum;
        s.Hero.Square(2);
        s.Hero.Count(2); // SCUT2002
        s.Hero.TryClose(); // SCUT2002
        s.Hero.Claim(a.Text); // SCUT2002
        """;

    [Theory]
    [InlineData(OptimizationLevel.Release, false)]
    [InlineData(OptimizationLevel.Debug, true)]
    public async Task The_code_of_a_library_decides_whether_a_call_changes_the_state(OptimizationLevel level, bool isEditor)
    {
        using var folder = new LibraryFolder();
        var library = LibraryFolder.Library("Domain", Domain, level);
        var source = Reducers(Calls);
        var program = Compile(source, isEditor ? library.ToMetadataReference() : folder.Add(library));
        var found = await (isEditor ? Analysis.RunAsync(program, analyzers: [new EffectAnalyzer()]) : Analysis.BuildAsync(program));
        Analysis.AssertMarked(source, [.. found.Where(static one => one.Severity > DiagnosticSeverity.Info)]);
    }

    [Fact]
    public async Task A_call_that_cannot_be_followed_is_a_suggestion()
    {
        const string Scoring = """
            public static class Scoring
            {
                private static readonly Func<IReadOnlyList<int>, int> Rule = cards => cards.Count;
                public static int Of(IReadOnlyList<int> cards) => Rule(cards);
            }
            """;
        var source = Programs.Reducer(
            "=> new(Scoring.Of(state.Cards));", "public sealed record Hand(IReadOnlyList<int> Cards);", "Hand state, Bumped action");
        using var folder = new LibraryFolder();
        var found = Assert.Single(await Analysis.BuildAsync(Compile(source, folder.Add(LibraryFolder.Library("Domain", Scoring)))));

        Assert.Equal((RuleIds.UnverifiedCall, DiagnosticSeverity.Info), (found.Id, found.Severity));
        Assert.Contains("cannot tell whether that changes them", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_code_the_signature_decides()
    {
        var image = LibraryFolder.Emit(LibraryFolder.Library("Domain", Domain), isReferenceAssembly: true);
        var source = Reducers("s.Hero.Check(); // SCUT2002 // SCUT2007\ns.Hero.Mark(); // SCUT2007");
        Analysis.AssertMarked(source, await Analysis.BuildAsync(Compile(source, MetadataReference.CreateFromImage(image))));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_mutable_class_of_a_library_is_reported_in_a_state(bool isEditor)
    {
        const string source = """
            public sealed record Id<T>(int Value);
            public sealed record Other(Purse Purse);
            public sealed record Desk(
                Card Card, Label Label, Id<Purse> Id,
                Purse Purse, // SCUT4028
                Ticket Ticket, // SCUT4028
                IReadOnlyList<Seat> Seats); // SCUT4028
            [GossipStore(typeof(Desk))] public sealed partial class DeskStore;
            [GossipStore(typeof(Hero))] public sealed partial class HeroStore; // SCUT4028
            """;
        using var folder = new LibraryFolder();
        var library = LibraryFolder.Library("Domain", Domain);
        var program = Compile(source, isEditor ? library.ToMetadataReference() : folder.Add(library));
        Analysis.AssertMarked(source, await Analysis.RunAsync(program, analyzers: [new MutableStateRule()]));
    }

    [Fact]
    public async Task The_example_of_the_guide_gets_no_finding()
    {
        var blocks = Repository.Read("docs/how-to/existing-domain-model.md").Split("```csharp\n").Skip(1)
            .Select(static block => block.Split("```")[0]).ToList();
        using var folder = new LibraryFolder();
        var program = Compile(blocks[1], folder.Add(LibraryFolder.Library("Domain", blocks[0])));
        Assert.Empty(await Analysis.BuildAsync(program));
        Assert.Empty(await Analysis.RunAsync(program));
    }

    [Fact]
    public async Task Dice_of_the_application_get_no_warning()
    {
        const string game = """
            public interface IDie { int Roll(); }
            public interface IClock { int Day(); }
            public sealed class RandomDie : IDie { public int Roll() => Random.Shared.Next(6); }
            public sealed class Clock : IClock { public int Day() => DateTime.UtcNow.Day; }
            public abstract record Event;
            public record Rolled(int Eyes) : Event;
            public class Setup
            {
                private IDie[] _dice = [];
                public Setup With(IDie[] dice) { _dice = dice; return this; }
                public Game Build() => new(_dice);
            }
            public sealed class Game(IDie[] dice)
            {
                public IReadOnlyList<Event> Events { get; } = [];
                public static Game Of(IDie[] dice) => new(dice);
                public static int DayOf(IClock[] clocks) => clocks[0].Day();
                public int Roll() => dice[0].Roll();
                public int Cheat() => dice[0].Roll() + Noise();
                private static int Noise() => Draw();
                private static int Draw() => Random.Shared.Next(6);
            }
            """;
        const string source = """
            using System.Collections.Immutable;
            public sealed record S(int N, ImmutableList<Rolled> Events, IReadOnlyList<IDie> Dice);
            public sealed class Die : IDie { public int Eyes { get; private set; } public int Roll() => ++Eyes; }
            public static class Rules
            {
                [Reducer] public static S A(S s, Bumped a) => s with { N = Game.Of([new Die()]).Roll() };
                [Reducer] public static S B(S s, Bumped a) =>
                    s with { Events = s.Events.AddRange(new Setup().With([new Die()]).Build().Events.OfType<Rolled>()) };
                [Reducer] public static S C(S s, Bumped a) => s with { N = Game.Of([new Die()]).Cheat() }; // SCUT1002
                [Reducer] public static S D(S s, Bumped a) => s with { N = Game.DayOf([new Clock()]) }; // SCUT1001
                [Reducer] public static S E(S s, Bumped a) => s with { Dice = ImmutableList.Create<IDie>(new Die()) }; // SCUT2005
            }
            """;
        using var folder = new LibraryFolder();
        var program = Compile(source, folder.Add(LibraryFolder.Library("Domain", game)));
        var found = await Analysis.BuildAsync(program);
        Analysis.AssertMarked(source, [.. found.Where(static one => one.Severity > DiagnosticSeverity.Info)]);
    }

    private static CSharpCompilation Compile(string source, MetadataReference library) =>
        Programs.Compile(("Test.cs", source)).AddReferences(library);

    private static string Reducers(string calls) => string.Concat(calls.Split('\n').Select(static (call, index) =>
        $"public static class R{index} {{ [Reducer] public static Desk Apply(Desk s, Bumped a) {{ {call}\nreturn s; }} }}")) + """
        public sealed record Desk(Hero Hero, Purse Purse, IReadOnlyList<Card> Cards, IRule Rule, Hook Hook, Bank Bank);
        public sealed class CountingHook : Hook { private int _fired; protected override void OnFire() => _fired++; }
        """;
}
