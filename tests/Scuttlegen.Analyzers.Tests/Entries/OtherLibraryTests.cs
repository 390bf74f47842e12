using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Basic.Reference.Assemblies;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;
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
        var found = await BuildAsync(Cart, Net100.References.All, []);
        Analysis.AssertMarked(Cart, found);
        Assert.EndsWith("every replay another time; do it in an effect, and carry the result in the action", found[0].GetMessage(null));
        Assert.Equal(DiagnosticSeverity.Warning, found[1].Severity);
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
        Analysis.AssertMarked(source, await BuildAsync(source, Net100.References.All, new()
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
        Analysis.AssertMarked(source, await BuildAsync(source, Net100.References.All, settings));

        var unused = await Programs.Compile(("Shop.cs", source))
            .WithAnalyzers([new AllowListRule()], new AnalyzerOptions([], new Provider(new Settings(settings))))
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        Assert.StartsWith("'scuttlegen_reducers = Countr.With' has no effect", Assert.Single(unused).GetMessage(null));
    }

    [Fact]
    public void No_message_speaks_of_peers() => Assert.All(
        new EffectAnalyzer().SupportedDiagnostics.Where(rule => rule.Id != RuleIds.LocalSliceTouched),
        rule => Assert.DoesNotMatch("peer|checkpoint", ForeignWording.OfMessage(rule.MessageFormat.ToString(null))));

    private static Task<ImmutableArray<Diagnostic>> BuildAsync(
        string source, IEnumerable<MetadataReference> references, Dictionary<string, string> settings) => Analysis.BuildAsync(
        CSharpCompilation.Create(
            "Shop",
            [CSharpSyntaxTree.ParseText(source, path: "Shop.cs")],
            [.. references, MetadataReference.CreateFromFile(typeof(Fluxor.IState<>).Assembly.Location)],
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)),
        new AnalyzerOptions([], new Provider(new Settings(settings))));

    private sealed class Settings(Dictionary<string, string> values) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value) => values.TryGetValue(key, out value);
    }

    private sealed class Provider(Settings settings) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions => settings;

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => settings;

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => settings;
    }
}
