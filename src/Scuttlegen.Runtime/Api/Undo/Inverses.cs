using System.Text;
using Scuttlegen.Runtime;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Undo;

/// <summary>The next update of an undo.</summary>
/// <param name="Actions">The inverses; none if nothing is left to undo.</param>
/// <param name="Notes">Their notes.</param>
/// <param name="Left">How many actions of the original update still have to be undone afterwards.</param>
/// <param name="Refusal">Why the inverses must not be dispatched; <see langword="null"/> if they may.</param>
internal sealed record Inversion(List<IGossipAction> Actions, List<object> Notes, int Left, UnappliedCause? Refusal = null);

/// <summary>The application's inverses by kind of action. Turns a recorded update into the update that reverses it.</summary>
internal sealed class Inverses<TState>(ReplayTable<TState> table)
{
    // An upper bound for the bytes that a group adds to each action, besides the name of its kind.
    private const int BytesPerPart = 16;

    private readonly Dictionary<Type, Func<IGossipAction, UndoStep<TState>, IGossipAction?>> _byType = [];
    private readonly ActionEncoder<TState> _encoder = new(table);

    public ActionKinds<TState> Kinds { get; } = new(table);

    public bool TryAdd(Type type, Func<IGossipAction, UndoStep<TState>, IGossipAction?> inverse) => _byType.TryAdd(type, inverse);

    public bool Has(IGossipAction action) => Find(action) is not null;

    /// <summary>
    /// Inverts the actions of an update from the last to the first, each against the state that the one before leaves. Stops where a single
    /// action needs a second update, or a group would become too large.
    /// </summary>
    public Inversion Invert(RecordedUpdate<TState> update, StepNotes earlier, Replica<TState> replica, long wallClock)
    {
        var (own, now, left, bytes) = (replica.Parts.Own, replica.State, update.Actions.Count, 0);
        var (actions, notes) = (new List<IGossipAction>(), new List<object>());
        while (left > 0 && (update.IsGroup || actions.Count == 0))
        {
            var step = new UndoStep<TState>(update, left - 1, now, earlier)
            {
                Inverse = (own.Outbox.NextSequence, actions.Count),
            };
            var action = update.Actions[left - 1].Action;
            if (Find(action)!(action, step) is not { } inverse)
            {
                left--;
                continue;
            }

            var part = Kinds.Join([inverse]).Parts[0];
            if (update.IsGroup) bytes += _encoder.Encode(part.Kind, inverse).Length + Encoding.UTF8.GetByteCount(part.KindName);
            if (actions.Count > 0 && bytes + (BytesPerPart * (actions.Count + 1)) > WireLimits.MaxPayloadBytes) break;
            actions.Add(inverse);
            if (step.Loss is { } loss)
                return new Inversion(actions, notes, left, new UnappliedCause(UnappliedReason.NotLogged, part.KindName, Detail: loss));
            notes.AddRange(step.NewNotes);
            earlier.All.AddRange(step.NewNotes);
            if (!step.IsUnfinished) left--;
            if (left == 0 || !update.IsGroup) break;

            // If a guard refuses this inverse, it also refuses the group. The caller finds that out.
            var entry = new LogEntry(inverse, part.Kind, own.NextTime(wallClock), own.Outbox.NextSequence, wallClock, own.Index);
            if (!RecordedUpdate<TState>.TryFold(replica, in entry, actions.Count - 1, actions.Count + left, ref now)) break;
        }

        return new Inversion(actions, notes, left);
    }

    // As in Dispatch, an object of a derived type counts as an action of its base type.
    private Func<IGossipAction, UndoStep<TState>, IGossipAction?>? Find(IGossipAction action)
    {
        for (var type = action.GetType(); type is not null; type = type.BaseType)
        {
            if (_byType.TryGetValue(type, out var inverse)) return inverse;
        }

        return action is IRowEdit ? InvertEdit : null;
    }

    private IGossipAction? InvertEdit(IGossipAction action, UndoStep<TState> step) => ((IRowEdit)action).Invert(
        table.EditedTableIn(step.Before, action)!, table.EditedTableIn(step.After, action)!, table.EditedTableIn(step.Now, action)!);
}
