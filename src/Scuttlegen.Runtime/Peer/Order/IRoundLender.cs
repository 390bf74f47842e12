namespace Scuttlegen.Sync;

/// <summary>
/// Lets a host make some rounds itself, outside of the lock, such as those that need a database. While a round is lent, the authority
/// decides nothing else. All members are called with the lock.
/// </summary>
internal interface IRoundLender<TState>
{
    /// <summary>Whether somebody waits for a round.</summary>
    bool IsWanted { get; }

    /// <summary>Chooses the ready updates that an ordinary round may decide.</summary>
    IEnumerable<PendingUpdate> Filter(IEnumerable<PendingUpdate> ready);

    /// <summary>Passes a round on, if one is wanted. It ends with <see cref="Confirmer{TState}.Return"/>.</summary>
    bool TryLend(Tip<TState> tip, ulong term, long date);

    /// <summary>Notes that the authority goes on, although its log may lack confirmations.</summary>
    void Resumed();
}
