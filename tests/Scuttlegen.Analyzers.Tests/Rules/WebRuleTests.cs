using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Analyzers.Usage;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>The rules on requests and responses.</summary>
public sealed class WebRuleTests
{
    private const string Responses = """
        using System.Text.Json.Serialization;
        using Microsoft.AspNetCore.Builder;
        using Microsoft.AspNetCore.Http;
        using Microsoft.AspNetCore.Mvc;
        using Tags = Scuttlegen.Crdt.ORSet<string>;

        record Shop(int Sold, Tags Tags);
        record Hidden(int Sold, [property: JsonIgnore] Tags Tags);

        class Api(Shop shop) : ControllerBase
        {
            [HttpGet] public ActionResult<Shop> Get() => shop; // SCUT0052
            [HttpPut] public IActionResult Put() => Ok(shop.Tags); // SCUT0052
            Shop Read() => shop;

            void Map(WebApplication app)
            {
                app.MapGet("a", () => shop); // SCUT0052
                app.MapGet("b", object () => new { All = new[] { shop } }); // SCUT0052
                app.MapGet("c", () => TypedResults.Ok(shop)); // SCUT0052
                app.MapGet("d", Read); // SCUT0052
                app.MapGet("e", () => shop.Sold);
                app.MapGet("f", () => new Hidden(1, shop.Tags));
                app.MapGet("g", () => System.Linq.Enumerable.ToArray(shop.Tags));
                app.MapGet("h", () => new System.Lazy<Shop>(() => shop).Value.Sold);
            }
        }
        """;

    private const string Actions = """
        using System.ComponentModel.DataAnnotations;

        [Scuttlegen.GossipAction] record Ordered([Range(1, 9)] int Amount); // SCUT0051
        [Scuttlegen.GossipAction] record Named([property: Required] string Name); // SCUT0051
        [Scuttlegen.GossipAction] record Shown([Display(Name = "Day"), DataType(DataType.Date)] string Day);
        [Scuttlegen.GossipAction] record Billed(System.Collections.Generic.List<Line[]> Lines); // SCUT0051
        [Scuttlegen.GossipAction] record Stocked(Product Product);
        [Scuttlegen.Tables.Row] record Product([Required] string Name);
        record Line([Required] string Sku, [Range(1, 9)] int Amount);
        record Form([Required] string Name); // AddValidation
        """;

    private const string Requests = """
        using System.Collections.Immutable;
        using System.ComponentModel.DataAnnotations;
        using Microsoft.AspNetCore.Builder;

        [GossipAction] record Booked(int Seat);
        [GossipAction] record Listed(ImmutableArray<int> Seats);
        [GossipAction] record Rated([Range(1, 5)] int Stars);

        static class Groups
        {
            public static Task<string> TryDispatchAsync(this object store, object[] actions) => null!;
        }

        [GossipStore(typeof(Tally))]
        class Hall
        {
            [Guard] static bool IsFree(Tally state, Booked action) => true;
            Task<Stamp> DispatchAsync(object action) => null!;
            void Dispatch(IEnumerable<object> actions) => DispatchAsync(new Booked(1));

            void AddValidation(WebApplication app)
            {
                app.MapPost("a", async (Booked action) => { await DispatchAsync(action); }); // SCUT0053
                app.MapPost("b", (int seat) => Dispatch([new Listed([]), new Booked(seat)])); // SCUT0053
                app.MapPost("c", (Listed action) => DispatchAsync(action)); // SCUT0053
                app.MapPost("h", async (Booked action) => { await this.TryDispatchAsync([action]); }); // SCUT0053
                app.MapPost("i", (Booked action) => this.TryDispatchAsync([action]));
                app.MapPost("d", (int seat) => DispatchAsync(new Listed([seat])));
                app.MapPost("e", async (Booked action) => $"{await DispatchAsync(action)}");
                app.MapPost("f", (Rated action) => DispatchAsync(action));
                app.MapPost("g", (int stars) => DispatchAsync(new Rated(stars))); // SCUT0051
            }
        }
        """;

    private const string Rows = """
        using System.ComponentModel.DataAnnotations;
        using Microsoft.AspNetCore.Builder;
        using Scuttlegen.Tables;

        [Row] public sealed partial record Product(int Id, [Range(0, 9)] int Price);
        [Row, SortedBy("Name", IsUnique = true)] public sealed partial record User(int Id, string Name);
        [Row] public sealed partial record Memo(int Id, string Text);
        public sealed record Shop(
            Table<int, Product> Products, Table<int, User> Users, [EditedBy(AccessRole.Writer)] Table<int, Memo> Memos);
        [GossipAction] public sealed partial record Stocked(Product Product);
        [GossipAction] public sealed partial record Renamed(int Id, string Name);
        [GossipAction] public sealed partial record Dropped(int Id);
        [GossipAction] public sealed partial record Noted(Memo Memo);
        [GossipAction] public sealed partial record Sold(int Id);

        [GossipStore(typeof(Shop), OrdersByClock = true)]
        public sealed partial class ShopStore
        {
            [Reducer] public static Shop On(Shop s, Stocked a) => s with { Products = s.Products.Add(a.Product) };
            [Reducer] public static Table<int, User> On(Table<int, User> users, Renamed a) =>
                users.Update(a.Id, u => u with { Name = a.Name });
            [Reducer] public static Shop On(Shop s, Dropped a) => s with { Products = s.Products.Remove(a.Id) };
            [Reducer] public static Shop On(Shop s, Noted a) => s with { Memos = s.Memos.Add(a.Memo) };
            [Reducer] public static Shop On(Shop s, Sold a) => s;
            [Guard] public static bool Exists(Shop s, Sold a) => s.Products.ContainsKey(a.Id);

            static void Map(WebApplication app, ShopStore store)
            {
                app.MapPost("a", async (Stocked action) => { await store.DispatchAsync(action); }); // SCUT0053
                app.MapPost("b", async (Renamed action) => { await store.DispatchAsync(action); }); // SCUT0053
                app.MapPost("c", async (Memo memo) => { await store.DispatchAsync(memo.PrepareAdd()); }); // SCUT0053
                app.MapPost("d", async () => { await store.DispatchAsync(shop => new Sold(shop.Products.Count)); }); // SCUT0053
                app.MapPost("e", async (Dropped action) => { await store.DispatchAsync(action); });
                app.MapPost("f", async (Noted action) => { await store.DispatchAsync(action); });
                app.MapPost("g", async () => { await store.DispatchAsync(shop => new Dropped(shop.Products.Count)); });
            }
        }
        """;

    private const string Hosts = """
        using System.Text.Json;
        using System.Text.Json.Serialization;
        using Microsoft.AspNetCore.Builder;
        using Microsoft.AspNetCore.Http;
        using Microsoft.AspNetCore.Mvc;
        using Microsoft.Extensions.DependencyInjection;
        using Scuttlegen.Crdt.Json;
        using Tags = Scuttlegen.Crdt.ORSet<string>;

        record Shown([property: JsonConverter(typeof(CrdtValueJsonConverter))] Tags Tags);

        [JsonSourceGenerationOptions(Converters = [typeof(CrdtValueJsonConverter)])]
        class Bridge;

        class Api(Tags tags) : ControllerBase
        {
            [HttpGet] public Tags Get() => tags; // controllers
            [HttpPut] public IActionResult Put() => Ok(tags); // controllers
            [HttpPost] public IResult Post() => Results.Ok(tags); // any

            void Start(WebApplication given, JsonSerializerOptions options, bool isSwapped)
            {
                var shop = WebApplication.CreateBuilder();
                var admin = WebApplication.CreateSlimBuilder();
                SETUP;
                var app = shop.Build();
                var group = admin.Build().MapGroup("a");
                var either = admin.Build();
                if (isSwapped) either = app;
                app.MapGet("a", () => tags); // shop
                group.MapGet("b", () => Results.Ok(tags)); // admin
                group.MapGet("c", () => new Shown(tags));
                group.MapGet("d", () => Results.Json(tags, options));
                given.MapGet("e", () => tags); // any
                either.MapGet("f", () => tags); // any
            }
        }
        """;

    private const string Converter = "class C { object Converter => new Scuttlegen.Crdt.Json.CrdtValueJsonConverter(); ";

    internal static IEnumerable<MetadataReference> AspNetCore { get; } =
    [
        .. Directory.GetFiles(Path.GetDirectoryName(typeof(Microsoft.AspNetCore.Http.IResult).Assembly.Location)!, "Microsoft.*.dll")
            .Select(static path => MetadataReference.CreateFromFile(path)),
    ];

    /// <summary>Stands in for the call of Scuttlegen.AspNetCore, which the quick tests do not build.</summary>
    internal static string ToProblem => """
        namespace Scuttlegen.AspNetCore;

        public static class StandIn
        {
            public static Microsoft.AspNetCore.Mvc.ActionResult ToProblem<T>(this UnappliedCause cause, Store<T> store) => null!;
        }
        """;

    [Theory]
    [InlineData(Responses)]
    [InlineData(Actions)]
    [InlineData(Requests)]
    public async Task Only_the_marked_lines_are_reported(string source) => Analysis.AssertMarked(source, [.. await FindAsync(source)]);

    [Fact]
    public async Task Rules_of_tables_and_functions_of_the_state_are_seen()
    {
        var cancel = TestContext.Current.CancellationToken;
        var source = Programs.Compile(("Program.cs", Rows)).AddReferences(AspNetCore);
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], parseOptions: Programs.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(source, out var program, out _, cancel);
        Assert.DoesNotContain(program.GetDiagnostics(cancel), static found => found.Severity == DiagnosticSeverity.Error);
        var findings = await program.WithAnalyzers([new UncheckedRequestRule()]).GetAnalyzerDiagnosticsAsync(cancel);
        Analysis.AssertMarked(Rows, [.. findings.OrderBy(Analysis.LineOf)]);
    }

    [Theory]
    [InlineData(Responses + Converter + "void AddJsonOptions() { } void ConfigureHttpJsonOptions() { } }")]
    [InlineData(Actions + "\nclass C { void AddValidation() { } }")]
    public async Task Following_the_advice_ends_the_warnings(string source) => Assert.Empty(await FindAsync(source));

    [Theory]
    [InlineData("ConfigureHttpJsonOptions", 2)]
    [InlineData("AddJsonOptions", 4)]
    public async Task Controllers_and_minimal_APIs_each_need_the_converter(string setup, int left) =>
        Assert.Equal(left, (await FindAsync($"{Responses}{Converter} void {setup}() {{ }} }}")).Count());

    [Theory]
    [InlineData("", "controllers any shop admin")]
    [InlineData("shop.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.ADD)", "controllers admin")]
    [InlineData("admin.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.ADD)", "controllers shop")]
    [InlineData("new ServiceCollection().ConfigureHttpJsonOptions(json => json.SerializerOptions.ADD)", "controllers")]
    [InlineData("shop.Services.AddControllers().AddJsonOptions(json => json.JsonSerializerOptions.ADD)", "any shop admin")]
    [InlineData("shop.Services.AddSignalR().AddJsonProtocol(json => json.PayloadSerializerOptions.ADD)", "controllers any shop admin")]
    [InlineData("options.ADD", "")]
    public async Task A_converter_counts_only_where_it_may_apply(string setup, string reported)
    {
        const string BothSetups = "class C { void AddJsonOptions() { } void ConfigureHttpJsonOptions() { } }";
        var source = Hosts.Replace("SETUP", setup.Replace("ADD", "Converters.Add(new CrdtValueJsonConverter())"));
        var marked = reported.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(source, static (text, mark) => text.Replace($"// {mark}", "// SCUT0052"));
        Analysis.AssertMarked(marked, [.. await FindAsync(marked, BothSetups)]);
    }

    [Theory]
    [InlineData("Ordered", 2)]
    [InlineData("Shown", 3)]
    public async Task A_controller_validates_only_the_actions_that_it_takes(string taken, int left)
    {
        var controller = $"[Microsoft.AspNetCore.Mvc.ApiController] class Api {{ void Post({taken} action) {{ }} }}";
        Assert.Equal(left, (await FindAsync(Actions, controller)).Count());
    }

    private static async Task<IEnumerable<Diagnostic>> FindAsync(string source, string other = "")
    {
        var cancel = TestContext.Current.CancellationToken;
        var program = Programs.Compile(("Program.cs", source), ("Other.cs", other)).AddReferences(AspNetCore);
        Assert.DoesNotContain(program.GetDiagnostics(cancel), static found => found.Severity == DiagnosticSeverity.Error);
        var analyzed = program.WithAnalyzers([new RevealingResponseRule(), new ActionValidationRule(), new UncheckedRequestRule()]);
        return (await analyzed.GetAnalyzerDiagnosticsAsync(cancel)).OrderBy(Analysis.LineOf);
    }
}
