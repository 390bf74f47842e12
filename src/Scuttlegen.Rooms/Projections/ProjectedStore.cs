using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Hands a store that is in no host of rooms to its projections, each time that it opens.</summary>
internal sealed class ProjectedStore<TState>
{
    private volatile FinalLog<TState>? _log;
    private TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Raised by <see cref="Retry"/>.</summary>
    public event Action? RetryAsked;

    public bool HasOpened => _log is not null;

    public StoreOptions AttachTo(StoreOptions options) => options with { Hosting = new StoreHosting<TState>(NoteOpened) };

    /// <summary>Lets all projections write the present state again.</summary>
    public void Retry() => RetryAsked?.Invoke();

    /// <summary>Waits for an opening after the given one, if any.</summary>
    public async Task<FinalLog<TState>> WhenOpenedAsync(FinalLog<TState>? after, CancellationToken cancellationToken)
    {
        while (true)
        {
            var opened = Volatile.Read(ref _opened).Task;
            if (_log is { } log && log != after) return log;
            await opened.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    private void NoteOpened(FinalLog<TState> log)
    {
        _log = log;
        Interlocked.Exchange(ref _opened, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
    }
}
