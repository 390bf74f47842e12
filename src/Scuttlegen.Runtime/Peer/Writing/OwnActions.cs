using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Dispatches this peer's own actions: signs, encodes, stamps, verifies, reduces and logs them.</summary>
/// <param name="table">The store's codecs, signers and verifiers.</param>
/// <param name="store">The store and room.</param>
/// <param name="own">Stamps the updates, and holds them until they are durable.</param>
/// <param name="timeline">The history to which the updates are appended.</param>
/// <param name="plainText">Knows whether the room is encrypted.</param>
internal sealed class OwnActions<TState>(
    ReplayTable<TState> table, StoreId store, OwnFeed own, Timeline<TState> timeline, PlainTextGuard<TState> plainText)
{
    private readonly ActionEncoder<TState> _encoder = new(table) { DefaultArrays = new() };
    private readonly ImmutableArray<KindHooks> _hooks = table.Hooks;
    private readonly ReducerThrewHandler _refuse = (in entry, exception) =>
        throw ActionRefusedException.Thrown(table.NameOf(entry.Kind), "reducer or guard", exception);

    /// <summary>Whether an action is refused if a reducer or guard throws. Otherwise it is logged, and changes nothing.</summary>
    public bool RefusesFailures { get; init; }

    /// <summary>The role that recent attempts to write have lacked, if any.</summary>
    public AccessRole LackedRole { get; private set; }

    public DefaultArrays DefaultArrays => _encoder.DefaultArrays!;

    /// <summary>Reduces an action and logs it. An action of a local kind is only reduced: it is neither stored nor sent.</summary>
    /// <exception cref="ActionRefusedException">
    /// The action cannot be encoded or is too large; its signer or verifier refused it; or memory or stack ran out while it was reduced.
    /// </exception>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="OverflowException">The logical clock or the feed's sequences are exhausted.</exception>
    /// <returns>The stamp of the new update.</returns>
    public Stamp Dispatch(int kind, object action, long wallClock)
    {
        if (timeline.Halt is { } reason) throw new HistoryHaltedException(reason);
        NoteAttempt(kind, action, AccessRole.Writer);
        var (tag, judged) = action is ActionGroup group ? (group.Tag, group.Judged) : default;
        if (judged is not null && FindObstacle(kind, action, wallClock, states: null) is { } cause)
        {
            judged(cause);
            throw new ActionRefusedException(cause.Kind ?? ActionGroup.Kind, cause.Message);
        }

        Unwrap(ref kind, ref action);
        _encoder.IsTrial = false;
        DefaultArrays.BeginUpdate(refuses: false);
        var entry = ToEntry(kind, action, wallClock, out var payload);

        // An entry without a sequence belongs to a local action.
        var (isLocal, time) = (entry.Sequence == 0, entry.Time);
        if (!isLocal && !_hooks.IsEmpty) ThrowIfRefused(in entry);

        // The entry belongs at the end of the history, because its logical time is later than all others there.
        try
        {
            timeline.Append(in entry, RefusesFailures ? _refuse : null);
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            // Memory or stack ran out. The same reducer may succeed on a peer that has more, and the states would then differ. So do not
            // log this action. Other exceptions of a reducer occur on every peer alike, so RefusesFailures decides about those.
            throw ActionRefusedException.Thrown(table.NameOf(kind), "reducer", exception);
        }

        if (isLocal)
        {
            own.NoteLocal(time);
        }
        else
        {
            timeline.Decoder.Used.Note(kind, entry.Action);
            if (tag.MaxSize == 0) own.Outbox.Add(table.NameOf(kind), time, entry.WallClock, payload);
            else own.Outbox.AddTagged(table.NameOf(kind), time, entry.WallClock, payload, tag);

            // If verifiers read the earlier updates of a feed, keep this update for them: they need it to judge the later ones.
            if (timeline.Decoder.Verifier.ReadsFeeds) timeline.Decoder.Verifier.NoteOwn(in entry, own.Source);
        }

        judged?.Invoke(null);
        return new Stamp(time, own.Source);
    }

    /// <summary>Finds out whether an action would take effect if it were dispatched now. Changes nothing.</summary>
    /// <returns>Why the action would have no effect; <see langword="null"/> if it would have one.</returns>
    /// <remarks>The list, if any, gets the <see cref="UpdateJudge{TState}.States"/>.</remarks>
    public UnappliedCause? FindObstacle(int kind, object action, long wallClock, List<TState>? states)
    {
        // A reader may ask in order to disable a button. But a service without any role asks, and then turns its client away.
        NoteAttempt(kind, action, AccessRole.Reader);
        DefaultArrays.BeginUpdate(refuses: action is ActionGroup { RefusesDefaultArrays: true });
        Unwrap(ref kind, ref action);
        var name = table.NameOf(kind);
        if (timeline.Halt is { } reason) return new UnappliedCause(UnappliedReason.Halted, name, Detail: UnappliedCause.Describe(reason));
        try
        {
            _encoder.IsTrial = true;
            var entry = ToEntry(kind, action, wallClock, out _);
            if (entry.Sequence > 0 && timeline.Decoder.Verifier.FindRefusal(in entry, own.Source) is { } refusal)
            {
                var detail = refusal.Exception is { } thrown ? UnappliedCause.Describe(thrown) : null;
                return new UnappliedCause(UnappliedReason.Verifier, refusal.Kind, refusal.Verifier, detail)
                {
                    Details = new(refusal.Exception),
                };
            }

            var state = timeline.State;
            var judge = new UpdateJudge<TState>(table, timeline.NewContext()) { States = states, KeepsExceptions = true };
            return judge.Fold(in entry, ref state);
        }
        catch (ActionRefusedException refused)
        {
            return new UnappliedCause(UnappliedReason.NotLogged, name, Detail: refused.Message)
            {
                Details = new(refused.InnerException, refused.Invalid),
            };
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            return new UnappliedCause(UnappliedReason.NotLogged, name, Detail: UnappliedCause.Describe(exception));
        }
    }

    /// <summary>The arguments for the signer of an update that is written at <paramref name="wallClock"/>.</summary>
    public (SignerContext Context, History<TState>? History) SignerInput(int kind, long wallClock)
    {
        var timestamp = DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(wallClock, 0, BatchHeader.MaxWallClock));
        var history = HooksOf(kind).HasFlag(KindHooks.SignerHistory) ? timeline.GetHistory() : null;
        return (new SignerContext(own.Source, store, timestamp), history);
    }

    /// <summary>If <c>Dispatch</c> was called with a list of only one action, replaces the list by that action.</summary>
    private static void Unwrap(ref int kind, ref object action)
    {
        if (action is ActionGroup { Parts: [var only] }) (kind, action) = (only.Kind, only.Action);
    }

    private void NoteAttempt(int kind, object action, AccessRole wanted)
    {
        if (!table.TakesGenesis || !NeedsRole(kind, action)) return;
        var role = table.RoleIn(timeline.State, own.Source.Peer);
        if (role >= LackedRole) LackedRole = AccessRole.None;
        if (role < wanted && wanted > LackedRole) LackedRole = wanted;
    }

    private bool NeedsRole(int kind, object action)
    {
        if (action is not ActionGroup group) return kind < table.Kinds.Length && action is not IOpenAction;
        return group.Parts.Any(part => NeedsRole(part.Kind, part.Action));
    }

    private KindHooks HooksOf(int kind) => _hooks.IsEmpty ? KindHooks.None : _hooks[kind];

    /// <summary>
    /// Turns an action into the next entry of the log. A gossiped action is signed and encoded. If decoding can give a different value for
    /// this kind, the entry holds the decoded action instead of <paramref name="action"/>, so that this peer reduces the same value as all
    /// others.
    /// </summary>
    /// <param name="kind">The index of the action's kind in the store's table.</param>
    /// <param name="action">The action.</param>
    /// <param name="wallClock">The time, in milliseconds since the Unix epoch.</param>
    /// <param name="payload">The encoded action, valid until the next action is encoded; empty for a local action.</param>
    /// <exception cref="ActionRefusedException">
    /// The signer threw or returned <see langword="null"/>, or the action cannot be encoded or is too large.
    /// </exception>
    /// <exception cref="OverflowException">The logical clock or the feed's sequences are exhausted.</exception>
    private LogEntry ToEntry(int kind, object action, long wallClock, out ReadOnlySpan<byte> payload)
    {
        wallClock = Math.Clamp(wallClock, 0, BatchHeader.MaxWallClock);
        payload = default;

        if (action is ActionGroup group) return ToEntry(group, wallClock, out payload);

        // Local kinds follow the gossiped ones in the table. Their actions are neither signed nor encoded, and get no sequence.
        if (kind >= table.Kinds.Length) return new LogEntry(action, kind, own.NextTime(wallClock), sequence: 0, wallClock, own.Index);
        plainText.ThrowIfRefused(kind);
        if (!_hooks.IsEmpty) action = SignIfNeeded(kind, action, wallClock);
        payload = _encoder.EncodeNew(kind, action);
        if (!table.RoundTripsExactly(kind)) action = timeline.Decoder.Actions.ReadOwn(kind, payload);
        return new LogEntry(action, kind, own.NextTime(wallClock), own.Outbox.NextSequence, wallClock, own.Index);
    }

    /// <summary>Turns several actions into the next entry of the log. The entry always holds the decoded actions.</summary>
    private LogEntry ToEntry(ActionGroup group, long wallClock, out ReadOnlySpan<byte> payload)
    {
        plainText.ThrowIfRefused(LogEntry.GroupKind);
        var encoded = _encoder.EncodeNew(group, part => (IGossipAction)SignIfNeeded(part.Kind, part.Action, wallClock));
        payload = encoded;
        var decoded = timeline.Decoder.Actions.ReadOwn(LogEntry.GroupKind, encoded);
        return new LogEntry(decoded, LogEntry.GroupKind, own.NextTime(wallClock), own.Outbox.NextSequence, wallClock, own.Index);
    }

    private object SignIfNeeded(int kind, object action, long wallClock)
    {
        if (!HooksOf(kind).HasFlag(KindHooks.Signer)) return action;
        object? signed;
        try
        {
            var (context, history) = SignerInput(kind, wallClock);
            signed = table.Sign(kind, action, context, history);
        }
        catch (Exception exception)
        {
            throw ActionRefusedException.Thrown(table.NameOf(kind), "signer", exception);
        }

        return signed ?? throw ActionRefusedException.SignedAsNull(table.NameOf(kind));
    }

    /// <summary>Asks the verifiers whether they accept a new update of this peer.</summary>
    /// <exception cref="ActionRefusedException">A verifier refused the update or threw.</exception>
    private void ThrowIfRefused(in LogEntry entry)
    {
        VerifierRefusal? refusal;
        try
        {
            refusal = timeline.Decoder.Verifier.FindRefusal(in entry, own.Source);
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            throw ActionRefusedException.Thrown(table.NameOf(entry.Kind), "verifier", exception);
        }

        if (refusal is null) return;
        throw new ActionRefusedException(
            refusal.Kind,
            $"The action '{refusal.Kind}' was not logged: {refusal.Reason}, so it would change nothing on any peer. "
                + "Dispatch only actions that the verifier accepts.",
            refusal.Exception);
    }
}
