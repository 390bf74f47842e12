namespace Scuttlegen.Undo;

/// <content>Puts updates back that have left their steps on a prediction which the authority has not confirmed.</content>
public sealed partial class UndoStack<TState>
{
    private const int MaxRemovals = 4096;

    // The removals whose verdicts are open, oldest first. Changing the list needs both locks.
    private readonly List<Removal> _removals = [];

    private void AwaitVerdict(Removal removal)
    {
        if (_replica.Order is null) return;
        if (_removals.Count == MaxRemovals) _removals.RemoveAt(0);
        _removals.Add(removal);
    }

    private bool IsDecided(Stamp stamp) => _replica.Order?.TryGetVerdict(stamp, out _) != false;

    private bool WasWrong(Removal removal) =>
        removal.Inverse is { } inverse ? _rejections.Known.ContainsKey(inverse) : IsDecided(removal.Update.Stamp);

    private void FollowVerdicts()
    {
        // An update may have been reversed in several parts. They come back in the opposite order.
        var open = new HashSet<Stamp>();
        for (var i = _removals.Count - 1; i >= 0; i--)
        {
            var removal = _removals[i];
            if (!IsDecided(removal.Inverse ?? removal.Update.Stamp)) open.Add(removal.Update.Stamp);
            if (open.Contains(removal.Update.Stamp)) continue;
            _removals.RemoveAt(i);
            if (WasWrong(removal)) PutBack(removal);
        }
    }

    private static void PutBack(Removal removal)
    {
        var (steps, step, update, left, actions) = removal;
        foreach (var link in removal.Notes) link.IsVoid = true;
        if (step.IsDiscarded || update.Actions.Count != left) return;
        update.Actions.AddRange(actions);
        if (!step.Contains(update)) step.Insert(step.FindLastIndex(other => other.Sequence < update.Sequence) + 1, update);
        if (!steps.Contains(step)) steps.Insert(steps.FindLastIndex(other => other.Exists(IsEarlier)) + 1, step);

        bool IsEarlier(RecordedUpdate<TState> other) => other.Sequence < update.Sequence;
    }

    private void Discard(List<Step> steps)
    {
        steps.Clear();
        foreach (var removal in _removals) removal.Step.IsDiscarded |= removal.Steps == steps;
    }

    /// <summary>The last <paramref name="Actions"/> of an update have left a step, and <paramref name="Left"/> have stayed.</summary>
    private sealed record Removal(
        List<Step> Steps, Step Step, RecordedUpdate<TState> Update, int Left, List<RecordedAction<TState>> Actions)
    {
        /// <summary>The update that reverses them; <see langword="null"/> if they have left because a guard refused them.</summary>
        public Stamp? Inverse { get; init; }

        /// <summary>The links after the notes of the inverse.</summary>
        public NoteChain[] Notes { get; init; } = [];
    }
}
