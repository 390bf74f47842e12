using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;

namespace Scuttlegen;

/// <summary>
/// Lets the rooms of a host take turns at folding their logs. After an upgrade all of them have to, as soon as their devices are back. They
/// get no thread of the pool, so that open rooms keep answering. A room with a short log does not wait. Of the others, the one with the
/// least time left goes first. If they shared the cores evenly, rooms of the same size would all open only at the end.
/// </summary>
/// <param name="cores">How many rooms may fold at a time.</param>
internal sealed class FoldingTurns(int cores)
{
    public static readonly TimeSpan Length = TimeSpan.FromMilliseconds(20);

    private readonly Lock _gate = new();

    // The folds that wait for a core, by the seconds that they have left.
    private readonly PriorityQueue<TaskCompletionSource, double> _waiting = new();
    private int _freeCores = cores;

    /// <summary>The turns of all rooms in this process, on half of its cores.</summary>
    public static FoldingTurns OfProcess { get; } = new(Math.Max(1, Environment.ProcessorCount / 2));

    /// <summary>Runs a fold to its end.</summary>
    /// <param name="step">Does a part of the fold. Returns the share that is done, or <see langword="null"/> if nothing is left.</param>
    /// <param name="time">Measures the turns.</param>
    /// <param name="logger">Hears of a fold that takes long, and of its end.</param>
    /// <param name="cancellationToken">Ends the fold after a turn.</param>
    public async Task RunAsync(Func<double?> step, TimeProvider time, ILogger logger, CancellationToken cancellationToken)
    {
        var (spent, begun) = (TimeSpan.Zero, time.GetTimestamp());
        var secondsLeft = TakeTurn();
        if (secondsLeft is null) return;
        logger.RoomFolds();
        for (var next = RequestCore(secondsLeft); next is { } request;)
        {
            var cancelling = cancellationToken.Register(() => request.TrySetCanceled(cancellationToken));
            await using (cancelling.ConfigureAwait(false)) await request.Task.ConfigureAwait(false);
            try
            {
                // The pool has only as many threads as cores at first, and adds more slowly.
                const TaskCreationOptions OwnThread = TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously;
                var turn = Task.Factory.StartNew(TakeTurn, cancellationToken, OwnThread, TaskScheduler.Default);

                // Ask before giving the core back, so that a longer fold does not get it meanwhile.
                next = RequestCore(await turn.ConfigureAwait(false));
            }
            finally
            {
                FreeCore();
            }
        }

        var seconds = time.GetElapsedTime(begun).TotalSeconds;
        logger.RoomFolded(seconds);

        // Returns an estimate of the seconds that are left; null at the end.
        double? TakeTurn()
        {
            for (var began = time.GetTimestamp(); step() is { } share;)
            {
                var elapsed = time.GetElapsedTime(began);
                if (elapsed >= Length) return (spent += elapsed).TotalSeconds * (1 - share) / share;
            }

            return null;
        }
    }

    /// <summary>Returns a source that completes when the caller has a core; <see langword="null"/> if its fold is done.</summary>
    private TaskCompletionSource? RequestCore(double? secondsLeft)
    {
        if (secondsLeft is null) return null;
        var request = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            if (_freeCores == 0)
            {
                _waiting.Enqueue(request, secondsLeft.Value);
                return request;
            }

            _freeCores--;
        }

        request.SetResult();
        return request;
    }

    private void FreeCore()
    {
        lock (_gate)
        {
            while (_waiting.TryDequeue(out var next, out _))
            {
                if (next.TrySetResult()) return;
            }

            _freeCores++;
        }
    }
}
