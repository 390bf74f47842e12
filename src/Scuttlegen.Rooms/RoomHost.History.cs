using System.Runtime.CompilerServices;
using Scuttlegen.Hosting;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <content>Records and reads who has done what.</content>
public sealed partial class RoomHost<TState>
{
    /// <summary>
    /// Dispatches actions as one update for a user, and waits for its verdict. Decisions, effects and the history name that user. Guards,
    /// reducers and devices see the host as the author, so check the user's rights before the call.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="actions">At least one action. All take effect, or none.</param>
    /// <param name="userId">The application's id of the user, who needs no device; <see langword="null"/> for the host itself.</param>
    /// <param name="cancellationToken">Ends the wait. The update may still be accepted.</param>
    /// <returns>Why the update was rejected; <see langword="null"/> if it was accepted.</returns>
    /// <exception cref="ArgumentException">There is no action, one is <see langword="null"/>, or the id is empty.</exception>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    /// <exception cref="IOException">The database, the room or its instance fails. The update may still be accepted.</exception>
#pragma warning disable RS0026 // The compiler never confuses an action with a list.
    public async Task<UnappliedCause?> DispatchAsync(
        string room, IEnumerable<IGossipAction> actions, string? userId, CancellationToken cancellationToken = default)
#pragma warning restore RS0026
    {
        ArgumentNullException.ThrowIfNull(room);
        ArgumentNullException.ThrowIfNull(actions);
        IGossipAction[] group = [.. actions];
        if (group is [] || Array.Exists(group, static action => action is null))
            throw new ArgumentException("Pass at least one action, and no null.", nameof(actions));
        if (userId is "") throw new ArgumentException("The id is empty. Pass null to dispatch for no user.", nameof(userId));
        var alias = userId is null ? null : await Task.Run(() => Parts.Users.AliasOfAsync(userId), cancellationToken).ConfigureAwait(false);
        return await Router.DispatchAsync(room, group, alias, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Reads the accepted and rejected updates of a room, the newest first, each with its user and the server's time. The list goes back
    /// beyond checkpoints, and ends where a cut has deleted updates. It is read a page at a time, so stopping early is cheap.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Cancels the enumeration.</param>
    /// <exception cref="InvalidOperationException">The store has no authority.</exception>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    /// <exception cref="IOException">The database, the room or its instance fails.</exception>
    public async IAsyncEnumerable<DecidedUpdate> ReadHistoryAsync(
        string room, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        var table = Parts.Settings.CreateTable();
        var users = new Dictionary<PeerId, string?>();
        byte[]? bookmark = null;
        do
        {
            (var page, bookmark) = await Router.ReadHistoryAsync(room, bookmark, cancellationToken).ConfigureAwait(false);
            foreach (var (author, update) in RoomHistory<TState>.Decode(table, page))
            {
                if (!users.TryGetValue(author, out var id))
                    users[author] = id = await FindUserIdAsync(author, cancellationToken).ConfigureAwait(false);
                yield return update with { UserId = id };
            }
        }
        while (bookmark is not null);
    }
}
