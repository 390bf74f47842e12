using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>What binding found wrong: a rule, the thing it is about, and the message's arguments.</summary>
internal sealed record BindingProblem(string RuleId, object Subject, object?[] Arguments);

/// <summary>
/// Matches stores with reducers, on models alone. The generator takes the binding; the analyzer takes the problems, and
/// knows where their subjects are declared.
/// </summary>
internal static class StoreBinder
{
    public static StoreBinding? Bind(
        StoreModel store, IEnumerable<ReducerModel> reducers, HookSet hooks, IReadOnlyDictionary<string, ActionFacts> actions, Action<BindingProblem>? report = null)
    {
        // What a library brings for later versions would only change the contract of stores that have none.
        var own = reducers.ToList();
        var latest = VersionBinder.LatestOf(store, own, hooks);
        store = store with { Brought = store.Brought.Until(latest) };
        var slots = new ReducerSlots();
        var upcasts = new Upcasts(hooks.Upcasts.Where(upcast => !Reduces(store, own, upcast.From)), actions);
        var kinds = new Dictionary<string, ActionFacts>(StringComparer.Ordinal);
        var localKinds = new SortedDictionary<string, ActionFacts>(StringComparer.Ordinal);
        var hasGenesis = false;
        var isSound = true;
        var hasBrokenAction = false;
        foreach (var (reducer, known) in ReducedActions.Of(store, own.Concat(store.Brought.Reducers), actions))
        {
            var match = Match(store, reducer);
            if (known is not { } action)
            {
                // The action's own finding says why; what follows from it would only distract.
                hasBrokenAction |= match.IsRoot || match.Slices.Count > 0;
                continue;
            }

            // Wide reducers take it as the action that it becomes.
            if (upcasts.IsOld(action.Type)) continue;
            if (match.IsAmbiguous)
            {
                var names = string.Join(", ", match.Slices.Select(s => $"'{s.Name}'"));
                report?.Invoke(new(RuleIds.AmbiguousSlice, reducer, [reducer.DisplayName, names, store.State.ShortName, match.Slices[0].Name]));
                continue;
            }

            if (!match.IsRoot && match.Slices.Count == 0) continue;
            if (!match.IsRoot && !store.StateCanBeCopied)
            {
                report?.Invoke(new(RuleIds.StateCannotBeCopied, store, [store.State.ShortName]));
                isSound = false;
                continue;
            }

            if (action.IsLocal && (match.IsRoot || !match.Slices[0].IsLocal))
            {
                var written = match.IsRoot ? $"the whole state '{store.State.ShortName}'" : $"'{store.State.ShortName}.{match.Slices[0].Name}', which is gossiped";
                report?.Invoke(new(RuleIds.LocalActionOnGossipedState, reducer, [reducer.DisplayName, action.ShortName, written]));
                continue;
            }

            if (!action.IsLocal && !match.IsRoot && match.Slices[0].IsLocal)
            {
                report?.Invoke(new(RuleIds.GossipedActionOnLocalSlice, reducer, [reducer.DisplayName, action.ShortName, $"{store.State.ShortName}.{match.Slices[0].Name}"]));
                continue;
            }

            var slice = match.IsRoot ? ReducerSlots.Root : match.Slices[0].Name;
            if (slots.FindRival(action.Type, slice, reducer) is { } other)
            {
                var place = match.IsRoot ? $"the state '{store.State.ShortName}'" : $"the slice '{slice}' of '{store.State.ShortName}'";
                var wayOut = other.Versions == VersionRange.All && reducer.Versions == VersionRange.All
                    ? "merge them into one method"
                    : "correct Since or Until, so that each version has one of them";
                report?.Invoke(new(RuleIds.DuplicateReducer, reducer, [other.DisplayName, reducer.DisplayName, action.ShortName, place, wayOut]));
                continue;
            }

            if (action.IsGenesis) hasGenesis = true;
            else if (action.IsLocal) localKinds[action.Type] = action;
            else if (!kinds.TryGetValue(action.Kind, out var sameKind)) kinds.Add(action.Kind, action);
            else if (sameKind.Type != action.Type)
            {
                report?.Invoke(new(RuleIds.DuplicateKind, store, [.. NamesOf(sameKind, action), action.Kind, store.Identifier]));
                continue;
            }

            slots.Add(action.Type, slice, reducer);
        }

        foreach (var old in upcasts.OldActions)
        {
            if (!slots.Of(upcasts.TodayOf(old).Type).Any()) continue;
            if (!kinds.TryGetValue(old.Kind, out var sameKind)) kinds.Add(old.Kind, old);
            else report?.Invoke(new(RuleIds.DuplicateKind, store, [.. NamesOf(sameKind, old), old.Kind, store.Identifier]));
        }

        if (!isSound) return null;
        if (slots.IsEmpty)
        {
            if (!hasBrokenAction) report?.Invoke(new(RuleIds.StoreWithoutReducers, store, [store.Identifier, store.State.ShortName]));
            return null;
        }

        if (OwnMembers.FindClash(store, kinds.Values.Concat(localKinds.Values)) is { } clash)
        {
            report?.Invoke(new(RuleIds.MemberIsGenerated, clash, [OwnMembers.Display(store, clash), store.Identifier, "rename it, or give it other parameters"]));
            return null;
        }

        var sets = new SliceSets(store, slots);
        KindBinding BindKind(ActionFacts action, int version)
        {
            var today = upcasts.TodayOf(action);
            var hung = HookBinder.Bind(store, action, today, hooks, version);
            return StoreBinder.BindKind(store, today, slots, hung, sets, version) with
            {
                Action = action,
                Upcasts = upcasts.PathOf(action.Type).ToEquatableArray(),
                AfterUpcasts = today.Type == action.Type ? null : today,
            };
        }

        var local = localKinds.Values.Select(k => BindKind(k, store.Version)).ToEquatableArray();
        var (bound, versioned) = new VersionBinder(store, latest, VersionsOf, BindKind)
            .Bind([.. kinds.Values.OrderBy(k => k.Kind, StringComparer.Ordinal)], kinds.Count + local.Count);
        var genesis = hasGenesis ? BindKind(ActionFacts.Genesis, store.Version) : null;
        if (InitialOf(store, bound.Concat(local).Concat(versioned).Concat(genesis is null ? [] : [genesis])) is not { } initial)
        {
            report?.Invoke(new(RuleIds.MissingInitialState, store, [store.State.ShortName, store.Identifier]));
            return null;
        }

        return new StoreBinding(
            store, initial, bound, local, versioned, genesis,
            CodeTypes(store, [.. bound, .. versioned], genesis).ToEquatableArray(),
            sets.Bits.ToEquatableArray(), sets.NeededIdentities().ToEquatableArray(),
            sets.ArePartsWorthReplaying([.. bound, .. local, .. versioned]));

        List<(VersionRange, bool)> VersionsOf(ActionFacts action)
        {
            var today = upcasts.TodayOf(action);
            var guards = HookBinder.GuardsOf(store, today, hooks);
            foreach (var table in store.Tables) guards.AddRange(table.ResultGuards);
            var methods = guards.ConvertAll(static guard => (guard.Versions, guard.ReadsVersion));
            foreach (var reducer in slots.Of(today.Type)) methods.Add((reducer.Versions, reducer.ReadsVersion));
            var concernsPlaces = store.KeepsPlacesOf(today) || slots.Of(today.Type).Any(store.BeginsKeepingPlacesAt);
            if (concernsPlaces) methods.Add((VersionRange.All with { Since = store.KeepsPlacesSince }, false));
            return methods;
        }
    }

    /// <summary>Whether a reducer of this store names an action. Then no upcast replaces the action there.</summary>
    public static bool Reduces(StoreModel store, IEnumerable<ReducerModel> reducers, string action) =>
        reducers.Any(reducer => reducer.ActionType == action && Concerns(store, reducer));

    /// <summary>Whether the reducer is for this store, sure of its slice or not.</summary>
    public static bool Concerns(StoreModel store, ReducerModel reducer)
    {
        for (var i = 0; i < store.Slices.Count; i++)
        {
            if (Fits(store.Slices[i], reducer)) return true;
        }

        return IsOfRoot(store, reducer);
    }

    /// <summary>Whether the reducer is for this store beyond doubt.</summary>
    public static bool Serves(StoreModel store, ReducerModel reducer) => Concerns(store, reducer) && !Match(store, reducer).IsAmbiguous;

    /// <summary>Whether a state without an <c>Initial</c> gets a first value only because a part may begin with its default.</summary>
    public static bool NeedsDefaults(StoreBinding binding)
    {
        var sliced = SlicesOf(binding.Genesis is { } genesis ? binding.AllKinds.Append(genesis) : binding.AllKinds);
        return binding.Store.Composition
            .Any(part => part is { MayBeDefault: true, IsOwnInitial: false, IsOptional: false } && !sliced.Contains(part.Name));
    }

    public static ActionFacts? FactsOf(ReducerModel reducer, IReadOnlyDictionary<string, ActionFacts> actions) =>
        reducer.KnownAction ?? (actions.TryGetValue(reducer.ActionType, out var facts) ? facts : null);

    private static bool IsOfRoot(StoreModel store, ReducerModel reducer) => reducer.Slice is null && store.State.Name == reducer.State.Name;

    private static bool Fits(SliceModel slice, ReducerModel reducer) =>
        slice.Type.Name == reducer.State.Name && (reducer.Slice is null || reducer.Slice == slice.Name);

    private static (bool IsRoot, bool IsAmbiguous, IReadOnlyList<SliceModel> Slices) Match(StoreModel store, ReducerModel reducer)
    {
        var isLocal = reducer.KnownAction?.IsLocal == true;
        if (IsOfRoot(store, reducer)) return (true, false, []);
        var slices = store.Slices.Where(slice => Fits(slice, reducer)).ToList();

        // Of several slices of one type a local action can mean only local ones, a gossiped action only the others.
        if (slices.Count > 1 && slices.Any(s => s.IsLocal == isLocal)) slices.RemoveAll(s => s.IsLocal != isLocal);
        return (false, slices.Count > 1, slices);
    }

    private static KindBinding BindKind(
        StoreModel store, ActionFacts action, ReducerSlots slots, KindHooks hooks, SliceSets sets, int version)
    {
        var slices = new List<ReducerBinding>();
        foreach (var slice in store.Slices)
        {
            if (slots.Find(action.Type, slice.Name, version) is { } reducer)
                slices.Add(new ReducerBinding(slice, reducer, sets.MaskOf(slice.Name)));
        }

        var root = slots.Find(action.Type, ReducerSlots.Root, version);
        if (store.Tables.Count > 0 && !action.IsGenesis)
            hooks = hooks with { Guards = hooks.Guards.Concat(GuardsOnResult(store, slices, root, version)).ToEquatableArray() };
        var facts = sets.FactsOf(slices, root, hooks.Guards);
        if (store.KeepsPlacesOf(action)) facts = facts with { Writes = facts.Writes | sets.MaskOf(store.Access!.Name) };
        return new KindBinding(action, slices.ToEquatableArray(), root, hooks, facts);
    }

    private static IEnumerable<GuardBinding> GuardsOnResult(
        StoreModel store, List<ReducerBinding> slices, ReducerModel? root, int version) =>
        from table in store.Tables
        from guard in table.ResultGuards
        where guard.Versions.Includes(version)
        where slices.Exists(bound => bound.Slice.Name == table.Slice)
            || (root is not null && root.Use?.Writes.Contains(table.Slice) != false)
        select new GuardBinding(guard, store.Slices.First(slice => slice.Name == table.Slice));

    private static string? InitialOf(StoreModel store, IEnumerable<KindBinding> kinds)
    {
        // A struct's default is the last resort: its parts may know better.
        var isDefault = store.Initial?.StartsWith("default(", StringComparison.Ordinal) == true;
        if (store.Initial is { } initial && !isDefault) return initial;
        if (!store.CanCompose) return store.Initial;

        var sliced = SlicesOf(kinds);
        var arguments = new List<string>();
        foreach (var part in store.Composition)
        {
            if (part.IsOptional) continue;
            var hasValue = part.IsOwnInitial || part.MayBeDefault || sliced.Contains(part.Name);
            if (!hasValue || part.Initial is null) return store.Initial;
            arguments.Add($"{part.Access}: {part.Initial}");
        }

        return $"new {store.State.Name}({string.Join(", ", arguments)})";
    }

    private static HashSet<string> SlicesOf(IEnumerable<KindBinding> kinds) =>
        new(kinds.SelectMany(static kind => kind.Slices).Select(static bound => bound.Slice.Name), StringComparer.Ordinal);

    /// <summary>One type of each assembly whose code decides the state, the platform's aside: it is the same contract on every version.</summary>
    private static SortedDictionary<string, string>.ValueCollection CodeTypes(
        StoreModel store, IReadOnlyList<KindBinding> kinds, KindBinding? genesis)
    {
        var types = new SortedDictionary<string, string>(StringComparer.Ordinal);
        void Add(string type, AssemblyFact assembly)
        {
            if (assembly.IsPlatform) return;
            if (!types.TryGetValue(assembly.Name, out var known) || string.CompareOrdinal(type, known) < 0) types[assembly.Name] = type;
        }

        Add(store.State.Name, store.State.Assembly);
        foreach (var migration in store.Migrations) Add(migration.DeclaringType.Name, migration.DeclaringType.Assembly);
        foreach (var kind in genesis is null ? kinds : kinds.Append(genesis))
        {
            Add(kind.Action.Type, kind.Action.Assembly);
            if (kind.Root is { } root) Add(root.DeclaringType.Name, root.DeclaringType.Assembly);
            foreach (var slice in kind.Slices)
            {
                Add(slice.Slice.Type.Name, slice.Slice.Type.Assembly);
                Add(slice.Reducer.DeclaringType.Name, slice.Reducer.DeclaringType.Assembly);
            }

            foreach (var guard in kind.Hooks.Guards) Add(guard.Guard.DeclaringType.Name, guard.Guard.DeclaringType.Assembly);
            foreach (var verifier in kind.Hooks.Verifiers) Add(verifier.DeclaringType.Name, verifier.DeclaringType.Assembly);
            foreach (var upcast in kind.Upcasts) Add(upcast.DeclaringType.Name, upcast.DeclaringType.Assembly);
        }

        return types.Values;
    }

    private static string[] NamesOf(ActionFacts first, ActionFacts second) => first.ShortName == second.ShortName
        ? [first.Type.Replace("global::", ""), second.Type.Replace("global::", "")]
        : [first.ShortName, second.ShortName];
}
