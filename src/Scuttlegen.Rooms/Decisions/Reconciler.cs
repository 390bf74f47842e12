using System.Collections.Immutable;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Claims a room in the application's database, and makes its log agree with the decisions there. It appends those that directly follow
/// the log. Other differences come from a restore of either side, and are reported. Only the holder of the lent round may call it.
/// </summary>
internal sealed class Reconciler<TState>(RoundLender<TState> lender, RoomDecisions<TState> room, MissedDecisions<TState>? missed)
{
    // A lost cut may return after a resume, and replace the verdicts since then. This many are checked.
    private const int MostReplaced = 10_000;

    private readonly FinalLog<TState> _log = lender.Log;

    // A room that was closed well claims only for its first decision. It may have confirmed other updates by then.
    private long? _openedAt = lender.OpenedAt;
    private Queue<StoredVerdict> _unlogged = [];
    private ImmutableDictionary<string, string?> _apart = [];

    // The scheduled actions that a host of 0.4.0 has accepted and the log lacks, the earliest first.
    private List<(string Key, StoredVerdict Verdict)> _formerEntries = [];

    public RoomClaim? Claim { get; private set; }

    /// <summary>
    /// The database must have the decisions before this position. If both sides were restored, devices may have returned some that
    /// neither side has noted.
    /// </summary>
    public long End
    {
        get => Math.Max(Volatile.Read(ref field), lender.RestoredEnd);
        private set => Volatile.Write(ref field, value);
    } = room.KnownEnd;

    /// <summary>The rows without a position, each with its report, if any.</summary>
    public ImmutableDictionary<string, string?> Apart => Volatile.Read(ref _apart);

    public bool HasClaimed => _openedAt is null;

    public void ForgetClaim()
    {
        Claim = null;
        _unlogged.Clear();
    }

    /// <summary>Takes one step. If that appends a decision, the round is used up, and the room is still in doubt.</summary>
    /// <returns>Whether log and database agree.</returns>
    public async Task<bool> StepAsync(LentRound<TState> lent, CancellationToken cancellationToken)
    {
        if (_unlogged.Count == 0) await ClaimAsync(lent.Position, cancellationToken).ConfigureAwait(false);
        var agrees = !_unlogged.TryDequeue(out var next);
        await lender.ReconcileAsync(lent, next, cancellationToken).ConfigureAwait(false);
        return agrees;
    }

    /// <summary>Finds the key under which a host of 0.4.0 has accepted a schedule's entry that the log lacks, if it has.</summary>
    public string? FindFormer(HostUpdate update, DateTimeOffset due) => _formerEntries
        .Find(row => Apart.ContainsKey(row.Key) && row.Verdict.DecidedAt >= due && ScheduledKey.HasSameAction(row.Verdict, update)).Key;

    public void NoteLogged(IDecisionAttempt decision)
    {
        Claim = Claim! with { End = decision.End };
        End = decision.End;
        if (decision.EarlierKey is { } earlier) ImmutableInterlocked.TryRemove(ref _apart, earlier, out _);
        if (decision.Report is { } report) ImmutableInterlocked.Update(ref _apart, apart => apart.SetItem(report.Key, report.Mismatch));
    }

    /// <summary>Any thread may call this.</summary>
    public async Task DismissAsync(string key, CancellationToken cancellationToken)
    {
        await room.Shared.Tables.DismissAsync(room.Id, key, cancellationToken).ConfigureAwait(false);
        ImmutableInterlocked.Update(ref _apart, apart => apart.SetItem(key, null));
    }

    private async Task ClaimAsync(long position, CancellationToken cancellationToken)
    {
        await missed!.CompareOnceAsync(cancellationToken).WaitAsync(cancellationToken).ConfigureAwait(false);
        var from = lender.IsInDoubt ? position : _openedAt ?? position;
        var isRestored = lender is { IsInDoubt: true, RestoredEnd: > 0 };
        var first = isRestored ? from - MostReplaced : from;

        // A second connection could have to wait for the claim's transaction.
        var agreed = isRestored ? await missed.Agreed.FindEndAsync(cancellationToken).ConfigureAwait(false) : 0;
        Review review = null!;
        Claim = await Task.Run(() => room.Shared.Tables.ClaimAsync(room.Id, first, ReviewAsync, cancellationToken), cancellationToken)
            .WaitAsync(cancellationToken).ConfigureAwait(false);
        End = Claim.End;
        _unlogged = review.Unlogged;
        Volatile.Write(ref _apart, review.Apart.ToImmutableDictionary(static row => row.Key, static row => row.Mismatch));
        var codec = new VerdictCodec<TState>(_log);
        _formerEntries =
        [
            .. from row in review.Apart
               let verdict = codec.Read(row.Key, row.Content)
               where verdict is not null && ScheduledKey.IsFormer(row.Key, verdict)
               orderby verdict.DecidedAt
               select (row.Key, verdict),
        ];
        _openedAt = null;

        async Task<DecisionRows> ReviewAsync(DecisionRows stored)
        {
            // The row is locked. If this is still the room's last opening, any later one claims after this.
            await room.CheckOwnerAsync().ConfigureAwait(false);
            review = Compare(stored, from, position);
            List<StoredDecision> reported = [.. review.Apart];
            if (isRestored && await WithdrawReportsAsync(review.Apart, cancellationToken).ConfigureAwait(false))
                await missed.NoteDoubtAsync(cancellationToken).ConfigureAwait(false);
            var known = Math.Min(End, position);
            var held = Math.Max(stored.End, agreed);
            if (held < known && await DescribeGapAsync(held, reported, cancellationToken).ConfigureAwait(false) is { } gap)
                review.Apart.Add(new(room.Id, $"{stored.End:x16}{known:x16}", Position: null, IsAccepted: false, Content: null, gap));
            cancellationToken.ThrowIfCancellationRequested();
            return new DecisionRows(Math.Max(review.End, known), [.. review.Apart.Except(stored.Rows)]);
        }
    }

    private Review Compare(DecisionRows stored, long from, long position)
    {
        var codec = new VerdictCodec<TState>(_log);
        var unlogged = new Queue<StoredVerdict>();
        var apart = stored.Rows.FindAll(static row => row.Position is null);
        foreach (var row in stored.Rows.Where(static row => row.Position is not null).OrderBy(static row => row.Position))
        {
            var verdict = codec.Read(row.Key, row.Content);
            if (row.Position == position && verdict is { IsNew: true })
            {
                unlogged.Enqueue(verdict);
                position += verdict.Length;
            }
            else if (row.Position >= from || verdict is { IsNew: true })
            {
                apart.Add(DecisionReport.SetApart(row, verdict));
            }
        }

        return new Review(Math.Min(stored.End, position), unlogged, apart);
    }

    /// <summary>A device that returns after the resume may bring a cut with updates that were reported as lost.</summary>
    private async Task<bool> WithdrawReportsAsync(List<StoredDecision> apart, CancellationToken cancellationToken)
    {
        var hasErased = apart.Exists(static row => row is { IsAccepted: true, Mismatch: not null, Content: null });
        var refuted = hasErased ? await ListRefutedAsync(cancellationToken).ConfigureAwait(false) : [];
        var codec = new VerdictCodec<TState>(_log);
        var returned = apart.Index().Where(each => each.Item is { Mismatch: { } report } row
            && (codec.Read(row.Key, row.Content) is { } verdict ? lender.SeemsAccepted(verdict) : refuted.Contains(report))).ToList();
        foreach (var (index, row) in returned) apart[index] = row with { Mismatch = null };
        return returned is not [];
    }

    /// <summary>The reports that the latest accepted updates prove wrong.</summary>
    private async Task<HashSet<string>> ListRefutedAsync(CancellationToken cancellationToken)
    {
        await _log.WhenShownAsync(cancellationToken).ConfigureAwait(false);
        return await _log.History.ReadBackAsync(cancellationToken).Take(MostReplaced).Where(static update => update.AcceptedActions.Any())
            .Select(DecisionReport.Lacking).ToHashSetAsync(cancellationToken: cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Names the accepted updates from a position on, whose decisions a restored database lacks, if there are any.</summary>
    private async Task<string?> DescribeGapAsync(long from, List<StoredDecision> apart, CancellationToken cancellationToken)
    {
        await _log.WhenShownAsync(cancellationToken).ConfigureAwait(false);
        var reached = _log.End.Updates;
        var lost = new List<PlacedUpdate>();
        await foreach (var update in _log.History.ReadBackAsync(cancellationToken).ConfigureAwait(false))
        {
            reached = update.Position;
            if (reached < from) break;
            if (update.AcceptedActions.Any(lender.NeedsDecision)) lost.Add(update);
        }

        if (reached > from) await missed!.NoteDoubtAsync(cancellationToken).ConfigureAwait(false);
        DecisionReport.RemoveDecided(lost, apart, new VerdictCodec<TState>(_log));
        return DecisionReport.Join($"The restored database lacks the decisions on {lost.Count} accepted updates.", lost);
    }

    private sealed record Review(long End, Queue<StoredVerdict> Unlogged, List<StoredDecision> Apart);
}
