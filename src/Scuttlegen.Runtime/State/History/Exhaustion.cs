namespace Scuttlegen;

/// <summary>
/// Recognises exceptions that mean that memory or stack ran out. Unlike other exceptions, these must not make a peer skip the update that
/// it was decoding or reducing. Another peer may have enough memory for that update, and the states of the two peers would then differ.
/// </summary>
internal static class Exhaustion
{
    /// <summary>
    /// Whether an exception, or any inner one, means that memory or stack ran out. For example, an exception in a type initializer becomes
    /// the inner exception of a <see cref="TypeInitializationException"/>.
    /// </summary>
    public static bool IsCauseOf(Exception? exception) =>
        exception is not null
            && (exception is OutOfMemoryException or InsufficientExecutionStackException || IsCauseOf(exception.InnerException));

    /// <summary>Tries again the work on one update that has run out of memory or stack, and finds out whether it is to blame.</summary>
    /// <param name="attempt">The work.</param>
    /// <param name="hasMemory">Replaces the measurement of free memory.</param>
    /// <returns>The last failure, or <see langword="null"/> if the work has succeeded.</returns>
    public static (Exception Failure, bool IsToBlame)? Retry(Action attempt, Func<bool>? hasMemory = null)
    {
        hasMemory ??= HasMemory;
        for (var hadMemory = false; ; hadMemory = true)
        {
            var collections = GC.CollectionCount(GC.MaxGeneration);
            try
            {
                attempt();
                return null;
            }
            catch (Exception failure) when (IsCauseOf(failure))
            {
                // .NET collects all garbage before it gives up for lack of memory. It refuses an impossible length at once.
                var isStack = failure.GetBaseException() is InsufficientExecutionStackException;
                if (isStack || collections == GC.CollectionCount(GC.MaxGeneration)) return (failure, IsToBlame: true);
                if (!hasMemory()) return (failure, IsToBlame: false);
                if (hadMemory) return (failure, IsToBlame: true);
            }
        }
    }

    /// <summary>Whether half of the memory that this process may use is free.</summary>
    private static bool HasMemory()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        var memory = GC.GetGCMemoryInfo();
        return memory.TotalCommittedBytes <= memory.TotalAvailableMemoryBytes / 2
            && memory.MemoryLoadBytes < memory.HighMemoryLoadThresholdBytes;
    }
}
