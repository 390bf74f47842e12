using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Folds updates of several actions (<see cref="ActionGroup"/>): all of the actions, or none.</summary>
internal static class GroupReplay
{
    /// <summary>
    /// Folds the actions of one update into the state, one after the other. If a guard refuses one of them or a reducer throws, the state
    /// stays as it was. <paramref name="threw"/> is told of the exception. <paramref name="afterEach"/> gets the state after each action.
    /// </summary>
    /// <returns>Whether to go on: <see langword="false"/> if <paramref name="threw"/> returned <see langword="false"/>.</returns>
    public static bool Fold<TState>(
        ReplayTable<TState> table,
        in LogEntry entry,
        ref TState state,
        ReplayContext context,
        ReducerThrewHandler? threw,
        ulong slices,
        TState[]? afterEach = null)
    {
        var group = (ActionGroup)entry.Action!;

        // A replay may compute only some slices of the state: those whose bits are set in the parameter "slices". Skip the update if it
        // writes none of them. Its guards could not judge it here, because the slices that they read may be out of date.
        if ((group.Facts.Writes & slices) == 0) return true;
        var (current, i) = (state, 0);
        try
        {
            for (; i < group.Count; i++)
            {
                var part = PartOf(in entry, group, i);
                context.BeginPart(in entry, i, group.Count);
                if (table.HasGuards && table.FindRefusingGuard(in part, current, context) is { } guard)
                {
                    table.NoteRefused(in part, guard);
                    state = KeepPlaces(table, in entry, state, context);
                    return true;
                }

                // Run all reducers of the action, even those of slices that the replay was not asked for: any of them may throw, and so
                // undo the other actions. They see the right state, because a replay that needs this update computes all slices that its
                // actions read or write.
                var position = 0;
                table.Replay(new ReadOnlySpan<LogEntry>(in part), ref position, ref current, context);
                afterEach?[i] = current;
            }

            state = current;
            return true;
        }
        catch (Exception exception) when (context.MaySkip(in entry, exception))
        {
            return threw?.Invoke(PartOf(in entry, group, i), exception) ?? true;
        }
        finally
        {
            context.EndParts();
        }
    }

    /// <summary>The state after a guard has refused an update of several actions. Each of them leaves its places.</summary>
    public static TState KeepPlaces<TState>(ReplayTable<TState> table, in LogEntry entry, TState state, ReplayContext context)
    {
        var group = (ActionGroup)entry.Action!;
        for (var i = 0; i < group.Count; i++)
        {
            context.BeginPart(in entry, i, group.Count);
            state = table.KeepPlaces(state, PartOf(in entry, group, i), context);
        }

        return state;
    }

    /// <summary>An entry that holds only one action of an update.</summary>
    public static LogEntry PartOf(in LogEntry entry, ActionGroup group, int index) =>
        new(group.Parts[index].Action, group.Parts[index].Kind, entry.Time, entry.Sequence, entry.WallClock, entry.Source)
        {
            ServerTime = entry.ServerTime,
        };
}
