using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace Scuttlegen;

/// <summary>A store that the program may not dispose.</summary>
internal interface IFlushedAtExit
{
    /// <summary>Stores the dispatched actions, and sends them if the link is connected. Never throws.</summary>
    Task FlushAtExitAsync();

    /// <summary>Logs that the flush has not ended in time. Takes no lock.</summary>
    void ReportUnflushed();
}

/// <summary>Flushes the open stores when the process ends. It disposes none, because other handlers may still dispatch.</summary>
internal static class ProcessEnd
{
    // Weakly, so that a store which nobody uses can be collected.
    private static readonly ConditionalWeakTable<IFlushedAtExit, object?> Open = [];

    // For all stores together. It is real time, because a test's fake clock does not advance now.
    private static TimeSpan _timeLeft = TimeSpan.FromSeconds(5);

    // The thread that runs the handlers of ProcessExit, once it has run this one.
    private static Thread? _endingThread;
    private static bool _isSubscribed;

    public static void Watch(IFlushedAtExit store)
    {
        Open.Add(store, null);
        if (Interlocked.Exchange(ref _isSubscribed, true)) return;

        // A handler of ProcessExit would keep a plug-in loaded for ever. The event of its context is raised at the exit, too.
        if (AssemblyLoadContext.GetLoadContext(typeof(ProcessEnd).Assembly) is { IsCollectible: true } plugIn)
            plugIn.Unloading += static _ => FlushAll();
        else
            AppDomain.CurrentDomain.ProcessExit += static (_, _) => FlushAll();
    }

    public static void Forget(IFlushedAtExit store) => Open.Remove(store);

    /// <summary>Flushes the action of a handler that runs after this one. Nothing else would.</summary>
    public static void NoteDispatch()
    {
        if (_endingThread is { } ending && ending == Thread.CurrentThread && _timeLeft > TimeSpan.Zero) FlushAll();
    }

    private static void FlushAll()
    {
        _endingThread = Thread.CurrentThread;
        var stores = Open.Select(static entry => entry.Key).ToArray();

        // On other threads, because the caller of Environment.Exit may hold a store's lock for ever.
        var began = TimeProvider.System.GetTimestamp();
        var flushes = Array.ConvertAll(stores, static store => Task.Run(store.FlushAtExitAsync));
        Task.WhenAll(flushes).Wait(_timeLeft);
        for (var i = 0; i < stores.Length; i++)
        {
            if (!flushes[i].IsCompleted) stores[i].ReportUnflushed();
        }

        LastResortLog.Instance.WhenPrintedAsync().Wait(TimeSpan.FromMilliseconds(250));
        _timeLeft -= TimeProvider.System.GetElapsedTime(began);
    }
}
