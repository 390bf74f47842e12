using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Analyzers.Usage;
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

    private const string Converter = "class C { object Converter => new Scuttlegen.Crdt.Json.CrdtValueJsonConverter(); ";

    internal static IEnumerable<MetadataReference> AspNetCore { get; } =
    [
        .. Directory.GetFiles(Path.GetDirectoryName(typeof(Microsoft.AspNetCore.Http.IResult).Assembly.Location)!, "Microsoft.*.dll")
            .Select(static path => MetadataReference.CreateFromFile(path)),
    ];

    [Theory]
    [InlineData(Responses)]
    [InlineData(Actions)]
    [InlineData(Requests)]
    public async Task Only_the_marked_lines_are_reported(string source) => Analysis.AssertMarked(source, [.. await FindAsync(source)]);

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
