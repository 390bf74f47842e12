using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Binds the stores of one compilation, and finds the errors that concern each of them.</summary>
internal sealed class StoreFaultFinder
{
    private readonly Declarations _declared;
    private readonly Dictionary<string, ActionFacts> _actions = new(StringComparer.Ordinal);
    private readonly List<Candidate> _stores = [];

    private StoreFaultFinder(Declarations declared)
    {
        _declared = declared;
        foreach (var action in declared.Actions) _actions[action.Facts.Type] = action.Facts;
    }

    public static BoundStores Bind(Declarations declared)
    {
        var finder = new StoreFaultFinder(declared);
        finder.BindStores();
        foreach (var omission in declared.Omitted.Methods.Concat(finder.UncalledHooks()).Concat(finder.ReducersOfUnknownSlices()))
            finder.AddToItsStores(omission);
        return finder.Finish();
    }

    private void BindStores()
    {
        foreach (var model in _declared.Stores) _stores.Add(Bind(model));
        foreach (var refused in _declared.Omitted.Stores)
        {
            var state = OutlineOf(refused.Types[0])?.State ?? "";
            _stores.Add(new Candidate(refused.Types[0], [state], Reducers: [], Binding: null, [refused], Consequences: []));
        }
    }

    private Candidate Bind(StoreModel model)
    {
        var problems = new List<BindingProblem>();
        var binding = StoreBinder.Bind(model, _declared.Reducers, _declared.Hooks, _actions, problems.Add);
        var reducers = _declared.Reducers.Where(reducer => StoreBinder.Concerns(model, reducer)).ToList();
        var states = model.Slices.Select(static slice => slice.Type).Where(static type => !type.Assembly.IsPlatform).Append(model.State)
            .Select(static type => type.Name)
            .ToList();

        // The store's code would call the members that such a state lacks.
        var bareStates = _declared.Omitted.CrdtStates
            .Where(state => state.Outline is null && states.Contains(state.Types[0]))
            .ToList();
        var byCause = problems.Where(problem => !BelongsToAnotherStore(problem))
            .ToLookup(static problem => problem.RuleId == RuleIds.StoreWithoutReducers, Describe);
        var missingActions = reducers.SelectMany(reducer => MissingActionsOf(reducer, binding));
        List<Omission> omissions = [.. bareStates, .. byCause[false], .. missingActions, .. OutlineOf(model.Type)?.LibraryErrors ?? []];
        return new Candidate(model.Type, states, reducers, bareStates.Count == 0 ? binding : null, omissions, [.. byCause[true]]);
    }

    private bool BelongsToAnotherStore(BindingProblem problem) =>
        problem is { RuleId: RuleIds.AmbiguousSlice, Subject: ReducerModel reducer }
        && _declared.Stores.Any(store => StoreBinder.Serves(store, reducer));

    // Only the message for a store without reducers uses the last argument.
    private static Omission Describe(BindingProblem problem) =>
        new(Reasons.Of(Findings.ByRule[problem.RuleId], [.. problem.Arguments, "declare one"]), Types: default);

    /// <summary>The reasons why a valid reducer is not called for the actions that it takes.</summary>
    private List<Omission> MissingActionsOf(ReducerModel reducer, StoreBinding? binding)
    {
        var type = reducer.ActionType;
        var takesAll = type == "object";
        var refused = _declared.Omitted.Actions
            .Where(action => takesAll ? action.Actions.Count > 0 : action.Types.Contains(type))
            .ToList();
        if (refused.Count > 0 || takesAll || HasAction(reducer, binding)) return refused;

        var why = $"'{TypeNames.InContract(type)}' is no valid action; mark it with [GossipAction], or correct its errors";
        var omission = new Omission(Reasons.Of(Descriptors.InvalidReducer, reducer.DisplayName, why), Types: default);
        return [omission with { Actions = new([new ActionName(type, IsPublic: false)]) }];
    }

    private bool HasAction(ReducerModel reducer, StoreBinding? binding)
    {
        if (!reducer.IsWide) return StoreBinder.FactsOf(reducer, _actions) is not null;

        var known = _actions.Values.Concat(binding?.Kinds.Select(static kind => kind.Action) ?? []);
        return reducer.ComesAlong || known.Any(action => ReducedActions.IsOf(reducer, action));
    }

    /// <summary>The guards and hooks that have a valid signature, and that their store still does not call.</summary>
    private IEnumerable<Omission> UncalledHooks()
    {
        var hooks = _declared.Hooks;
        var faults = HookFindings.FaultsOf(hooks, _declared.Stores, _declared.Reducers, _actions, new Upcasts(hooks.Upcasts, _actions))
            .Where(fault => !_declared.Omitted.Methods.Any(method => method.Actions.Any(action => fault.Types.Contains(action.Type))))
            .Select(static fault => new Omission(Reasons.Of(fault.Rule, fault.Name, fault.Reason), new(fault.Types)));
        var upcasts =
            from upcast in hooks.Upcasts
            from old in _declared.Omitted.Actions
            where old.Types[0] == upcast.From
            select old with { Types = new([upcast.To]) };
        return faults.Concat(upcasts);
    }

    private IEnumerable<Omission> ReducersOfUnknownSlices() =>
        from reducer in _declared.Reducers
        where reducer is { Slice: not null, ComesAlong: false } && !_declared.Stores.Any(store => StoreBinder.Concerns(store, reducer))
        let reason = Reasons.Of(Descriptors.UnknownSlice, reducer.Slice, reducer.State.ShortName, reducer.DisplayName)
        select new Omission(reason, new([reducer.State.Name, reducer.ActionType])) { Actions = new(ActionsOf([reducer])) };

    private IEnumerable<ActionName> ActionsOf(IEnumerable<ReducerModel> reducers) => reducers
        .Select(reducer => StoreBinder.FactsOf(reducer, _actions))
        .Where(static action => action is { IsGenesis: false, Marks.Count: 0 })
        .Select(static action => new ActionName(action!.Type, action.IsPublic));

    // If a method names nothing of any store, each store may be the one that lacks it.
    private void AddToItsStores(Omission method)
    {
        var owners = _stores.FindAll(store => method.Types.Contains(store.Type) || store.States.Exists(method.Types.Contains));
        if (owners.Count == 0) owners = _stores.FindAll(store => store.Reducers.Exists(other => method.Types.Contains(other.ActionType)));
        if (owners.Count == 0) owners = _stores;
        foreach (var store in owners) store.Omissions.Add(method);
    }

    private BoundStores Finish()
    {
        var outlines =
            from store in _stores
            where store.Binding is null
            let outline = OutlineOf(store.Type)
            where outline is not null
            select outline with { Reason = store.Reason };
        var incomplete =
            from store in _stores
            where store.Binding is not null && store.Omissions.Count > 0
            select new IncompleteStore(store.Binding!.Store, store.Reason, UndispatchedOf(store, store.Binding));
        var bindings = _stores.Select(static store => store.Binding).OfType<StoreBinding>();
        return new BoundStores(bindings.ToEquatableArray(), new StoreFaults(outlines.ToEquatableArray(), incomplete.ToEquatableArray()));
    }

    private EquatableArray<ActionName> UndispatchedOf(Candidate store, StoreBinding binding)
    {
        var ownParameters = binding.Store.OwnMembers.SelectMany(static member => member.Parameters ?? default).ToList();
        var seen = new HashSet<string>(binding.AllKinds.Select(static kind => kind.Action.Type), StringComparer.Ordinal);
        return ActionsOf(store.Reducers).Concat(store.Omissions.SelectMany(static omission => omission.Actions))
            .OrderBy(static action => action.Type, StringComparer.Ordinal)
            .ThenByDescending(static action => action.IsPublic)
            .Where(action => seen.Add(action.Type) && !ownParameters.Exists(parameter => parameter.Contains(action.Type)))
            .ToEquatableArray();
    }

    private StoreOutline? OutlineOf(string store) => _declared.StoreOutlines.FirstOrDefault(outline => outline.Type == store);

    /// <param name="States">The types of its state and its slices.</param>
    /// <param name="Consequences">Follow-on errors. They are shown only if the store has no omission.</param>
    private sealed record Candidate(
        string Type,
        List<string> States,
        List<ReducerModel> Reducers,
        StoreBinding? Binding,
        List<Omission> Omissions,
        List<Omission> Consequences)
    {
        public string Reason => Reasons.Join((Omissions.Count > 0 ? Omissions : Consequences).Select(static omission => omission.Reason));
    }
}
