using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Analyzers.Usage;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>The rule on requests.</summary>
public sealed class WebRuleTests
{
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

    [Fact]
    public async Task Only_the_marked_lines_are_reported() => Analysis.AssertMarked(Requests, [.. await FindAsync(Requests)]);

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

    private static async Task<IEnumerable<Diagnostic>> FindAsync(string source)
    {
        var cancel = TestContext.Current.CancellationToken;
        var program = Programs.Compile(("Program.cs", source)).AddReferences(AspNetCore);
        Assert.DoesNotContain(program.GetDiagnostics(cancel), static found => found.Severity == DiagnosticSeverity.Error);
        var analyzed = program.WithAnalyzers([new UncheckedRequestRule()]);
        return (await analyzed.GetAnalyzerDiagnosticsAsync(cancel)).OrderBy(Analysis.LineOf);
    }
}
