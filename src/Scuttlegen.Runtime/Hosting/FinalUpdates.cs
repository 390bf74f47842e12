using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>A decided update.</summary>
/// <param name="Update">The update. It has no action if it was rejected, or if it is older than the effect.</param>
/// <param name="Key">Identifies the update, also if it is decided again.</param>
/// <param name="After">The cursor after it.</param>
/// <param name="ServerTime">The date of its confirmation.</param>
internal readonly record struct FinalUpdate(Update Update, Origin Key, EffectCursor After, DateTimeOffset ServerTime);

/// <summary>The next confirmations after a cursor, with a history that shows them. One thread may read it, without the lock.</summary>
internal sealed class FinalUpdates<TState>(List<Confirmation> confirmations, History<TState> history, EffectCursor start, ulong shown)
{
    /// <summary>How many confirmations a reader takes at a time. That keeps its time under the lock short.</summary>
    public const int MostConfirmations = 1024;

    // The position of the history's first update.
    private readonly ulong _first = shown - (uint)history.ConfirmedCount;
    private (int Count, TState State)? _last;

    /// <summary>The place before the first update. It is beyond the reader's cursor if a cut has removed the updates between.</summary>
    public EffectCursor Start => start;

    /// <summary>Needs the lock. Returns <see langword="null"/> if nothing follows the cursor.</summary>
    public static FinalUpdates<TState>? After(EffectCursor cursor, Replica<TState> replica)
    {
        var chain = replica.Order!.Chain;
        var shown = replica.Order.Shown.End;
        if (!chain.Holds(shown.Hash)) return null;
        var position = chain.FindShared(cursor.Hash, cursor.Position);
        var hasGap = cursor.Next < position;
        if (position >= shown.Position && !hasGap) return null;
        var confirmations = chain.KeptAfter(position).TakeWhile(next => next.End.Position <= shown.Position).Take(MostConfirmations);
        var start = cursor with { Position = position, Hash = hasGap ? chain.Start.Hash : cursor.Hash };
        return new([.. confirmations], replica.GetHistory(), start, shown.Position);
    }

    public IEnumerable<FinalUpdate> Read()
    {
        foreach (var confirmation in confirmations)
        {
            foreach (var (index, decision) in confirmation.ReadDecisions().Index())
            {
                var position = confirmation.Position + (uint)index;
                if (position < start.Position) continue;
                var update = position < start.First ? default : history[(int)(position - _first)];
                var after = start with { Position = position + 1, Hash = confirmation.End.Hash };
                yield return new FinalUpdate(update, decision.Key, after, DateTimeOffset.FromUnixTimeMilliseconds(decision.ServerTime));
            }
        }
    }

    /// <summary>The state after each action of an update. Later calls must name later updates.</summary>
    public TState[] StatesAfter(FinalUpdate update)
    {
        var count = (int)(update.After.Position - _first);
        var states = update.Update.Action is ActionGroup ? history.StatesInGroup(StateAfter(count - 1), count - 1) : [StateAfter(count)];
        _last = (count, states[^1]);
        return states;
    }

    private TState StateAfter(int count) =>
        _last is var (before, known) ? history.Advance(known, before, count) : history.StateAfter(count);
}
