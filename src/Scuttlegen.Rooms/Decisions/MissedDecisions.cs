using System.Collections.Immutable;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>
/// Reports the updates that a room has accepted without their decisions, as a host of 0.4.0 does if it lacks the handler. The room stores
/// how far its log is known to be right. An opening that finds more than that compares the rest with the database.
/// </summary>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class MissedDecisions<TState>(
    RoundLender<TState> lender, RoomDecisions<TState> room, KnownDecisions known, Supervisor supervisor, List<Backlog> earlier) : IRoomWork
#pragma warning restore CA1001
{
    private const string Prefix = "missed/", DoubtKey = "dddddddddddddddddddddddddddddddd";

    private readonly FinalLog<TState> _log = lender.Log;
    private readonly long _latest = known.Since.Values.DefaultIfEmpty().Max();
    private readonly SemaphoreSlim _turn = new(1);

    // Null until this opening has compared.
    private volatile CheckedLog? _checked;
    private long _comparedEnd = -1;
    private int _newDoubts;

    /// <summary>Raised when the room's rows without a position have changed.</summary>
    public event Action? SetApart;

    public AgreedLog<TState> Agreed { get; } = new(lender, room);

    /// <inheritdoc cref="Reconciler{TState}.End"/>
    public Func<long> DecidedEnd { get; set; } = static () => long.MaxValue;

    public WorkState State => WorkState.Idle;

    // A paused room may still get updates back from devices. Resuming opens it again.
    public bool IsDone => HasCompared || lender.Pause is not null;

    public bool HasCompared => Volatile.Read(ref _comparedEnd) == End;

    /// <summary>The end of the updates that other openings have decided.</summary>
    private long End => Math.Max(lender.OpenedAt, lender.RestoredEnd);

    public IEnumerable<Backlog> FindBacklogs() => _checked is { } done
        ? done.Reports.Select(static report => new Backlog(Prefix + report.Key, report.FoundAt, report.Text, true) { Key = report.Key })
        : earlier.Where(static backlog => backlog.Consumer.StartsWith(Prefix, StringComparison.Ordinal));

    public void Retry()
    {
    }

    public async Task<bool> SkipAsync(string key, CancellationToken cancellationToken)
    {
        if (!FindBacklogs().Any(backlog => backlog.Key == key)) return false;
        await StoreAsync(dismissed: key, cancellationToken).ConfigureAwait(false);
        return !FindBacklogs().Any(backlog => backlog.Key == key);
    }

    /// <summary>Compares, unless this opening has. Nothing may be decided before that.</summary>
    public Task CompareOnceAsync(CancellationToken cancellationToken) => HasCompared ? Task.CompletedTask : StoreAsync(cancellationToken);

    /// <summary>Stores how far the log is right. After a cut that prunes, the next opening could not find that out.</summary>
    public Task StoreAsync(CancellationToken cancellationToken) => StoreAsync(dismissed: null, cancellationToken);

    /// <summary>Lists <see cref="DecisionReport.Doubt"/>, unless it is listed.</summary>
    public Task NoteDoubtAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _newDoubts);
        return StoreAsync(cancellationToken);
    }

    public async Task RunAsync(CancellationToken stop)
    {
        var job = new PeriodicJob("Looking for missed decisions", HostProgress<TState>.Interval, CheckAsync, room.LogNotChecked)
        {
            StartsAtOnce = true,
            HasWork = () => !_log.IsFreeAnd(IsAllStored),
        };
        var running = supervisor.RunAsync([job], stop);
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (HasCompared) await CheckAsync(CancellationToken.None).ConfigureAwait(false);
        await running.ConfigureAwait(false);
    }

    private bool IsAllStored() => HasCompared && _checked?.Position == _log.End.Updates && Volatile.Read(ref _newDoubts) == 0
        && Agreed.IsRecorded(hasReports: FindBacklogs().Any());

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        await StoreAsync(cancellationToken).ConfigureAwait(false);
        if (HasCompared) await Agreed.RecordAsync(() => FindBacklogs().Any(), DecidedEnd).ConfigureAwait(false);
    }

    private async Task StoreAsync(string? dismissed, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var position = _log.End.Updates;
            var end = End;
            if (lender.Pause is not null) return;
            var stored = _checked ?? await CheckedLog.ReadAsync(_log.Values, cancellationToken).ConfigureAwait(false);
            var reports = stored?.Reports ?? [];
            if (_comparedEnd != end && await CompareAsync(stored, cancellationToken).ConfigureAwait(false) is { } text)
                reports = reports.Add(new($"{End:x16}{_latest:x16}", _log.Time.GetUtcNow(), text));
            var doubts = Volatile.Read(ref _newDoubts);
            if (doubts > 0 && !reports.Exists(static report => report.Key == DoubtKey))
                reports = reports.Add(new(DoubtKey, _log.Time.GetUtcNow(), DecisionReport.Doubt));

            // This build accepts nothing without its decision, so all that it has added to the log is right.
            var next = new CheckedLog(position, _latest, reports.RemoveAll(report => report.Key == dismissed));
            if (next != stored) await next.WriteAsync(_log.Values).ConfigureAwait(false);
            _checked = next;
            Interlocked.Add(ref _newDoubts, -doubts);
            Volatile.Write(ref _comparedEnd, end);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <returns>The report, if there is anything to report.</returns>
    private async Task<string?> CompareAsync(CheckedLog? stored, CancellationToken cancellationToken)
    {
        var from = stored?.Position ?? long.MaxValue;
        var newKinds = known.Since.Where(kind => !(kind.Value <= stored?.LatestKind)).ToImmutableDictionary();
        if (End == 0 || (from >= End && newKinds.IsEmpty)) return null;

        var earliest = newKinds.Values.DefaultIfEmpty(long.MaxValue).Min();
        var updates = new List<PlacedUpdate>();
        var logged = new Dictionary<long, DecidedUpdate>();
        await _log.WhenShownAsync(cancellationToken).ConfigureAwait(false);
        await foreach (var update in _log.History.ReadBackAsync(cancellationToken).ConfigureAwait(false))
        {
            // This includes the update before the compared ones, because the oldest of those may be its answer.
            logged[update.Position] = update.Decided;
            if (update.Position < from && TimeOf(update) <= earliest) break;
            if (update.Position < End) updates.Add(update);
        }

        var suspects = updates.FindAll(update => update.AcceptedActions.Any(action => IsSuspect(action.GetType(), update)));
        var reached = updates is [.., var oldest] ? oldest.Position : End;
        var agreed = reached > from ? await Agreed.FindEndAsync(cancellationToken).ConfigureAwait(false) : 0;
        if (reached > Math.Max(from, agreed)) Interlocked.Increment(ref _newDoubts);
        var decided = from < End || suspects is not []
            ? await MatchAsync(logged, Math.Min(from, reached), agreed, cancellationToken).ConfigureAwait(false)
            : [];
        var missed = suspects.FindAll(update => !decided.Contains(update.Position));
        if (missed is not [])
        {
            var apart = await room.Shared.Tables.FindApartAsync(room.Id, cancellationToken).ConfigureAwait(false);
            DecisionReport.RemoveDecided(missed, apart, new VerdictCodec<TState>(_log));
        }

        var found = $"The database has no decision for {missed.Count} accepted updates, as after a build without the handler. "
            + "After a restore of the database, another report may name the same updates: count each only once.";
        return DecisionReport.Join(found, missed);

        static long TimeOf(PlacedUpdate update) => update.Decided.DecidedAt.ToUnixTimeMilliseconds();

        bool IsSuspect(Type action, PlacedUpdate update) => newKinds.TryGetValue(action, out var since)
            ? TimeOf(update) > since
            : update.Position >= from && known.Since.ContainsKey(action);
    }

    /// <summary>
    /// Sets apart the rows whose positions other updates have taken, because a build could not read the database. A row whose update
    /// cannot be read keeps its position only before the agreed end. It is reported only if the log surely lacks that update.
    /// </summary>
    /// <returns>The positions of the decided updates and of their answers.</returns>
    private async Task<HashSet<long>> MatchAsync(
        Dictionary<long, DecidedUpdate> logged, long from, long agreed, CancellationToken cancellationToken)
    {
        var tables = room.Shared.Tables;
        var codec = new VerdictCodec<TState>(_log);
        var decided = new HashSet<long>();

        // The oldest update may be an answer.
        foreach (var row in await tables.FindAsync(room.Id, from - 1, End, cancellationToken).ConfigureAwait(false))
        {
            var position = row.Position!.Value;
            var verdict = codec.Read(row.Key, row.Content);
            var update = logged.GetValueOrDefault(position);
            if (verdict is not null && position >= from && (verdict.Stamp != update?.Update.Stamp || verdict.DecidedAt != update.DecidedAt))
            {
                var isCovered = update is null && (row.IsAccepted ? lender.SeemsAccepted(verdict) : !verdict.IsNew);
                if (isCovered && position < agreed) continue;
                var apart = isCovered ? row with { Position = null } : DecisionReport.SetApart(row, verdict);
                await tables.SetApartAsync(apart, cancellationToken).ConfigureAwait(false);
                SetApart?.Invoke();
                continue;
            }

            decided.Add(position);
            var hasAnswer = verdict is null ? MayBeAnswer(logged.GetValueOrDefault(position + 1), update) : verdict.Length > 1;
            if (hasAnswer) decided.Add(position + 1);
        }

        return decided;
    }

    /// <summary>An erased row does not say whether its update had an answer. But both were confirmed at the same time.</summary>
    private static bool MayBeAnswer(DecidedUpdate? next, DecidedUpdate? update) => update is null || next?.DecidedAt == update.DecidedAt;
}
