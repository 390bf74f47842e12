using Scuttlegen.Runtime;
using Scuttlegen.Sync;

namespace Scuttlegen;

/// <summary>
/// Folds updates one by one, and says why an update changes nothing. This is slower than a replay, which does not determine the causes.
/// </summary>
internal sealed class UpdateJudge<TState>
{
    private readonly ReplayTable<TState> _table;
    private readonly ReplayContext _context;
    private readonly ReducerThrewHandler _threw;
    private UnappliedCause? _cause;

    public UpdateJudge(ReplayTable<TState> table, ReplayContext context)
    {
        _table = table;
        _context = context;
        _threw = (in LogEntry entry, Exception exception) =>
        {
            _cause = ToCause(in entry, exception);
            return true;
        };
    }

    /// <summary>If set, gets the state before each update and after each of its actions, in place of those of the last update.</summary>
    public List<TState>? States { get; init; }

    /// <summary>Whether a cause holds the exception itself. A cause that is kept for long should not.</summary>
    public bool KeepsExceptions { get; init; }

    /// <summary>Folds one update into the state.</summary>
    /// <param name="entry">The update.</param>
    /// <param name="state">The state before the update. Becomes the state after it.</param>
    /// <returns>Why the update changes nothing; <see langword="null"/> if it takes effect.</returns>
    public UnappliedCause? Fold(in LogEntry entry, ref TState state)
    {
        States?.Clear();
        States?.Add(state);

        // NoKind marks an update that this peer ignores, for example because a verifier has refused it. The entry holds the cause.
        if (entry.Kind == LogEntry.NoKind) return entry.Cause;
        return entry.Kind == LogEntry.GroupKind ? FoldAll(in entry, (ActionGroup)entry.Action!, ref state) : FoldOne(in entry, ref state);
    }

    private UnappliedCause? FoldOne(in LogEntry entry, ref TState state)
    {
        _cause = null;
        using var offered = RejectedEdits.Offer(_context);
        try
        {
            _context.Reason = null;
            if (_table.FindRefusingGuard(in entry, state, _context) is { } guard)
            {
                state = _table.KeepPlaces(state, in entry, _context);
                return new(UnappliedReason.Guard, _table.NameOf(entry.Kind), guard) { GivenReason = EncodedReason.Of(_context.Reason) };
            }
        }
        catch (Exception exception) when (_context.MaySkip(in entry, exception))
        {
            return ToCause(in entry, exception);
        }

        ReplayLog<TState>.Fold(_table, new ReadOnlySpan<LogEntry>(in entry), ref state, _context, _threw);
        States?.Add(state);
        return _cause;
    }

    /// <summary>
    /// Folds an update with several actions. If a guard refuses one of them, or a guard or reducer throws, the state stays unchanged, and
    /// the returned cause names that action's kind.
    /// </summary>
    private UnappliedCause? FoldAll(in LogEntry entry, ActionGroup group, ref TState state)
    {
        var current = state;
        try
        {
            for (var i = 0; i < group.Count; i++)
            {
                _context.BeginPart(in entry, i, group.Count);
                if (FoldOne(GroupReplay.PartOf(in entry, group, i), ref current) is not { } cause) continue;
                if (cause.Reason == UnappliedReason.Guard) state = GroupReplay.KeepPlaces(_table, in entry, state, _context);
                return cause;
            }
        }
        finally
        {
            _context.EndParts();
        }

        state = current;
        return null;
    }

    private UnappliedCause ToCause(in LogEntry entry, Exception exception) =>
        new(UnappliedReason.Exception, _table.NameOf(entry.Kind), Detail: UnappliedCause.Describe(exception))
        {
            Details = new(KeepsExceptions ? exception : null),
        };
}
