using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tests.Contract;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>SCUT0032 to SCUT0034, and tables in the wire contract.</summary>
public sealed class TableDiagnosticTests
{
    private const string Usings = "#pragma warning disable CS1591\n"
        + "using System.ComponentModel.DataAnnotations; using Scuttlegen.People; using Scuttlegen.Tables; " + Tracking.Usings;

    private const string Record = "public sealed partial record R";
    private const string Plain = $"[Row] {Record}(int Id, string Name);";
    private const string Edited = "[EditedBy(AccessRole.Writer)] Table<int, R> Rows";

    private const string Rich = $$"""
        public enum Size { Small, Large }
        public readonly record struct RowId(Guid Value);
        [Row("r"), SortedBy("Name", "Size", IsUnique = true), SortedBy("class", Name = "Ranked")]
        {{Record}}(
            RowId Id, [Required, MaxLength(9)] string Name, Size? Size, [Range(1, 5)] int @class, [property: Editable(false)] int Table);
        public sealed record S(AccessControl Access, [EditedBy("Buyer")] Table<RowId, R> Rows);

        """;

    [Theory]
    [InlineData("[Row] public partial record R(int Id);", "SCUT0032", "declare a sealed record")]
    [InlineData($"[Row] {Record}<T>(int Id);", "SCUT0032", "generic")]
    [InlineData($"[Row(\"a b\")] {Record}(int Id);", "SCUT0032", "name on the wire")]
    [InlineData($"[Row] {Record};", "SCUT0032", "no members")]
    [InlineData($"[Row] {Record}(int? Id);", "SCUT0032", "may be null")]
    [InlineData($"[Row] {Record}(Uri Id);", "SCUT0032", "has no order")]
    [InlineData($"[Row] {Record}(string Name, [property: Key] int Id);", "SCUT0032", "'Id' has [Key]")]
    [InlineData($"[Row] {Record}(int Id) {{ public int N {{ get; set; }} }}", "SCUT0032", "'N' is not a plain member")]
    [InlineData($"[Row] {Record}(int Id, [property: Editable(false)] Uri U);", "SCUT0032", "no constant default")]
    [InlineData($"[Row, SortedBy(\"N\")] {Record}(int Id) {{ public int N => 1; }}", "SCUT0032", "not one of its stored members")]
    [InlineData($"[Row, SortedBy(\"N\")] {Record}(int Id, ImmutableList<int> N);", "SCUT0032", "'N', which has no order")]
    [InlineData($"[Row, SortedBy] {Record}(int Id);", "SCUT0032", "has no member")]
    [InlineData($"[Row] {Record}(int Id, object N);", "SCUT3001", "cannot know which type")]
    [InlineData($"[Row] {Record}(int Id, Patch<R> Next);", "SCUT3001", "patch of itself")]
    [InlineData($"[Row] {Record}(int Id, [RegularExpression(\"(?=a)a\")] string N);", "SCUT0033", "no lookarounds")]
    [InlineData($"[Row] {Record}(int Id, [Range(typeof(decimal), \"0,5\", \"9\")] decimal N);", "SCUT0033", "bounds such as")]
    [InlineData($"[Row] {Record}(int Id, [property: Compare(\"Id\")] int N);", "SCUT0033", "[Compare] of 'N'")]
    [InlineData($"[Row] {Record}(int Id, A N); public sealed record A([Required] string City);", "SCUT0033", "[Required] of 'City'")]
    [InlineData($"[Row] {Record}(int N) {{ public int Id {{ get; init; }} }}", "SCUT0032", "also has an id")]
    [InlineData($"[Row] {Record}(int Id) {{ [Range(0, 1)] public int N => Id; }}", "SCUT0033", "[Range] of 'N'")]
    [InlineData($"[Row] {Record}(int Id, [RegularExpression(\"^.{{1,2000}}$\")] string N);", "SCUT0033", "fewer than 2,000")]
    [InlineData($"[Row] {Record}(int Id, [RegularExpression(\"^(a[)]{{99}}){{19,}}\")] string N);", "SCUT0033", "fewer than 2,000")]
    [InlineData($"[Row] {Record}(int Id, int N) {{ public int M {{ get; init; }} = N * 2; }}", "SCUT0033", "initializer of 'M'")]
    [InlineData($"[Row] {Record}(int Id, int N) {{ public int N {{ get; init; }} = int.Abs(N); }}", "SCUT0033", "initializer of 'N'")]
    public Task A_wrong_row_gets_one_finding(string source, string id, string text) => Finds(source, id, text);

    [Theory]
    [InlineData("[EditedBy(\"Buyer\")] Table<int, R> Rows", "no member of type AccessControl")]
    [InlineData("[EditedBy] Table<int, R> Rows", "names nobody")]
    [InlineData("[EditedBy(AccessRole.Reader)] Table<int, R> Rows", "only writers")]
    [InlineData(Edited + ", " + Edited + "2", "has the same row")]
    [InlineData(Edited + ", Table<long, R> Other", "make 'int' the first type argument")]
    [InlineData(Edited + ", [EditedBy(\"Buyer\")] int N = 0", "needs a Table")]
    [InlineData(Edited + ", ImmutableList<Table<int, V>> Many", "only in tables that are members of the root state")]
    public Task A_wrong_table_gets_one_finding(string members, string text) => Finds(
        Plain + $"[Row] public sealed partial record V([Range(1, 2)] int Id); public sealed record S({members});" + Store(),
        "SCUT0032",
        text);

    [Theory]
    [InlineData("", "A", "RequireRights")]
    [InlineData("[DispatchedBy(AccessRole.Owner)]", "A", "no member of type AccessControl")]
    [InlineData("[DispatchedBy(AccessRole.Writer, Since = 2)]", "A", "raise the Version")]
    [InlineData("[DispatchedBy(AccessRole.Writer)]", "RowAdded<R>", "mark the table with [EditedBy]")]
    public Task Missing_rights_get_one_finding(string rights, string action, string text) => Finds(
        Plain + (action == "A" ? $"[GossipAction] {rights} public sealed partial record A;" : "") + Store(", RequireRights = true")
        + $"public sealed record S(Table<int, R> Rows) {{ [Reducer] public static S On(S state, {action} action) => state; }}",
        "SCUT0034",
        text);

    [Fact]
    public async Task Rows_of_another_assembly_give_the_same_store()
    {
        var together = await GeneratorRun.Generate(GeneratorRun.Compile(Usings + Rich + Store()));
        var (_, library) = GeneratorRun.Run(GeneratorRun.Compile(Usings + Rich).WithAssemblyName("Library"));
        using var image = new MemoryStream();
        Assert.True(library.Emit(image, cancellationToken: TestContext.Current.CancellationToken).Success);
        var apart = await GeneratorRun.Generate(
            GeneratorRun.Compile(Usings + Store()).AddReferences(MetadataReference.CreateFromImage(image.ToArray())));
        Assert.Contains(Contract(together), static line => line.Contains("MaxLength(9)", StringComparison.Ordinal));
        Assert.Equal(Contract(together), Contract(apart));

        static IEnumerable<string> Contract(SortedDictionary<string, string> files) =>
            files["Shop.TheStore-Contract.GossipStore.g.cs"].Split('\n').Where(static line => line.TrimStart().StartsWith('"'));
    }

    [Theory]
    [InlineData("int Table)", "int Table, string Note = \"\")", "", "")]
    [InlineData("SortedBy(\"class\"", "SortedBy(\"Table\"", "", "")]
    [InlineData("R> Rows)", "R> Rows, Table<RowId, R> Archive)", "", "")]
    [InlineData("int Table)", "int Table, string Note)", "", "SCUT3013")]
    [InlineData("Small, Large", "Large, Small", "", "SCUT3011")]
    [InlineData("RowId(Guid", "RowId(int", "", "SCUT3011")]
    [InlineData("[property: Editable(false)]", "", ", HasAuthority = true", "SCUT3011")]
    [InlineData("Row(\"r\")", "Row", "", "SCUT3012")]
    [InlineData("MaxLength(9)", "MaxLength(8)", "", "SCUT3027")]
    [InlineData(", IsUnique = true", "", "", "SCUT3027")]
    [InlineData("Buyer", "Seller", "", "SCUT3027")]
    [InlineData("MaxLength(9)", "MaxLength(8)", ", HasAuthority = true", "")]
    public async Task The_contract_watches_rows_edits_and_rules(string old, string changed, string switches, string id)
    {
        const string Header = "# wire contract 3\n";
        var source = Usings + Rich + Store(switches);
        var shipped = Header + string.Join('\n', ContractListingTests.List(Header, source: source)!);
        Assert.Contains(old, source, StringComparison.Ordinal);
        var found = await Tracking.Analyze(source.Replace(old, changed, StringComparison.Ordinal), [("WireContract.Shipped.txt", shipped)]);
        Assert.Equal(id, string.Concat(found.Select(static finding => finding.Id).Distinct()));
    }

    [Fact]
    [Slow]
    public async Task No_missing_token_crashes_the_generator_or_the_analyzer()
    {
        var source = Usings + Rich + Store();
        var root = GeneratorRun.Compile(source).SyntaxTrees[0].GetRoot(TestContext.Current.CancellationToken);
        foreach (var token in root.DescendantTokens().Where(static token => token.SpanStart >= Usings.Length))
            await GeneratorRun.Analyze(GeneratorRun.Run(GeneratorRun.Compile(source.Remove(token.SpanStart, token.Span.Length))).Output);
    }

    private static string Store(string switches = "") =>
        $"[GossipStore(typeof(S), StateVersion = 1{switches})] public sealed partial class TheStore;";

    private static async Task Finds(string source, string id, string text)
    {
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile(Usings + source));
        var finding = Assert.Single(await GeneratorRun.Analyze(output));
        Assert.Equal(id, finding.Id);
        Assert.Contains(text, finding.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        GeneratorRun.AssertClean(output);
    }
}
