namespace Scuttlegen;

/// <summary>
/// A store was opened without a genesis (<see cref="StoreOptions.Genesis"/>), but has reducers that need one, such as those of
/// <see cref="AccessControl"/>.
/// </summary>
public sealed class GenesisMissingException : ArgumentException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="store">The store's name.</param>
    public GenesisMissingException(string store)
        : base(
            $"The store '{store}' needs a genesis, which says who owns it. "
            + "The owner creates it after UseEd25519, with UseInvitation(path, create: true). Other peers copy that file, and call "
            + "UseInvitation(path). Without files, set StoreOptions.Genesis: the owner gets it from Genesis.Create(owner), "
            + "and the others from Genesis.Parse(invitation).") =>
        Store = store;

    /// <summary>The store's name.</summary>
    public string Store { get; }
}

/// <summary>
/// Too many bytes of dispatched updates still wait to be stored (<see cref="StoreOptions.MaxPendingBytes"/>). Use <c>DispatchAsync</c>,
/// which waits until enough of them are stored, or try again later.
/// </summary>
public sealed class StoreBusyException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">How much is pending, and what to do.</param>
    public StoreBusyException(string message)
        : base(message)
    {
    }
}

/// <summary>
/// The history is halted (<see cref="HistoryHalted"/>), so the state no longer follows the log and no action can be dispatched. The store
/// can still be read, and still stores and relays updates.
/// </summary>
public sealed class HistoryHaltedException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="reason">The exception that halted the history.</param>
    public HistoryHaltedException(Exception reason)
        : base(HistoryHalted.Explain(reason), reason)
    {
    }
}

/// <summary>
/// The process died during the replay when the store was last opened, so the store was now opened without replay
/// (<see cref="StoreOptions.ReplayAfterCrash"/>). It is not thrown, but is the reason of <see cref="HistoryHalted"/>.
/// </summary>
public sealed class ReplayCrashedException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="times">How many openings in a row ended in this way.</param>
    public ReplayCrashedException(int times)
        : base($"The process died while the log was replayed (openings in a row: {times}). "
            + "Unless it was killed from outside, a reducer has crashed it.") =>
        Times = times;

    /// <summary>How many openings in a row ended in this way.</summary>
    public int Times { get; }
}

/// <summary>
/// The store stopped for good, because it could no longer store or reduce updates. Durable updates are safe: open the store again.
/// </summary>
public sealed class StoreFaultedException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">What stopped the store, and what to do.</param>
    /// <param name="innerException">The exception of the storage or the runtime.</param>
    public StoreFaultedException(string message, Exception innerException)
        : base(message, innerException)
    {
    }
}

/// <summary>Thrown by <c>CutAsync</c> if the log cannot be compacted, or if this peer is not allowed to compact it.</summary>
public sealed class CutRefusedException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">Why the log was not cut, and what to do.</param>
    public CutRefusedException(string message)
        : base(message)
    {
    }

    internal CutRefusedException(string message, Exception cause)
        : base(message, cause)
    {
    }
}

/// <summary>
/// The history begins later than the requested moment, because the log was compacted: a snapshot of the state has replaced the earlier
/// updates.
/// </summary>
public sealed class HistoryCutException : InvalidOperationException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">Where the history begins.</param>
    public HistoryCutException(string message)
        : base(message)
    {
    }
}
