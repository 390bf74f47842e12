using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <content>Lets an operator see what is stuck, and retry or skip it.</content>
public sealed partial class RoomHost<TState>
{
    /// <summary>
    /// Lists the work that keeps the health check degraded, the oldest first. That includes closed rooms and those of other instances, of
    /// which it lists up to 1,000 items. It opens no room.
    /// </summary>
    /// <exception cref="IOException">The host's database does not answer.</exception>
    public async Task<ImmutableArray<StuckWork>> ListStuckAsync(CancellationToken cancellationToken = default) =>
        [.. Progress.StuckOf(await Progress.FindAsync(cancellationToken).ConfigureAwait(false))];

    /// <summary>
    /// Lets a room try its failed work again now, and write its projections once more. A call of a handler that has run for
    /// <see cref="RoomHostOptions.StuckAfter"/> is cancelled and begins again. The method does not wait for the outcome.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    /// <exception cref="IOException">The room cannot be opened, or its instance does not answer.</exception>
    public async Task RetryAsync(string room, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        await Router.RetryAsync(room, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Lets an effect go on without the action at which it is stuck, for good. A running call is cancelled. An update whose decision fails
    /// is rejected, unless a running attempt succeeds. A failed entry of a schedule is never dispatched, nor is that of a failed row
    /// until the row changes. For any other report with a key, such as that of what a restore has lost, it ends that report.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="key">The <see cref="StuckWork.Key"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>Whether that work was still unfinished. If not, nothing is skipped.</returns>
    /// <inheritdoc cref="RetryAsync" path="/exception"/>
    public async Task<bool> SkipAsync(string room, string key, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        ArgumentNullException.ThrowIfNull(key);
        if (key == DeletionList.UndoneKey) return await Parts.Deletions.KeepAsync(room).ConfigureAwait(false);
        return await Router.SkipAsync(room, key, cancellationToken).ConfigureAwait(false);
    }
}
