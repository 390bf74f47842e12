using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Writes this peer's own actions: signs, encodes, stamps, checks, reduces and logs them. All writes share these checks.</summary>
/// <param name="table">The store's codecs, signers and verifiers.</param>
/// <param name="store">The store and room.</param>
/// <param name="own">Stamps the updates, and holds them until they are durable.</param>
/// <param name="timeline">The history to which the updates are appended.</param>
/// <param name="plainText">Knows whether the room is encrypted.</param>
internal sealed class OwnActions<TState>(
    ReplayTable<TState> table, StoreId store, OwnFeed own, Timeline<TState> timeline, PlainTextGuard<TState> plainText)
{
    private readonly ActionEncoder<TState> _encoder = new(table) { RefusesHarmfulValues = true };
    private readonly ImmutableArray<KindHooks> _hooks = table.Hooks;

    /// <summary>The role that recent attempts to write have lacked, if any.</summary>
    public AccessRole LackedRole { get; private set; }

    /// <summary>Reduces an action and logs it. An action of a local kind is only reduced: it is neither stored nor sent.</summary>
    /// <param name="kind">The index of the action's kind in the store's table.</param>
    /// <param name="action">The action.</param>
    /// <param name="wallClock">The time, in milliseconds since the Unix epoch.</param>
    /// <param name="mustTakeEffect">
    /// Whether the action is refused if a guard says no, or a reducer throws. Otherwise it is logged, for an authority to judge.
    /// </param>
    /// <exception cref="HistoryHaltedException">The history is halted.</exception>
    /// <exception cref="OverflowException">The logical clock or the feed's sequences are exhausted.</exception>
    public WriteResult Write(int kind, object action, long wallClock, bool mustTakeEffect)
    {
        if (timeline.Halt is { } reason) throw new HistoryHaltedException(reason);
        NoteAttempt(kind, action, AccessRole.Writer);
        var group = action as ActionGroup;
        Unwrap(ref kind, ref action);
        _encoder.IsTrial = false;
        if (Check(kind, action, wallClock, states: null, out var draft) is { } refusal) return WriteResult.Refused(refusal);
        if (mustTakeEffect && draft.Prediction is { } cause) return WriteResult.Refused(cause);

        // The entry belongs at the end of the history, because its logical time is later than all others there. One without effect is
        // folded again, which raises the events that tell of it.
        var entry = draft.Entry;
        if (draft.Prediction is null) timeline.Append(in entry, draft.State);
        else timeline.Append(in entry);

        // An entry without a sequence belongs to a local action.
        if (entry.Sequence == 0) own.NoteLocal(entry.Time);
        else Log(kind, in entry, draft.Payload, group?.Tag ?? default);
        group?.Logged?.Invoke();
        return new WriteResult(new Stamp(entry.Time, own.Source));
    }

    /// <summary>Finds out whether an action would take effect if it were dispatched now. Changes nothing.</summary>
    /// <returns>Why the action would have no effect; <see langword="null"/> if it would have one.</returns>
    /// <remarks>The list, if any, gets the <see cref="UpdateJudge{TState}.States"/>.</remarks>
    public UnappliedCause? FindObstacle(int kind, object action, long wallClock, List<TState>? states)
    {
        // A reader may ask in order to disable a button. But a service without any role asks, and then turns its client away.
        NoteAttempt(kind, action, AccessRole.Reader);
        Unwrap(ref kind, ref action);
        if (timeline.Halt is { } reason)
            return new UnappliedCause(UnappliedReason.Halted, table.NameOf(kind), Detail: UnappliedCause.Describe(reason));
        _encoder.IsTrial = true;
        return Check(kind, action, wallClock, states, out var draft) ?? draft.Prediction;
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

    /// <summary>Makes the next update, and tries it in the present state.</summary>
    /// <returns>Why the update must not be logged, whoever judges it.</returns>
    private UnappliedCause? Check(int kind, object action, long wallClock, List<TState>? states, out Draft draft)
    {
        draft = default;
        try
        {
            var entry = ToEntry(kind, action, wallClock, out var payload);
            if ((ActionValidation.FindCause(table, in entry) ?? AskVerifiers(in entry)) is { } refusal) return refusal;
            var hasEnded = timeline.TryFold(in entry, _encoder.IsTrial, out var state, out var mistake);
            if (mistake is not null) return NotLogged(kind, mistake);

            // A refused update leaves the state as it is. So only then is the judge needed, who is slower.
            var hasEffect = hasEnded && (!table.HasGuards || IsNew(state));
            draft = new Draft(entry, payload, state, hasEffect && states is null ? null : Judge(in entry, states));
            return null;
        }
        catch (ActionRefusedException refused)
        {
            return refused.Cause;
        }
        catch (Exception exception) when (Exhaustion.IsCauseOf(exception))
        {
            // Memory or stack ran out. The same code may succeed on a peer that has more, and the states would then differ.
            return NotLogged(kind, $"Checking and reducing it threw {UnappliedCause.Describe(exception)}", exception);
        }
    }

    private bool IsNew(TState state) => !typeof(TState).IsValueType && !ReferenceEquals(state, timeline.State);

    private UnappliedCause NotLogged(int kind, string reason, Exception? thrown = null) =>
        UnappliedCause.NotLogged(table.NameOf(kind), $"The action '{table.NameOf(kind)}' was not logged. {reason}", thrown);

    private UnappliedCause? AskVerifiers(in LogEntry entry)
    {
        if (entry.Sequence == 0 || _hooks.IsEmpty) return null;
        if (timeline.Decoder.Verifier.FindRefusal(in entry, own.Source) is not { } refusal) return null;
        var detail = refusal.Exception is { } thrown ? UnappliedCause.Describe(thrown) : null;
        return new UnappliedCause(UnappliedReason.Verifier, refusal.Kind, refusal.Verifier, detail) { Details = new(refusal.Exception) };
    }

    private UnappliedCause? Judge(in LogEntry entry, List<TState>? states)
    {
        var state = timeline.State;
        return new UpdateJudge<TState>(table, timeline.NewContext()) { States = states, KeepsExceptions = true }.Fold(in entry, ref state);
    }

    private void Log(int kind, in LogEntry entry, ReadOnlySpan<byte> payload, BatchTag tag)
    {
        timeline.Decoder.Used.Note(kind, entry.Action);
        if (tag.MaxSize == 0) own.Outbox.Add(table.NameOf(kind), entry.Time, entry.WallClock, payload);
        else own.Outbox.AddTagged(table.NameOf(kind), entry.Time, entry.WallClock, payload, tag);

        // If verifiers read the earlier updates of a feed, keep this update for them: they need it to judge the later ones.
        if (timeline.Decoder.Verifier.ReadsFeeds) timeline.Decoder.Verifier.NoteOwn(in entry, own.Source);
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
            throw ActionRefusedException.SignerThrew(table.NameOf(kind), exception);
        }

        return signed ?? throw ActionRefusedException.SignedAsNull(table.NameOf(kind));
    }

    /// <summary>An update that may be logged.</summary>
    private readonly ref struct Draft(LogEntry entry, ReadOnlySpan<byte> payload, TState state, UnappliedCause? prediction)
    {
        public LogEntry Entry { get; } = entry;

        public ReadOnlySpan<byte> Payload { get; } = payload;

        /// <summary>The state after the update.</summary>
        public TState State { get; } = state;

        /// <summary>Why the update has no effect in the present state; <see langword="null"/> if it has one.</summary>
        public UnappliedCause? Prediction { get; } = prediction;
    }
}
