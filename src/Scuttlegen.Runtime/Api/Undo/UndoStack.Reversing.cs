using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Undo;

/// <content>Undoes and redoes steps. Both reverse the last step of one list, and put the inverses on the other.</content>
public sealed partial class UndoStack<TState>
{
    /// <summary>
    /// Undoes the latest step, from its last update to its first. Rejected updates are dropped, and so is a step that has no others. If
    /// others have left nothing to reverse, the step is used up without a dispatch.
    /// </summary>
    /// <remarks>If an inverse throws, the exception reaches the caller, and the stack drops that update.</remarks>
    /// <returns>
    /// Why an inverse would have no effect, such as the guard that refuses it. That inverse was not logged, and the rest of the step stays
    /// on the stack. <see langword="null"/> if the step is undone, or if there is none.
    /// </returns>
    /// <exception cref="ActionRefusedException">An inverse does not belong to the store, or must be signed asynchronously.</exception>
    /// <exception cref="StoreBusyException">Too many bytes still wait to be stored. The rest of the step stays on the stack.</exception>
    /// <exception cref="StoreFaultedException">The store stopped.</exception>
    /// <exception cref="ObjectDisposedException">The store was disposed.</exception>
    public UnappliedCause? Undo() => Call(() =>
    {
        WarnIfBypassed();
        return Reverse(_undo, _redo);
    });

    /// <summary>Undoes the latest undo, by inverting its inverses.</summary>
    /// <inheritdoc cref="Undo" path="/*[not(self::summary)]"/>
    public UnappliedCause? Redo() => Call(() => Reverse(_redo, _undo));

    private void WarnIfBypassed()
    {
        var isBypassed = _driver.Access.Read(static replica => replica.WrittenCount) > _unusedSince;
        if (!isBypassed) return;

        _unusedSince = null;
        var logger = _driver.Options.LoggerFactory.CreateLogger($"Scuttlegen.{_driver.Table.StoreName}");
        new CarefulLogger(logger).UndoStackBypassed();
    }

    private UnappliedCause? Reverse(List<Step> from, List<Step> to)
    {
        _latest = null;
        using (_driver.Access.Gate.Enter()) FollowVerdicts();
        if (FindStepThatCounts(from) is not { } step) return null;
        var (inverses, isReversible) = (new Step(), true);
        var earlier = new StepNotes(step[0].Notes);
        try
        {
            while (step.Count > 0)
            {
                // An inverse is encoded for a trial before it is dispatched.
                using var sequences = Wire.LazySequences.Keep();
                var (notes, left, lastLink) = (new List<object>(), 0, _notes);
                var result = WriteAndRecord(_ => PrepareInverse(step, earlier, notes, out left), mustTakeEffect: true, notes, inverse =>
                {
                    var removal = new Removal(from, step, step[^1], left, step[^1].Actions[left..]);
                    Shorten(step, left);
                    if (inverse is null) return;
                    AwaitVerdict(removal with { Inverse = inverse.Stamp, Notes = [.. lastLink.Following().Select(next => next.Link)] });
                    if (inverses.Count == 0) Push(to, inverses);
                    inverses.Add(inverse);

                    // The other list must not skip an action that has no inverse.
                    isReversible &= inverse.Actions.TrueForAll(recorded => _inverses.Has(recorded.Action));
                    if (!isReversible) Discard(to);
                });
                if (result.Refusal is { } refusal) return refusal;
            }

            return null;
        }
        catch (NothingToDispatchException stop)
        {
            return stop.Cause;
        }
        finally
        {
            using var held = _driver.Access.Gate.Enter();
            if (step.Count == 0) from.Remove(step);
        }
    }

    /// <summary>Drops the updates without effect from the last steps, until a step has some left.</summary>
    private Step? FindStepThatCounts(List<Step> steps)
    {
        while (steps is [.., var step])
        {
            // Without an authority, the sync status learns of a refusal only some time later. So ask the history, without the lock.
            var history = _driver.Access.Read(replica =>
                step.Exists(update => update.HistoryChanges != replica.HistoryChanges) ? replica.GetHistory() : null);
            var verdicts = history is null ? [] : RecordedUpdate<TState>.Judge(history, step);
            foreach (var update in step.Where(static update => update.LacksStates)) update.FindStates(history!);
            var isLeft = _driver.Access.Read(replica =>
            {
                foreach (var update in step.Where(update => !verdicts.GetValueOrDefault(update.Stamp, true) && !IsDecided(update.Stamp)))
                    AwaitVerdict(new Removal(steps, step, update, update.Actions.Count, Actions: []));
                step.RemoveAll(update =>
                    update.Stamp.Source != replica.Self || !verdicts.GetValueOrDefault(update.Stamp, MayCount(update)));
                if (step.Count == 0) steps.Remove(step);
                return step.Count > 0;
            });
            if (isLeft) return step;
        }

        return null;
    }

    /// <summary>Returns the actions of the next update that reverses a part of a step. Needs the store's lock.</summary>
    /// <exception cref="NothingToDispatchException">Nothing is left to reverse, or reversing would lose data.</exception>
    private ActionGroup PrepareInverse(Step step, StepNotes earlier, List<object> notes, out int left)
    {
        while (step is [.., var update])
        {
            Inversion? inversion = null;
            try
            {
                // The source may have changed since the step was judged.
                if (update.Stamp.Source == _replica.Self && !update.LacksStates)
                    inversion = _inverses.Invert(update, earlier, _replica, _driver.WallClock);
            }
            finally
            {
                // This also drops an update whose inverse throws or would lose work. It would otherwise block all older steps.
                if (inversion is not { Actions.Count: > 0, Refusal: null }) Shorten(step, 0);
            }

            if (inversion is not { Actions.Count: > 0 }) continue;
            if (inversion.Refusal is { } refusal) throw new NothingToDispatchException(refusal);
            var group = _inverses.Kinds.Join(inversion.Actions);
            if (FindIncompleteRow(group) is { } cause) throw new NothingToDispatchException(cause);
            notes.AddRange(inversion.Notes);
            left = inversion.Left;
            return _replica.Order is null ? group : new ActionGroup(group.Parts) { Tag = BatchTag.Undoing(update.Stamp.Time) };
        }

        throw new NothingToDispatchException(cause: null);
    }

    /// <summary>Adding a row again would reset the members that a later version of the application has appended to it.</summary>
    private UnappliedCause? FindIncompleteRow(ActionGroup inverses) => inverses.Parts
        .Where(part => part.Action is IRowEdit { AddsRow: true })
        .Where(part => _replica.Cuts.Current?.IsPartial == true || _replica.Parts.Timeline.Decoder.MayLackDataOf(part.Kind))
        .Select(static part => new UnappliedCause(
            UnappliedReason.NotLogged, part.KindName, Detail: "The row may have members that only a later version knows."))
        .FirstOrDefault();

    /// <summary>Keeps only the first actions of a step's last update.</summary>
    private static void Shorten(Step step, int left)
    {
        var actions = step[^1].Actions;
        actions.RemoveRange(left, actions.Count - left);
        if (left == 0) step.RemoveAt(step.Count - 1);
    }

    /// <summary>The only way to leave the function that is given to <c>Dispatch</c> without an action.</summary>
    private sealed class NothingToDispatchException(UnappliedCause? cause) : Exception
    {
        public UnappliedCause? Cause => cause;
    }
}
