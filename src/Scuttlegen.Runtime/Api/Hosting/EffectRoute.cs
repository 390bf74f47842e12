using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen.Hosting;

/// <summary>
/// Which actions an effect gets, and in which form. An old action has one form for each of its upcasts, and an effect gets the newest one
/// of its type. But if another effect handles only older forms, the application has provided for the old action, and nothing is added.
/// </summary>
internal sealed class EffectRoute
{
    // For each type of action that the effect gets, as it is written in the log: the upcasts to call, and the kind of their result.
    private readonly Dictionary<Type, (ActionUpcast[] Upcasts, string? Kind)> _forms = [];

    private EffectRoute(string name, Type action)
    {
        Name = name;
        Action = action;
    }

    public string Name { get; }

    /// <summary>The type that the handler takes.</summary>
    public Type Action { get; }

    /// <summary>Whether the effect gets no action of the store.</summary>
    public bool IsEmpty => _forms.Count == 0;

    /// <summary>The old actions that this effect does not get, each with the effect that has taken it over.</summary>
    public List<(Type Action, string Effect)> LeftToOthers { get; } = [];

    /// <summary>Returns a route for each effect, in the same order.</summary>
    public static ImmutableArray<EffectRoute> Plan<TState>(ReplayTable<TState> table, IEnumerable<(string Name, Type Action)> effects)
    {
        ImmutableArray<EffectRoute> routes = [.. effects.Select(static effect => new EffectRoute(effect.Name, effect.Action))];
        var upcasts = table.Upcasts.ToDictionary(static upcast => upcast.From);
        foreach (var written in table.ActionTypes)
        {
            List<Type> forms = [written];
            while (upcasts.TryGetValue(forms[^1], out var upcast)) forms.Add(upcast.To);
            var takers = routes.Where(route => NewestOf(route) >= 0).OrderBy(NewestOf).ToList();
            foreach (var route in takers)
            {
                var newest = NewestOf(route);
                var kind = table.Kinds.ElementAtOrDefault(table.ActionTypes.IndexOf(forms[newest]));
                if (forms.FindIndex(route.Action.IsAssignableFrom) > NewestOf(takers[0])) route.LeftToOthers.Add((written, takers[0].Name));
                else route._forms[written] = ([.. forms.Take(newest).Select(form => upcasts[form])], kind);
            }

            int NewestOf(EffectRoute route) => forms.FindLastIndex(route.Action.IsAssignableFrom);
        }

        return routes;
    }

    /// <summary>Whether a type of action adds, patches or removes a row.</summary>
    public static bool IsRowEdit(Type action) => action.IsAssignableTo(typeof(Tables.IRowEdit));

    public bool Takes(object? action) => action is not null && TakesType(action.GetType());

    public bool TakesType(Type action) => _forms.ContainsKey(action);

    /// <summary>Calls the upcasts of an action that the effect takes.</summary>
    public Update Convert(Update written)
    {
        var (upcasts, kind) = _forms[written.Action!.GetType()];
        return written with { Kind = kind, Action = upcasts.Aggregate(written.Action, static (old, upcast) => upcast.Convert(old)) };
    }
}
