using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Finds the kinds of actions whose types are known only at run time, and joins such actions into one update.</summary>
/// <param name="table">The store's kinds.</param>
internal sealed class ActionKinds<TState>(ReplayTable<TState> table)
{
    private readonly Dictionary<Type, int> _kinds = table.ActionTypes.Select((type, kind) => (type, kind)).ToDictionary();

    /// <summary>
    /// Joins actions into a group. <see cref="OwnActions{TState}"/> dispatches a group of one action like a single action.
    /// </summary>
    /// <exception cref="ActionRefusedException">The store does not know the kind of one of the actions.</exception>
    /// <exception cref="ArgumentException">There is no action.</exception>
    /// <exception cref="ArgumentNullException">One of the actions is <see langword="null"/>.</exception>
    public ActionGroup Join(IEnumerable<IGossipAction> actions)
    {
        ArgumentNullException.ThrowIfNull(actions);
        ImmutableArray<GroupPart> parts = [.. actions.Select(ToPart)];
        return parts.IsEmpty ? throw new ArgumentException("There is no action to dispatch.", nameof(actions)) : new ActionGroup(parts);
    }

    /// <summary>
    /// Returns the kind of the first action that has to be signed asynchronously; <see langword="null"/> if there is none.
    /// </summary>
    public string? FindKindSignedAsynchronously(ActionGroup group) => group.Parts.FirstOrDefault(IsSignedAsynchronously).KindName;

    /// <summary>Whether an action has to be signed asynchronously.</summary>
    public bool IsSignedAsynchronously(GroupPart part) => !table.Hooks.IsEmpty && table.Hooks[part.Kind].HasFlag(KindHooks.AsyncSigner);

    /// <exception cref="ActionRefusedException">The store does not know the kind of the action.</exception>
    public GroupPart ToPart(IGossipAction action)
    {
        ArgumentNullException.ThrowIfNull(action);

        // As with the typed overloads of Dispatch, an object of a derived type counts as an action of its base type.
        for (var type = action.GetType(); type is not null; type = type.BaseType)
        {
            if (_kinds.TryGetValue(type, out var kind)) return new GroupPart(kind, table.Kinds[kind], action);
        }

        var name = action.GetType().Name;
        throw new ActionRefusedException(
            name,
            $"'{name}' is not an action of the store '{table.StoreName}'. "
                + $"Its actions are: {string.Join(", ", _kinds.Keys.Select(type => type.Name))}.");
    }
}
