using System.Threading.Channels;

namespace Scuttlegen.Rooms;

/// <summary>Gives one projection the newest state of one room, again and again until it has taken it.</summary>
internal sealed class ProjectionLoop<TState>(HostParts<TState> host, string room, IRoomProjection<TState> projection)
{
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(1), LastRetry = TimeSpan.FromMinutes(1);

    private readonly Channel<bool> _news =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private volatile Work? _newest, _written;
    private volatile string? _failure;
    private int _resumes, _resumesWritten;

    // Completes at the next call of Resume.
    private TaskCompletionSource _resumed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether the projection has the newest state.</summary>
    public bool IsDone => _written == _newest;

    /// <summary>Why the last attempt has failed; <see langword="null"/> if it has not.</summary>
    public string? Failure => _failure;

    public void Offer(TState state, long updates)
    {
        _newest = new Work(state, updates);
        _news.Writer.TryWrite(true);
    }

    /// <summary>Lets the projection take the newest state at once, even if the room has lost updates.</summary>
    public void Resume()
    {
        Interlocked.Increment(ref _resumes);
        Interlocked.Exchange(ref _resumed, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        if (_newest is not null) _news.Writer.TryWrite(true);
    }

    public async Task RunAsync(CancellationToken stop)
    {
        while (await _news.Reader.ReadAsync(stop).ConfigureAwait(false))
        {
            for (var pause = FirstRetry; ; pause = 2 * pause < LastRetry ? 2 * pause : LastRetry)
            {
                var resumed = Volatile.Read(ref _resumed).Task;
                if (await TryWriteAsync(stop).ConfigureAwait(false)) break;
                await resumed.WaitAsync(pause, host.Time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stop.ThrowIfCancellationRequested();
            }
        }
    }

    private async Task<bool> TryWriteAsync(CancellationToken stop)
    {
        var (work, resumes) = (_newest!, Volatile.Read(ref _resumes));
        try
        {
            await host.InScopeAsync(services => projection.WriteAsync(work.State, work.Updates, resumes > _resumesWritten, services, stop))
                .WaitAsync(stop).ConfigureAwait(false);
            (_written, _failure, _resumesWritten) = (work, null, resumes);
            return true;
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            host.Logger.ProjectionFailed(failure, room);
            _failure = $"A projection fails with {failure.GetType().Name}, and is tried again.";
            return false;
        }
    }

    private sealed class Work(TState state, long updates)
    {
        public TState State => state;

        public long Updates => updates;
    }
}
