using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>
/// Turns the handlers' outcomes for one update into a finished confirmation, before the commit. A handler may outlast the room's patience,
/// so the attempt can be abandoned from another thread.
/// </summary>
internal sealed class DecisionAttempt<TState>(
    DecisionSettings<TState> settings, LentRound<TState> lent, PendingUpdate update, RoomEncryption encryption) : IDecisionAttempt
{
    private const string Refused = "the application refuses it.", TooLarge = "it is too large to be confirmed with its answer.";

    private readonly Lock _gate = new();
    private bool _isAbandoned, _hasBegunCommit;

    public required string Key { get; init; }

    public required bool MayBeStored { get; init; }

    public required Stamp Stamp { get; init; }

    public string? UserId { get; set; }

    public long End => (long)lent.Tip.End.Position + 1;

    /// <summary>The verdicts of the last run.</summary>
    public Round<TState>? Round { get; private set; }

    public async Task<StoredDecision> RunAsync(
        StoredDecision? earlier, IServiceProvider services, Func<Task> save, CancellationToken cancellationToken)
    {
        var (cause, answer) = earlier is null ? await AskAsync(services, save, cancellationToken).ConfigureAwait(false) : Repeat(earlier);
        lock (_gate)
        {
            ThrowIfAbandoned();
            Round = cause is null ? Accept(answer) : Reject(cause);
            var isAccepted = Round.Decisions[0].Cause is null;
            return new StoredDecision(settings.Room, Key, End - 1, isAccepted, DecisionContent.Write(Round, encryption));
        }
    }

    public void BeginCommit()
    {
        lock (_gate)
        {
            ThrowIfAbandoned();
            _hasBegunCommit = true;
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

    private async Task<(UnappliedCause? Cause, (string, byte[])? Answer)> AskAsync(
        IServiceProvider services, Func<Task> save, CancellationToken cancellationToken)
    {
        var entry = update.Entry;
        var whole = new Update(Stamp, entry.Sequence, DateTimeOffset.FromUnixTimeMilliseconds(entry.WallClock), update.Kind, entry.Action);
        var calls =
            from part in whole.GetParts()
            from handler in settings.Handlers
            where handler.Route.Takes(part.Action)
            select (Part: handler.Route.Convert(part), handler.Handle);
        var answers = new List<IGossipAction>();
        foreach (var (part, handle) in calls)
        {
            var call = new DecisionCall<TState>(part, lent.Tip.State, UserId, lent.ServerTime, services, cancellationToken);
            var outcome = await handle(call).ConfigureAwait(false);
            if (!outcome.IsAccepted)
                return (Cause(Refused) with { Kind = part.Kind, GivenReason = EncodedReason.Of(outcome.Reason) }, null);
            answers.AddRange(outcome.Answers);
            await save().ConfigureAwait(false);
        }

        return (null, answers is [] ? null : lent.EncodeOwn(answers));
    }

    /// <summary>A restored log has lost this decision, and a device has brought the update back.</summary>
    private (UnappliedCause? Cause, (string, byte[])? Answer) Repeat(StoredDecision earlier) =>
        DecisionContent.Read(earlier, encryption) switch
        {
            [_, var answer] => (null, (answer.Kind!, answer.Payload.ToArray())),
            [var verdict] => (verdict.Cause, null),
            _ => (earlier.IsAccepted ? null : Cause(Refused), null),
        };

    private Round<TState> Accept((string, byte[])? answer)
    {
        var round = lent.Judge(answer is { } action ? [update, lent.Stamp(action, update)] : [update]);
        if (round.Decisions.Find(static decision => decision.Cause is not null)?.Cause is { } refusal)
            throw new InvalidOperationException($"Nothing was committed, because '{refusal.Kind}' would have no effect. {refusal}");
        return round.Payloads.Count == 1 ? round : Reject(Cause(TooLarge));
    }

    private Round<TState> Reject(UnappliedCause cause) => lent.Judge([update with { Rejection = cause }]);

    private UnappliedCause Cause(string detail) => new(UnappliedReason.Authority, update.Kind, Detail: detail);

    private void ThrowIfAbandoned()
    {
        if (_isAbandoned) throw new OperationCanceledException("The room has stopped waiting for this decision.");
    }
}
