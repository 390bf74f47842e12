using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Draws;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Contract;

/// <summary>What a release promises: the lines that its build adds to the shipped contract.</summary>
internal static class ContractListing
{
    /// <summary>Before a kind, a line of draws, a switch or a state that the build would break: what was shipped stays.</summary>
    public const string Broken = "*BROKEN*";

    /// <summary>Before a shipped line of draws that protects nothing: the release removes it.</summary>
    public const string Dropped = "*DROPPED*";

    public static IEnumerable<string> Of(Compilation compilation, WireContract contract, CancellationToken cancellation)
    {
        if (contract.HasErrors) return [];
        var actions = DeclaredActions.Of(compilation, cancellation);
        var findings = Findings.For(compilation);
        var stores = findings.DeclaredStores.SelectMany(store => Store(contract, findings, store.Model))
            .Distinct(StringComparer.Ordinal).OrderBy(static line => line, StringComparer.Ordinal);
        return Kinds(contract, actions).Concat(Draws(contract, findings, actions, cancellation)).Concat(stores)
            .Concat(States(contract, findings, actions));
    }

    private static IEnumerable<string> Store(WireContract contract, Findings findings, StoreModel store) =>
    [
        ContractLines.PrintStore(store.StoreName),
        .. StoreSwitch.All.Where(on => on.IsOn(store)).Select(on =>
            (contract.Shipped?.IsOrderUnchosen(store) == true ? Broken : "") + ContractLines.PrintSwitch(store.StoreName, on)),
        .. (contract.Shipped?.SwitchedOff(store.StoreName, findings) ?? [])
            .Select(off => Broken + ContractLines.PrintSwitch(store.StoreName, off)),
        .. store.Tables.Where(_ => !store.HasAuthority).Select(table =>
            (contract.Shipped?.FindOtherRules(store, table) is null ? "" : Broken) + ContractLines.PrintRules(store.StoreName, table)),
    ];

    private static IEnumerable<string> States(WireContract contract, Findings findings, DeclaredActions actions)
    {
        var tracked = findings.DeclaredStores.Where(static store => store.Model.StateVersion > 0)
            .OrderBy(static store => store.Model.StoreName, StringComparer.Ordinal)
            .ThenBy(static store => store.Model.Type, StringComparer.Ordinal);
        return tracked.SelectMany(store =>
        {
            var (name, version) = (store.Model.StoreName, store.Model.StateVersion);
            LayoutNode Declared(bool forOldFormat) =>
                DeclaredLayout.Of(store.Model.StateCodec!, ReleasedStates.StateOf(store.Symbol), store.Symbol, actions, forOldFormat);

            var shipped = contract.Shipped?.Find(name, version);
            if (shipped is not null && LayoutComparison.Between(shipped.Layout, Declared(contract.HasOldFormat), "").Count > 0)
                return [Broken + shipped.Key];
            var declared = Declared(forOldFormat: false);
            var recorded = shipped is null ? LayoutRoot.AsRecorded(declared) : LayoutRoot.AsRecordedAfter(shipped.Layout, declared);
            return ContractLines.OfState(name, version, recorded).Select(static line => line.Line);
        });
    }

    private static IEnumerable<string> Kinds(WireContract contract, DeclaredActions actions)
    {
        var ordered = actions.ByType.Values
            .OrderBy(action => action.Facts.Kind, StringComparer.Ordinal).ThenBy(action => action.Facts.Type, StringComparer.Ordinal);
        return ordered.SelectMany(action =>
        {
            var kind = action.Facts.Kind;
            var shipped = contract.Shipped?.Find(kind);
            if (actions.OwnerOfLine(action, contract.Unshipped?.Find(kind) ?? shipped) is not null) return [];
            if (shipped is not null && LayoutComparison.Between(shipped.Layout, actions.LayoutOf(action, contract.HasOldFormat)).Count > 0)
                return [Broken + ContractText.Quote(kind)];
            var declared = actions.LayoutOf(action);
            var recorded = shipped is null ? declared.AsRecorded() : declared.AsRecordedAfter(shipped.Layout);
            return ContractLines.OfKind(kind, declared with { Layout = recorded }).Select(static line => line.Line);
        });
    }

    private static IEnumerable<string> Draws(WireContract contract, Findings findings, DeclaredActions actions, CancellationToken cancel)
    {
        var released = contract.Shipped is { } shipped ? ReleasedDraws.Compare(contract, shipped, findings, actions) : new([], [], []);
        var calls = new ReleasedCalls(new ProjectDraws(actions.Compilation, cancel), contract.Shipped);
        return findings.Draws.Where(new DrawUses(actions.Compilation).CanDraw)
            .Select(draw => (released.Renamed.Any(r => r.Now == draw) ? Broken : "") + ContractLines.PrintDraws(draw.Store, draw.Name))
            .Concat(released.Superfluous.Select(static line => Dropped + ContractLines.PrintDraws(line.Store, line.Name)))
            .Distinct(StringComparer.Ordinal).OrderBy(line => line, StringComparer.Ordinal)
            .Concat(calls.List(released.Renamed.Select(static renamed => renamed.Now)));
    }
}
