using Scuttlegen.Runtime;

namespace Scuttlegen.Undo;

/// <summary>An action with the states around it.</summary>
internal sealed record RecordedAction<TState>(IGossipAction Action, TState Before, TState After);

/// <summary>An update that can be undone.</summary>
/// <param name="Stamp">Its stamp.</param>
/// <param name="Sequence">Its sequence.</param>
/// <param name="Actions">Its actions that are not undone yet, in their order.</param>
/// <param name="Notes">The end of the notes when it was dispatched.</param>
/// <param name="HistoryChanges">The replica's count of changes then. While that stays the same, the update still takes effect.</param>
internal sealed record RecordedUpdate<TState>(
    Stamp Stamp, ulong Sequence, List<RecordedAction<TState>> Actions, NoteChain Notes, long HistoryChanges)
{
    public bool IsGroup { get; } = Actions.Count > 1;

    /// <summary>Whether its actions lack their states, because a guard has refused its prediction.</summary>
    public bool LacksStates { get; private set; }

    /// <summary>Records the update that the replica has just dispatched, although it has had no effect so far.</summary>
    public static RecordedUpdate<TState> OfRefused(Replica<TState> replica, NoteChain notes)
    {
        var history = replica.GetHistory();
        var update = history[history.Count - 1];
        var actions = update.GetParts().Select(static part => new RecordedAction<TState>((IGossipAction)part.Action!, default!, default!));
        return new(update.Stamp, update.Sequence, [.. actions], notes, HistoryChanges: -1) { LacksStates = true };
    }

    /// <summary>Takes the states around the actions from a history, if that still holds the update.</summary>
    public void FindStates(History<TState> history)
    {
        var index = history.Count - 1;
        while (index >= 0 && history.StampOf(in history.EntryAt(index)) != Stamp) index--;
        if (index < 0 || history.IsHalted || history[index].Action is null) return;
        var before = history.StateAfter(index);
        TState[] states = [before, .. IsGroup ? history.StatesInGroup(before, index) : [history.StateAfter(index + 1)]];
        for (var part = 0; part < Actions.Count; part++) Actions[part] = new(Actions[part].Action, states[part], states[part + 1]);
        LacksStates = false;
    }

    /// <summary>Records the update that the replica has just dispatched.</summary>
    /// <returns><see langword="null"/> if the update has no effect, for example because a guard refuses it.</returns>
    public static RecordedUpdate<TState>? OfLast(Replica<TState> replica, TState before, NoteChain notes)
    {
        var history = replica.GetHistory();
        var entry = history.EntryAt(history.Count - 1);
        var shown = history[history.Count - 1].Action!;
        var (state, actions) = (before, new List<RecordedAction<TState>>());
        if (entry.Action is ActionGroup group)
        {
            // The store does not keep the states between the actions of a group, so compute them again.
            for (var part = 0; part < group.Count; part++, before = state)
            {
                if (!TryFold(replica, GroupReplay.PartOf(in entry, group, part), part, group.Count, ref state)) return null;
                actions.Add(new(((ActionGroup)shown)[part], before, part == group.Count - 1 ? replica.State : state));
            }
        }
        else
        {
            var isChanged = !typeof(TState).IsValueType && !ReferenceEquals(before, replica.State);
            if (!isChanged && !TryFold(replica, entry, 0, 1, ref state)) return null;
            actions.Add(new((IGossipAction)shown, before, replica.State));
        }

        return new(history.StampOf(in entry), entry.Sequence, actions, notes, replica.HistoryChanges);
    }

    /// <summary>Applies one action of an update to a state. Returns whether it takes effect.</summary>
    public static bool TryFold(Replica<TState> replica, in LogEntry entry, int part, int partCount, ref TState state)
    {
        var context = replica.Parts.Timeline.NewContext();
        context.BeginPart(in entry, part, partCount);
        try
        {
            return new UpdateJudge<TState>(replica.Table, context).Fold(in entry, ref state) is null;
        }
        finally
        {
            context.EndParts();
        }
    }

    /// <summary>Finds out which updates take effect in a history. The result lacks those that the history does not hold.</summary>
    public static Dictionary<Stamp, bool> Judge(History<TState> history, IEnumerable<RecordedUpdate<TState>> updates)
    {
        var wanted = updates.Select(static update => update.Stamp).ToHashSet();
        var found = new List<(Stamp Stamp, int Index)>();
        for (var index = history.Count - 1; index >= 0 && found.Count < wanted.Count && !history.IsHalted; index--)
        {
            if (history.StampOf(in history.EntryAt(index)) is var stamp && wanted.Contains(stamp)) found.Add((stamp, index));
        }

        if (found.Count == 0) return [];
        var first = found[^1].Index;
        var causes = history.Judge(first, found[0].Index - first + 1, history.StateAfter(first));
        return found.ToDictionary(static update => update.Stamp, update => causes[update.Index - first] is null);
    }
}
