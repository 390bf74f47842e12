using Scuttlegen.Generators.Outlines;

namespace Scuttlegen.Generators.Model;

/// <summary>The models of all that is marked in one compilation, in the order of their declarations.</summary>
internal sealed record Declarations(
    EquatableArray<ActionModel> Actions,
    EquatableArray<ActionModel> PresencesAndReasons,
    EquatableArray<ReducerModel> Reducers,
    EquatableArray<StoreModel> Stores,
    HookSet Hooks,
    EquatableArray<CrdtStateModel> CrdtStates,
    EquatableArray<RowModel> Rows,
    EquatableArray<SeenModel> Seen,
    EquatableArray<StoreOutline> StoreOutlines,
    OmissionSet Omitted)
{
    /// <summary>Whether there is anything that a store of another assembly could reduce or call.</summary>
    public bool MayServeStores =>
        Actions.Count + Reducers.Count + Hooks.Guards.Count + Hooks.Hooks.Count + CrdtStates.Count + Rows.Count > 0;

    /// <summary>The rights whose roles another generator declares, each once.</summary>
    public IEnumerable<LateRight> LateRights => Actions.SelectMany(static action => action.Facts.Rights)
        .Concat(Stores.SelectMany(static store => store.Tables).Select(static table => table.EditedBy))
        .Select(static right => right?.Late).OfType<LateRight>().Distinct();
}

/// <summary>The stores of one compilation that are generated, and those that have errors.</summary>
internal sealed record BoundStores(EquatableArray<StoreBinding> Bindings, StoreFaults Faults);
