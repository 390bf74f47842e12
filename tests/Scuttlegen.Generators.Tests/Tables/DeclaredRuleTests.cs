using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Ed25519;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Tables;

/// <summary>Each declared rule and right is enforced, or the build reports it.</summary>
[Slow]
public sealed class DeclaredRuleTests
{
    private const int RowsOfSeed = 12;

    private static readonly string[] Rights =
    [
        "\"Treasurer\"", "Roles.Treasurer", "\"Auditor\", Roles.Treasurer", "Roles.Least", "roles: new[] { Roles.Treasurer }",
        "Own.Treasurer",
        "Roles.Treas + \"urer\", Since = Own.First", "Treasurer", "Hidden.Treasurer", "\"Treasurer\", Since = Roles.First",
    ];

    // {0} is the attribute. The last two parts are added by another generator.
    private static readonly (string Action, string Late)[] Places =
    [
        ("[GossipAction, {0}] public sealed partial record A;", ""),
        ("[{0}] public interface IBelow; [GossipAction] public sealed partial record A : IBelow;", ""),
        ("[{0}] public abstract record Below<T>; [GossipAction] public sealed partial record A : Below<int>;", ""),
        ("public static partial class Outer {{ [{0}] public partial interface IBelow; }} [GossipAction] public sealed partial record A : "
            + "Outer.IBelow;", ""),
        ("[GossipAction] public sealed partial record A;", "[DispatchedBy(\"Treasurer\")] partial record A;"),
        ("[{0}] public interface IBelow; [GossipAction] public sealed partial record A;", "partial record A : IBelow;"),
    ];

    /// <summary>Set <c>SCUTTLEGEN_ROW_SEEDS</c> to try more. Seed 54 has failed once.</summary>
    public static TheoryData<int> Seeds =>
    [
        .. Enumerable.Range(1, Environment.GetEnvironmentVariable("SCUTTLEGEN_ROW_SEEDS") is { } count
            ? int.Parse(count, CultureInfo.InvariantCulture)
            : QuickRun.Shorten(4)).Union([54]),
    ];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task A_row_agrees_with_its_form_or_is_reported(int seed)
    {
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        var random = new Random(seed);
        var rows = Enumerable.Range(0, RowsOfSeed).Select(i => new RandomRow(random, $"Row{i}")).ToList();
        var apart = rows.ToLookup(static row => row.IsInLibrary);
        var library = await Build.Of(apart[true].Select(Declarations), Late(apart[true]), library: null, "Library");
        var files = apart[false].Select(Declarations).Concat(rows.Select(static row => (row.Name + ".Program.cs", row.Program)));
        var build = await Build.Of(files, Late(apart[false]), library, "Consumer");

        var reported = Reported([.. library.Findings, .. build.Findings], "SCUT0033", "SCUT0035");
        foreach (var row in rows)
        {
            var fault = !reported.Contains(row.Name) ? await build.Run(row.Name + ".Program")
                : row.MayBeReported ? ""
                : reported[row.Name].First();
            Assert.True(fault.Length == 0, $"{fault}\n{row.Declarations}\n{row.Late}");
        }

        Assert.InRange(reported.Count, 0, RowsOfSeed * 2 / 3);

        static (string, string) Declarations(RandomRow row) => (row.Name + ".cs", row.Declarations);

        static string Late(IEnumerable<RandomRow> rows) => string.Concat(rows.Select(static row => row.Late));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task A_right_is_enforced_or_is_reported(int seed)
    {
        using Ed25519Key owner = Ed25519Key.Create(), writer = Ed25519Key.Create();
        var genesis = Genesis.Create(owner.Peer, defaultRole: AccessRole.Writer);
        var random = new Random(seed);
        var shapes = Enumerable.Range(0, 6).Select(i => (
            Name: $"Right{i}", Right: Rights[random.Next(Rights.Length)], Place: random.Next(Places.Length + 1),
            HasAllRules: random.Next(3) > 0, IsRequired: random.Next(2) == 0)).ToList();
        var late = "namespace Late { public static class Roles { public const string Treasurer = \"Treasurer\", Treas = \"Treas\"; "
            + "public const AccessRole Least = AccessRole.Owner; public const int First = 1; } }"
            + string.Concat(shapes.Select(static shape => $"namespace {shape.Name} {{ {Places.ElementAtOrDefault(shape.Place).Late} }}"));
        var files = shapes.Select(
            static shape => (shape.Name + ".cs", Program(shape.Name, shape.Right, shape.Place, shape.HasAllRules, shape.IsRequired)));
        var build = await Build.Of(files, late, library: null, "Consumer");

        var reported = Reported(
            build.Findings.Where(static found => found.Location.SourceTree?.FilePath != GeneratorRun.LatePath),
            "SCUT0033", "SCUT0034", "SCUT0035");
        var addedLate = build.Findings.Count(
            static found => found.Location.SourceTree?.FilePath == GeneratorRun.LatePath && found.Id is "SCUT0034" or "SCUT0035");
        Assert.Equal(shapes.Count(static shape => shape.Place == 4), addedLate);
        foreach (var shape in shapes.Where(static shape => shape.Place != 4))
        {
            var cannotBeRepeated = shape.Right is "Hidden.Treasurer" or "\"Treasurer\", Since = Roles.First" || shape.Place == 5;
            var isReported = cannotBeRepeated || (shape.Right != "\"Treasurer\"" && !shape.HasAllRules);
            Assert.True(isReported == reported.Contains(shape.Name), $"{shape}: {reported[shape.Name].FirstOrDefault()}");
            if (isReported)
            {
                Assert.Equal(shape.IsRequired, reported[shape.Name].Single().Contains("SCUT0034", StringComparison.Ordinal));
                continue;
            }

            var answers = await build.Run(shape.Name + ".Program", Options(owner), Options(writer));
            Assert.Equal($"owner True, writer False, treasurer {shape.Right != "Roles.Least"}", answers);
        }

        Func<StoreOptions, StoreOptions> Options(Ed25519Key key) => options => options.UseEd25519(key) with { Genesis = genesis };
    }

    /// <summary>The findings by the namespace of their file. Fails on a finding of the compiler, or of another rule.</summary>
    private static ILookup<string, string> Reported(IEnumerable<Diagnostic> findings, params string[] ids)
    {
        var all = findings.ToList();
        Assert.Empty(all.Where(found => !ids.Contains(found.Id)).Select(static found => found.ToString()));
        return all.ToLookup(static found => found.Location.SourceTree!.FilePath.Split('.')[0], static found => found.ToString());
    }

    /// <summary>The place after the last stands for a table.</summary>
    private static string Program(string name, string right, int place, bool hasAllRules, bool isRequired)
    {
        var isTable = place == Places.Length;

        // [EditedBy] has no Since. A file-local name takes the place of a version that cannot be read.
        var roles = right.EndsWith("Roles.First", StringComparison.Ordinal) ? "Hidden.Treasurer" : right.Split(", Since")[0];
        var (action, table) = isTable ? ("new R(1).PrepareAdd()", $", [EditedBy({roles})] Table<int, R> Rows") : ("new A()", "");
        var declaration = isTable
            ? "[Row] public sealed partial record R(int Id);"
            : string.Format(CultureInfo.InvariantCulture, Places[place].Action, $"DispatchedBy({right})")
                + "public static class Reducers { [Reducer] public static S On(S state, A action) => state; }";
        return $$"""
            using Late;
            using static Late.Roles;
            namespace {{name}};
            public static class Own { public const string Treasurer = Roles.Treasurer; public const int First = 1; }
            file static class Hidden { public const string Treasurer = Roles.Treasurer; }
            {{declaration}}
            public sealed record S(AccessControl Access{{table}});
            [GossipStore(typeof(S), AllRulesSince = {{(hasAllRules ? 1 : 0)}}, RequireRights = {{(isRequired ? "true" : "false")}})]
            public sealed partial class TheStore;
            public static class Program
            {
                public static async Task<string> Run(Func<StoreOptions, StoreOptions> asOwner, Func<StoreOptions, StoreOptions> asWriter)
                {
                    var (network, appointed) = (new InMemoryNetwork(), new TaskCompletionSource());
                    await using var owner = await TheStore.OpenAsync(o => asOwner(o).UseTransport(network.Connect()));
                    await using var writer = await TheStore.OpenAsync(o => asWriter(o).UseTransport(network.Connect()));
                    var before = $"owner {owner.CanDispatch({{action}})}, writer {writer.CanDispatch({{action}})}";
                    using var subscription = writer.Subscribe(_ => appointed.TrySetResult());
                    owner.Dispatch(new PersonSet(new Person(writer.Source.Peer, "", ["Treasurer"])));
                    await appointed.Task;
                    return $"{before}, treasurer {writer.CanDispatch({{action}})}";
                }
            }
            """;
    }
}
