using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>Matches guards and hooks with the kinds of a store, on models alone.</summary>
internal static class HookBinder
{
    /// <param name="store">The store.</param>
    /// <param name="action">The action, which verifiers, signers and admissions take.</param>
    /// <param name="today">The action that reducers and guards take: another one if the action is old.</param>
    /// <param name="hooks">The guards and hooks of the compilation.</param>
    /// <param name="version">The version of the application that wrote the updates.</param>
    public static KindHooks Bind(StoreModel store, ActionFacts action, ActionFacts today, HookSet hooks, int version)
    {
        var guards = GuardsOf(store, today, hooks);
        var hung = hooks.Hooks.Where(hook => hook.ActionType == action.Type && !action.IsLocal).ToList();
        if (guards.Count + hung.Count == 0) return KindHooks.None;

        var bound = InRunningOrder(guards.FindAll(guard => guard.Versions.Includes(version)))
            .Select(guard => new GuardBinding(guard, Match(store, guard, action.IsLocal) is { IsRoot: false, Slices: [var slice] } ? slice : null));
        hung = [.. hung.OrderBy(hook => hook.StableName, StringComparer.Ordinal)];
        return new KindHooks(
            bound.ToEquatableArray(),
            hung.Where(hook => hook.Role == HookRole.Verifier).ToEquatableArray(),
            hung.FirstOrDefault(hook => hook.Role == HookRole.Signer),
            hung.Where(hook => hook.Role == HookRole.Admission && hook.State!.Name == store.State.Name).ToEquatableArray());
    }

    /// <summary>The guards that judge updates of any version.</summary>
    public static List<GuardModel> GuardsOf(StoreModel store, ActionFacts action, HookSet hooks)
    {
        var guards = new List<GuardModel>();
        foreach (var guard in hooks.Guards) Consider(guard);
        foreach (var guard in store.Brought.Guards) Consider(guard);
        foreach (var right in action.Rights) Consider(Rights.GuardOf(right, action, store));
        return guards;

        void Consider(GuardModel? guard)
        {
            if (guard is not null && IsOf(guard, action) && MayJudge(store, guard, action.IsLocal)) guards.Add(guard);
        }
    }

    /// <summary>Whether the guard is of that action: of its type or, if it is gossiped, of something that it is.</summary>
    public static bool IsOf(GuardModel guard, ActionFacts action) => ReducedActions.IsOf(guard.ActionType, guard.IsWide, action);

    /// <summary>The root state, or the slices that the guard could judge.</summary>
    public static (bool IsRoot, IReadOnlyList<SliceModel> Slices) Match(StoreModel store, GuardModel guard, bool isLocal)
    {
        if (guard.Slice is null && store.State.Name == guard.State.Name) return (true, []);
        var slices = store.Slices.Where(s => s.Type.Name == guard.State.Name && (guard.Slice is null || guard.Slice == s.Name)).ToList();

        // A gossiped action can be judged only by what every peer has.
        if (slices.Count > 1 && !isLocal && slices.Any(s => !s.IsLocal)) slices.RemoveAll(s => s.IsLocal);
        return (false, slices);
    }

    /// <summary>Whether the guard may be one of this store.</summary>
    public static bool Concerns(StoreModel store, GuardModel guard)
    {
        var (isRoot, slices) = Match(store, guard, guard.KnownAction?.IsLocal == true);
        return isRoot || slices.Count > 0;
    }

    /// <summary>Generated checks and roles come first. The guards of one class keep the order of their declarations.</summary>
    private static IEnumerable<GuardModel> InRunningOrder(List<GuardModel> guards) => guards
        .Where(static guard => guard.IsBuiltIn)
        .OrderBy(static guard => guard.StableName, StringComparer.Ordinal)
        .ThenBy(static guard => guard.ActionType, StringComparer.Ordinal)
        .Concat(guards.Where(static guard => !guard.IsBuiltIn).OrderBy(static guard => guard.DeclaringType.Name, StringComparer.Ordinal));

    private static bool MayJudge(StoreModel store, GuardModel guard, bool isLocal)
    {
        var (isRoot, slices) = Match(store, guard, isLocal);
        return isRoot || (slices.Count == 1 && (isLocal || !slices[0].IsLocal));
    }
}
