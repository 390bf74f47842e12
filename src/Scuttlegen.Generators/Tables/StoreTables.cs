using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Tables;

/// <summary>Gives a store the reducers and guards of its tables. From there on they are bound like those that a library brings.</summary>
internal static class StoreTables
{
    public static StoreModel AddTo(StoreModel store, IEnumerable<IPropertySymbol> slices, Compilation compilation, Problems problems)
    {
        foreach (var property in slices.OrderBy(static slice => slice.Name, StringComparer.Ordinal))
        {
            if (!TableTypes.IsTable(property.Type) || TableTypes.RowOf(property.Type) is not { } row) continue;
            var slice = store.Slices.First(known => known.Name == property.Name);
            if (slice.IsLocal) continue;
            var shape = new RowShape(row, compilation);
            var rules = shape.ResultRules.ToList();
            var check = $"{TableTypes.Code}CheckResult(before.{slice.Access}, result.{slice.Access})";
            var guard = rules.Count == 0 ? null : GuardModel.Generated(string.Join("; ", rules), slice, "object", check) with
            {
                IsOnResult = true,
            };

            var edits = EditsOf(property).Select(edit => ActionExtractor.ExtractExternal(edit, compilation)!).ToEquatableArray();
            if (edits.Count > 0)
            {
                var right = Rights.Read(FindEditedBy(property)!, slice.Name + ".EditedBy");
                var fault = FindFault(store, slice, edits[0]) ?? Rights.FindFault(right, edits[0], store);
                if (fault is not null) problems.Add(Descriptors.InvalidTable, LocationOf(property), slice.Name, "edited", fault);
                store = store with { Brought = AddEdits(store, slice, edits, right) };
                rules.AddRange(shape.InitialRules);
                if (right.NeedsAccessControl) rules.Add($"EditedBy({right.Text})");
            }

            var table = new TableModel(slice.Name, edits, guard, rules.Count == 0 ? "no rules" : string.Join("; ", rules));
            store = store with { Tables = store.Tables.Append(table).ToEquatableArray() };
        }

        return store;
    }

    public static AttributeData? FindEditedBy(IPropertySymbol property) => Attributes.OfMember(property)
        .FirstOrDefault(static attribute => attribute.AttributeClass.Is(TableTypes.Namespace, "EditedByAttribute"));

    /// <summary>The generated actions of a member of a state, if it has any.</summary>
    public static IEnumerable<INamedTypeSymbol> EditsOf(IPropertySymbol property) =>
        TableTypes.IsTable(property.Type) && TableTypes.RowOf(property.Type) is not null && FindEditedBy(property) is not null
            ? TableTypes.EditsOf((INamedTypeSymbol)property.Type)
            : [];

    private static Location? LocationOf(IPropertySymbol property) => property.Locations.FirstOrDefault(static place => place.IsInSource);

    private static string? FindFault(StoreModel store, SliceModel slice, ActionFacts added)
    {
        if (slice.IsNullable) return "it may be null; remove the '?', and begin with an empty table";
        return store.Tables.FirstOrDefault(table => table.Edits.Contains(added)) is { } other
            ? $"'{other.Slice}' has the same row, and an edit names only its row; declare a row for each, or write actions for one of them"
            : null;
    }

    private static BroughtMethods AddEdits(StoreModel store, SliceModel slice, EquatableArray<ActionFacts> edits, RightModel right)
    {
        var reducers = edits.Select(edit => new ReducerModel(
            "Scuttlegen.Tables.TableCode.Apply", TableTypes.Code + "Apply", slice.Name + ".EditedBy", slice.Type, AcceptsNullState: false,
            ReturnsNull: false, edit.Type, IsWide: false, edit, slice.Name, TakesContext: false, KeptDraws: default, Commutes: false,
            VersionRange.All, ReadsVersion: false, Use: null, CodeHash: "", slice.Type));
        var rights = edits.Select(edit => Rights.GuardOf(right, edit, store)).OfType<GuardModel>();
        var keys = edits.Select((edit, i) => GuardModel.Generated("exists", slice, edit.Type, TableTypes.Code + (i == 0
            ? $"CheckIsNew(current.{slice.Access}, action.Row)"
            : $"CheckExists(current.{slice.Access}, action.Key)")));
        return new BroughtMethods(
            store.Brought.Reducers.Concat(reducers).ToEquatableArray(),
            store.Brought.Guards.Concat(rights).Concat(keys).ToEquatableArray());
    }
}
