using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>
/// All that a host does with a room, or with the connections of a user, that may be on another instance. <see cref="LocalRouter{TState}"/>
/// does the work, and the package <c>Scuttlegen.Orleans</c> takes each call to the right instance first.
/// </summary>
internal interface IRoomRouter<TState>
{
    /// <summary>Whether this is the one instance that runs the jobs of the whole cluster.</summary>
    bool IsLeader { get; }

    /// <summary>Runs while the host does.</summary>
    Task RunAsync(CancellationToken stop);

    /// <summary>The other instances that are running, by their <see cref="RoomList.Instance"/>.</summary>
    Task<string[]> FindOtherInstancesAsync(CancellationToken cancellationToken);

    /// <summary>Lets a connection take part in a room, until the result is disposed.</summary>
    /// <param name="room">The room.</param>
    /// <param name="key">The device's key; <see langword="null"/> if the rooms have no users.</param>
    /// <param name="decision">What the user may do.</param>
    /// <param name="connection">The transport of the connection.</param>
    /// <param name="dropped">Called if the room can no longer serve the connection.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The seat; <see langword="null"/> if the device may not enter.</returns>
    Task<ISeat?> EnterAsync(
        string room, PeerId? key, Decision decision, ITransport connection, Action dropped, CancellationToken cancellationToken);

    Task<TState> ReadAsync(string room, CancellationToken cancellationToken);

    Task<UnappliedCause?> DispatchAsync(string room, IGossipAction[] actions, byte[]? alias, CancellationToken cancellationToken);

    Task<(byte[] Page, byte[]? Next)> ReadHistoryAsync(string room, byte[]? bookmark, CancellationToken cancellationToken);

    Task<LogCut?> CutAsync(string room, CutOptions? options, CancellationToken cancellationToken);

    /// <summary>Returns <see cref="HostedRoom{TState}.FindFilesAsync"/> and <see cref="HostedRoom{TState}.IsQuiet"/>.</summary>
    Task<(IReadOnlySet<Attachment>? Files, bool IsQuiet)> FindFilesAsync(string room, CancellationToken cancellationToken);

    /// <summary>Opens a room until its work is done.</summary>
    Task WakeAsync(string room, CancellationToken cancellationToken);

    /// <inheritdoc cref="HostedRoom{TState}.FetchAllAsync"/>
    Task FetchAllAsync(string room, Source device, CancellationToken cancellationToken);

    /// <inheritdoc cref="HostedRoom{TState}.FindVerdictsAsync"/>
    Task<(long Decided, bool[] AreAccepted)> FindVerdictsAsync(string room, Stamp[] stamps, CancellationToken cancellationToken);

    /// <summary>Admits a device, so that it can write offline, and copies the log for it.</summary>
    Task<RoomCopy> CopyAsync(string room, PeerId key, Decision decision, CancellationToken cancellationToken);

    /// <summary>Refreshes the mirrors of a room, and waits for that.</summary>
    Task RefreshAsync(string room, CancellationToken cancellationToken);

    Task RetryAsync(string room, CancellationToken cancellationToken);

    Task<bool> SkipAsync(string room, string key, CancellationToken cancellationToken);

    /// <summary>Ends the connections of a key that is marked as removed, and tells the open rooms.</summary>
    Task RemoveDeviceAsync(PeerId person, PeerId key);

    /// <summary>Ends the connections of a user, and lets the open rooms ask the application again.</summary>
    Task RecheckAsync(PeerId person);

    /// <summary>Asks the application again about the members of a room, and for all connections that want it.</summary>
    Task RecheckRoomAsync(string room);

    /// <summary>Resumes the open rooms.</summary>
    Task ResumeAsync(CancellationToken cancellationToken);

    /// <inheritdoc cref="Session{TState}.HasTicket"/>
    Task<bool> HasTicketAsync(PeerId person, string ticket);

    /// <summary>Lets all connections look at a room again after an erasure. If the room is deleted, closes it first.</summary>
    Task NoteErasedAsync(string room, bool isDeleted);
}

/// <summary>The place of one connection in a room. It keeps the room open.</summary>
internal interface ISeat : IAsyncDisposable
{
    Genesis Genesis { get; }

    /// <summary>Changes what the device may do.</summary>
    /// <returns>Whether it may stay.</returns>
    Task<bool> UpdateAsync(Decision decision, CancellationToken cancellationToken);
}
