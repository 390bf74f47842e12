using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// Decides the updates of one room with the application's database, one at a time. If a transaction has surely failed, only its update
/// and the dependants wait. If the outcome is unknown, the room is in doubt until the <see cref="Reconciler{TState}"/> has read it.
/// </summary>
/// <param name="lender">The room.</param>
/// <param name="settings">Its handlers and its database.</param>
/// <param name="earlier">What the last opening has left unfinished. It is reported until this one knows better.</param>
internal sealed class Decider<TState>(RoundLender<TState> lender, DecisionSettings<TState> settings, IReadOnlyList<Backlog> earlier)
{
    private const string FailurePrefix = "decision/", MismatchPrefix = "mismatch/", Reconciling = "room";

    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));
    private static readonly TimeSpan LongestRest = TimeSpan.FromSeconds(3);

    private readonly FinalLog<TState> _log = lender.Log;
    private readonly Reconciler<TState> _reconciler = new(lender, settings);
    private readonly DateTimeOffset _openedAt = lender.Log.Time.GetUtcNow();
    private readonly long _began = lender.Log.Time.GetTimestamp();

    // The failed work: by the key of its update, or under Reconciling.
    private readonly ConcurrentDictionary<string, Failure> _failures = new(
        from backlog in earlier
        where backlog.Consumer.StartsWith(FailurePrefix, StringComparison.Ordinal)
        select KeyValuePair.Create(backlog.Key ?? Reconciling, new Failure(backlog, Update: null, Pause: default, RetryAt: default)));

    private readonly ConcurrentDictionary<string, bool> _skipped = [];
    private volatile bool _mustReconcile =
        earlier.Any(static backlog => IsMismatch(backlog) || backlog.Consumer == FailurePrefix + Reconciling);
    private volatile bool _isBusy;

    // A slow failure is followed by some time for the updates that need no decision.
    private TimeSpan _restsUntil;

    /// <inheritdoc cref="RoomClaim.End"/>
    public long End => _reconciler.End;

    /// <summary>Whether work is running that has not failed before.</summary>
    public bool IsBusy => _isBusy;

    public bool IsDone => !_isBusy && !_mustReconcile && !lender.IsInDoubt;

    /// <summary>Whether the whole room waits for a database that does not answer.</summary>
    public bool IsStalled => lender.IsInDoubt && _failures.ContainsKey(Reconciling);

    private TimeSpan Now => _log.Time.GetElapsedTime(_began);

    public IEnumerable<Backlog> FindBacklogs()
    {
        ForgetDecided();
        var mismatches = _reconciler.HasClaimed
            ? _reconciler.Apart.Where(static row => row.Value is not null).Select(row => ToBacklog(row.Key, row.Value!))
            : earlier.Where(IsMismatch);
        return _failures.Values.Select(static failure => failure.Backlog).Concat(mismatches)
            .Where(backlog => backlog.Key is null || !_skipped.ContainsKey(backlog.Consumer))
            .OrderBy(static backlog => backlog.Consumer, StringComparer.Ordinal);

        Backlog ToBacklog(string key, string report) => earlier.FirstOrDefault(backlog => backlog.Consumer == MismatchPrefix + key)
            ?? new Backlog(MismatchPrefix + key, _openedAt, report, HasFailed: true) { Key = key };
    }

    /// <summary>Compares the room with the database again, and ends the pauses after failures.</summary>
    public void Retry()
    {
        foreach (var (key, failure) in _failures) _failures.TryUpdate(key, failure with { RetryAt = default }, failure);
        _mustReconcile = true;
        _log.Wake();
    }

    /// <summary>Rejects an update whose decision fails, or ends the report of a mismatch.</summary>
    /// <returns>Whether there was such work.</returns>
    public async Task<bool> SkipAsync(string key, CancellationToken cancellationToken)
    {
        if (FindBacklogs().FirstOrDefault(backlog => backlog.Key == key) is not { } stuck) return false;
        if (IsMismatch(stuck)) await _reconciler.DismissAsync(key, cancellationToken).ConfigureAwait(false);
        _skipped[stuck.Consumer] = true;
        _log.Logger.WorkSkipped("The decision", key);
        _log.Wake();
        return true;
    }

    public async Task RunAsync(CancellationToken stop)
    {
        using var timer = _log.Time.CreateTimer(_ => _log.Wake(), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        while (true)
        {
            // Pauses end between two turns.
            var tick = _failures.IsEmpty && Now >= _restsUntil ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(1);
            timer.Change(tick, tick);
            PendingUpdate? update = null;
            using var lent = await lender.BorrowAsync(() => HasWork(out update), stop).ConfigureAwait(false);
            var key = update is null ? Reconciling : KeyOf(update.Key);
            var began = Now;
            _isBusy = !_failures.ContainsKey(key);
            try
            {
                if (update is null) await ReconcileAsync(lent, stop).ConfigureAwait(false);
                else await DecideAsync(lent, update, stop).ConfigureAwait(false);
                _failures.TryRemove(key, out _);
            }
            catch (Exception failure)
            {
                // Handlers and database providers may throw anything, also when they are cancelled.
                stop.ThrowIfCancellationRequested();
                _restsUntil = Now + new TimeSpan(Math.Min((Now - began).Ticks, LongestRest.Ticks));
                NoteFailure(key, update, failure);
            }
            finally
            {
                _isBusy = false;
            }
        }
    }

    /// <summary>Decides an update and writes its verdict. It may have to use the round for an earlier decision instead.</summary>
    /// <returns>Why the update was rejected, if it was.</returns>
    public async Task<UnappliedCause?> DecideAsync(LentRound<TState> lent, PendingUpdate update, CancellationToken stop)
    {
        var key = KeyOf(update.Key);
        if (_skipped.ContainsKey(FailurePrefix + key))
            update = update with { Rejection = new(UnappliedReason.Authority, update.Kind, Detail: "an operator has given it up.") };
        var judged = await lent.JudgeNewAsync(update, stop).ConfigureAwait(false);
        if (judged.Decisions[0].Cause is { } refusal)
        {
            await lent.WriteAsync(judged, stop).ConfigureAwait(false);
            return refusal;
        }

        if (_reconciler.Claim is null && !await ReconcileAsync(lent, stop).ConfigureAwait(false)) return null;
        var encryption = _log.Driver.Use(static replica => replica.Context.Encryption.ForAnotherThread());
        var attempt = new DecisionAttempt<TState>(settings, lent, update, encryption)
        {
            Key = key,
            Stamp = judged.Decisions[0].Stamp,
            MayBeStored = _failures.ContainsKey(key) || _reconciler.Apart.ContainsKey(key),
        };
        var claim = _reconciler.Claim!;
        try
        {
            await WithTimeoutAsync(token => Task.Run(() => CommitAsync(token), token).WaitAsync(token), stop).ConfigureAwait(false);
            lender.IsInDoubt = true;
            await lent.WriteAsync(attempt.Round!, stop, () => _reconciler.NoteLogged(attempt)).ConfigureAwait(false);
            return attempt.Round!.Decisions[0].Cause;
        }
        catch
        {
            if (!attempt.Abandon()) lender.IsInDoubt = true;
            if (!stop.IsCancellationRequested) _reconciler.ForgetClaim();
            throw;
        }

        async Task CommitAsync(CancellationToken cancellationToken)
        {
            // A device has stored its update. The host must do so too, or a crash would free the sequence for another one.
            await WhenOwnIsDurableAsync(update, cancellationToken).ConfigureAwait(false);
            attempt.UserId = await settings.FindUserAsync(_log.History.AuthorOf(update.Key)).ConfigureAwait(false);
            await settings.Tables.DecideAsync(claim, attempt, cancellationToken).ConfigureAwait(false);
        }
    }

    private static bool IsMismatch(Backlog backlog) => backlog.Consumer.StartsWith(MismatchPrefix, StringComparison.Ordinal);

    private static string KeyOf(Origin update) => Convert.ToHexStringLower(
        SHA256.HashData(Encoding.ASCII.GetBytes($"{update.Source} {update.Batch:x16} {update.Sequence:x16}")), 0, 16);

    /// <summary>Needs the lock. The update is <see langword="null"/> if the work is to reconcile.</summary>
    private bool HasWork(out PendingUpdate? update)
    {
        update = null;
        if ((lender.IsInDoubt || _mustReconcile) && IsDue(Reconciling)) return true;
        if (lender.IsInDoubt || lender.IsMirrorReading) return false;
        update = lender.FindDecidable().FirstOrDefault(next => _failures.IsEmpty || IsDue(KeyOf(next.Key)));
        return update is not null;
    }

    private bool IsDue(string key) => _skipped.ContainsKey(FailurePrefix + key)
        || ((lender.IsInDoubt || Now >= _restsUntil) && !(Now < _failures.GetValueOrDefault(key)?.RetryAt));

    private async Task<bool> ReconcileAsync(LentRound<TState> lent, CancellationToken stop)
    {
        var agrees = false;
        try
        {
            await WithTimeoutAsync(async token => agrees = await _reconciler.StepAsync(lent, token).ConfigureAwait(false), stop)
                .ConfigureAwait(false);
        }
        catch
        {
            _reconciler.ForgetClaim();
            throw;
        }

        _mustReconcile = false;
        _failures.TryRemove(Reconciling, out _);
        return agrees;
    }

    private async Task WhenOwnIsDurableAsync(PendingUpdate update, CancellationToken cancellationToken) => await _log.Driver.WatchAsync(
        replica => update.Key.Source != replica.Self || replica.Parts.Own.Outbox.LastDurable >= update.Key.Sequence ? this : null,
        cancellationToken).ConfigureAwait(false);

    private async Task WithTimeoutAsync(Func<CancellationToken, Task> work, CancellationToken stop)
    {
        var limit = DecisionSettings<TState>.Timeout;
        using var timeout = new CancellationTokenSource(limit, _log.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        try
        {
            await work(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw new TimeoutException($"The transaction has not ended within {limit.TotalSeconds} s.");
        }
    }

    private void NoteFailure(string key, PendingUpdate? update, Exception exception)
    {
        var before = _failures.GetValueOrDefault(key);
        var pause = Retries.After(before?.Pause ?? default);
        var (work, consequence) = update is not null ? ($"The decision on '{update.Kind}'", " Later updates of its author wait.")
            : ("Reading its decisions from the database", lender.IsInDoubt ? " The room decides nothing until then." : "");
        _log.Logger.WorkFailed(exception, work, pause.TotalSeconds);
        var problem = $"{work} fails with {exception.GetType().Name}, and is tried again.{consequence}";
        var backlog = new Backlog(FailurePrefix + key, before?.Backlog.Since ?? _log.Time.GetUtcNow(), problem, HasFailed: true)
        {
            Key = update is null ? null : key,
            Cause = Backlog.Describe(exception),
        };
        _failures[key] = new Failure(backlog, update?.Key, pause, Now + pause);
    }

    /// <summary>A decision whose commit seemed to fail may have been found in the database since.</summary>
    private void ForgetDecided()
    {
        foreach (var failure in _failures.Where(static failure => failure.Key != Reconciling))
        {
            if (failure.Value.Update is { } key ? _log.Driver.Use(replica => replica.Order!.Decided.Contains(key)) : _log.IsDecided)
                _failures.TryRemove(failure);
        }
    }

    private sealed record Failure(Backlog Backlog, Origin? Update, TimeSpan Pause, TimeSpan RetryAt);
}
