using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps a room open until it has made the checkpoint that its horizon needs. After any cut that prunes the log, it deletes the copies of
/// those updates in the application's database.
/// </summary>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class Pruner<TState>(
    FinalLog<TState> log, RoundLender<TState>? lender, RoomDecisions<TState> room, MissedDecisions<TState>? missed, HostParts<TState> host)
    : IRoomWork
#pragma warning restore CA1001
{
    private readonly PrunedLog<TState> _log = new(log);
    private readonly SemaphoreSlim _turn = new(1);
    private ulong _followed;

    /// <summary>When a closed room has to be opened. One that is late stays due instead.</summary>
    public DateTimeOffset? Next => _log.NextCheckpoint is { } next && next > log.Time.GetUtcNow() ? next : null;

    public WorkState State => WorkState.Idle;

    public bool IsDone => !(_log.NextCheckpoint <= log.Time.GetUtcNow()) && IsFollowed;

    private bool IsFollowed => !room.HasDatabase || Volatile.Read(ref _followed) == _log.Revision;

    public IEnumerable<Backlog> FindBacklogs() => [];

    public void Retry()
    {
    }

    public Task<bool> SkipAsync(string key, CancellationToken cancellationToken) => Task.FromResult(false);

    public Task RunAsync(CancellationToken stop)
    {
        if (!room.HasDatabase) return new TaskCompletionSource().Task.WaitAsync(stop);
        var job = new PeriodicJob("Pruning decisions", HostProgress<TState>.Interval, FollowAsync, room.LogNotChecked)
        {
            StartsAtOnce = true,
            HasWork = () => !log.IsFreeAnd(() => IsFollowed),
        };
        return host.Supervisor.RunAsync([job], stop);
    }

    public async Task FollowAsync(CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            // After a restore, a row's position may belong to another update until the room has claimed.
            if (IsFollowed || lender!.Pause is not null || lender.IsInDoubt) return;

            // The same holds after a build without the database. Only the row's content shows that.
            await missed!.CompareOnceAsync(cancellationToken).ConfigureAwait(false);
            var revision = _log.Revision;
            await _log.FollowAsync(PruneAsync, cancellationToken).ConfigureAwait(false);
            Volatile.Write(ref _followed, revision);
        }
        finally
        {
            _turn.Release();
        }

        async Task PruneAsync(long from, long before, DateTimeOffset date)
        {
            var (codec, tables) = (new VerdictCodec<TState>(log), room.Shared.Tables);
            await tables.PruneAsync(room.Id, from, before, row => codec.Read(row.Key, row.Content)?.DecidedAt < date, cancellationToken)
                .ConfigureAwait(false);
            if (host.Options.KeepDecisionKeys is not { } age) return;
            await _log.ExpireAsync(before, date, age, end => tables.ForgetAsync(room.Id, end, cancellationToken), cancellationToken)
                .ConfigureAwait(false);
        }
    }
}
