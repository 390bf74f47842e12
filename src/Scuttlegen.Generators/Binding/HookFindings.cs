using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Reuse;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>Why a store does not call a method whose signature is valid.</summary>
/// <param name="Types">The state and the actions that the method takes.</param>
internal sealed record HookFault(object Model, string Name, DiagnosticDescriptor Rule, string Reason, string[] Types);

/// <summary>What is wrong with the guards and hooks of one compilation.</summary>
/// <param name="compilation">The compilation.</param>
/// <param name="report">Takes a finding about a method.</param>
internal sealed class HookFindings(Compilation compilation, Action<IMethodSymbol, Diagnostic> report)
{
    private const string SignsTheSame =
        "signs the same action, and the order of the two would decide what is signed; merge them into one method";

    private static readonly (string Attribute, HookRole Role)[] Roles =
        [(Attributes.Verifier, HookRole.Verifier), (Attributes.Signer, HookRole.Signer), (Attributes.Admission, HookRole.Admission)];

    private readonly KeptAnswers _kept = KeptAnswers.For(compilation);
    private readonly List<(GuardModel Model, IMethodSymbol Symbol)> _guards = [];
    private readonly List<(HookModel Model, IMethodSymbol Symbol)> _hooks = [];
    private readonly List<(UpcastModel Model, IMethodSymbol Symbol)> _upcasts = [];

    /// <summary>The rule that a method with one of the attributes is held to, if it has one.</summary>
    public static DiagnosticDescriptor? RuleOf(IMethodSymbol method)
    {
        if (Attributes.Find(method, Attributes.Guard) is not null) return Descriptors.InvalidGuard;
        if (Attributes.Find(method, Attributes.StateMigration) is not null) return Descriptors.InvalidMigration;
        if (Attributes.Find(method, Attributes.Upcast) is not null) return Descriptors.InvalidUpcast;
        foreach (var (attribute, role) in Roles)
        {
            if (Attributes.Find(method, attribute) is not null) return HookExtractor.RuleOf(role);
        }

        return null;
    }

    /// <summary>The guards and upcasts, sound ones. No other hook matters to how stores are bound.</summary>
    public HookSet Set => new(
        _guards.Select(guard => guard.Model).ToEquatableArray(),
        EquatableArray<HookModel>.Empty,
        _upcasts.Select(upcast => upcast.Model).ToEquatableArray());

    /// <summary>The upcasts, each with the method that it was read from.</summary>
    public IReadOnlyList<(UpcastModel Model, IMethodSymbol Symbol)> Upcasts => _upcasts;

    /// <summary>The method that a guard was read from.</summary>
    public IMethodSymbol? SymbolOf(object guard) => _guards.Find(known => ReferenceEquals(known.Model, guard)).Symbol;

    public void Visit(IMethodSymbol method)
    {
        var problems = new Problems(diagnostic => report(method, diagnostic));
        if (_kept.Has(method, Attributes.Guard) && _kept.Extract(method, GuardExtractor.Extract, problems) is { } guard)
            _guards.Add((guard, method));
        if (_kept.Has(method, Attributes.Upcast)
            && _kept.Extract(method, UpcastExtractor.Extract, problems) is { } upcast)
        {
            _upcasts.Add((upcast, method));
        }

        if (_kept.Has(method, Attributes.StateMigration)
            && Attributes.Find(method.ContainingType, Attributes.Store) is null)
        {
            var reason = $"'{method.ContainingType.Name}' is no store; move the method into the class that has [GossipStore]";
            Report(Descriptors.InvalidMigration, method, reason);
        }

        foreach (var (attribute, role) in Roles)
        {
            if (_kept.Has(method, attribute) && HookExtractor.Extract(role, method, compilation, problems) is { } hook)
                _hooks.Add((hook, method));
        }
    }

    /// <summary>Reports those that belong to no kind of any store.</summary>
    /// <param name="stores">The stores, sound ones.</param>
    /// <param name="reducers">The reducers, sound ones.</param>
    /// <param name="facts">The actions of this compilation, by type.</param>
    /// <param name="upcasts">What old actions become.</param>
    /// <param name="ofInvalidReducers">The actions whose reducer has an error. Their hooks get no second one.</param>
    public void Bind(
        IReadOnlyList<StoreModel> stores,
        IReadOnlyList<ReducerModel> reducers,
        IReadOnlyDictionary<string, ActionFacts> facts,
        Upcasts upcasts,
        ISet<string> ofInvalidReducers)
    {
        var all = Set with { Hooks = _hooks.Select(static hook => hook.Model).ToEquatableArray() };
        foreach (var fault in FaultsOf(all, stores, reducers, facts, upcasts).Where(fault => !ofInvalidReducers.Overlaps(fault.Types)))
        {
            var method = SymbolOf(fault.Model)
                ?? _hooks.Find(hook => ReferenceEquals(hook.Model, fault.Model)).Symbol
                ?? _upcasts.Find(upcast => ReferenceEquals(upcast.Model, fault.Model)).Symbol;
            Report(fault.Rule, method, fault.Reason);
        }
    }

    /// <summary>The guards, hooks and upcasts that belong to no kind of any store.</summary>
    public static IEnumerable<HookFault> FaultsOf(
        HookSet hooks,
        IReadOnlyList<StoreModel> stores,
        IReadOnlyList<ReducerModel> reducers,
        IReadOnlyDictionary<string, ActionFacts> facts,
        Upcasts upcasts)
    {
        foreach (var fault in UpcastFindings.FaultsOf(hooks.Upcasts, upcasts, reducers, hooks.Guards, stores)) yield return fault;
        foreach (var guard in hooks.Guards.Where(static guard => !guard.ComesAlong))
        {
            // If a guard takes only old actions, the finding about their upcast says so.
            var actions = facts.Values.Where(action => HookBinder.IsOf(guard, action));
            if (upcasts.OldActions.Any(old => HookBinder.IsOf(guard, old)) && actions.All(action => upcasts.IsOld(action.Type))) continue;
            if (FaultOf(guard, stores, reducers, facts) is { } reason)
                yield return new(guard, guard.DisplayName, Descriptors.InvalidGuard, reason, [guard.State.Name, guard.ActionType]);
        }

        var signed = new Dictionary<string, HookModel>(StringComparer.Ordinal);
        foreach (var hook in hooks.Hooks.OrderBy(static hook => hook.StableName, StringComparer.Ordinal))
        {
            HookFault Fault(string why) => new(hook, hook.DisplayName, HookExtractor.RuleOf(hook.Role), why, [hook.ActionType]);
            if (FaultOf(hook, stores, reducers, facts, upcasts) is { } reason) yield return Fault(reason);
            if (hook.Role != HookRole.Signer) continue;
            if (signed.TryGetValue(hook.ActionType, out var other)) yield return Fault($"'{other.DisplayName}' {SignsTheSame}");
            else signed.Add(hook.ActionType, hook);
        }
    }

    private static string? FaultOf(GuardModel guard, IReadOnlyList<StoreModel> stores, IReadOnlyList<ReducerModel> reducers, IReadOnlyDictionary<string, ActionFacts> facts)
    {
        var isLocal = guard.KnownAction?.IsLocal == true;
        var fitting = stores.Select(store => (Store: store, Match: HookBinder.Match(store, guard, isLocal))).Where(s => s.Match.IsRoot || s.Match.Slices.Count > 0).ToList();
        if (fitting.Count == 0)
        {
            return guard.Slice is null
                ? $"it would never run, because no store in this project has '{guard.State.ShortName}' as its state, or as a settable public property of that"
                : $"no store's state has a settable public property '{guard.Slice}' of type '{guard.State.ShortName}'; correct its Slice";
        }

        var asked = fitting.Where(s => Reduces(s.Store, reducers, reducer =>
            reducer.IsWide ? facts.Values.Any(action => ReducedActions.IsOf(reducer, action) && HookBinder.IsOf(guard, action))
            : StoreBinder.FactsOf(reducer, facts) is { } known ? HookBinder.IsOf(guard, known)
            : reducer.ActionType == guard.ActionType)).ToList();
        if (asked.Count == 0)
        {
            return guard.IsWide
                ? $"no store that has its state reduces a gossiped action that is a '{ShortNameOf(guard.ActionType)}'; declare one, with its reducer"
                : $"no store that has its state reduces the action '{ShortNameOf(guard.ActionType)}'; declare a reducer for it";
        }

        foreach (var (store, (isRoot, slices)) in asked)
        {
            if (isRoot) continue;
            if (slices.Count > 1)
            {
                var names = string.Join(", ", slices.Select(s => $"'{s.Name}'"));
                return $"it could judge any of the properties {names} of '{store.State.ShortName}', which have one type; choose with [Guard(Slice = nameof({store.State.ShortName}.{slices[0].Name}))]";
            }

            if (!isLocal && slices[0].IsLocal)
                return $"'{store.State.ShortName}.{slices[0].Name}' is a local slice, which differs from peer to peer, so the gossiped action would count on some and not on others; carry in the action what it needs";
        }

        var states = asked.Select(s => s.Store.State.ShortName).Distinct(StringComparer.Ordinal).OrderBy(name => name, StringComparer.Ordinal).ToList();
        return guard.State.Assembly.IsPlatform && states.Count > 1
            ? $"its state '{guard.State.ShortName}' is a type of the platform, and the states {string.Join(", ", states.Select(s => $"'{s}'"))} would all be judged by it; choose with [Guard(Slice = …)], or give the value a type of its own"
            : null;
    }

    private static string? FaultOf(
        HookModel hook,
        IReadOnlyList<StoreModel> stores,
        IReadOnlyList<ReducerModel> reducers,
        IReadOnlyDictionary<string, ActionFacts> facts,
        Upcasts upcasts)
    {
        var action = upcasts.TodayOf(hook.ActionType)
            ?? hook.KnownAction
            ?? (facts.TryGetValue(hook.ActionType, out var known) ? known : null);
        if (hook.State is { } state && stores.All(store => store.State.Name != state.Name))
            return $"'{state.ShortName}' is the root state of no store in this project; take the History of a store's state";
        bool IsAsked(ReducerModel reducer) => action is null ? reducer.ActionType == hook.ActionType : ReducedActions.IsOf(reducer, action);
        bool HasOtherHistory(StoreModel store) => store.State.Name != hook.State!.Name && Reduces(store, reducers, IsAsked);
        if (hook is { Role: HookRole.Signer, State: not null } && stores.FirstOrDefault(HasOtherHistory) is { } other)
        {
            return $"the store of '{other.State.ShortName}' also dispatches its action, and has another History; "
                + "remove that parameter, or give each store an action of its own";
        }

        return stores.Any(store => (hook.State is null || hook.State.Name == store.State.Name) && Reduces(store, reducers, IsAsked))
            ? null
            : $"no store of this project reduces the action '{ShortNameOf(hook.ActionType)}'{(hook.State is null ? "" : " with that state")}; declare a reducer for it";
    }

    private static bool Reduces(StoreModel store, IReadOnlyList<ReducerModel> reducers, Func<ReducerModel, bool> isAsked) =>
        reducers.Concat(store.Brought.Reducers).Any(reducer => isAsked(reducer) && StoreBinder.Concerns(store, reducer));

    private static string ShortNameOf(string type) => type.Substring(type.LastIndexOfAny(['.', ':']) + 1);

    private void Report(DiagnosticDescriptor rule, IMethodSymbol method, string reason) =>
        report(method, Diagnostic.Create(rule, method.Locations.FirstOrDefault(), method.Name, reason));
}
