using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Libraries;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

/// <summary>The analyzers without the runtime. The consumer OtherLibraries of the package tests has Marten and Orleans.</summary>
public sealed class OtherLibraryTests
{
    private const string Cart = """
        using System;
        using System.Collections.Generic;
        using System.Linq;
        using Fluxor;

        public record Cart(List<string> Items, IEnumerable<string> Shown, DateTime At);
        public class Stamp : Reducer<Cart, string>
        {
            public override Cart Reduce(Cart cart, string action) => cart with { At = DateTime.UtcNow }; // SCUT1001
            [ReducerMethod] public static Cart Show(Cart cart, int count) => cart with { Shown = cart.Items.Take(count).ToList() };
            [ReducerMethod(typeof(bool))] public static Cart Clear(Cart cart) { cart.Items.Clear(); return cart; } // SCUT2002
            public static DateTime Other() => DateTime.UtcNow;
        }
        """;

    [Fact]
    public async Task Reducers_of_Fluxor_need_no_marks()
    {
        var found = await BuildAsync(Cart, SdkReferences.All, []);
        Analysis.AssertMarked(Cart, found);
        Assert.EndsWith("every replay another time; do it in an effect, and carry the result in the action", found[0].GetMessage(null));
        Assert.Equal(DiagnosticSeverity.Warning, found[1].Severity);
    }

    [Fact]
    public async Task The_state_of_Fluxor_may_depend_on_its_process_and_that_of_other_libraries_may_not()
    {
        const string source = """
            using System.Linq;
            public static class Pantry
            {
                [Fluxor.ReducerMethod] public static string[] Show(string[] names, double by) => [.. names.Order(), $"{by}".ToUpper()];
                public static string[] Fold(string[] names, int action) => [.. names.Order()]; // SCUT1006
            }
            """;
        var found = await BuildAsync(source, SdkReferences.All, new() { ["scuttlegen_reducers"] = "Fold" });
        Analysis.AssertMarked(source, found);
        Assert.EndsWith("how-to/analyzers-alone.md#fix-a-finding", found[0].Descriptor.HelpLinkUri, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Aggregates_are_found_by_their_shape_and_by_what_the_project_passes_to_a_library()
    {
        const string source = """
            using System;
            using Marten;
            public record Paid; public record Placed;

            public class Shaped { public int Id; public void Apply(Paid paid) => Id = Environment.TickCount; } // SCUT1001
            public class Started { public static Started Create(Placed placed) => Guid.NewGuid() == default ? null : new(); } // SCUT1002
            public class Loaded { public void Apply(Paid paid) => Guid.NewGuid(); } // SCUT1002
            public class Bound { public Bound(Placed placed) => Guid.NewGuid(); } // SCUT1002
            public class Stored { public bool ShouldDelete(Paid paid) => Guid.NewGuid() == default; } // SCUT1002
            public class Handled { public void Apply(Paid paid, IPeer peer) => peer.Ping(); } // SCUT1003
            public class Unused { public void Apply(Paid paid) => Guid.NewGuid(); }
            public class Filter { public int Id; public DateTime Apply(Paid paid) => DateTime.UtcNow; }
            public class Bought
            {
                public Guid Id = Guid.NewGuid(), PaymentId = Guid.NewGuid();
                public DateTime Made = DateTime.UtcNow; // SCUT1001
                public void Apply(Paid paid) => PaymentId = default;
                public static Bought Create(Placed placed, Paid paid) => new() { Id = Guid.NewGuid() };
                public static Bought Create(Filter command) => new Bought { Id = Guid.NewGuid() }.Pay();
                private Bought Pay() { Apply(new Paid()); return this; }
            }

            public interface IRepository<T>;
            public class Repository<T>(ISession session) : IRepository<T> { public void Load() => session.FetchLatest<T>(); }
            public class Handler(ISession session, IRepository<Stored> stored)
            {
                public void Handle([Wolverine.ReadAggregate] Loaded loaded, IEventBoundary<Bound> bound) => session.StartStream<Started>();
            }

            [Wolverine.AggregateHandler] public class Commands { public void Handle(Placed command, Handled handled) { } }
            public interface IPeer : Orleans.IAddressable { void Ping(); }

            public class History : EventProjection
            {
                public History() { Guid.NewGuid(); Project(paid => DateTime.UtcNow); } // SCUT1001
                public Guid Transform(Paid paid) => Guid.NewGuid(); // SCUT1002
                public void Project(Placed placed, ISession session) => Guid.NewGuid(); // SCUT1002
            }

            namespace Orleans { public interface IAddressable; }
            namespace Wolverine { public class ReadAggregateAttribute : Attribute; public class AggregateHandlerAttribute : Attribute; }
            namespace Marten
            {
                public interface ISession { void StartStream<T>(); void FetchLatest<T>(); }
                public interface IEventBoundary<T>;
                public class EventProjection { protected void Project(Func<Paid, object> handler) { } }
            }
            """;
        Analysis.AssertMarked(source, await BuildAsync(source, SdkReferences.All, []));
    }

    [Fact]
    public async Task Effects_on_the_form_of_a_replayed_state_are_suggestions()
    {
        const string source = """
            using System;
            using System.Collections.Generic;
            using System.Collections.Immutable;
            using System.Linq;
            public record Priced(decimal Price, Dictionary<string, int> Counts, ImmutableHashSet<string> Tags);
            public class Order
            {
                public string Id;
                public Dictionary<string, int> Counts;
                public void Apply(Priced priced)
                {
                    Id = $"{priced.Price}" + System.Text.Json.JsonSerializer.Serialize(priced);
                    Id += priced.Counts?.First().Key;
                    Id += Counts.First().Key; // SCUT1008
                    Id += priced.Tags.First(); // SCUT1008
                    Id += $"{priced.Price:C}"; // SCUT1006
                    Console.Error.WriteLine(Id); // SCUT1003
                }
            }
            """;
        var found = await Analysis.BuildAsync(Compile(source, SdkReferences.All));
        Analysis.AssertMarked(source, found.RemoveAll(static one => one.Severity == DiagnosticSeverity.Info));
        Assert.Equal(4, found.Count(static one => one.Severity == DiagnosticSeverity.Info));
    }

    [Theory]
    [InlineData("class Cart;", "No method of 'Shop'")]
    [InlineData("record Paid; class Order { int Id; void Apply(Paid paid) { } }", "Apply method 'Order.Apply(Paid)'")]
    public async Task A_build_lists_the_checked_methods_on_request(string source, string subject)
    {
        var asking = ProjectSettings.Of(new() { ["build_property.ScuttlegenListsCheckedMethods"] = "true" });
        var listed = await Compile(source, SdkReferences.All).WithAnalyzers([new CheckedMethodRule()], asking)
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        Assert.Equal($"{subject} is checked for determinism", Assert.Single(listed).GetMessage(null));
    }

    [Fact]
    public async Task Overloads_with_one_cause_are_told_apart()
    {
        const string source = """
            record Paid; record Placed;
            class Order { System.Guid Id; void Apply(Paid paid) => Draw(); void Apply(Placed placed) => Draw();
                void Draw() => Id = System.Guid.NewGuid(); }
            """;
        var found = Assert.Single(await Analysis.BuildAsync(Compile(source, SdkReferences.All)));
        Assert.StartsWith(
            "Apply method 'Order.Apply(Paid)', like 'Order.Apply(Placed)',", found.GetMessage(null), StringComparison.Ordinal);
    }

    /// <summary>Fails when a newer compiler has further kinds of nodes. A kind becomes known only once the analyzers handle it.</summary>
    [Fact]
    public void Only_the_syntax_after_CSharp_14_is_unknown()
    {
        var kinds = Enumerable.Range((int)SyntaxKind.IdentifierName, 1000).ToLookup(KnownSyntax.Contains, static kind => (SyntaxKind)kind);
        Assert.All(kinds[true], static kind => Assert.True(Enum.IsDefined(kind)));
        Assert.Equal(
            ["UnionDeclaration", "UnsafeExpression", "WithElement"],
            kinds[false].Where(Enum.IsDefined).Select(static kind => kind.ToString()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Beside_the_runtime_they_are_checked_only_with_the_package()
    {
        Assert.Empty(await BuildAsync(Cart, Programs.References, []));
        Analysis.AssertMarked(
            Cart, await BuildAsync(Cart, Programs.References, new() { ["build_property.ScuttlegenChecksOtherLibraries"] = "true" }));
    }

    [Fact]
    public async Task An_editorconfig_names_methods_their_slots_or_their_attributes()
    {
        const string source = """
            using System;
            namespace Shop;

            public class FoldAttribute : Attribute;
            public interface IApply<T> { void Apply(T happened); }
            public abstract class Aggregate { protected abstract void When(object happened); }
            public class Order : Aggregate, IApply<int>, IApply<long>
            {
                public Guid Id;
                protected override void When(object happened) => Id = Guid.NewGuid(); // SCUT1002
                public void Apply(int happened) => Id = Guid.NewGuid(); // SCUT1002
                void IApply<long>.Apply(long happened) => Id = Guid.NewGuid(); // SCUT1002
                public void Apply(string command) => Id = Guid.NewGuid();
                public static void OnPaid(Order order, int happened) => order.Id = Guid.NewGuid(); // SCUT1002
                [Fold] public static Order Next(Order order, Guid id) { order.Id = id; return order; } // SCUT2002
            }

            public class BackOrder { public Guid OnPaid() => Guid.NewGuid(); }
            """;
        Analysis.AssertMarked(source, await BuildAsync(source, SdkReferences.All, new()
        {
            ["scuttlegen_apply_methods"] = "Shop.Aggregate.When, IApply.Apply,Order.On*",
            ["scuttlegen_reducers"] = "FoldAttribute",
        }));
    }

    [Fact]
    public async Task Names_may_be_written_as_in_code_and_an_unused_one_is_reported()
    {
        const string source = """
            public class FoldAttribute : System.Attribute;
            public class Box<T, U> { public object Next(T state, U action) => System.Guid.NewGuid(); } // SCUT1002
            public class Counter
            {
                public int Count;
                [Fold] public Counter With(int by) { Count += by; return this; } // SCUT2002
            }

            public static class Folds
            {
                public static Counter On(Counter counter, int by) { var next = new Counter(); Fill(next, by); return next; }
                private static void Fill(Counter next, int by) => next.Count = by;
            }
            """;
        var settings = new Dictionary<string, string> { ["scuttlegen_reducers"] = "Fold, Box<T, U>.Next(T, U), Folds.*, Countr.With" };
        Analysis.AssertMarked(source, await BuildAsync(source, SdkReferences.All, settings));

        var unused = await Programs.Compile(("Shop.cs", source))
            .WithAnalyzers([new AllowListRule()], ProjectSettings.Of(settings))
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        Assert.StartsWith("'scuttlegen_reducers = Countr.With' has no effect", Assert.Single(unused).GetMessage(null));
    }

    [Fact]
    public async Task Hooks_that_a_referenced_base_class_calls_in_a_replay_are_entry_points()
    {
        const string library = """
            namespace Orleans { public class JournaledGrain<T> { protected virtual void TransitionState(T state, object entry) { } } }
            namespace Marten { public class EventProjection; }
            public interface IChange<T> { void Change(T state); }
            public abstract class Logged<T> : Orleans.JournaledGrain<T>
            {
                protected sealed override void TransitionState(T state, object entry) => Array.ForEach([entry], one => Route(state, one));
                private void Route(T state, object entry) { Fold(state, entry); (entry as IChange<T>)?.Change(state); }
                protected abstract void Fold(T state, object entry);
                protected virtual void Fold(string command) { }
            }

            public abstract class Audited<T> : Logged<T>
            {
                protected override void Fold(T state, object entry) => Audit();
                protected abstract void Audit();
            }

            public abstract class Report : Marten.EventProjection
            {
                public async Task Project(object entry) { await Task.Yield(); Add(); }
                protected abstract void Add();
            }
            """;
        const string source = """
            using System;
            public class Lamp : Logged<Guid[]>
            {
                protected override void Fold(Guid[] state, object entry) => state[0] = Guid.NewGuid(); // SCUT1002
                protected override void Fold(string command) => Guid.NewGuid();
            }

            public class Door : Audited<int> { protected override void Audit() => Guid.NewGuid(); } // SCUT1002
            public class Opened : IChange<int> { public void Change(int state) => Guid.NewGuid(); } // SCUT1002
            public class Sales : Report { protected override void Add() => Guid.NewGuid(); } // SCUT1002
            """;
        using var folder = new LibraryFolder();
        var program = Compile(source, [.. SdkReferences.All, folder.Add(LibraryFolder.Library("Grains", library))]);
        Analysis.AssertMarked(source, await Analysis.BuildAsync(program));
    }

    [Theory]
    [InlineData("StoreObjects([shelf, 1])")]
    [InlineData("StoreObjects(new object[] { shelf })")]
    [InlineData("StoreObjects(new List<object> { shelf })")]
    [InlineData("InsertObjects([.. shelves])")]
    public async Task A_projection_may_load_the_documents_that_it_stores_together(string call)
    {
        const string library = """
            namespace Marten;
            public class EventProjection;
            public interface IQuerySession { T Load<T>(); }
            public interface IDocumentOperations : IQuerySession
            {
                void StoreObjects(IEnumerable<object> documents);
                void InsertObjects(IEnumerable<object> documents);
            }
            """;
        var source = $$"""
            using System.Collections.Generic;
            public class Shelf; public class Price;
            public class Shelves : Marten.EventProjection
            {
                public void Project(Shelf[] shelves, Marten.IDocumentOperations session)
                {
                    var shelf = session.Load<Shelf>();
                    session.Load<Price>(); // SCUT1003
                    session.{{call}};
                }
            }
            """;
        using var folder = new LibraryFolder();
        var marten = folder.Add(LibraryFolder.Library("Marten", library));
        Analysis.AssertMarked(source, await BuildAsync(source, [.. SdkReferences.All, marten], []));
    }

    [Fact]
    public void No_message_speaks_of_peers() => Assert.All(
        new EffectAnalyzer().SupportedDiagnostics.Where(rule => rule.Id != RuleIds.LocalSliceTouched),
        rule => Assert.DoesNotMatch("peer|checkpoint", ForeignWording.OfMessage(rule.MessageFormat.ToString(null))));

    private static Task<ImmutableArray<Diagnostic>> BuildAsync(
        string source, IEnumerable<MetadataReference> references, Dictionary<string, string> settings) => Analysis.BuildAsync(
        Compile(source, [.. references, MetadataReference.CreateFromFile(typeof(Fluxor.IState<>).Assembly.Location)]),
        ProjectSettings.Of(settings));

    private static CSharpCompilation Compile(string source, IEnumerable<MetadataReference> references) => CSharpCompilation.Create(
        "Shop",
        [CSharpSyntaxTree.ParseText(source, path: "Shop.cs")],
        references,
        new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
}
