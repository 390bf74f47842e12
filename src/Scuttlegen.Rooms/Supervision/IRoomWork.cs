using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Says whether work is running. A room has the highest state of all its work.</summary>
internal enum WorkState
{
    /// <summary>Nothing runs, apart from work that has failed before.</summary>
    Idle,

    /// <summary>A call has been running for <see cref="RoomHostOptions.StuckAfter"/>. The room may give way to another one.</summary>
    Hanging,

    Busy,
}

/// <summary>One kind of work in an open room. Any thread may call its members.</summary>
internal interface IRoomWork
{
    /// <summary>Never waits for the store's lock, which a slow reducer may hold.</summary>
    WorkState State { get; }

    /// <summary>Whether the room need not be opened again for this work, until something new happens.</summary>
    bool IsDone { get; }

    /// <summary>Runs until it is stopped. It retries failed work. If it throws, the room closes and is opened again.</summary>
    Task RunAsync(CancellationToken stop);

    /// <summary>Lists what is unfinished, and what an operator has to know.</summary>
    IEnumerable<Backlog> FindBacklogs();

    /// <summary>Tries the failed work again now.</summary>
    void Retry();

    /// <summary>Gives up the work that has this <see cref="Backlog.Key"/>, or ends its report.</summary>
    /// <returns>Whether there was such work.</returns>
    Task<bool> SkipAsync(string key, CancellationToken cancellationToken);
}
