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
        context.RegisterSourceOutput(declared.Select(static (all, _) => all.Omitted), static (output, omitted) =>
        {
            if (omitted.Methods.Count > 0) GossipGenerator.Add(output, LibraryErrors.FileName, LibraryErrors.Emit(omitted.Methods));

            var outlines = omitted.Actions.Concat(omitted.CrdtStates).Select(static omission => omission.Outline).ToList();
            foreach (var action in outlines.OfType<ActionOutline>())
                Add(output, action.Declaration, GossipGenerator.ActionSuffix, TypeOutlineEmitter.Emit(action));
            foreach (var state in outlines.OfType<CrdtOutline>())
                Add(output, state.Declaration, GossipGenerator.CrdtStateSuffix, TypeOutlineEmitter.Emit(state));
        });

        context.RegisterSourceOutput(stores.Select(static (all, _) => all.Faults), static (output, faults) =>
        {
            foreach (var store in faults.Outlines)
                Add(output, store.Declaration, GossipGenerator.StoreSuffix, StoreOutlineEmitter.Emit(store));
            foreach (var store in faults.Incomplete)
                Add(output, store.Store.Declaration, GossipGenerator.StoreSuffix, StoreOutlineEmitter.Emit(store));
        });
    }

    private static void Add(SourceProductionContext output, DeclarationModel declaration, string suffix, string source) =>
        GossipGenerator.Add(output, declaration.HintName + Infix + suffix, source);
}
