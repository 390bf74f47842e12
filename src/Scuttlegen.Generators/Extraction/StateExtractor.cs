using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads a store's root state into the model of its canonical codec, or reports why it has none.</summary>
internal static class StateExtractor
{
    /// <param name="state">The state, or what it was in an earlier version.</param>
    /// <param name="store">The store, which the codec is generated into.</param>
    /// <param name="compilation">The compilation.</param>
    /// <param name="problems">Takes the reasons why there is none.</param>
    /// <param name="stateVersion">The version of the state; 0 if it has none.</param>
    /// <param name="version">Distinguishes the codecs of earlier versions.</param>
    public static StateCodecModel? Extract(
        ITypeSymbol state, INamedTypeSymbol store, Compilation compilation, Problems problems, int stateVersion, string version = "")
    {
        var layout = new LayoutExtractor(state, compilation, problems, store, AllMembers.IsSetFor(store, stateVersion))
        {
            HasStateVersion = stateVersion > 0,
        };
        return layout.ExtractState() is not { } root ? null : new StateCodecModel(
            ActionExtractor.UnusedMemberName(store, "GossipState" + version),
            root,
            root.Layout,
            layout.IsRecursive,
            CanBeSaved: !layout.Converts,
            layout.Helpers.ToEquatableArray(),

            // The store has no initial state of an earlier version.
            (version.Length == 0 ? InitialMembers.Apply(root, layout.Objects, layout.Helpers) : layout.Objects).ToEquatableArray());
    }
}
