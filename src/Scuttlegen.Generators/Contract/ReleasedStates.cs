using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Contract;

/// <summary>What keeps this build from reading the snapshots of released versions, or those from reading its own.</summary>
internal sealed class ReleasedStates
{
    private readonly List<(ISymbol Owner, Diagnostic Found)> _found = [];
    private readonly List<StateLine> _lost = [];
    private readonly DeclaredActions _actions;
    private readonly bool _hasOldFormat;

    private ReleasedStates(DeclaredActions actions, bool hasOldFormat) => (_actions, _hasOldFormat) = (actions, hasOldFormat);

    /// <summary>The lines whose store is not declared any more.</summary>
    public IReadOnlyList<StateLine> Lost => _lost;

    public static ReleasedStates Compare(WireContract contract, ContractFile shipped, Findings findings, DeclaredActions actions)
    {
        var states = new ReleasedStates(actions, contract.HasOldFormat);
        foreach (var line in shipped.States)
        {
            var stores = findings.DeclaredStores.Where(store => store.Model.StoreName == line.Store).ToList();
            foreach (var (model, symbol) in stores) states.Compare(line, model, symbol);
            if (stores.Count == 0 && findings.AreStoresSound && !shipped.HasStore(line.Store)) states._lost.Add(line);
        }

        return states;
    }

    /// <summary>The names of the types that can have such findings. For other types, an editor need not compare anything.</summary>
    public static HashSet<string> PossibleOwners(Compilation compilation)
    {
        var kept = Reuse.KeptAnswers.For(compilation);
        var stores = ProjectTypes.In(compilation).Where(type => kept.Has(type, Attributes.Store));
        return [.. stores.SelectMany(store => kept.Ask(store, PossibleOwnersOf))];
    }

    /// <summary>The findings about a type: a store, its state, or what that was in an earlier version.</summary>
    public IEnumerable<Diagnostic> At(ISymbol type) =>
        _found.Where(found => SymbolEqualityComparer.Default.Equals(found.Owner, type)).Select(found => found.Found);

    /// <summary>What a code fix needs to remove the line.</summary>
    public static ImmutableDictionary<string, string?> Properties(StateLine line) =>
        ImmutableDictionary<string, string?>.Empty.Add(FixProperties.Kind, line.Key).Add(FixProperties.File, WireContract.ShippedName);

    public static ITypeSymbol StateOf(INamedTypeSymbol store) =>
        (ITypeSymbol)Attributes.Find(store, Attributes.Store)!.ConstructorArguments[0].Value!;

    private static string[] PossibleOwnersOf(INamedTypeSymbol store)
    {
        var earlier = MigrationExtractor.Declared(store).SelectMany(static migration => migration.Method.Parameters);
        return [store.Name, SeenExtractor.StateOf(store)?.Name ?? "", .. earlier.Select(static state => state.Type.Name)];
    }

    private void Compare(StateLine line, StoreModel model, INamedTypeSymbol store)
    {
        var version = Text(line.Version);
        if (line.Version == model.StateVersion)
        {
            var next = Text(line.Version + 1);
            var migration = $"raise StateVersion to {next} and write a migration: [StateMigration(From = {version})]";
            var state = StateOf(store);
            var declared = DeclaredLayout.Of(model.StateCodec!, state, store, _actions, _hasOldFormat);
            foreach (var change in LayoutComparison.Between(line.Layout, declared, migration)) Report(line, store, state, change);
            return;
        }

        if (line.Version > model.StateVersion)
        {
            Report(line, store, model.StateVersion == 0
                ? $"the store has no StateVersion any more; set it to {version}"
                : $"the store has StateVersion = {Text(model.StateVersion)}; set it to {version} or a later version");
            return;
        }

        if (model.Migrations.FirstOrDefault(known => known.From == line.Version) is not { } migrated)
        {
            // One that cannot be called has a finding of its own.
            if (!MigrationExtractor.Declared(store).Any(declared => declared.From == line.Version))
                Report(line, store, $"no migration takes that version; add one to '{store.Name}': [StateMigration(From = {version})]");
            return;
        }

        var old = MigrationExtractor.Declared(store).First(declared => declared.From == line.Version).Method.Parameters[0].Type;
        var consequence = $"'{migrated.State.ShortName}' has to read the snapshots of version {version}";
        var layout = DeclaredLayout.Of(migrated.Codec ?? model.StateCodec!, old, store, _actions, _hasOldFormat);
        foreach (var change in LayoutComparison.Between(line.Layout, layout, migration: ""))
        {
            var wayOut = change.Amendment is null ? "declare it as the state was in that version" : change.WayOut;
            Report(line, store, old, change with { Consequence = consequence, WayOut = wayOut, NeedsDefault = false });
        }
    }

    private void Report(StateLine line, INamedTypeSymbol store, ITypeSymbol state, LayoutChange change)
    {
        // What is reported about a type stands there, so that editors show it.
        var owner = state is INamedTypeSymbol { DeclaringSyntaxReferences.Length: > 0 } declared ? declared.OriginalDefinition : store;
        var place = Locations.Of(owner, change.Path);
        if (change.Path.Length == 0) change = change with { Path = TypeNames.Short(state) };
        _found.Add((owner, change.ToDiagnostic(
            place, line.Store, line.Layout, layout => ContractLines.OfState(line.Store, line.Version, layout))));
    }

    private void Report(StateLine line, INamedTypeSymbol store, string reason) => _found.Add((store, Diagnostic.Create(
        Descriptors.UnreadableSnapshots, Attributes.LocationOf(Attributes.Find(store, Attributes.Store)), Properties(line),
        line.Store, $" that version {Text(line.Version)} has written", $"{reason}, or, {Removal}")));

    public const string Removal = $"if there are none, remove the line from {WireContract.ShippedName}";

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
