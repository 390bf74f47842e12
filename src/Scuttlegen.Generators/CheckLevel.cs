using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators;

/// <summary>Passes the project's <c>ScuttlegenCheckLevel</c> to its stores, so that one option serves the build and the runtime.</summary>
internal static class CheckLevel
{
    public static bool IsSet(AnalyzerConfigOptionsProvider options) =>
        options.GlobalOptions.TryGetValue("build_property.ScuttlegenCheckLevel", out var level) && level == "0.6";

    public static void Register(IncrementalGeneratorInitializationContext context, IncrementalValuesProvider<StoreBinding> bindings) =>
        context.RegisterImplementationSourceOutput(bindings.Combine(context.AnalyzerConfigOptionsProvider), static (output, pair) =>
        {
            if (!IsSet(pair.Right)) return;
            var store = pair.Left.Store;
            var writer = Boilerplate.Begin(store.Declaration)
                .Open($"private sealed partial class {store.TableClass}")
                .Line(Boilerplate.GeneratedCode)
                .Line("public override int CheckLevel => 6;")
                .Close();
            output.AddSource(
                store.Declaration.HintName + ".CheckLevel" + GossipGenerator.StoreSuffix,
                SourceText.From(Boilerplate.End(writer, store.Declaration), Encoding.UTF8));
        });
}
