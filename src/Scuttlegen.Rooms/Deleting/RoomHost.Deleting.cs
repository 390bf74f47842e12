namespace Scuttlegen.Rooms;

/// <content>Deletes rooms.</content>
public sealed partial class RoomHost<TState>
{
    /// <summary>
    /// Deletes a room with its log, its attachments and its projected rows. Its unfinished effects never run. Devices delete their copies,
    /// now or when they next connect. If the state has <see cref="AccessControl"/>, the name can then be given to a new room. Files that
    /// <see cref="RoomsBuilder{TState}.KeepAttachments"/> lists stay on the host.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Ends the wait. A deletion that has begun goes on.</param>
    /// <returns>Whether there was such a room.</returns>
    /// <exception cref="IOException">
    /// Something was not deleted. If the room no longer exists, the host keeps trying, also after a restart. The call can be repeated.
    /// </exception>
    /// <exception cref="InvalidOperationException">The host has not been allowed to create its table for deletions.</exception>
    public Task<bool> DeleteAsync(string room, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        return IsValidName(room) ? Task.Run(RunAsync, cancellationToken).WaitAsync(cancellationToken) : Task.FromResult(false);

        async Task<bool> RunAsync()
        {
            if ((await Parts.Claim.FindForeignAsync(room).ConfigureAwait(false)).Count > 0) return false;
            var hasExisted = await Parts.Deletions.BeginAsync(room).ConfigureAwait(false);
            await Deleter.FinishAsync(room).ConfigureAwait(false);
            if (Parts.Files is { } files) await files.DeleteMarkedAsync(room, CancellationToken.None).ConfigureAwait(false);
            return hasExisted;
        }
    }

    /// <summary>Whether a room with this genesis would be a deleted one again. Without an owner, the name alone identifies it.</summary>
    private async Task<bool> WasDeletedAsync(string room, Genesis? genesis) => (await Deleter.FinishAsync(room).ConfigureAwait(false))
        .Exists(deletion => !Parts.Settings.HasOwner || genesis!.Nonce.Span.SequenceEqual(deletion.Nonce));

    /// <summary>Lets the devices that hold a room sync it, even if it is closed there.</summary>
    private async Task NoteErasedAsync(string room)
    {
        await Parts.Rooms.NoteErasedAsync(room).ConfigureAwait(false);
        var telling = Router.NoteErasedAsync(room, isDeleted: false);

        // An instance that is away must not fail the erasure. Connections look again every five minutes.
        await telling.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (telling.Exception is { } failure) Parts.Logger.ErasureNotAnnounced(failure, room);
    }
}
