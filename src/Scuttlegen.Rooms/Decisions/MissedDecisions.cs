using System.Collections.Immutable;
using Scuttlegen.Hosting;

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
    private const string Prefix = "missed/";

    private readonly FinalLog<TState> _log = lender.Log;
    private readonly long _latest = known.Since.Values.DefaultIfEmpty().Max();
    private readonly SemaphoreSlim _turn = new(1);

    // Null until this opening has compared.
    private volatile CheckedLog? _checked;
    private long _comparedEnd = -1;

    /// <summary>Raised when the room's rows without a position have changed.</summary>
    public event Action? SetApart;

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

    public async Task RunAsync(CancellationToken stop)
    {
        var job = new PeriodicJob("Looking for missed decisions", HostProgress<TState>.Interval, StoreAsync, room.LogNotChecked)
        {
            StartsAtOnce = true,
        };
        var running = supervisor.RunAsync([job], stop);
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (HasCompared) await StoreAsync(CancellationToken.None).ConfigureAwait(false);
        await running.ConfigureAwait(false);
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

            // This build accepts nothing without its decision, so all that it has added to the log is right.
            var next = new CheckedLog(position, _latest, reports.RemoveAll(report => report.Key == dismissed));
            if (next != stored) await next.WriteAsync(_log.Values).ConfigureAwait(false);
            _checked = next;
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
        await _log.WhenShownAsync(cancellationToken).ConfigureAwait(false);
        await foreach (var update in _log.History.ReadBackAsync(cancellationToken).ConfigureAwait(false))
        {
            if (update.Position < from && TimeOf(update) <= earliest) break;
            if (update.Position < End) updates.Add(update);
        }

        var suspects = updates.FindAll(update => update.AcceptedActions.Any(action => IsSuspect(action.GetType(), update)));
        var reached = updates is [.., var oldest] ? oldest.Position : End;
        var decided = from < End || suspects is not []
            ? await MatchAsync(updates, Math.Min(from, reached), cancellationToken).ConfigureAwait(false)
            : [];
        var missed = suspects.FindAll(update => !decided.Contains(update.Position));
        var unread = reached - from;
        var found = $"The database has no decision for {missed.Count} accepted updates, as after a build without the handler. "
            + "After a restore of the database, another report may name the same updates: count each only once.";
        return DecisionReport.Join(
            missed is [] ? null : found,
            missed,
            unread > 0 ? $"Another build may have accepted some of {unread} erased or much older updates by itself." : null);

        static long TimeOf(PlacedUpdate update) => update.Decided.DecidedAt.ToUnixTimeMilliseconds();

        bool IsSuspect(Type action, PlacedUpdate update) => newKinds.TryGetValue(action, out var since)
            ? TimeOf(update) > since
            : update.Position >= from && known.Since.ContainsKey(action);
    }

    /// <summary>
    /// Sets apart the rows whose positions other updates have taken, because a build could not read the database. If such a build has
    /// erased the update at a row's position, that row counts as taken too.
    /// </summary>
    /// <returns>The positions of the decided updates and of their answers.</returns>
    private async Task<HashSet<long>> MatchAsync(List<PlacedUpdate> updates, long from, CancellationToken cancellationToken)
    {
        var tables = room.Shared.Tables;
        var logged = updates.ToDictionary(static update => update.Position, static update => update.Decided);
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
                await tables.SetApartAsync(DecisionReport.SetApart(row, verdict), cancellationToken).ConfigureAwait(false);
                SetApart?.Invoke();
                continue;
            }

            decided.Add(position);
            if (verdict is not { Length: 1 }) decided.Add(position + 1);
        }

        return decided;
    }
}
