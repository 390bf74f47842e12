namespace Scuttlegen;

/// <summary>
/// Starts long-lived work without the caller's ambient values, such as its <c>HttpContext</c>, culture, trace and transaction. The caller
/// is whichever request happens to need a store or a connection first. The work serves all later requests, and would keep that one alive.
/// </summary>
internal static class CleanContext
{
    private const TaskContinuationOptions AtOnce = TaskContinuationOptions.ExecuteSynchronously;

    /// <summary>
    /// Runs work on the thread pool. Those who wait for it continue independently: the first may be application code that blocks.
    /// </summary>
    public static Task RunAsync(Func<Task> work)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using (ForNewWork()) _ = Task.Run(work).ContinueWith(ended.SetFromTask, CancellationToken.None, AtOnce, TaskScheduler.Default);
        return ended.Task;
    }

    /// <inheritdoc cref="RunAsync(Func{Task})"/>
    public static Task<T> RunAsync<T>(Func<Task<T>> work)
    {
        var ended = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        using (ForNewWork()) _ = Task.Run(work).ContinueWith(ended.SetFromTask, CancellationToken.None, AtOnce, TaskScheduler.Default);
        return ended.Task;
    }

    /// <summary>
    /// For work that has to begin on this thread. Until the result is disposed, new tasks, timers and subscriptions get no ambient values.
    /// An asynchronous method still sees them until it first waits. Do not await before disposing the result.
    /// </summary>
    public static AsyncFlowControl ForNewWork() => ExecutionContext.SuppressFlow();
}
