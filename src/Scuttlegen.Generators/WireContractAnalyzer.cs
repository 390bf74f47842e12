using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators;

/// <summary>
/// Compares the declared actions, what reducers and guards draw, and the states of stores with the contract files, if the project has any:
/// the rules SCUT3010 to SCUT3015, SCUT3022 to SCUT3026 and SCUT3036. Findings on a declaration are reported during its analysis,
/// and findings on a line during the analysis of its file. SCUT3036 needs all layouts, so only a build reports it, at its end.
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class WireContractAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
    [
        ContractDescriptors.UnrecordedKind,
        ContractDescriptors.IncompatibleLayout,
        ContractDescriptors.UndeclaredKind,
        ContractDescriptors.AppendedWithoutDefault,
        ContractDescriptors.OutdatedRecord,
        ContractDescriptors.MalformedContract,
        ContractDescriptors.RenamedStore,
        ContractDescriptors.SwitchedOff,
        ContractDescriptors.GrownKey,
        Descriptors.RenamedDraws,
        Descriptors.SharedKind,
        Descriptors.ChangedTableRules,
        Descriptors.UnreadableSnapshots,
    ];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.EnableConcurrentExecution();
        context.RegisterCompilationStartAction(static start =>
        {
            if (!Attributes.AreIn(start.Compilation)
                || WireContract.Of(start.Options.AdditionalFiles, start.CancellationToken) is not { } contract) return;

            // Actions are members of actions, and lines stand for any of them: all are needed, once.
            var actions = new Lazy<DeclaredActions>(() => DeclaredActions.Of(start.Compilation, start.CancellationToken));
            start.RegisterSymbolAction(symbol => AnalyzeAction(symbol, contract, actions), SymbolKind.NamedType);
            start.RegisterAdditionalFileAction(file => AnalyzeFile(file, contract, actions));
            if (contract.Shipped is not null) start.RegisterCompilationEndAction(end => GrownKeys.Report(end, contract, actions));
            if (contract.Shipped is { } stores)
                start.RegisterSymbolAction(symbol => AnalyzeSwitches(symbol, stores), SymbolKind.NamedType);
            if (contract.Shipped is { States.Count: > 0 } released)
            {
                var states = new Lazy<ReleasedStates>(() =>
                    ReleasedStates.Compare(contract, released, Findings.For(start.Compilation), actions.Value));
                var owners = new Lazy<HashSet<string>>(() => ReleasedStates.PossibleOwners(start.Compilation));
                start.RegisterSymbolAction(
                    symbol =>
                    {
                        if (!owners.Value.Contains(symbol.Symbol.Name)) return;
                        foreach (var found in states.Value.At(symbol.Symbol)) symbol.ReportDiagnostic(found);
                    },
                    SymbolKind.NamedType);
                start.RegisterAdditionalFileAction(file => AnalyzeStates(file, released, states));
            }

            if (contract.Shipped is not { Draws.Count: > 0 } shipped) return;

            var draws = new Lazy<ReleasedDraws>(() => ReleasedDraws.Compare(contract, shipped, Findings.For(start.Compilation), actions.Value));
            start.RegisterSymbolAction(symbol => AnalyzeDraws(symbol, draws), SymbolKind.Method);
            start.RegisterAdditionalFileAction(file => AnalyzeDraws(file, shipped, draws));
        });
    }

    private static void AnalyzeAction(SymbolAnalysisContext context, WireContract contract, Lazy<DeclaredActions> actions)
    {
        var type = (INamedTypeSymbol)context.Symbol;
        if ((Attributes.FindKind(type) ?? Attributes.Find(type, Attributes.Row) ?? Attributes.Find(type, Attributes.Store)) is null) return;
        foreach (var action in actions.Value.At(type)) AnalyzeAction(context, contract, actions, action);
    }

    private static void AnalyzeAction(SymbolAnalysisContext context, WireContract contract, Lazy<DeclaredActions> actions, ActionModel action)
    {
        var type = (INamedTypeSymbol)context.Symbol;
        var kind = action.Facts.Kind;
        var declared = actions.Value.LayoutOf(action, contract.HasOldFormat);
        var shipped = contract.Shipped?.Find(kind);
        var unshipped = contract.Unshipped?.Find(kind);
        if (actions.Value.OwnerOfLine(action, unshipped ?? shipped) is { } owner)
        {
            context.ReportDiagnostic(Diagnostic.Create(
                Descriptors.SharedKind, Locations.Of(type), declared.Type, TypeNames.InContract(owner.Facts.Type), kind, declared.Type));
            return;
        }

        if (shipped is null)
        {
            if (!contract.TracksChanges) return;
            var line = ContractLines.PrintKind(kind, declared with { Layout = declared.AsRecorded() });
            if (unshipped is null)
            {
                // A line that cannot be read may be the one.
                if (!contract.HasErrors) Report(context, ContractDescriptors.UnrecordedKind, Locations.Of(type), kind, line, kind, line);
            }
            else if (unshipped.IsRemoved) Report(context, ContractDescriptors.OutdatedRecord, Locations.Of(type), kind, line, kind, "is declared, but recorded as removed", $"write {line} to");
            else if (!IsSame(unshipped.Layout.Layout, declared.AsRecorded()))
                Report(context, ContractDescriptors.OutdatedRecord, Locations.Of(type), kind, line, kind, "has changed since it was recorded, and has not been shipped", $"write {line} to");
            return;
        }

        var changes = LayoutComparison.Between(shipped.Layout, declared);
        foreach (var change in changes)
        {
            context.ReportDiagnostic(change.ToDiagnostic(Locations.Of(type, change.Path), kind, shipped.Layout.Named, layout =>
                ContractLines.OfKind(kind, shipped.Layout with { Layout = (RecordNode)layout with { Word = "" } }, shipped.IsRemoved)));
        }

        // Only what is compatible can be recorded.
        if (changes.Count == 0 && contract.TracksChanges) CompareRecord(context, type, kind, declared, shipped, unshipped);
    }

    private static void CompareRecord(
        SymbolAnalysisContext context, INamedTypeSymbol type, string kind, LayoutRoot declared, ContractLine shipped, ContractLine? unshipped)
    {
        var target = declared.AsRecordedAfter(shipped.Layout);
        var current = unshipped ?? shipped;
        var place = Locations.Of(type);
        var line = ContractLines.PrintKind(kind, declared with { Layout = target });
        if (IsSame(shipped.Layout.Layout, target) && !shipped.IsRemoved)
        {
            if (unshipped is not null && (unshipped.IsRemoved || !IsSame(unshipped.Layout.Layout, target)))
                Report(context, ContractDescriptors.OutdatedRecord, place, kind, null, kind, unshipped.IsRemoved ? "is declared, but recorded as removed" : "is as it was shipped again", "remove its line from");
        }
        else if (current.IsRemoved)
            Report(context, ContractDescriptors.OutdatedRecord, place, kind, line, kind, "is declared again after it was removed", $"write {line} to");
        else if (!IsSame(current.Layout.Layout, target))
            Report(context, ContractDescriptors.OutdatedRecord, place, kind, line, kind, "is compatible with what was shipped, but has changed since it was recorded", $"write {line} to");
    }

    private static void AnalyzeFile(AdditionalFileAnalysisContext context, WireContract contract, Lazy<DeclaredActions> actions)
    {
        if (contract.Shipped is { } shipped && shipped.Path == context.AdditionalFile.Path)
        {
            ReportErrors(context, shipped);
            if (shipped.Stores.Count > 0) AnalyzeStores(context, shipped);
            foreach (var line in shipped.Lines)
            {
                if (line.IsRemoved || actions.Value.Declare(line.Kind) || contract.Unshipped?.Find(line.Kind) is { IsRemoved: true }) continue;
                var text = ContractLines.PrintKind(line.Kind, line.Layout);
                var (file, removal) = contract.TracksChanges
                    ? (WireContract.UnshippedName, $"add the line {ContractEntry.Removed}{text} to {WireContract.UnshippedName}")
                    : (WireContract.ShippedName, $"write {ContractEntry.Removed} in front of this line");
                context.ReportDiagnostic(Diagnostic.Create(
                    ContractDescriptors.UndeclaredKind, shipped.LocationOf(line.Span),
                    Properties(line.Kind, ContractEntry.Removed + text).Add(FixProperties.File, file),
                    line.Kind, WayBack(line, contract, actions.Value), removal));
            }
        }

        if (contract.Unshipped is { } unshipped && unshipped.Path == context.AdditionalFile.Path)
        {
            ReportErrors(context, unshipped);
            foreach (var line in unshipped.Lines)
            {
                if (actions.Value.Declare(line.Kind)) continue;
                var wasShipped = contract.Shipped?.Find(line.Kind) is { IsRemoved: false };
                if (wasShipped) continue;
                Report(
                    context, ContractDescriptors.OutdatedRecord, unshipped.LocationOf(line.Span), line.Kind, null,
                    line.Kind, "is not declared and was never shipped", "remove its line from");
            }
        }
    }

    private static void AnalyzeStores(AdditionalFileAnalysisContext context, ContractFile shipped)
    {
        var findings = Findings.For(context.Compilation);
        if (!findings.AreStoresSound) return;
        var missing = shipped.Stores.Where(line => !findings.Stores.Contains(line.Store));
        foreach (var line in missing.GroupBy(static line => line.Store).Select(Enumerable.First))
        {
            context.ReportDiagnostic(Diagnostic.Create(
                ContractDescriptors.RenamedStore, shipped.LocationOf(line.Span), line.Store, ContractText.Quote(line.Store)));
        }
    }

    private static void AnalyzeSwitches(SymbolAnalysisContext context, ContractFile shipped)
    {
        if (Attributes.Find(context.Symbol, Attributes.Store) is not { } attribute) return;
        var findings = Findings.For(context.Compilation);
        foreach (var (store, symbol) in findings.DeclaredStores)
        {
            if (!SymbolEqualityComparer.Default.Equals(symbol, context.Symbol)) continue;
            foreach (var off in shipped.SwitchedOff(store.StoreName, findings))
            {
                var release = $"with {off.Name}, which cannot be switched off, because {off.Consequence}";
                ReportSwitch(store, release, $"set {off.Name} = true again", properties: null);
            }

            if (shipped.IsOrderUnchosen(store))
            {
                const string Advice = "set OrdersByClock = true, so that the later of two edits wins, and upgrade all peers, "
                    + "because older ones take no updates of this build; or set OrdersByClock = false, which changes nothing";
                var properties = ImmutableDictionary<string, string?>.Empty.Add("Unchosen", StoreSwitch.Clock.Name);
                ReportSwitch(store, "without a line for OrdersByClock, which is on by default", Advice, properties);
            }

            foreach (var table in store.Tables)
            {
                if (shipped.FindOtherRules(store, table) is not { } released) continue;
                context.ReportDiagnostic(Diagnostic.Create(
                    Descriptors.ChangedTableRules, Attributes.LocationOf(attribute), table.Slice, released, table.Rules));
            }
        }

        void ReportSwitch(StoreModel store, string release, string advice, ImmutableDictionary<string, string?>? properties) =>
            context.ReportDiagnostic(Diagnostic.Create(
                ContractDescriptors.SwitchedOff, Attributes.LocationOf(attribute), properties, store.StoreName, release, advice));
    }

    /// <summary>How the kind comes to life again: by the name of the action that seems to be the same under another.</summary>
    private static string WayBack(ContractLine line, WireContract contract, DeclaredActions actions)
    {
        var layout = line.Layout.Layout.Print(withTypeNames: false);
        var renamed = actions.ByType.Values
            .Where(a => contract.Shipped?.Find(a.Facts.Kind) is null)
            .Select(a => (Action: a, Layout: actions.LayoutOf(a)))
            .Where(a => a.Layout.Type == line.Layout.Type || (line.Layout.Layout.Members.Count > 0 && a.Layout.AsRecorded().Print(withTypeNames: false) == layout))
            .OrderBy(a => a.Layout.Type == line.Layout.Type ? 0 : 1)
            .ThenByDescending(a => Likeness(a.Layout.Type, line.Layout.Type)).ThenBy(a => a.Layout.Type, StringComparer.Ordinal)
            .Select(a => a.Action)
            .FirstOrDefault();
        var attribute = $"[GossipAction({ContractText.Quote(line.Kind)})]";
        return renamed is null
            ? $"declare it again with {attribute}"
            : $"it seems to have been renamed to {ContractText.Quote(renamed.Facts.Kind)}; if '{renamed.Facts.ShortName}' is the same, keep the name with {attribute}";
    }

    /// <summary>How many characters the names share at their beginning and at their end.</summary>
    private static int Likeness(string x, string y)
    {
        var length = Math.Min(x.Length, y.Length);
        var (start, end) = (0, 0);
        while (start < length && x[start] == y[start]) start++;
        while (end < length - start && x[x.Length - 1 - end] == y[y.Length - 1 - end]) end++;
        return start + end;
    }

    private static void AnalyzeDraws(SymbolAnalysisContext context, Lazy<ReleasedDraws> draws)
    {
        if (!Attributes.IsMarked(context.Symbol)) return;
        foreach (var renamed in draws.Value.Renamed)
        {
            if (!SymbolEqualityComparer.Default.Equals(renamed.Now.Symbol, context.Symbol)) continue;
            context.ReportDiagnostic(Diagnostic.Create(
                Descriptors.RenamedDraws, context.Symbol.Locations.FirstOrDefault(), renamed.Properties,
                $"'{renamed.Now.Method}' draws under another name than the release did", renamed.Line.Name,
                $"keep the name with {renamed.Attribute}"));
        }
    }

    private static void AnalyzeDraws(AdditionalFileAnalysisContext context, ContractFile shipped, Lazy<ReleasedDraws> draws)
    {
        if (shipped.Path != context.AdditionalFile.Path) return;
        foreach (var (line, what, wayOut) in draws.Value.Lost)
        {
            var properties = ImmutableDictionary<string, string?>.Empty
                .Add(FixProperties.Kind, ContractLines.PrintDraws(line.Store, line.Name)).Add(FixProperties.File, WireContract.ShippedName);
            var place = shipped.LocationOf(line.Span);
            context.ReportDiagnostic(Diagnostic.Create(Descriptors.RenamedDraws, place, properties, what, line.Name, wayOut));
        }
    }

    private static void AnalyzeStates(AdditionalFileAnalysisContext context, ContractFile shipped, Lazy<ReleasedStates> states)
    {
        if (shipped.Path != context.AdditionalFile.Path) return;
        foreach (var line in states.Value.Lost)
        {
            var attribute = $"[GossipStore(typeof(…), Name = {ContractText.Quote(line.Store)})]";
            var keep = $"keep the name of the store that took its place with {attribute}";
            context.ReportDiagnostic(Diagnostic.Create(
                Descriptors.UnreadableSnapshots, shipped.LocationOf(line.Span), ReleasedStates.Properties(line),
                line.Store, "", $"no store of that name is declared any more; {keep}, or, {ReleasedStates.Removal}"));
        }
    }

    private static void ReportErrors(AdditionalFileAnalysisContext context, ContractFile file)
    {
        foreach (var (span, message) in file.Errors)
            context.ReportDiagnostic(Diagnostic.Create(ContractDescriptors.MalformedContract, file.LocationOf(span), message));
    }

    private static bool IsSame(LayoutNode recorded, LayoutNode declared) => recorded.Print(withTypeNames: false) == declared.Print(withTypeNames: false);

    private static void Report(
        SymbolAnalysisContext context, DiagnosticDescriptor rule, Location? place, string kind, string? line, params object?[] arguments) =>
        context.ReportDiagnostic(Diagnostic.Create(rule, place, Properties(kind, line), arguments));

    private static void Report(
        AdditionalFileAnalysisContext context, DiagnosticDescriptor rule, Location place, string kind, string? line, params object?[] arguments) =>
        context.ReportDiagnostic(Diagnostic.Create(rule, place, Properties(kind, line), arguments));

    private static ImmutableDictionary<string, string?> Properties(string kind, string? line)
    {
        var properties = ImmutableDictionary<string, string?>.Empty.Add(FixProperties.Kind, ContractText.Quote(kind));
        return line is null ? properties : properties.Add(FixProperties.Line, line);
    }
}
