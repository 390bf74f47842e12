namespace Scuttlegen;

/// <summary>Waits for asynchronous work where the caller cannot await it.</summary>
internal static class Blocking
{
    /// <summary>Whether a thread may block on this platform. In a browser there is only one thread, and it must not block.</summary>
    public static bool IsPossible => !OperatingSystem.IsBrowser();

    /// <summary>
    /// Runs <paramref name="work"/> on the thread pool and blocks until it completes. The thread pool prevents a deadlock: continuations
    /// never need the calling thread, which is blocked. Where no thread may block, this method returns at once. The work then goes on, and
    /// its exceptions are ignored.
    /// </summary>
    public static void Wait(Func<ValueTask> work)
    {
        var done = Task.Run(() => work().AsTask());
        if (IsPossible) done.GetAwaiter().GetResult();
    }
}
