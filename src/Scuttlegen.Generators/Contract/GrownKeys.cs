using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Values;

namespace Scuttlegen.Generators.Contract;

/// <summary>
/// SCUT3036: a member that is appended to a shipped record, which a CRDT holds as an element or key. The record may have been shipped in
/// one layout and be a key in another, such as a state without a version. So all layouts of the project are looked at together.
/// </summary>
internal static class GrownKeys
{
    public static void Report(CompilationAnalysisContext context, WireContract contract, Lazy<DeclaredActions> actions)
    {
        if (LibraryCrdts.FindCodecBase(context.Compilation) is null) return;
        var layouts = OfActions(contract, actions.Value).Concat(OfStates(contract, actions.Value)).ToList();
        var holders = layouts.SelectMany(static layout => FindKeys(layout.Declared))
            .ToLookup(static key => key.Type, static key => key.Crdt);
        if (holders.Count == 0) return;

        var reported = new HashSet<(string Type, string Member)>();
        foreach (var (owner, shipped, declared) in layouts)
        {
            if (shipped is null) continue;
            foreach (var (record, member) in LayoutComparison.FindAppended(shipped, declared))
            {
                var type = record.Describe();
                if (!holders.Contains(type) || !reported.Add((type, member.Key))) continue;
                var place = FindMember(context.Compilation, type, member.Key) ?? Locations.Of(owner);
                context.ReportDiagnostic(Diagnostic.Create(ContractDescriptors.GrownKey, place, member.Key, type, holders[type].First()));
            }
        }
    }

    // Only the shipped file counts, so that recording a change for the next release does not end the error.
    private static IEnumerable<Layout> OfActions(WireContract contract, DeclaredActions actions) =>
        from type in ProjectTypes.In(actions.Compilation)
        from action in actions.At(type)
        let shipped = contract.Shipped?.Find(action.Facts.Kind)
        let isOnLine = actions.OwnerOfLine(action, shipped) is null
        select new Layout(type, isOnLine ? shipped?.Layout.Named : null, actions.LayoutOf(action, contract.HasOldFormat).Named);

    private static IEnumerable<Layout> OfStates(WireContract contract, DeclaredActions actions) =>
        from store in Findings.For(actions.Compilation).DeclaredStores
        where store.Model.StateCodec is not null
        let state = ReleasedStates.StateOf(store.Symbol)
        let declared = DeclaredLayout.Of(store.Model.StateCodec!, state, store.Symbol, actions, contract.HasOldFormat)
        select new Layout(store.Symbol, FindShipped(contract, store.Model), declared);

    // A migration converts the snapshots of an earlier version, but not the updates. The layouts of the actions cover these.
    private static LayoutNode? FindShipped(WireContract contract, StoreModel store) =>
        contract.Shipped?.Find(store.StoreName, store.StateVersion)?.Layout;

    /// <summary>Lists the records that are elements or keys, or are inside of them.</summary>
    private static IEnumerable<(string Type, string? Crdt)> FindKeys(LayoutNode layout) =>
        from codec in LayoutDetails.AllNodes(layout).OfType<GroupNode>()
        where codec.Word == LayoutDetails.Codec
        let parts = new CodecParts(codec)
        from record in parts.Keys.SelectMany(LayoutDetails.AllNodes).OfType<RecordNode>()
        select (record.Describe(), parts.Crdt);

    /// <summary>Finds the declaration of a member. Tuples and types of other projects have none here.</summary>
    private static Location? FindMember(Compilation compilation, string type, string member) =>
        ProjectTypes.In(compilation).Find(own => TypeNames.InText(own) == type) is { } declared ? Locations.Of(declared, member) : null;

    /// <summary>An action or a state. <paramref name="Owner"/> is the type at which its findings stand.</summary>
    private sealed record Layout(INamedTypeSymbol Owner, LayoutNode? Shipped, LayoutNode Declared);
}
