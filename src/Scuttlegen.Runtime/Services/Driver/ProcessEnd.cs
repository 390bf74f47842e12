using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Loader;

namespace Scuttlegen;

/// <summary>A store that the program may not dispose.</summary>
internal interface IFlushedAtExit
{
    /// <inheritdoc cref="LastUpdates{TState}.WaitUntilDurableAsync"/>
    Task<bool> WaitForStorageAsync();

    /// <summary>Stores the dispatched actions, and sends them if the link is connected. Never throws.</summary>
    Task FlushAtExitAsync();

    /// <summary>Logs that the flush has not ended in time. Takes no lock.</summary>
    void ReportUnflushed();
}

/// <summary>Flushes the open stores at an exit or a signal. It disposes none, because other handlers may still dispatch.</summary>
internal static class ProcessEnd
{
    // Weakly, so that a store which nobody uses can be collected.
    private static readonly ConditionalWeakTable<IFlushedAtExit, object?> Open = [];

    // For the locks and the networks of all stores together. It is real time, because a test's fake clock does not advance now.
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(5);
    private static TimeSpan _timeLeft = LongestWait;

    // Held here, because the collector would end them.
    private static PosixSignalRegistration[] _signals = [];
    private static bool _isHandlingSignal;

    // The thread that runs the handlers of ProcessExit, once it has run this one.
    private static Thread? _endingThread;
    private static bool _isSubscribed;

    public static void Watch(IFlushedAtExit store)
    {
        Open.Add(store, null);
        if (Interlocked.Exchange(ref _isSubscribed, true)) return;
        _signals = RegisterSignals();

        // A handler of ProcessExit would keep a plug-in loaded for ever. The event of its context is raised at the exit, too.
        if (AssemblyLoadContext.GetLoadContext(typeof(ProcessEnd).Assembly) is { IsCollectible: true } plugIn)
            plugIn.Unloading += static _ => Unload();
        else
            AppDomain.CurrentDomain.ProcessExit += static (_, _) => FlushAll();
    }

    public static void Forget(IFlushedAtExit store) => Open.Remove(store);

    /// <summary>Flushes the action of a handler that runs after this one. Nothing else would.</summary>
    public static void NoteDispatch()
    {
        if (_endingThread is { } ending && ending == Thread.CurrentThread && _timeLeft > TimeSpan.Zero) FlushAll();
    }

    private static PosixSignalRegistration[] RegisterSignals()
    {
        if (OperatingSystem.IsBrowser() || OperatingSystem.IsAndroid() || OperatingSystem.IsIOS() || OperatingSystem.IsTvOS()) return [];
        return
        [
            PosixSignalRegistration.Create(PosixSignal.SIGINT, StoreAll),
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, StoreAll),
            PosixSignalRegistration.Create(PosixSignal.SIGHUP, StoreAll),
        ];
    }

    private static void Unload()
    {
        foreach (var signal in _signals) signal.Dispose();
        FlushAll();
    }

    /// <summary>
    /// Delays a signal until the dispatched actions are durable. The application's handlers decide whether it ends the process. A
    /// signal that comes meanwhile is not delayed.
    /// </summary>
    private static void StoreAll(PosixSignalContext signal)
    {
        if (signal.Cancel || Interlocked.Exchange(ref _isHandlingSignal, true)) return;
        var stores = ListOpen();
        var storing = Array.ConvertAll(stores, BeginWaiting);
        Task.WaitAll(storing, LongestWait);
        Report(stores.Where((_, i) => !EndWaiting(storing[i])));
        Volatile.Write(ref _isHandlingSignal, false);
    }

    private static void FlushAll()
    {
        _endingThread = Thread.CurrentThread;
        var stores = ListOpen();
        var storing = Array.ConvertAll(stores, BeginWaiting);
        var flushes = Array.ConvertAll(stores, static store => Task.Run(store.FlushAtExitAsync));
        WaitForTimeLeft(storing);
        var isStored = Array.ConvertAll(storing, EndWaiting);
        WaitForTimeLeft(flushes);
        Report(stores.Where((_, i) => !isStored[i] || !flushes[i].IsCompleted));
    }

    private static void WaitForTimeLeft(Task[] tasks)
    {
        var began = TimeProvider.System.GetTimestamp();
        if (_timeLeft > TimeSpan.Zero) Task.WaitAll(tasks, _timeLeft);
        _timeLeft -= TimeProvider.System.GetElapsedTime(began);
    }

    private static IFlushedAtExit[] ListOpen() => [.. Open.Select(static entry => entry.Key)];

    // On another thread, because the caller of Environment.Exit may hold the store's lock for ever.
    private static Task<Task<bool>> BeginWaiting(IFlushedAtExit store) => Task.Run<Task<bool>>(store.WaitForStorageAsync);

    private static bool EndWaiting(Task<Task<bool>> begun) => begun.IsCompleted && begun.Result.Result;

    private static void Report(IEnumerable<IFlushedAtExit> unflushed)
    {
        foreach (var store in unflushed) store.ReportUnflushed();
        LastResortLog.Instance.WhenPrintedAsync().Wait(TimeSpan.FromMilliseconds(250));
    }
}
