using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>The end of a chain of confirmations, with the state after it.</summary>
internal sealed record Tip<TState>(ChainEnd End, TState State, RejectedPlaces Places);

/// <summary>The authority's verdicts on some pending updates. Any thread may compute them.</summary>
/// <param name="From">The hash of the confirmation that they follow.</param>
/// <param name="Payloads">The confirmations to write.</param>
/// <param name="Tip">The end of the chain after them.</param>
/// <param name="Decisions">The verdicts in them.</param>
/// <param name="Date">The server time that guards and reducers have seen. The confirmations must carry it.</param>
internal sealed record Round<TState>(UInt128 From, List<byte[]> Payloads, Tip<TState> Tip, List<Decision> Decisions, long Date)
{
    /// <summary>Whether the tip has the state after the verdicts. If not, the next round waits until the history shows them.</summary>
    public bool IsFolded { get; init; } = true;

    /// <summary>Learns with the lock whether the round is written, or dropped because the chain has changed meanwhile.</summary>
    public Action<bool>? Ended { get; init; }
}

/// <summary>Runs the guards and reducers of pending updates on the confirmed state, and so accepts or rejects each.</summary>
/// <param name="table">The store's guards and reducers.</param>
/// <param name="store">The store and room.</param>
/// <param name="sources">The sources of the entries.</param>
/// <param name="self">The authority, if it loses this right when the root owner changes; otherwise <see langword="null"/>.</param>
/// <param name="canHandOver">Whether the log can be cut. Only a cut passes the right to confirm on.</param>
internal sealed class RoundJudge<TState>(ReplayTable<TState> table, StoreId store, SourceTable sources, PeerId? self, bool canHandOver)
{
    private const string CannotHandOver = "only a cut can pass the right to confirm to a new owner, and this store's log cannot be cut.";

    /// <summary>Replaces the measurement of free memory, for tests.</summary>
    public Func<bool>? HasMemory { get; set; }

    /// <summary>Whether a state names another root owner, so that this peer has to stop confirming.</summary>
    public bool IsHandedOver(TState state) => self is not null && table.OwnerIn(state) is { } owner && owner != self;

    public StateLimit<TState>? Limit { get; init; }

    /// <summary>Gets an update with its <see cref="UpdateJudge{TState}.States"/>. Says why the host rejects it, if it does.</summary>
    public Func<PendingUpdate, List<TState>, string?>? Refuse { get; set; }

    /// <summary>Decides updates in the given order. Stops after one that makes another peer the root owner.</summary>
    /// <exception cref="InsufficientMemoryException">The machine is short of memory.</exception>
    public Round<TState> Decide(Tip<TState> from, ulong term, long date, List<PendingUpdate> updates, bool skipsGuards = false)
    {
        var (end, state, places) = from;
        var context = new ReplayContext(store, sources) { Places = places, Position = int.MaxValue - 1 };
        if (skipsGuards) context.ConfirmedCount = int.MaxValue;
        var refuse = skipsGuards ? null : Refuse;
        var judge = new UpdateJudge<TState>(table, context) { States = refuse is null ? null : [] };
        var latestVersion = table.LatestVersion;
        var decisions = new List<Decision>(updates.Count);
        Limit?.BeginRound();
        foreach (var update in updates)
        {
            var (entry, before) = (update.Entry, state);
            var cause = FindUnfit(update, latestVersion)
                ?? (skipsGuards ? null : ActionValidation.FindCause(table, in entry))
                ?? Fold(judge, update with { Entry = entry with { ServerTime = date } }, ref state);
            if (cause is null && !canHandOver && IsHandedOver(state)) (cause, state) = (Rejects(update, CannotHandOver), before);
            var stamp = new Stamp(entry.Time, sources[entry.Source]);
            if (cause is null && (refuse?.Invoke(update, judge.States!) ?? Limit?.Refuse(update, before, state)) is { } why)
                (cause, state) = (Rejects(update, why), before);
            var decision = new Decision(update.Key, stamp, entry.Sequence, entry.WallClock, update.Header.Version);
            decisions.Add(cause is null
                ? decision with { Kind = update.Kind, Payload = update.Payload }
                : decision with
                {
                    Cause = WithoutContent(cause) with { IsPoison = false },
                    IsPoison = cause.IsPoison,
                    Places = FindPlaces(entry, stamp.Source.Peer, state),
                });
            if (decisions[^1].Places is [_, ..] left)
                context.Places = places = places.Add(stamp.Source, entry.Sequence, position: -1, left);
            if (IsHandedOver(state)) break;
        }

        var payloads = ConfirmationWriter.Write(ref end, term, CollectionsMarshal.AsSpan(decisions));
        return new Round<TState>(from.End.Hash, payloads, new Tip<TState>(end, state, places), decisions, date);
    }

    private UnappliedCause? Fold(UpdateJudge<TState> judge, PendingUpdate update, ref TState state)
    {
        var before = state;
        try
        {
            return judge.Fold(update.Entry, ref state);
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            // A catch block still runs on top of the frames that threw, so try again after it.
        }

        (var cause, state) = FoldAgain(judge, update, before);
        return cause;
    }

    private (UnappliedCause? Cause, TState State) FoldAgain(UpdateJudge<TState> judge, PendingUpdate update, TState before)
    {
        (UnappliedCause?, TState) result = default;
        if (Exhaustion.Retry(Attempt, HasMemory) is not var (failure, isToBlame)) return result;
        if (isToBlame) return (UnappliedCause.Exhausts(update.Kind, failure), before);
        var stamp = new Stamp(update.Entry.Time, sources[update.Entry.Source]);
        throw new InsufficientMemoryException(
            $"The machine has too little free memory to judge update {stamp:S} ({update.Kind}) of peer {stamp.Source.Peer}.", failure);

        void Attempt()
        {
            var state = before;
            result = (judge.Fold(update.Entry, ref state), state);
        }
    }

    /// <summary>Says why an update cannot be accepted in any state. Only a forged payload is too large for a confirmation.</summary>
    private static UnappliedCause? FindUnfit(PendingUpdate update, int latestVersion) =>
        update.Rejection is { } given ? given
        : update.Header.Version > latestVersion
            ? Rejects(update, $"it does not know version {update.Header.Version} of the application, which wrote it.")
        : update.Payload?.Length > WireLimits.MaxPayloadBytes ? Rejects(update, $"it has more than {WireLimits.MaxPayloadBytes} bytes.")
        : null;

    private static IEnumerable<(int Kind, object Action)> PartsOf(LogEntry entry) => entry.Action is ActionGroup group
        ? group.Parts.Select(static part => (part.Kind, (object)part.Action))
        : [(entry.Kind, entry.Action!)];

    private static UnappliedCause Rejects(PendingUpdate update, string why) => new(UnappliedReason.Authority, update.Kind, Detail: why);

    /// <summary>Removes the messages of exceptions. They may quote the action, and all peers keep a rejection for a long time.</summary>
    private static UnappliedCause WithoutContent(UnappliedCause cause) => cause.Reason switch
    {
        UnappliedReason.Exception => cause with { Detail = cause.Detail?.Split(':')[0] },
        UnappliedReason.Undecodable => cause with { Detail = "the authority could not read it." },
        _ => cause,
    };

    /// <summary>The places that a rejected update leaves. They stay for good, so peers that never could write leave none.</summary>
    private ImmutableArray<EditPlaces> FindPlaces(in LogEntry entry, PeerId author, TState state)
    {
        if (entry.Kind == LogEntry.NoKind || !(table.MayWriteIn(state, author) || table.HasGrantIn(state, author))) return [];
        var parts = PartsOf(entry);
        ImmutableArray<EditPlaces> places =
        [
            .. parts.Select((part, number) => new EditPlaces(number, table.GetPlaces(table.WithoutVersion(part.Kind), part.Action)))
                .Where(static edit => !edit.Bytes.IsEmpty),
        ];
        return ConfirmationWriter.SizeOf(places) <= ConfirmationWriter.MaxPlacesBytes ? places : [];
    }
}
