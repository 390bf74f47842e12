namespace Scuttlegen.Rooms;

/// <summary>
/// Starts work without the caller's ambient values, such as its <c>HttpContext</c>, culture, trace and transaction. The caller is whichever
/// request happens to need a room first, and the work serves all members of that room.
/// </summary>
internal static class CleanContext
{
    public static Task RunAsync(Func<Task> work)
    {
        using (ExecutionContext.SuppressFlow()) return Task.Run(work);
    }

    public static Task<T> RunAsync<T>(Func<Task<T>> work)
    {
        using (ExecutionContext.SuppressFlow()) return Task.Run(work);
    }
}
