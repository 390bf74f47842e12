namespace Scuttlegen.Rooms;

public sealed partial class RoomHost<TState>
{
    /// <summary>
    /// Creates a room from the SQLite log of a store that ran without a host. The host works with a copy, so the file keeps its updates.
    /// A room with an authority then pauses as after a restore, until <see cref="ResumeAsync"/> is called.
    /// </summary>
    /// <param name="room">The room's name. It must have been the store's <see cref="StoreOptions.Room"/>.</param>
    /// <param name="path">The log. No store may have it open.</param>
    /// <param name="genesis">
    /// The store's genesis, whose owner is the host's key; <see langword="null"/> if the state has no <see cref="AccessControl"/>.
    /// </param>
    /// <param name="cancellationToken">Cancels the call. There is then no such room.</param>
    /// <returns>Whether the room is new. If not, it stays as it is, or deleted. So a server can call this at each start.</returns>
    /// <exception cref="ArgumentException">No room can have this name, or the genesis does not suit the host.</exception>
    /// <exception cref="IOException">The log is missing, open, damaged, or that of another store or room.</exception>
    public async Task<bool> ImportAsync(string room, string path, Genesis? genesis = null, CancellationToken cancellationToken = default)
    {
        RoomMessage.CheckName(room);
        ArgumentException.ThrowIfNullOrEmpty(path);
        if (!Parts.Settings.HasOwner && genesis is not null)
            throw new ArgumentException($"'{typeof(TState).Name}' has no access control, so its rooms have no genesis.", nameof(genesis));
        if (Parts.Settings.HasOwner && genesis?.Owner != Parts.Key)
            throw new ArgumentException($"Pass the store's genesis. Its owner must be the host's key, {Parts.Key}.", nameof(genesis));
        if (await Rooms.ExistsAsync(room).ConfigureAwait(false)) return false;
        if (await WasDeletedAsync(room, genesis).ConfigureAwait(false)) return false;

        // The id depends on the store's name, which only an open store tells.
        var empty = (await EmptyRoom<TState>.OpenAsync(Parts, room, genesis, cancellationToken).ConfigureAwait(false)).Store;
        await empty.DisposeAsync().ConfigureAwait(false);
        await Parts.Database.ImportAsync(room, path, empty.StoreId, cancellationToken).ConfigureAwait(false);
        return await AddAsync(room, genesis ?? Genesis.Create(Parts.Key, room)).ConfigureAwait(false);
    }
}
