namespace Scuttlegen;

/// <summary>All waits of one store. The list has a lock of its own, so it can be read while a reducer keeps the store's lock.</summary>
internal sealed class WaitList(TimeProvider time)
{
    private readonly HashSet<Wait> _waits = [];

    /// <summary>Lists a wait until the result is disposed.</summary>
    /// <param name="what">Completes the sentence "The store waits for …".</param>
    /// <param name="condition">Ends the wait; <see langword="null"/> if the wait is for something other than the replica.</param>
    public Wait Add(string what, Func<bool>? condition = null)
    {
        var wait = new Wait(this, what, time.GetTimestamp(), condition);
        lock (_waits) _waits.Add(wait);
        return wait;
    }

    public List<Wait> ToList()
    {
        lock (_waits) return [.. _waits];
    }

    /// <summary>Returns the longest wait of each kind, and the longest of all first.</summary>
    public List<(string What, TimeSpan For)> Summarize() =>
    [
        .. ToList().OrderBy(static wait => wait.Began)
            .DistinctBy(static wait => wait.What)
            .Select(wait => (wait.What, time.GetElapsedTime(wait.Began))),
    ];

    internal sealed class Wait(WaitList list, string what, long began, Func<bool>? condition) : IDisposable
    {
        public string What => what;

        public long Began => began;

        public Func<bool>? Condition => condition;

        public void Dispose()
        {
            lock (list._waits) list._waits.Remove(this);
        }
    }
}
