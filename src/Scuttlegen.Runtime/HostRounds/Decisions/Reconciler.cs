using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>
/// Claims a room in the application's database, and makes its log agree with the decisions there. It appends those that directly follow
/// the log. Other differences come from a restore of either side, and are reported. Only the holder of the lent round may call it.
/// </summary>
internal sealed class Reconciler<TState>(RoundLender<TState> lender, DecisionSettings<TState> settings)
{
    private const int MostNamedUpdates = 50, MostPages = 100;
    private const string WhatToDo = "Make up for that, and then call SkipAsync.";

    private readonly FinalLog<TState> _log = lender.Log;

    // A room that was closed well claims only for its first decision. It may have confirmed other updates by then.
    private ulong? _openedAt = lender.Log.Driver.Use(static replica => replica.Order!.Chain.End.Position);
    private Queue<List<Decision>> _unlogged = [];
    private ImmutableDictionary<string, string?> _apart = [];

    public RoomClaim? Claim { get; private set; }

    /// <summary>
    /// The database must have the decisions before this position. If both sides were restored, devices may have returned some that
    /// neither side has noted.
    /// </summary>
    public long End
    {
        get => Math.Max(Volatile.Read(ref field), lender.RestoredEnd);
        private set => Volatile.Write(ref field, value);
    } = settings.KnownEnd;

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
        if (_unlogged.Count == 0) await ClaimAsync(lent.Tip.End.Position, cancellationToken).ConfigureAwait(false);
        lender.IsInDoubt = _unlogged.TryDequeue(out var decisions);
        if (decisions is null) return true;

        // The verdicts and their date stand, so no guard runs again. Only the term is new.
        var end = lent.Tip.End;
        var payloads = ConfirmationWriter.Write(ref end, lent.Term, CollectionsMarshal.AsSpan(decisions));
        var round = new Round<TState>(lent.Tip.End.Hash, payloads, lent.Tip with { End = end }, decisions, decisions[0].ServerTime);
        await lent.WriteAsync(round with { IsFolded = false }, cancellationToken).ConfigureAwait(false);
        _log.Logger.DecisionRecovered(decisions[0].Stamp);
        return false;
    }

    public void NoteLogged(IDecisionAttempt decision)
    {
        Claim = Claim! with { End = decision.End };
        End = decision.End;
        ImmutableInterlocked.TryRemove(ref _apart, decision.Key, out _);
        lender.IsInDoubt = false;
    }

    /// <summary>Any thread may call this.</summary>
    public async Task DismissAsync(string key, CancellationToken cancellationToken)
    {
        await settings.Tables.DismissAsync(settings.Room, key, cancellationToken).ConfigureAwait(false);
        ImmutableInterlocked.Update(ref _apart, apart => apart.SetItem(key, null));
    }

    private static string Describe(string? kind, Stamp stamp, DateTimeOffset decidedAt) => $"{kind} {stamp:S} of {decidedAt:u}";

    private static string DescribeUnlogged(List<Decision> decisions)
    {
        var update = decisions is [var first, ..]
            ? Describe(first.Kind, first.Stamp, DateTimeOffset.FromUnixTimeMilliseconds(first.ServerTime))
            : "its content is erased";
        return $"The database has accepted an update that the restored room lacks: {update}. Its device may still bring it. {WhatToDo}";
    }

    private async Task ClaimAsync(ulong position, CancellationToken cancellationToken)
    {
        var from = (long)(lender.IsInDoubt ? position : _openedAt ?? position);
        Review review = null!;
        Claim = await Task.Run(() => settings.Tables.ClaimAsync(settings.Room, from, ReviewAsync, cancellationToken), cancellationToken)
            .WaitAsync(cancellationToken).ConfigureAwait(false);
        End = Claim.End;
        _unlogged = review.Unlogged;
        Volatile.Write(ref _apart, review.Apart.ToImmutableDictionary(static row => row.Key, static row => row.Mismatch));
        _openedAt = null;

        async Task<DecisionRows> ReviewAsync(DecisionRows stored)
        {
            // The row is locked. If this is still the room's last opening, any later one claims after this.
            await settings.CheckOwnerAsync().ConfigureAwait(false);
            review = Compare(stored, (long)position);
            var known = Math.Min(End, (long)position);
            if (stored.End < known && await DescribeGapAsync(stored.End, cancellationToken).ConfigureAwait(false) is { } gap)
                review.Apart.Add(new(settings.Room, $"{stored.End:x16}{known:x16}", Position: null, IsAccepted: false, Content: null, gap));
            cancellationToken.ThrowIfCancellationRequested();
            return new DecisionRows(Math.Max(review.End, known), [.. review.Apart.Except(stored.Rows)]);
        }
    }

    private Review Compare(DecisionRows stored, long position)
    {
        var encryption = _log.Driver.Use(static replica => replica.Context.Encryption.ForAnotherThread());
        var unlogged = new Queue<List<Decision>>();
        var apart = stored.Rows.FindAll(static row => row.Position is null);
        foreach (var row in stored.Rows.Where(static row => row.Position is not null).OrderBy(static row => row.Position))
        {
            var decisions = DecisionContent.Read(row, encryption);
            if (row.Position == position && decisions is not [] && decisions.TrueForAll(IsNew))
            {
                unlogged.Enqueue(decisions);
                position += decisions.Count;
            }
            else
            {
                apart.Add(row with { Position = null, Mismatch = row.IsAccepted ? DescribeUnlogged(decisions) : null });
            }
        }

        return new Review(Math.Min(stored.End, position), unlogged, apart);

        bool IsNew(Decision decision) => _log.Driver.Use(replica =>
            !replica.Order!.Decided.Contains(decision.Key)
            && decision.Sequence > replica.Order.Decided.LastSequenceOf(decision.Stamp.Source));
    }

    /// <summary>Names the accepted updates from a position on, whose decisions a restored database lacks, if there are any.</summary>
    private async Task<string?> DescribeGapAsync(long from, CancellationToken cancellationToken)
    {
        await _log.Driver.WatchAsync(static replica => replica.Order!.IsShown ? replica : null, cancellationToken).ConfigureAwait(false);
        var position = _log.End.Updates;
        var lost = new List<string>();
        byte[]? bookmark = null;
        var pages = 0;
        do
        {
            (var page, bookmark) = await _log.History.ReadPageAsync(bookmark, cancellationToken).ConfigureAwait(false);
            foreach (var (_, (update, decidedAt, rejection)) in RoomHistory<TState>.Decode(_log.Driver.Table, page))
            {
                if (--position >= from && rejection is null && update.GetParts().Any(IsDecided))
                    lost.Add(Describe(update.Kind, update.Stamp, decidedAt));
            }
        }
        while (bookmark is not null && position > from && ++pages < MostPages);

        var named = $"The restored database lacks the decisions on {lost.Count} accepted updates. "
            + $"The first are: {string.Join(", ", Enumerable.Reverse(lost).Take(MostNamedUpdates))}. ";
        var unread = $"After a restore, the database may lack decisions among {position - from} erased or much older updates. ";
        var report = (lost is [] ? "" : named) + (position > from ? unread : "");
        return report.Length == 0 ? null : report + WhatToDo;

        bool IsDecided(Update part) => settings.Handlers.Any(handler => handler.Route.Takes(part.Action));
    }

    private sealed record Review(long End, Queue<List<Decision>> Unlogged, List<StoredDecision> Apart);
}
