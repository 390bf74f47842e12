using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>A decided update.</summary>
/// <param name="Update">The update. It has no action if it was rejected, or if it is older than the effect.</param>
/// <param name="Key">Identifies the update, also if it is decided again.</param>
/// <param name="After">The cursor after it.</param>
/// <param name="ServerTime">The date of its confirmation.</param>
internal readonly record struct FinalUpdate(Update Update, Origin Key, EffectCursor After, DateTimeOffset ServerTime)
{
    public static FinalUpdate Of(EffectCursor start, Confirmation confirmation, ulong position, Decision decision, Update update) => new(
        position < start.First ? default : update,
        decision.Key,
        start with { Position = position + 1, Hash = confirmation.End.Hash },
        DateTimeOffset.FromUnixTimeMilliseconds(decision.ServerTime));
}

/// <summary>Some of the decided updates after a cursor. One thread may read them, without the lock.</summary>
internal interface IFinalUpdates<TState>
{
    /// <summary>The place before the first update. It is beyond the reader's cursor if a cut has removed the updates between.</summary>
    EffectCursor Start { get; }

    IEnumerable<FinalUpdate> Read();

    /// <summary>The state after each action of the update that was read last.</summary>
    TState[] StatesAfter(FinalUpdate update);
}

/// <summary>The next confirmations after a cursor, with a history that shows them.</summary>
internal sealed class FinalUpdates<TState>(List<Confirmation> confirmations, History<TState> history, EffectCursor start, ulong shown)
    : IFinalUpdates<TState>
{
    /// <summary>How many confirmations a reader takes at a time. That keeps its time under the lock short.</summary>
    public const int MostConfirmations = 1024;

    // The position of the history's first update.
    private readonly ulong _first = shown - (uint)history.ConfirmedCount;
    private (int Count, TState State)? _last;

    public EffectCursor Start => start;

    /// <summary>Needs the lock. Returns <see langword="null"/> if nothing follows the cursor.</summary>
    /// <param name="cursor">The cursor.</param>
    /// <param name="authority">The store.</param>
    /// <param name="last">The last result for the same effect, if that was read from the storage.</param>
    public static IFinalUpdates<TState>? After(EffectCursor cursor, Authority<TState> authority, StoredUpdates<TState>? last)
    {
        var chain = authority.Order.Chain;
        var shown = authority.Order.Shown.End;
        if (!chain.Holds(shown.Hash)) return null;
        var position = chain.FindShared(cursor.Hash, cursor.Position);
        var hasGap = cursor.Next < position;
        if (position >= shown.Position && !hasGap) return null;
        var start = cursor with { Position = position, Hash = hasGap ? chain.First.Hash : cursor.Hash };
        if (position < chain.Start.Position)
        {
            if (authority.Order.MustRebuild) return null;
            return (last?.Reaches(start) == true ? last : new StoredUpdates<TState>(authority)).Advance(start);
        }

        var confirmations = chain.KeptAfter(position).TakeWhile(next => next.End.Position <= shown.Position).Take(MostConfirmations);
        return new FinalUpdates<TState>([.. confirmations], authority.Parts.Timeline.GetHistory(), start, shown.Position);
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
                yield return FinalUpdate.Of(start, confirmation, position, decision, update);
            }
        }
    }

    public TState[] StatesAfter(FinalUpdate update)
    {
        var count = (int)(update.After.Position - _first);
        var states = update.Update.Action is ActionGroup ? history.StatesInGroup(StateAfter(count - 1), count - 1) : [StateAfter(count)];
        _last = (count, states[^1]);
        return states;
    }

    private TState StateAfter(int count) =>
        _last is var (before, known) ? history.Apply(known, before, count) : history.StateAfter(count);
}
