namespace Scuttlegen;

/// <summary>
/// Lets the rooms of a host take turns at folding their logs. After an upgrade all of them have to, as soon as their devices are back. They
/// get half of the cores and no thread of the pool, so that open rooms keep answering. A room with a short log does not wait.
/// </summary>
/// <param name="cores">Has a slot for each room that may fold now.</param>
/// <param name="time">Measures the turns.</param>
internal sealed class FoldingTurns(SemaphoreSlim cores, TimeProvider time)
{
    public static readonly TimeSpan Length = TimeSpan.FromMilliseconds(20);

    private static readonly SemaphoreSlim CoresOfProcess = new(Math.Max(1, Environment.ProcessorCount / 2));

    /// <summary>Creates turns that are shared with all other rooms of the process.</summary>
    public FoldingTurns(TimeProvider time)
        : this(CoresOfProcess, time)
    {
    }

    /// <summary>Runs a fold to its end.</summary>
    /// <param name="step">Does a part of the fold, and returns whether there is more to do.</param>
    /// <param name="cancellationToken">Ends the fold after a turn.</param>
    public async Task RunAsync(Func<bool> step, CancellationToken cancellationToken)
    {
        for (var hasMore = TakeTurn(); hasMore;)
        {
            await cores.WaitAsync(cancellationToken).ConfigureAwait(false);
            try
            {
                // The pool has only as many threads as cores at first, and adds more slowly.
                const TaskCreationOptions OwnThread = TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously;
                hasMore = await Task.Factory.StartNew(TakeTurn, cancellationToken, OwnThread, TaskScheduler.Default).ConfigureAwait(false);
            }
            finally
            {
                cores.Release();
            }
        }

        bool TakeTurn()
        {
            for (var began = time.GetTimestamp(); step();)
            {
                if (time.GetElapsedTime(began) >= Length) return true;
            }

            return false;
        }
    }
}
