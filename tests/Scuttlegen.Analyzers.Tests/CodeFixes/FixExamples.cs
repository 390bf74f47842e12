using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>A program with a finding of <paramref name="Rule"/>, for which <paramref name="Fix"/> has an offer.</summary>
/// <param name="Fix">The name of the provider.</param>
/// <param name="Rule">The id of the finding.</param>
/// <param name="Source">The program; by default the first violation on the rule's page.</param>
/// <param name="Shipped">The lines of the shipped contract, if there is one.</param>
internal sealed record FixExample(string Fix, string Rule, string? Source = null, string? Shipped = null)
{
    public const string File = "App.cs";

    private static readonly MetadataReference Fluxor = MetadataReference.CreateFromFile(typeof(Fluxor.IState<>).Assembly.Location);

    /// <summary>Whether the fix is meant to change what the program computes on one peer.</summary>
    public bool ChangesResult { get; init; }

    public Application Open()
    {
        var source = Source ?? RulePages.Examples(Rule, "Violation")[0];
        var program = new Application([(File, source), (Programs.PreludePath, Programs.Prelude)], Fluxor);
        program.CheckOverflows();
        if (Shipped is { } lines)
        {
            program.AddAdditionalFile("WireContract.Shipped.txt", $"# wire contract 3\n{lines}\n");
            program.AddAdditionalFile("WireContract.Unshipped.txt", "# wire contract 1\n");
        }

        return program;
    }
}

/// <summary>The judgement of each fix. A fix whose kind depends on the code stands in both lists.</summary>
internal static class FixExamples
{
    private const string Done = "[GossipAction] public sealed partial record Done; ";
    private const string Store = "[GossipStore(typeof(S))] public sealed partial class TheStore; ";
    private const string Counter = Done + Store + "public sealed record S(int V = 0) { public static S Initial { get; } = new(); } ";
    private const string Reducer = "public static class R { [Reducer] public static S On(S s, Done a) => s; } ";
    private const string Renamed = "[GossipAction] public sealed partial record A(int New);";
    private const string ShippedDone = "\"Done\" Done []\n";
    private const string ShippedDraws = ShippedDone + "*DRAWS*\"TheStore\" \"R.Old(Done)\"";

    public static readonly FixExample[] Safe =
    [
        new(nameof(AsyncSubscriberFix), "SCUT0045"),
        new(nameof(ClockOrderFix), "SCUT3026", Reducing("S On(S s, Done a) => s;"), ShippedDone + "*STORE*\"TheStore\""),
        new(nameof(DrawsAsFix), "SCUT3022", Reducing("S On(S s, Done a, ReplayContext c) => new(c.Next());"), ShippedDraws),
        new(nameof(EnumNumbersFix), "SCUT3011", "public enum E { New, B } [GossipAction] public sealed partial record A(E Value);",
            "\"A\" A [Value:int32]\n*TYPE*\"A\" @0 enum E:int32(B=0)"),
        new(nameof(FluxorReducerFix), "SCUT0024"),
        new(nameof(FreezeFix), "SCUT2005"),
        new(nameof(ImmutableMemberFix), "SCUT3006"),
        new(nameof(ImmutableMemberFix), "SCUT4002", Done + Reducer + "public sealed record S(List<int> Items);"),
        new(nameof(InitialStateFix), "SCUT0009", Done + Store + Reducer + "public sealed record S(string Text);"),
        new(nameof(LambdaReducerFix), "CS0592", Reducing("Func<S, Done, S> On = (s, a) => s;")),
        new(nameof(ListShuffleFix), "CS0411", """
            static class C { static List<int> M(ReplayContext c, List<int> deck) { c.Shuffle(deck); return deck; } }
            """),
        new(nameof(PartialFix), "SCUT0001", "[GossipAction] public sealed record Done;"),
        new(nameof(ReducerFix), "SCUT0005", Counter + "public class R { [Reducer] public S On(S s, Done a) => s; }"),
        new(nameof(ReducerFix), "SCUT0005", Reducing("S On(Done a, S s) => s;")),
        new(nameof(ReducerFix), "SCUT0005", Reducing("void On(S s, Done a) { s = new(1); }")),
        new(nameof(RepeatedContextFix), "SCUT0046") { ChangesResult = true },
        new(nameof(SealedFix), "SCUT3007"),
        new(nameof(StateRecordFix), "SCUT0010", Done + Store + """
            public sealed record Part(int V = 0) { [Reducer] public static Part On(Part s, Done a) => s; }
            public sealed class S { public Part Part { get; init; } = new(); }
            """),
        new(nameof(TypeFormFix), "SCUT0011", Counter.Replace("sealed partial class", "static partial class") + Reducer),
        new(nameof(UnionFix), "SCUT3005", """
            [GossipUnion(typeof(Open))] public abstract record U; public record Open : U;
            [GossipAction] public sealed partial record A(U Value);
            """),
        new(nameof(WireContractFix), "SCUT3010", Done, ""),
        new(nameof(WireContractFix), "SCUT3014", "[GossipAction] public sealed partial record Done(int By = 1);", ShippedDone),
    ];

    public static readonly FixExample[] NeedChoice =
    [
        new(nameof(ActionIndexFix), "SCUT4026") { ChangesResult = true },
        new(nameof(SinceVersionFix), "SCUT0033", AllRulesSinceFixTests.Shop + Store),
        new(nameof(SinceVersionFix), "SCUT4020"),
        new(nameof(CapturedCallFix), "SCUT0055"),
        new(nameof(ChainedChangeFix), "SCUT4027", "using Scuttlegen.Crdt; " + Done + """
            [CrdtState] public sealed partial record S(GSet<int> Seen)
            {
                [Reducer] public static S On(S s, Done a) => s.With(seen: s.Seen.Add(1).Value.Add(2));
            }
            """) { ChangesResult = true },
        new(nameof(CopyFix), "SCUT4008") { ChangesResult = true },
        new(nameof(CountedIdFix), "SCUT4025") { ChangesResult = true },
        new(nameof(CreateDeclarationFix), "SCUT0003", Counter),
        new(nameof(CultureFix), "SCUT1006", Reducing("S On(S s, Done a) => new(s.V.ToString(\"N\").Length);")),
        new(nameof(DeclareCodecFix), "SCUT3001", "[GossipAction] public sealed partial record A(System.Drawing.Point To);"),
        new(nameof(DiscardedResultFix), "SCUT0044"),
        new(nameof(FluxorReducerFix), "SCUT0024", Counter + "static class R { [Fluxor.ReducerMethod] static S On(S s, Done a) => s; }"),
        new(nameof(FreezeFix), "SCUT2005", Done + """
            public sealed record S(IReadOnlySet<int> Seen)
            {
                [Reducer] public static S On(S s, Done a) => s with { Seen = s.Seen.Append(1).ToHashSet() };
            }
            """),
        new(nameof(IgnoredInitialFix), "SCUT4022"),
        new(nameof(IgnoredInitializerFix), "SCUT4018", RulePages.Examples("SCUT4018", "Violation")[0] + Store.Replace("(S)", "(Poll)")),
        new(nameof(ImmutableMemberFix), "SCUT4002", Done + Reducer + "public sealed record S(HashSet<int> Items);"),
        new(nameof(ImmutableMemberFix), "SCUT4002", Done + Reducer + "public sealed record S { public int A; public int B; }"),
        new(nameof(ImmutableMemberFix), "SCUT4002", Done + Reducer + "public sealed record S { public List<int> Items { get; } = []; }"),
        new(nameof(ImmutableMemberFix), "SCUT4002", Done + """
            public sealed record S(List<int> Items) { [Reducer] public static S On(S s, Done a) { s.Items.Add(1); return s; } }
            """),
        new(nameof(InitAccessorFix), "SCUT3001", "[GossipAction] public sealed partial record A(int N) { public int M { get; } = 2 * N; }"),
        new(nameof(KeepAccessFix), "SCUT4024"),
        new(nameof(ObservationFix), "SCUT4010"),
        new(nameof(OrderFix), "SCUT1008", Done + """
            public sealed record S(IReadOnlySet<int> Seen, int V)
            {
                [Reducer] public static S On(S s, Done a) => s with { V = s.Seen.First() };
            }
            """),
        new(nameof(OverflowFix), "SCUT1019"),
        new(nameof(OwnIdFix), "SCUT4007"),
        new(nameof(PassContextFix), "SCUT1001", Reducing("S On(S s, Done a) => new(Day()); static int Day() => DateTime.UtcNow.Day;"))
        {
            ChangesResult = true,
        },
        new(nameof(PersonFix), "SCUT0042"),
        new(nameof(ReducerFix), "SCUT0005", Reducing("S On(S s, Plain a) => s;") + "public sealed record Plain;"),
        new(nameof(RegisterFix), "SCUT4005") { ChangesResult = true },
        new(nameof(ReplacedTransportFix), "SCUT0048"),
        new(nameof(ReplayContextFix), "SCUT1001", Reducing("S On(S s, Done a) => new(DateTime.UtcNow.Day);")) { ChangesResult = true },
        new(nameof(SecondWriteFix), "SCUT4016") { ChangesResult = true },
        new(nameof(ServerTimeFix), "SCUT0043"),
        // It keeps the result of .NET 10, which is not that of this runtime.
        new(nameof(StableMathFix), "SCUT1020") { ChangesResult = true },
        new(nameof(StableSortFix), "SCUT1009"),
        new(nameof(StructDefaultsFix), "SCUT4023"),
        new(nameof(UnionFix), "SCUT3001", """
            public abstract record U; public sealed record One : U; [GossipAction] public sealed partial record A(U Value);
            """),
        new(nameof(UnmarkedMethodFix), "SCUT0049", Reducing("S On(S s, Done a) => s; public static bool CanDo(S s, Done a) => s.V < 1;")),
        new(nameof(ValueEqualityFix), "SCUT1012", Reducing("S On(S s, Done a) => new(ReferenceEquals(s, S.Initial) ? 1 : 2);")),
        new(nameof(WireContractFix), "SCUT3011", Renamed, "\"A\" A [Old:int32]"),
        new(nameof(WireContractFix), "SCUT3012", "public sealed record S(int V);", ShippedDone),
        new(nameof(WireContractFix), "SCUT3013",
            "[GossipAction] public sealed partial record Done { public int Id { get; init; } = Math.Max(1, 2); }", ShippedDone),
        new(nameof(WireContractFix), "SCUT3022", Counter + Reducer, ShippedDraws),
        new(nameof(WireContractFix), "SCUT3024", Counter.Replace("(S)", "(S), StateVersion = 2") + Reducer,
            ShippedDone + "*STATE*\"TheStore\" 1 S[Text:text]"),
    ];

    private static string Reducing(string reducer) => Counter + $"public static class R {{ [Reducer] public static {reducer} }} ";
}
