using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Scuttlegen;

/// <content>Finds the updates that change nothing, and the causes.</content>
public sealed partial class History<TState>
{
    /// <summary>Whether the history is halted: the state does not follow the log, and folding the log might crash the process.</summary>
    internal bool IsHalted { get; init; }

    /// <summary>
    /// Enumerates the updates that change nothing, in stamp order, each with the cause. For example, the update's kind is unknown, a guard
    /// refuses the update, or a reducer throws. Each call determines the causes anew, for this history.
    /// </summary>
    /// <remarks>
    /// Folds the whole history during the enumeration, one update after the other. If the history is halted (<see cref="HistoryHalted"/>),
    /// no update is folded. So the result then lacks the updates that a guard refuses, and those for which a guard or reducer throws.
    /// </remarks>
    public IEnumerable<(Update Update, UnappliedCause Cause)> Unapplied()
    {
        var (state, context, position) = (InitialState, NewContext(), 0);
        var judge = new UpdateJudge<TState>(_table, context);
        foreach (var stretch in Stretches)
        {
            for (var i = 0; i < stretch.Length; i++)
            {
                context.Position = position++;
                var cause = IsHalted ? stretch.Span[i].Cause : judge.Fold(in stretch.Span[i], ref state);
                if (cause is not null) yield return (ToUpdate(in stretch.Span[i]), cause);
            }
        }
    }

    /// <summary>Finds out which of some consecutive updates change nothing, and why.</summary>
    /// <param name="start">The index of the first one.</param>
    /// <param name="count">The number of updates.</param>
    /// <param name="state">The state before the first one. Ignored if the history is halted.</param>
    /// <returns>For each update, the cause why it changes nothing; <see langword="null"/> if it has an effect.</returns>
    internal UnappliedCause?[] Judge(int start, int count, TState state)
    {
        var (causes, context) = (new UnappliedCause?[count], NewContext());
        var judge = new UpdateJudge<TState>(_table, context);
        for (var i = 0; i < count; i++)
        {
            ref readonly var entry = ref EntryAt(start + i);
            context.Position = start + i;
            causes[i] = IsHalted ? entry.Cause : judge.Fold(in entry, ref state);
        }

        return causes;
    }

    /// <summary>
    /// Counts the updates that change nothing, by cause. It takes as long as folding the whole history. <see cref="Unapplied"/> enumerates
    /// the updates one by one.
    /// </summary>
    /// <returns>
    /// One item for each cause, at most a few thousand, in the order of their first updates. Empty if there are no such updates.
    /// </returns>
    public ImmutableArray<UnappliedUpdates> SummarizeUnapplied()
    {
        var indices = new Dictionary<(UnappliedReason, string?, string?), int>();
        var groups = new List<UnappliedUpdates>();
        foreach (var (update, cause) in Unapplied())
        {
            var key = (cause.Reason, cause.Kind, cause.DecidedBy);
            ref var index = ref CollectionsMarshal.GetValueRefOrAddDefault(indices, key, out var isKnown);
            if (isKnown)
            {
                groups[index] = groups[index] with { Count = groups[index].Count + 1, Last = update.Stamp };
                continue;
            }

            index = groups.Count;
            groups.Add(new UnappliedUpdates(cause, 1, update.Stamp, update.Stamp));
        }

        return [.. groups];
    }
}
