using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>Rejects a change of mirrored rows that the database never hears of, because the next refresh would silently undo it.</summary>
internal sealed class MirrorGuard<TState>
{
    private readonly RoundLender<TState> _lender;
    private readonly IReadOnlyList<Mirror<TState>> _mirrors;
    private readonly Action<TState, TState> _edited;

    /// <summary>Attaches itself to a store that has had no turn yet.</summary>
    /// <param name="lender">The room's rounds.</param>
    /// <param name="mirrors">The mirrors.</param>
    /// <param name="edited">Gets the states around each other change. A handler may save only a part of it, so a refresh follows.</param>
    public MirrorGuard(RoundLender<TState> lender, IReadOnlyList<Mirror<TState>> mirrors, Action<TState, TState> edited)
    {
        _lender = lender;
        _mirrors = mirrors;
        _edited = edited;
        lender.Log.Authority.Confirmer.Judge.Refuse = Refuse;
    }

    /// <summary>Whether an update of the host would be rejected in the present state.</summary>
    public bool WouldRefuse(ActionGroup update)
    {
        var driver = _lender.Log.Driver;
        var states = new List<TState>();
        return driver.Access.Read(replica => replica.FindObstacle(ActionGroup.KindIndex, update, driver.WallClock, states)) is null
            && FindChanged(update, states, wanted: NeedsNoDecision) is not null;
    }

    private string? Refuse(PendingUpdate update, List<TState> states)
    {
        var actions = new HostUpdate(update).Actions;
        if (FindChanged(actions, states, wanted: static _ => true) is null) return null;
        if (!update.IsAnswer && FindChanged(actions, states, NeedsNoDecision) is { } changed)
            return $"it changes mirrored rows of '{changed.Row.Name}', and the host has no decision for it.";
        _edited(states[0], states[^1]);
        return null;
    }

    private bool NeedsNoDecision(object? action) => !_lender.NeedsDecision(action) && !Members.IsChangedBy(action);

    /// <summary>Finds a mirror whose table a wanted action changes. The states are those before the first action and after each.</summary>
    private Mirror<TState>? FindChanged(IReadOnlyList<object?> actions, List<TState> states, Predicate<object?> wanted)
    {
        for (var i = 0; i < actions.Count; i++)
        {
            foreach (var mirror in _mirrors)
            {
                if (!mirror.TableIn(states[i]).Equals(mirror.TableIn(states[i + 1])) && wanted(actions[i])) return mirror;
            }
        }

        return null;
    }
}
