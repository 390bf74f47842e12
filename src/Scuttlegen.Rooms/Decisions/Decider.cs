using System.Collections.Concurrent;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>An update has to wait for another build. The message has no content of the update.</summary>
internal sealed class UndecidableException(string message) : InvalidOperationException(message);

/// <summary>
/// Decides the updates of one room with the application's database, one at a time. If a transaction has surely failed, only its update
/// and the dependants wait. If the outcome is unknown, the room is in doubt until the <see cref="Reconciler{TState}"/> has read it.
/// </summary>
internal sealed class Decider<TState> : IRoomWork
{
    private const string FailurePrefix = "decision/", MismatchPrefix = "mismatch/", Reconciling = "room";

    private static readonly TimeSpan LongestRest = TimeSpan.FromSeconds(3), LongestTransaction = TimeSpan.FromSeconds(30);

    private readonly RoundLender<TState> _lender;
    private readonly RoomDecisions<TState> _room;
    private readonly FinalLog<TState> _log;
    private readonly Reconciler<TState> _reconciler;
    private readonly List<Backlog> _earlierMismatches;
    private readonly DateTimeOffset _openedAt;
    private readonly long _began;

    // By the key of the update, or under Reconciling. The failures of an earlier opening have no update.
    private readonly Failures<string, (Backlog Backlog, HostUpdate? Update)> _failures;
    private readonly ConcurrentDictionary<string, bool> _dismissed = [];
    private volatile bool _mustReconcile, _isBusy;

    // A slow failure is followed by some time for the updates that need no decision.
    private TimeSpan _restsUntil;

    // New updates and failed ones take turns, so that neither kind keeps the other waiting.
    private bool _hasJustRetried;

    /// <param name="lender">The room's rounds.</param>
    /// <param name="room">Its handlers and databases.</param>
    /// <param name="missed">Set if this build has a database.</param>
    /// <param name="earlier">The backlogs of the last opening. They are reported until their work is tried again.</param>
    public Decider(RoundLender<TState> lender, RoomDecisions<TState> room, MissedDecisions<TState>? missed, List<Backlog> earlier)
    {
        _lender = lender;
        _room = room;
        _log = lender.Log;
        _reconciler = new Reconciler<TState>(lender, room, missed);
        if (missed is not null) missed.SetApart += Retry;
        missed?.DecidedEnd = () => End;
        _openedAt = _log.Time.GetUtcNow();
        _began = _log.Time.GetTimestamp();
        _failures = new(_log.Time, new Backoff(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1)));
        foreach (var backlog in earlier.Where(static backlog => backlog.Consumer.StartsWith(FailurePrefix, StringComparison.Ordinal)))
            _failures.Restore(backlog.Key ?? Reconciling, backlog.Since, (backlog, null));
        _earlierMismatches = earlier.FindAll(IsMismatch);
        if (!room.HasDatabase) _failures.Forget(Reconciling);
        _mustReconcile = room.HasDatabase && (_earlierMismatches is not [] || _failures.Find(Reconciling) is not null);
    }

    /// <inheritdoc cref="RoomClaim.End"/>
    public long End => _reconciler.End;

    public WorkState State => _isBusy ? WorkState.Busy : WorkState.Idle;

    public bool IsDone => !_isBusy && !_mustReconcile && !_lender.IsInDoubt;

    /// <summary>Whether the whole room waits for a database that does not answer.</summary>
    public bool IsStalled => _lender.IsInDoubt && _failures.Find(Reconciling) is not null;

    public bool IsFailing => !_failures.IsEmpty;

    private TimeSpan Now => _log.Time.GetElapsedTime(_began);

    public IEnumerable<Backlog> FindBacklogs()
    {
        // A decision whose commit seemed to fail may have been found in the database since.
        _failures.Forget((key, why) => key != Reconciling && (why.Update is { } update ? _lender.HasVerdict(update) : _log.IsDecided));
        var mismatches = _reconciler.HasClaimed
            ? _reconciler.Apart.Where(static row => row.Value is not null).Select(row => ToBacklog(row.Key, row.Value!))
            : _earlierMismatches;
        return _failures.All.Select(static each => each.Value.Why.Backlog with { Since = each.Value.Since }).Concat(mismatches)
            .Where(backlog => !_dismissed.ContainsKey(backlog.Consumer) && !_log.Leases.IsSkipped(backlog.Consumer))
            .OrderBy(static backlog => backlog.Consumer, StringComparer.Ordinal);

        Backlog ToBacklog(string key, string report) => _earlierMismatches.Find(backlog => backlog.Consumer == MismatchPrefix + key)
            ?? new Backlog(MismatchPrefix + key, _openedAt, report, HasFailed: true) { Key = key };
    }

    /// <summary>Also compares the room with the database again.</summary>
    public void Retry() => _log.ChangeWithoutLock(() =>
    {
        _failures.EndPauses();
        _mustReconcile = _room.HasDatabase;
    });

    /// <summary>Rejects an update whose decision fails, or ends the report of a mismatch.</summary>
    public async Task<bool> SkipAsync(string key, CancellationToken cancellationToken)
    {
        if (FindBacklogs().FirstOrDefault(backlog => backlog.Key == key) is not { } stuck) return false;
        if (IsMismatch(stuck))
        {
            if (!_room.HasDatabase) return false;
            await _reconciler.DismissAsync(key, cancellationToken).ConfigureAwait(false);
            _dismissed[stuck.Consumer] = true;
        }
        else
        {
            await _log.SkipAsync(stuck.Consumer).ConfigureAwait(false);
        }

        _log.Logger.WorkSkipped("The decision", key);
        return true;
    }

    public Task RunAsync(CancellationToken stop) => Loops.RunTogetherAsync(
        [DecideAllAsync, token => _room.KeepNotingAsync(() => End, token), _room.Lost.WaitAsync], stop);

    /// <summary>Decides a scheduled action. A rejection writes nothing, because the schedule tries the action again.</summary>
    /// <param name="lent">The round.</param>
    /// <param name="update">The action.</param>
    /// <param name="entry">The key and the time of its entry in the schedule.</param>
    /// <param name="stop">Ends the wait.</param>
    /// <returns>Whether it was accepted. If not, the round was needed for an earlier decision.</returns>
    /// <exception cref="EntryRefusedException">It was rejected.</exception>
    public async Task<bool> DecideScheduledAsync(
        LentRound<TState> lent, HostUpdate update, (string Key, DateTimeOffset Time) entry, CancellationToken stop) =>
        await DecideAsync(lent, update, entry, stop).ConfigureAwait(false) is { } trial
        && (trial.Refusal is { } refusal ? throw new EntryRefusedException(refusal) : true);

    private static bool IsMismatch(Backlog backlog) => backlog.Consumer.StartsWith(MismatchPrefix, StringComparison.Ordinal);

    private async Task DecideAllAsync(CancellationToken stop)
    {
        using var timer = _log.CreateTurnTimer();
        while (true)
        {
            // A rest and the pauses end between two turns. A timer may fire up to a millisecond early.
            var rest = _restsUntil - Now;
            var tick = _failures.IsEmpty && rest <= TimeSpan.Zero ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(1);
            timer.Change(rest > TimeSpan.Zero ? rest + TimeSpan.FromMilliseconds(2) : tick, tick);
            if (await DecideNextAsync(stop).ConfigureAwait(false) is { } failed) await SetAsideAsync(failed, stop).ConfigureAwait(false);
        }
    }

    /// <returns>The update, if its decision has failed.</returns>
    private async Task<HostUpdate?> DecideNextAsync(CancellationToken stop)
    {
        HostUpdate? update = null;
        using var lent = await _lender.BorrowAsync("an update to decide", () => HasWork(out update), stop).ConfigureAwait(false);
        var key = update?.Key ?? Reconciling;
        var began = Now;
        _isBusy = _failures.Find(key) is null;
        if (update is not null) _hasJustRetried = !_isBusy;
        try
        {
            if (update is null) await ReconcileAsync(lent, stop).ConfigureAwait(false);
            else await DecideAsync(lent, update, entry: null, stop).ConfigureAwait(false);
            _failures.Forget(key);
            return null;
        }
        catch (StaleMirrorsException)
        {
            // The update stays pending, and the refresh is next.
            return null;
        }
        catch (Exception failure)
        {
            // Handlers and database providers may throw anything, also when they are cancelled.
            stop.ThrowIfCancellationRequested();
            _restsUntil = Now + new TimeSpan(Math.Min((Now - began).Ticks, LongestRest.Ticks));
            NoteFailure(key, update, failure);
            return update;
        }
        finally
        {
            if (update is not null) _lender.Early.EndAttempt(update);
            _isBusy = false;
        }
    }

    /// <summary>Needs the lock. The update is <see langword="null"/> if the work is to reconcile.</summary>
    private bool HasWork(out HostUpdate? update)
    {
        update = null;
        if ((_lender.IsInDoubt || _mustReconcile) && IsDue(Reconciling)) return true;
        update = !_lender.MayDecide ? _lender.Early.FindAllowed()
            : _failures.IsEmpty ? _lender.FindDecidable().FirstOrDefault()
            : ChooseNext();
        return update is not null;
    }

    /// <summary>Chooses the first new update, or the failed one that has waited longest.</summary>
    private HostUpdate? ChooseNext() => _lender.FindDecidable().Where(next => IsDue(next.Key))
        .Select(next => (Update: next, FailedAt: _failures.Find(next.Key)?.At))
        .OrderByDescending(next => HasItsTurn(isNew: next.FailedAt is null)).ThenBy(static next => next.FailedAt)
        .FirstOrDefault().Update;

    /// <summary>New and failed updates alternate.</summary>
    private bool HasItsTurn(bool isNew) => isNew == _hasJustRetried;

    private bool IsSkipped(string key) => _log.Leases.IsSkipped(FailurePrefix + key);

    private bool IsDue(string key) => IsSkipped(key) || ((_lender.IsInDoubt || Now >= _restsUntil) && _failures.IsDue(key));

    /// <summary>Decides an update and writes its verdict.</summary>
    /// <returns>The verdict; <see langword="null"/> if the round was needed for an earlier decision.</returns>
    private async Task<Trial<TState>?> DecideAsync(
        LentRound<TState> lent, HostUpdate update, (string Key, DateTimeOffset Time)? entry, CancellationToken stop)
    {
        if (IsSkipped(update.Key))
            update = update.Rejected(new(UnappliedReason.Authority, update.Kind, Detail: "an operator has given it up."));
        else if (_lender.FindObstacle(update) is { } obstacle) throw new UndecidableException(obstacle);
        foreach (var table in _room.OwnEdits)
        {
            if (!await table.IsNeededAsync(stop).ConfigureAwait(false)) continue;
            var author = await WithTimeoutAsync(token => _lender.FindAuthorAsync(update, token), stop).ConfigureAwait(false);
            update = table.ForGuards(update, author, lent.State);
        }

        var guarded = await lent.TryNewAsync(update, stop).ConfigureAwait(false);
        if (guarded.Refusal is not null)
        {
            await lent.WriteAsync(guarded, stop).ConfigureAwait(false);
            return guarded;
        }

        if (_reconciler.Claim is null && !await ReconcileAsync(lent, stop).ConfigureAwait(false)) return null;
        var earlier = entry is var (key, due)
            ? await WithTimeoutAsync(token => FindUnloggedAsync(key, token), stop).ConfigureAwait(false)
                ?? _reconciler.FindFormer(update, due)
            : _failures.Find(update.Key) is not null || _reconciler.Apart.ContainsKey(update.Key) ? update.Key
            : null;
        if (entry is not null) update = update.WithKey(ScheduledKey.Of(entry.Value.Key, update));
        var attempt = new DecisionAttempt<TState>(_room, _log, lent, update)
        {
            Early = _lender.Early,
            Stamp = guarded.Stamp,
            Proposed = guarded.State,
            EarlierKey = earlier,
            IsScheduled = entry is not null,
        };
        var claim = _reconciler.Claim!;
        try
        {
            return await _lender.CommitAsync(lent, CommitAsync, attempt.Abandon, () => _reconciler.NoteLogged(attempt), stop)
                .ConfigureAwait(false);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested && (failure is not EntryRefusedException || _lender.IsInDoubt))
        {
            _reconciler.ForgetClaim();
            throw;
        }

        Task<Trial<TState>> CommitAsync() => WithTimeoutAsync(token => Task.Run(() => TransactAsync(token), token).WaitAsync(token), stop);

        async Task<Trial<TState>> TransactAsync(CancellationToken cancellationToken)
        {
            attempt.Author = await _lender.FindAuthorAsync(update, cancellationToken).ConfigureAwait(false);
            attempt.UserId = await _room.FindUserAsync(attempt.Author).ConfigureAwait(false);
            await _room.Shared.Tables.DecideAsync(claim, attempt, cancellationToken).ConfigureAwait(false);
            return attempt.Trial!;
        }
    }

    /// <summary>Finds the key of a decision on a schedule's entry that a restore has taken out of the log, if there is one.</summary>
    private async Task<string?> FindUnloggedAsync(string entry, CancellationToken cancellationToken)
    {
        var prefix = ScheduledKey.PrefixOf(entry);
        var rows = await Task.Run(() => _room.Shared.Tables.FindAsync(_room.Id, prefix, cancellationToken), cancellationToken)
            .WaitAsync(cancellationToken).ConfigureAwait(false);
        return rows.Find(row => row.Position is null || !ScheduledKey.IsIn(_log, row.Key))?.Key;
    }

    private async Task<bool> ReconcileAsync(LentRound<TState> lent, CancellationToken stop)
    {
        bool agrees;
        try
        {
            agrees = await WithTimeoutAsync(token => _reconciler.StepAsync(lent, token), stop).ConfigureAwait(false);
        }
        catch
        {
            _reconciler.ForgetClaim();
            throw;
        }

        _mustReconcile = false;
        _failures.Forget(Reconciling);
        return agrees;
    }

    /// <summary>Lets the work of other users pass a failed update. If its user is not found, they wait until its next failure.</summary>
    private async Task SetAsideAsync(HostUpdate update, CancellationToken stop)
    {
        try
        {
            _lender.SetAside(update, await WithTimeoutAsync(FindUserAsync, stop).ConfigureAwait(false));
        }
        catch (Exception failure) when (failure is IOException or TimeoutException or System.Data.Common.DbException)
        {
            _log.Logger.WorkFailed(failure, "Finding the user of a failed decision", _failures.Find(update.Key)?.Pause.TotalSeconds ?? 0);
        }

        async Task<HashSet<PeerId>> FindUserAsync(CancellationToken token) =>
            await _room.FindAuthorsAsync(await _lender.FindAuthorAsync(update, token).ConfigureAwait(false)).WaitAsync(token)
                .ConfigureAwait(false);
    }

    private async Task<T> WithTimeoutAsync<T>(Func<CancellationToken, Task<T>> work, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(LongestTransaction, _log.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            return await work(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw new TimeoutException($"The transaction has not ended within {LongestTransaction.TotalSeconds} s.");
        }
    }

    private void NoteFailure(string key, HostUpdate? update, Exception exception)
    {
        var (work, consequence) = update is not null ? ($"The decision on '{update.Kind}'", " Later updates of its author wait.")
            : ("Reading its decisions from the database", _lender.IsInDoubt ? " The room decides nothing until then." : "");
        var problem = exception is UndecidableException
            ? exception.Message + consequence
            : $"{work} fails with {exception.GetType().Name}, and is tried again.{consequence}";
        var backlog = new Backlog(FailurePrefix + key, Since: default, problem, HasFailed: true)
        {
            Key = update?.Key,
            Cause = exception is UndecidableException ? null : Backlog.Describe(exception),
        };
        _log.Logger.WorkFailed(exception, work, _failures.Note(key, (backlog, update)).Pause.TotalSeconds);
    }
}
