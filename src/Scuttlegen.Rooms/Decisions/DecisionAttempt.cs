using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Turns the handlers' outcomes for one update into a finished confirmation, before the commit. A handler may outlast the room's patience,
/// so the attempt can be abandoned from another thread.
/// </summary>
internal sealed class DecisionAttempt<TState>(RoomDecisions<TState> room, FinalLog<TState> log, LentRound<TState> lent, HostUpdate update)
    : IDecisionAttempt
{
    private const string Refused = "the application refuses it.", TooLarge = "it is too large to be confirmed with its answer.";
    private const string RefusedData = "the database refuses its data.";

    private readonly Lock _gate = new();
    private readonly VerdictCodec<TState> _codec = new(log);
    private bool _isAbandoned, _hasBegunCommit;

    // The action whose handler has run last. Failures of the host's own writes are not its fault.
    private Update? _asked;
    private bool _isWritingOwnRows;
    private HostUpdate? _refused;

    public required EarlyDecisions<TState> Early { get; init; }

    public required string? EarlierKey { get; init; }

    public required Stamp Stamp { get; init; }

    /// <summary>Whether a rejection ends the transaction without a commit.</summary>
    public required bool IsScheduled { get; init; }

    /// <summary>The state after the update, without any answer.</summary>
    public required TState Proposed { get; init; }

    public PeerId Author { get; set; }

    public string? UserId { get; set; }

    public long End => lent.Position + 1;

    public bool EditsMirrors => room.Mirrors?.AreChanged(lent.State, Proposed) == true;

    public StoredDecision? Report { get; private set; }

    /// <summary>The verdicts of the last run.</summary>
    public Trial<TState>? Trial { get; private set; }

    public bool MayBeRefused => room.RejectsRefusedData && _asked is not null && !_isWritingOwnRows;

    public void Refuse(DbException refusal)
    {
        var action = _asked!.Value;
        _refused = update.Rejected(Cause(RefusedData) with { Kind = action.Kind }, room.Shared.ExplainRefusal?.Invoke(action, refusal));
        _asked = null;
        log.Logger.DataRefused(refusal, action.Kind, room.Name);
    }

    public async Task<StoredDecision> RunAsync(
        StoredDecision? earlier, IServiceProvider services, Func<Task> save, CancellationToken cancellationToken)
    {
        (_asked, _isWritingOwnRows) = (null, false);
        var (rejected, answer) = earlier is not null ? Repeat(earlier)
            : _refused is not null ? (_refused, null)
            : await AskAsync(services, save, cancellationToken).ConfigureAwait(false);
        _isWritingOwnRows = true;
        foreach (var table in earlier is null && rejected is null ? room.OwnEdits : [])
            await table.NoteAsync(lent.State, Proposed, Author, services, cancellationToken).ConfigureAwait(false);
        var decided = Judge(earlier, rejected, answer);
        if (decided.IsAccepted) await room.KeepFilesAsync(update).ConfigureAwait(false);
        if (decided.IsAccepted && log.Mirrors is { } mirrors) await mirrors.StoreEditsAsync(cancellationToken).ConfigureAwait(false);
        return decided;
    }

    public Task CheckSavedAsync(Func<Task<bool>> isIgnored, CancellationToken cancellationToken)
    {
        return log.Mirrors?.CheckSavedAsync(lent.State, Trial!.State, IsIgnoredAsync, cancellationToken) ?? Task.CompletedTask;

        async Task<bool> IsIgnoredAsync()
        {
            if (!await isIgnored().ConfigureAwait(false)) return false;

            // The loss shows only if the replaced rows are those of the database.
            Early.Exclude(update);
            return true;
        }
    }

    public void BeginCommit()
    {
        lock (_gate)
        {
            ThrowIfAbandoned();
            _hasBegunCommit = true;
            _isWritingOwnRows = false;
        }
    }

    /// <summary>Keeps the attempt from beginning a commit.</summary>
    /// <returns>Whether it has surely committed nothing.</returns>
    public bool Abandon()
    {
        lock (_gate)
        {
            _isAbandoned = true;
            return !_hasBegunCommit;
        }
    }

    private async Task<(HostUpdate? Rejected, EncodedAction? Answer)> AskAsync(
        IServiceProvider services, Func<Task> save, CancellationToken cancellationToken)
    {
        var calls =
            from part in update.ToUpdate(Stamp, log.Table).GetParts()
            from handler in room.Shared.Handlers
            where handler.Route.Takes(part.Action)
            select (Part: handler.Route.Convert(part), handler.Handle);
        var answers = new List<IGossipAction>();
        foreach (var (part, handle) in calls)
        {
            var shown = part;
            foreach (var table in room.OwnEdits)
                shown = await table.ForHandlerAsync(shown, Author, services, cancellationToken).ConfigureAwait(false);
            _asked = part;
            var call = new DecisionCall<TState>(shown, lent.State, UserId, lent.ServerTime, services, cancellationToken);
            var handling = handle(room.Name, call);
            await ((Task)handling).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (call.IsStateRead) Early.Exclude(update);
            var outcome = await handling.ConfigureAwait(false);
            if (outcome.Answers.Any(answer => Early.MayUseMirrors(answer) || EffectRoute.IsRowEdit(answer.GetType())))
                Early.Exclude(update);
            if (!outcome.IsAccepted) return (update.Rejected(Cause(Refused) with { Kind = part.Kind }, outcome.Reason), null);
            answers.AddRange(outcome.Answers);
            await save().ConfigureAwait(false);
        }

        return (null, answers is [] ? null : log.NewEncoder(areValuesNew: true).EncodeOwn(answers));
    }

    /// <summary>A restored log has lost this decision, and a device has brought the update back.</summary>
    private (HostUpdate? Rejected, EncodedAction? Answer) Repeat(StoredDecision earlier) => _codec.Read(earlier.Key, earlier.Content) switch
    {
        null => (earlier.IsAccepted ? null : update.Rejected(Cause(Refused)), null),
        { Refusal: { } cause } => (update.Rejected(cause), null),
        var stored => (null, stored.Answer),
    };

    private StoredDecision Judge(StoredDecision? earlier, HostUpdate? rejected, EncodedAction? answer)
    {
        lock (_gate)
        {
            ThrowIfAbandoned();
            Trial = rejected is null ? Accept(answer) : lent.Try([rejected]);
            if (IsScheduled && earlier is null && Trial.Refusal is { } refusal) throw new EntryRefusedException(refusal);
            Report = earlier is { IsAccepted: true, Content: null } ? ReportLostAnswer() : null;
            return new StoredDecision(room.Id, update.Key, End - 1, IsAccepted: Trial.Refusal is null, _codec.Write(Trial));
        }
    }

    private StoredDecision ReportLostAnswer()
    {
        var key = Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes($"answer {update.Key}")), 0, 16);
        var text = $"The update {DecisionReport.Describe(update.Kind, Stamp, lent.ServerTime)} has come back after a restore. The database "
            + $"had accepted it, but any answer to it was erased. If there was one, the room lacks it. {DecisionReport.WhatToDo}";
        return new StoredDecision(room.Id, key, Position: null, IsAccepted: false, Content: null, text);
    }

    private Trial<TState> Accept(EncodedAction? answer)
    {
        var trial = lent.Try(answer is { } action ? [update, lent.Stamp(action, update).AsAnswer()] : [update]);
        if (trial.Refusal is { } refusal)
            throw new InvalidOperationException($"Nothing was committed, because '{refusal.Kind}' would have no effect. {refusal}");
        return trial.FitsOneConfirmation ? trial : lent.Try([update.Rejected(Cause(TooLarge))]);
    }

    private UnappliedCause Cause(string detail) => new(UnappliedReason.Authority, update.Kind, Detail: detail);

    private void ThrowIfAbandoned()
    {
        if (_isAbandoned) throw new OperationCanceledException("The room has stopped waiting for this decision.");
    }
}
