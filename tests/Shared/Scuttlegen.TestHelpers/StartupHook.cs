using Scuttlegen.Tests;

/// <summary>The runtime calls this before a test project starts, if <c>eng/stress.sh</c> names this assembly as a startup hook.</summary>
internal static class StartupHook
{
    private static ThreadPauses? _pauses;

    public static void Initialize()
    {
        // The programs that tests start would inherit the variable, and most of them lack this assembly.
        Environment.SetEnvironmentVariable("DOTNET_STARTUP_HOOKS", null);

        // Other work can overtake a paused thread only if the pool has a thread for it.
        ThreadPool.SetMinThreads(Environment.ProcessorCount + 16, Environment.ProcessorCount);
        _pauses ??= new ThreadPauses();
    }
}
