using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Adds the outlines of types that have errors. A project without errors gets nothing.</summary>
internal static class OutlineOutputs
{
    // No type has a hyphen in its name, so no other file gets such a name.
    private const string Infix = "-Outline";

    public static void Register(
        IncrementalGeneratorInitializationContext context,
        IncrementalValueProvider<Declarations> declared,
        IncrementalValueProvider<BoundStores> stores)
    {
        var options = context.AnalyzerConfigOptionsProvider;
        context.RegisterSourceOutput(declared.Select(static (all, _) => all.Omitted).Combine(options), static (output, pair) =>
        {
            if (pair.Left.Methods.Count > 0) GossipGenerator.Add(output, LibraryErrors.FileName, LibraryErrors.Emit(pair.Left.Methods));

            var outlines = pair.Left.Actions.Concat(pair.Left.CrdtStates).Select(static omission => omission.Outline).ToList();
            foreach (var action in outlines.OfType<ActionOutline>())
                Add(output, action.Declaration, GossipGenerator.ActionSuffix, TypeOutlineEmitter.Emit(action));
            foreach (var state in Emitted(outlines.OfType<CrdtOutline>(), CheckLevel.Of(pair.Right)))
                Add(output, state.Declaration, GossipGenerator.CrdtStateSuffix, TypeOutlineEmitter.Emit(state));
        });

        context.RegisterSourceOutput(stores.Select(static (all, _) => all.Faults).Combine(options), static (output, pair) =>
        {
            var level = CheckLevel.Of(pair.Right);
            foreach (var store in Emitted(pair.Left.Outlines, level))
                Add(output, store.Declaration, GossipGenerator.StoreSuffix, StoreOutlineEmitter.Emit(store));
            foreach (var store in pair.Left.Incomplete)
                Add(output, store.Store.Declaration, GossipGenerator.StoreSuffix, StoreOutlineEmitter.Emit(store, level));
        });
    }

    /// <summary>Below check level 0.7, a project that builds without analyzers must still build.</summary>
    public static IEnumerable<TOutline> Emitted<TOutline>(IEnumerable<TOutline> outlines, int level)
        where TOutline : Outline => outlines.Where(outline => level >= 7 || !outline.FailsBuild);

    private static void Add(SourceProductionContext output, DeclarationModel declaration, string suffix, string source) =>
        GossipGenerator.Add(output, declaration.HintName + Infix + suffix, source);
}
