using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Reach;

/// <summary>
/// Writes the hashes by which peers know whether they run the same rules. Only builds need them, but editors ask for implementation outputs
/// too, after each edit. So these read again only what the edit can have changed.
/// </summary>
internal static class RulesOutputs
{
    private const string AssemblyHintName = AssemblyCode.Key + ".g.cs";

    public static void Register(
        IncrementalGeneratorInitializationContext context,
        IncrementalValueProvider<Declarations> declared,
        IncrementalValueProvider<BoundStores> stores,
        IncrementalValueProvider<Values.ProjectValues> values)
    {
        // An instance for each driver, not for each generator: an editor has one generator for many projects.
        var hashes = new RulesHashes();
        var rules = stores.Combine(context.CompilationProvider)
            .SelectMany((pair, cancellationToken) => hashes.Of(pair.Left, pair.Right, cancellationToken))
            .Combine(values)
            .Select(static (pair, _) => pair.Left with { Hash = pair.Right.AddLayoutsTo(pair.Left.Hash, pair.Left.Store) });
        context.RegisterImplementationSourceOutput(rules, static (output, rules) =>
            output.AddSource(rules.Declaration.HintName + GossipGenerator.RulesSuffix, SourceText.From(Emit(rules), Encoding.UTF8)));

        var code = declared.Combine(context.CompilationProvider)
            .Select(static (pair, cancellationToken) =>
                pair.Left.MayServeStores ? AssemblyCode.HashOf(pair.Right, cancellationToken) : null);
        context.RegisterImplementationSourceOutput(code, static (output, hash) =>
        {
            if (hash is not null) output.AddSource(AssemblyHintName, SourceText.From(EmitAssembly(hash), Encoding.UTF8));
        });
    }

    private static string Emit(StoreRules rules)
    {
        // The code that another generator writes is known by the module that holds it.
        var unseen = rules.HasUnseen ? $" + typeof({rules.Store}).Module.ModuleVersionId" : "";
        var writer = Boilerplate.Begin(rules.Declaration)
            .Open($"private sealed partial class {rules.TableClass}")
            .Line(Boilerplate.GeneratedCode)
            .Line($"public override string Rules => {TableEmitter.Literal(rules.Hash)}{unseen};")
            .Line()
            .Line(HotReloadEmitter.ConstantOfPeerSpecificUses(rules.PeerSpecificUses))
            .Close();
        return Boilerplate.End(writer, rules.Declaration);
    }

    private static string EmitAssembly(string hash)
    {
        var arguments = $"{TableEmitter.Literal(AssemblyCode.Key)}, {TableEmitter.Literal(hash)}";
        return Boilerplate.BeginFile("").Line($"[assembly: global::System.Reflection.AssemblyMetadata({arguments})]").ToString();
    }
}
