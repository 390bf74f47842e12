using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>What is wrong with the upcasts of one compilation.</summary>
internal static class UpcastFindings
{
    /// <param name="declared">The upcasts, sound ones.</param>
    /// <param name="upcasts">The same, as stores follow them.</param>
    /// <param name="reducers">The reducers, sound ones.</param>
    /// <param name="guards">The guards, sound ones.</param>
    /// <param name="stores">The stores, sound ones. A library of actions has none.</param>
    public static IEnumerable<HookFault> FaultsOf(
        IReadOnlyList<UpcastModel> declared,
        Upcasts upcasts,
        IReadOnlyList<ReducerModel> reducers,
        IReadOnlyList<GuardModel> guards,
        IReadOnlyList<StoreModel> stores)
    {
        foreach (var upcast in declared)
        {
            if (FaultOf(upcast) is { } reason)
                yield return new HookFault(upcast, upcast.DisplayName, Descriptors.InvalidUpcast, reason, [upcast.From, upcast.To]);
        }

        string? FaultOf(UpcastModel upcast)
        {
            var path = upcasts.PathOf(upcast.From);
            if (path.Count == 0) return "it leads back to the action that it takes; remove one of the upcasts on the way";
            if (path[0].StableName != upcast.StableName)
                return $"'{path[0].DisplayName}' takes the same action already; remove one of the two";
            if (reducers.FirstOrDefault(reducer => reducer.ActionType == upcast.From) is { } own && !stores.Any(store => Follows(store, upcast)))
                return $"'{own.DisplayName}' reduces the old action itself; remove that reducer, or the upcast";
            if (FindLostRule(upcast) is { } lost) return lost;
            return stores.Count == 0
                || upcasts.TodayOf(upcast.From) is not { } today
                || reducers.Any(reducer => ReducedActions.IsOf(reducer, today))
                ? null
                : $"no store of this project reduces '{today.ShortName}', to which it leads; declare a reducer for it";
        }

        // Guards and reducers get only the new action. One that takes the old action, perhaps by an interface, would no longer be called.
        string? FindLostRule(UpcastModel upcast)
        {
            if (upcasts.OldOf(upcast) is not { } old || upcasts.TodayOf(upcast.From) is not { } today) return null;
            var following = stores.Where(store => Follows(store, upcast)).ToList();
            var lost = guards
                .Where(guard => HookBinder.IsOf(guard, old) && !HookBinder.IsOf(guard, today))
                .Where(guard => following.Exists(store => HookBinder.Concerns(store, guard)))
                .Select(static guard => guard.DisplayName)
                .Concat(reducers
                    .Where(reducer => ReducedActions.IsOf(reducer, old) && !ReducedActions.IsOf(reducer, today))
                    .Where(reducer => following.Exists(store => StoreBinder.Concerns(store, reducer)))
                    .Select(static reducer => reducer.DisplayName))
                .FirstOrDefault();
            return lost is null
                ? null
                : $"'{lost}' takes the old action, but not '{today.ShortName}', so it would no longer be called for old updates; "
                    + $"let it take '{today.ShortName}', or remove it";
        }

        // A test project may hold an earlier version of a store, which reduces the old action itself.
        bool Follows(StoreModel store, UpcastModel upcast) =>
            !StoreBinder.Reduces(store, reducers, upcast.From)
            && upcasts.TodayOf(upcast.From) is { } today
            && reducers.Any(reducer => ReducedActions.IsOf(reducer, today) && StoreBinder.Concerns(store, reducer));
    }
}
