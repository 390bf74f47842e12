using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Checks the application's mirrors at the start, and runs their queries for all rooms, a few at a time.</summary>
internal sealed class HostMirrors<TState>
{
    // A room's decisions wait while one of its mirrors reads.
    private static readonly TimeSpan LongestQuery = TimeSpan.FromMinutes(2), LongestQuestion = TimeSpan.FromSeconds(10);

    // How long a room may keep a slot while it waits for one of its decisions.
    private static readonly TimeSpan LongestUnusedSlot = TimeSpan.FromSeconds(1);

    private readonly RoomScopes _scopes;
    private readonly TimeProvider _time;
    private readonly QuerySlots _slots;

    /// <exception cref="InvalidOperationException">A table is not marked.</exception>
    public HostMirrors(RoomSettings<TState> settings, RoomScopes scopes, TimeProvider time)
    {
        _scopes = scopes;
        _time = time;
        _slots = new QuerySlots(settings.Options.MaxProjectionWrites);
        All = settings.Duties.Mirrors;
        var actions = settings.CreateTable().ActionTypes;
        if (All.FirstOrDefault(mirror => !actions.Contains(mirror.Action)) is { } unmarked)
            throw new InvalidOperationException($"Mark the table of '{unmarked.Row.Name}' in '{typeof(TState).Name}' with [Mirrored].");
    }

    public IReadOnlyList<Mirror<TState>> All { get; }

    public QuerySlots Slots => _slots;

    public bool AreChanged(TState before, TState after) => All.Any(mirror => !mirror.TableIn(before).Equals(mirror.TableIn(after)));

    public long ChecksumOf(TState state) => All.Aggregate(0L, (sum, mirror) => sum ^ mirror.ChecksumOf(mirror.TableIn(state)));

    /// <summary>The checksum that a room would have after a refresh; <see langword="null"/> if a row would be set aside.</summary>
    public async Task<long?> ReadChecksumAsync(string room, CancellationToken stop)
    {
        await _slots.TakeAsync(stop).ConfigureAwait(false);
        var reading = await QueryInSlotAsync(room, stop).ConfigureAwait(false);
        reading.ThrowIfFailed();
        return reading.Results.Values.Any(static result => result.AmbiguousKeys.Count > 0)
            ? null
            : reading.Results.Aggregate(0L, static (sum, each) => sum ^ each.Key.ChecksumOf(each.Value.Table));
    }

    /// <summary>Reads the rows of an open room, and uses them. Its decisions wait from the beginning of the queries until then.</summary>
    /// <param name="room">The room.</param>
    /// <param name="lender">Its rounds.</param>
    /// <param name="held">Holds its decisions back already, if set. This call disposes it.</param>
    /// <param name="use">Gets the rows.</param>
    /// <param name="stop">Ends the work.</param>
    public async Task<MirrorReading<TState>> ReadAsync(
        string room, RoundLender<TState> lender, IDisposable? held, Func<MirrorReading<TState>, Task> use, CancellationToken stop)
    {
        using var holding = await TakeSlotAndBeginAsync(lender, held, stop).ConfigureAwait(false);
        try
        {
            var reading = await QueryInSlotAsync(room, stop).ConfigureAwait(false);
            await use(reading).ConfigureAwait(false);
            return reading;
        }
        finally
        {
            // A mirror that keeps failing must not stop the room's decisions for good.
            lender.NoteRefreshEnded();
        }
    }

    /// <summary>Asks about a few rows of a room. Its decisions wait meanwhile, so the answer is no if no slot is free.</summary>
    public async Task<bool> AskAsync(string room, RowQuestion question, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(LongestQuestion, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        var token = either.Token;
        if (!_slots.TryTake()) return false;
        try
        {
            return await _scopes.RunAsync(room, userId: null, scope => question(room, scope, token)).WaitAsync(token).ConfigureAwait(false);
        }
        finally
        {
            _slots.Release();
        }
    }

    /// <summary>
    /// Keeps no slot for long while it waits for a decision. Decisions go on while it waits for a slot, until one makes the refresh due.
    /// </summary>
    private async Task<IDisposable> TakeSlotAndBeginAsync(RoundLender<TState> lender, IDisposable? held, CancellationToken stop)
    {
        while (true)
        {
            if (held is not null && _slots.TryTake()) return held;
            held?.Dispose();
            using (lender.Log.ListWait("the queries of other rooms"))
                await _slots.TakeAsync(lender.WhenRefreshDueAsync, stop).ConfigureAwait(false);
            var beginning = lender.BeginMirrorReadAsync(stop);
            await ((Task)beginning.WaitAsync(LongestUnusedSlot, _time, CancellationToken.None))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (beginning.IsCompletedSuccessfully) return await beginning.ConfigureAwait(false);
            _slots.Release();
            held = await beginning.ConfigureAwait(false);
        }
    }

    /// <summary>Gives the caller's slot back when the queries have ended, or were cancelled.</summary>
    private async Task<MirrorReading<TState>> QueryInSlotAsync(string room, CancellationToken stop)
    {
        try
        {
            var reading = new MirrorReading<TState>();
            foreach (var ofDatabase in All.GroupBy(static mirror => mirror.Database))
            {
                // A failed query may have ended the snapshot, so the others begin again without it.
                var left = ofDatabase.ToList();
                while (left is not [] && await QueryAsync(left, room, reading, stop).ConfigureAwait(false) is { } failed)
                    left = left.FindAll(mirror => mirror != failed);
            }

            return reading;
        }
        finally
        {
            _slots.Release();
        }
    }

    /// <summary>Adds the results of all these mirrors to a reading, or the failure of one.</summary>
    /// <returns>The mirror that has failed, if any.</returns>
    private async Task<Mirror<TState>?> QueryAsync(
        List<Mirror<TState>> mirrors, string room, MirrorReading<TState> reading, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(LongestQuery, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        var (token, current) = (either.Token, mirrors[0]);
        try
        {
            // A query may block its thread, or ignore the cancellation.
            var results = await _scopes.RunAsync(room, userId: null, InSnapshotAsync).WaitAsync(token).ConfigureAwait(false);
            foreach (var (mirror, result) in mirrors.Zip(results)) reading.Results[mirror] = result;
            return null;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            // A query may throw anything.
            var failed = Volatile.Read(ref current);
            reading.Fail(failed, failure is OperationCanceledException && timeout.IsCancellationRequested
                ? new TimeoutException($"The query of '{failed.Row.Name}' has not ended within {LongestQuery.TotalSeconds} s.")
                : failure);
            return failed;
        }

        Task<List<QueryResult>> InSnapshotAsync(IServiceProvider services) => mirrors is [{ Database: { } database }, _, ..]
            ? database.InSnapshotAsync(services, () => ReadAllAsync(services), token)
            : ReadAllAsync(services);

        async Task<List<QueryResult>> ReadAllAsync(IServiceProvider services)
        {
            List<QueryResult> results = [];
            foreach (var mirror in mirrors)
            {
                token.ThrowIfCancellationRequested();
                Volatile.Write(ref current, mirror);
                if (results is not []) timeout.CancelAfter(LongestQuery);
                results.Add(await mirror.ReadAsync(room, services, token).ConfigureAwait(false));
            }

            return results;
        }
    }
}
