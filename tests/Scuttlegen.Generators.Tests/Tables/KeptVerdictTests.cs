using Scuttlegen.Generators.Tests.Contract;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Tables;

/// <summary>The rules that Scuttlegen 0.4.0 missed or misread begin with a version that the user names.</summary>
public sealed class KeptVerdictTests
{
    private const string Late = "public static class Late { public const int Most = 3; }";
    private const string Header = "# wire contract 3\n";

    private const string Rows = """
        public abstract record Holder
        {
            [Required] public abstract string Name { get; init; }
            [Editable(false)] public abstract int Balance { get; init; }
        }

        [Row]
        public sealed partial record R(
            int Id, string Name = "a", int Balance = 0, [Range(double.Epsilon, 9)] decimal Price = 1,
            [Range(typeof(float), "0", "0.1")] float Share = 0, [MaxLength(Late.Most)] string Code = "") : Holder;

        """;

    private const string State = "public sealed partial record S([EditedBy(AccessRole.Writer)] Table<int, R> Rows);";

    // Rows 1 to 5 each meet a corrected rule. A patch sets the locked member of row 6. Row 7 breaks a rule that has not changed.
    private const string Program = State + """
        public static class Program
        {
            public static async Task<string> Run(
                InMemoryFeedStorage storage, int first, System.Action<IGossipStore, IGossipAction[]> write)
            {
                await using var store = await TheStore.OpenAsync(o => o with { StorageFactory = _ => storage });
                R[] rows = [new(1, ""), new(2, Balance: 1), new(3, Price: 0), new(4, Share: 0.1f), new(5, Code: "long"), new(6),
                    new(7, Price: 10)];
                foreach (var row in first < 0 ? [] : rows) write(store, [(row with { Id = first + row.Id }).PrepareAdd()]);
                if (first >= 0) write(store, [new R(first + 6).PreparePatch(new R(first + 6, Balance: 5))]);
                return string.Join(" ", store.State.Rows.Select(row => row.Id + (row.Balance == 5 ? "!" : "")));
            }
        }
        """;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Logged_updates_keep_their_verdicts_and_later_ones_get_the_declared_rules(bool isInLibrary)
    {
        var library = isInLibrary ? await Build.Of(Rows, Late, name: "Library") : null;
        Task<Build> BuildWith(string options) =>
            Build.Of((isInLibrary ? "" : Rows) + Program + Store(options), isInLibrary ? "" : Late, library);

        var storage = new InMemoryFeedStorage();
        var kept = await BuildWith("");
        Assert.Equal(
            ["[Editable] of 'Balance'", "[MaxLength] of 'Code'", "[Range] of 'Price'", "[Range] of 'Share'", "[Required] of 'Name'"],
            kept.Messages.Select(static message => message["SCUT0033 The store does not enforce ".Length..].Split(',')[0])
                .Select(text => isInLibrary ? text.Replace("'R.", "'", StringComparison.Ordinal) : text)
                .Order(StringComparer.Ordinal));
        Assert.All(kept.Findings, static found => Assert.Equal(Microsoft.CodeAnalysis.DiagnosticSeverity.Error, found.Severity));
        Assert.EndsWith("set Version = 2, AllRulesSince = 2", kept.Messages.First(), StringComparison.Ordinal);
        Assert.Equal("1 2 3 5 6!", await kept.Run("Program", storage, 0, UncheckedWrites.Writer));

        var corrected = await BuildWith(", Version = 2, AllRulesSince = 2");
        Assert.Empty(corrected.Messages);
        Assert.Equal("1 2 3 5 6! 14 16", await corrected.Run("Program", storage, 10, UncheckedWrites.Writer));
        Assert.Equal("1 2 3 5 6! 14 16", await corrected.Run("Program", storage, -1, UncheckedWrites.Writer));
    }

    [Theory]
    [InlineData(", HasAuthority = true", "")]
    [InlineData(", AllRulesSince = 2", "SCUT0011")]
    public async Task An_authority_needs_no_version_and_a_version_must_be_reached(string options, string id)
    {
        var build = await Build.Of(Rows + State + Store(options), Late);
        Assert.Equal(id, string.Concat(build.Findings.Select(static found => found.Id)));
    }

    [Theory]
    [InlineData("partial record A(Patch<R> Patch);", "a patch in 'A' can still hold")]
    [InlineData("[GossipAction(Late.Kind)] sealed partial record C : IReduced;", "does not follow [GossipAction] of 'C'")]
    [InlineData("[Row, SortedBy(\"Id\", IsUnique = Late.Yes)] sealed partial record N(int Id);", "[SortedBy] of 'N'")]
    [InlineData("[Row] sealed partial record N(int Id, [property: ReadOnly(Late.Yes)] int V);", "[ReadOnly] of 'V'")]
    [InlineData("[Row] sealed partial record N(int Id, [MaxLength(Late.Most)] string Late);", "[MaxLength] of 'Late'")]
    [InlineData("[Row] sealed partial record N(int Id, [MaxLength(1)][property: MaxLength(2)] string V);", "other arguments")]
    [InlineData("[Row] public sealed partial record N(int Id, string Name, int Balance = 0) : Holder; "
        + "partial record S { public Table<int, N>[] Many { get; init; } = []; }", "members of the root state")]
    [InlineData("static class G { [Guard(Since = Late.Most)] public static bool Is(S state, A action) => true; }", "[Guard] of 'Is'")]
    [InlineData("[GossipAction] sealed partial record B : IChecked, IReduced; "
        + "static class G { [Guard] public static bool Is(S state, IChecked action) => true; }", "base type 'IChecked' of 'A'")]
    [InlineData("[Reason] sealed partial record No; static partial class Other { [Reason] sealed partial record No; }", "kind \"No\"")]
    public async Task A_declaration_that_cannot_be_followed_is_reported(string declarations, string text)
    {
        const string Actions = """
            public interface IChecked; public interface IReduced; [GossipAction] public sealed partial record A : IReduced;
            static class Reducers { [Reducer] public static S On(S state, IReduced action) => state; }
            """;
        var build = await Build.Of(
            "using System.ComponentModel;" + Rows + declarations + Actions + State + Store(", AllRulesSince = 1"),
            "public static class Late { public const int Most = 1; public const string Kind = \"a\"; public const bool Yes = true; } "
            + "partial record A : IChecked;");
        Assert.Contains(text, Assert.Single(build.Messages), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "", "")]
    [InlineData("", ", Version = 2, AllRulesSince = 2", "")]
    [InlineData("", ", AllRulesSince = 1", "SCUT3027")]
    [InlineData(", Version = 2, AllRulesSince = 2", ", Version = 3, AllRulesSince = 2", "")]
    [InlineData(", Version = 2, AllRulesSince = 2", ", Version = 3, AllRulesSince = 3", "SCUT3027")]
    [InlineData(", Version = 2, AllRulesSince = 2", ", Version = 2", "SCUT3027")]
    public async Task The_contract_lets_corrections_begin_only_with_a_later_version(string released, string options, string id)
    {
        const string Source = "using System.ComponentModel.DataAnnotations; using Scuttlegen.Tables;" + Tracking.Usings + Rows + State;
        var shipped = Header + string.Join('\n', ContractListingTests.List(Header, source: Source + Store(released))!);
        Assert.Contains("table Rows \"@3 Range(5E-324D, 9D); @4 Range(\\\"0\\\", \\\"0.1\\\")", shipped, StringComparison.Ordinal);
        var found = await Tracking.Analyze(Source + Store(options), [("WireContract.Shipped.txt", shipped)], late: Late);
        Assert.Equal(id, string.Concat(found.Select(static finding => finding.Id)));
    }

    [Theory]
    [InlineData("")]
    [InlineData(", Version = 2, AllRulesSince = 2")]
    public async Task A_contract_may_list_a_rule_that_only_the_analyzer_of_the_last_release_saw(string options)
    {
        const string Source = "using System.ComponentModel.DataAnnotations; using Scuttlegen.Tables;" + Tracking.Usings + State
            + "[Row] public sealed partial record R(int Id, [MaxLength(Late.Most)] string Code);";
        var shipped = Header + string.Join('\n', ContractListingTests.List(Header, source: Source + Store(""))!);
        Assert.Contains("\"no rules\"", shipped, StringComparison.Ordinal);
        shipped = shipped.Replace("no rules", "@1 MaxLength(3)", StringComparison.Ordinal);
        Assert.Empty(await Tracking.Analyze(Source + Store(options), [("WireContract.Shipped.txt", shipped)], late: Late));
    }

    [Fact]
    public async Task A_rule_that_the_build_of_a_library_has_dropped_is_reported_with_the_store()
    {
        var library = await Build.Of(
            "[Row] public sealed partial record R(int Id, [MaxLength(Late.Most)] string Late);", Late, name: "Library");
        var build = await Build.Of(State + Store(", AllRulesSince = 1"), late: "", library);
        Assert.Contains("[MaxLength] of 'R.Late', because the build of 'Library'", Assert.Single(build.Messages), StringComparison.Ordinal);
    }

    /// <summary>The shipped lines are those of Scuttlegen 0.4.0, which took the second constructor for the primary one.</summary>
    [Theory]
    [InlineData("", "")]
    [InlineData(", int Added = 0", "SCUT3011")]
    public async Task The_contract_has_the_order_in_which_a_row_of_a_library_writes_its_members(string parameter, string id)
    {
        const string Shipped = Header + "\"R.added\" Scuttlegen.Tables.RowAdded<R> [Row:R[Tenant:int32, Id:int32, Name:text]]\n"
            + "\"R.patched\" Scuttlegen.Tables.RowPatched<int, R> "
            + "[Key:int32, Patch:Scuttlegen.Tables.Patch<R>[Tenant:[], Id:[int32], Name:[text]]]";
        var library = await Build.Of(
            $$"""
            public abstract record Below { public int Tenant { get; init; } }
            [Row] public sealed partial record R(int Id, string Name{{parameter}}) : Below { public R() : this(0, "") { } }
            """,
            name: "Library");
        var found = await Tracking.Analyze(
            "using Scuttlegen; using Scuttlegen.Tables;" + State + Store(""), [("WireContract.Shipped.txt", Shipped)],
            [.. GeneratorRun.Compile().References, library.Reference]);
        Assert.Equal(id, string.Concat(found.Select(static finding => finding.Id).Distinct()));
    }

    private static string Store(string options) => $"[GossipStore(typeof(S){options})] public sealed partial class TheStore;";
}
