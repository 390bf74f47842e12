using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Checks the application's mirrors at the start, and runs their queries for all rooms, a few at a time.</summary>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class HostMirrors<TState>
#pragma warning restore CA1001
{
    // A room's decisions wait while one of its mirrors reads.
    private static readonly TimeSpan LongestQuery = TimeSpan.FromMinutes(2);

    // How long a room may keep a slot while it waits for one of its decisions.
    private static readonly TimeSpan LongestUnusedSlot = TimeSpan.FromSeconds(1);

    private readonly RoomScopes _scopes;
    private readonly TimeProvider _time;
    private readonly SemaphoreSlim _slots;

    /// <exception cref="InvalidOperationException">A table is not marked.</exception>
    public HostMirrors(RoomSettings<TState> settings, RoomScopes scopes, TimeProvider time)
    {
        _scopes = scopes;
        _time = time;
        _slots = new SemaphoreSlim(settings.Options.MaxProjectionWrites);
        All = settings.Duties.Mirrors;
        var actions = settings.CreateTable().ActionTypes;
        if (All.FirstOrDefault(mirror => !actions.Contains(mirror.Action)) is { } unmarked)
            throw new InvalidOperationException($"Mark the table of '{unmarked.Row.Name}' in '{typeof(TState).Name}' with [Mirrored].");
    }

    public IReadOnlyList<Mirror<TState>> All { get; }

    public long ChecksumOf(TState state) => All.Aggregate(0L, (sum, mirror) => sum ^ mirror.ChecksumOf(mirror.TableIn(state)));

    /// <summary>The checksum that a room would have after a refresh.</summary>
    public async Task<long> ReadChecksumAsync(string room, CancellationToken stop)
    {
        var checksum = 0L;
        foreach (var mirror in All)
        {
            await _slots.WaitAsync(stop).ConfigureAwait(false);
            checksum ^= mirror.ChecksumOf(await QueryInSlotAsync(mirror, room, stop).ConfigureAwait(false));
        }

        return checksum;
    }

    /// <summary>Reads the rows of an open room, and uses them. Its decisions wait from the beginning of the query until then.</summary>
    public async Task ReadAsync(
        Mirror<TState> mirror, string room, RoundLender<TState> lender, Func<object, Task> use, CancellationToken stop)
    {
        using var reading = await TakeSlotAndBeginAsync(lender, stop).ConfigureAwait(false);
        await use(await QueryInSlotAsync(mirror, room, stop).ConfigureAwait(false)).ConfigureAwait(false);
    }

    /// <summary>Holds no decision back while it waits for a slot, and keeps no slot for long while it waits for a decision.</summary>
    private async Task<IDisposable> TakeSlotAndBeginAsync(RoundLender<TState> lender, CancellationToken stop)
    {
        while (true)
        {
            await _slots.WaitAsync(stop).ConfigureAwait(false);
            var beginning = lender.BeginMirrorReadAsync(stop);
            await ((Task)beginning.WaitAsync(LongestUnusedSlot, _time, CancellationToken.None))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (beginning.IsCompletedSuccessfully) return await beginning.ConfigureAwait(false);
            _slots.Release();
            var reading = await beginning.ConfigureAwait(false);
            if (await _slots.WaitAsync(0, CancellationToken.None).ConfigureAwait(false)) return reading;
            reading.Dispose();
        }
    }

    /// <summary>Gives the caller's slot back when the query has ended, or was cancelled.</summary>
    private async Task<object> QueryInSlotAsync(Mirror<TState> mirror, string room, CancellationToken stop)
    {
        using var timeout = new CancellationTokenSource(LongestQuery, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
        var token = either.Token;
        try
        {
            // The query may block its thread, or ignore the cancellation.
            return await _scopes.RunAsync(room, userId: null, services => mirror.ReadAsync(room, services, token)).WaitAsync(token)
                .ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            throw new TimeoutException($"The query of '{mirror.Row.Name}' has not ended within {LongestQuery.TotalSeconds} s.");
        }
        finally
        {
            _slots.Release();
        }
    }
}
