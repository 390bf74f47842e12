using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <content>Reads, copies and erases attachments.</content>
public sealed partial class RoomHost<TState>
{
    private HostFiles Files => Parts.Files
        ?? throw new InvalidOperationException("The host keeps no attachments. Call UseAttachmentFolder after AddRooms.");

    /// <summary>
    /// Opens an attachment as a seekable stream, for example for a mail. Each read is verified, and throws an
    /// <see cref="AttachmentUnavailableException"/> if its part of the file has not arrived yet. An effect that throws is tried again.
    /// If a limit keeps the file out, or <see cref="RoomHostOptions.MaxFileWait"/> is over, the reason is
    /// <see cref="AttachmentUnavailableReason.Refused"/>: go on without the file.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="file">The file. An encrypted one needs the room key on the host.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ArgumentException">No room can have this name.</exception>
    /// <exception cref="InvalidOperationException">The host keeps no attachments.</exception>
    /// <exception cref="KeyNotFoundException">The file is encrypted, and there is no such room.</exception>
    public async Task<Stream> OpenAttachmentAsync(string room, Attachment file, CancellationToken cancellationToken = default)
    {
        RoomMessage.CheckName(room);
        var pieces = Files.PiecesOf(room, file);
        if (!file.IsEncrypted) return pieces.OpenRead();
        var genesis = await Parts.Rooms.FindGenesisAsync(room).ConfigureAwait(false) ?? throw RoomList.NotFound(room);
        var keys = await EmptyRoom<TState>.OpenAsync(Parts, room, Parts.Settings.HasOwner ? genesis : null, cancellationToken)
            .ConfigureAwait(false);
        return keys.OpenFile(pieces);
    }

    /// <summary>
    /// Copies an attachment to another room, where the same reference then works. The copy counts towards the limit of that room, and is
    /// kept, deleted and erased by itself. Call this again after a failure: it copies only the missing pieces. If none is missing,
    /// the source is not read, so an effect can repeat the call after the source's file or room was deleted.
    /// </summary>
    /// <param name="fromRoom">The room that has the file. No rights are checked, so never take this name from a device.</param>
    /// <param name="toRoom">The room whose users may then read the file.</param>
    /// <param name="file">The file.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ArgumentException">No room can have one of the names, or the file is encrypted.</exception>
    /// <exception cref="InvalidOperationException">The host keeps no attachments.</exception>
    /// <exception cref="KeyNotFoundException">There is no room <paramref name="toRoom"/>.</exception>
    /// <exception cref="AttachmentUnavailableException">
    /// The file cannot be read, as for <see cref="OpenAttachmentAsync"/>. The reason is also
    /// <see cref="AttachmentUnavailableReason.Refused"/> if the file exceeds a limit of the target, or was erased there.
    /// </exception>
    /// <exception cref="IOException">The storage has failed, or the target is just deleting an earlier copy.</exception>
    public async Task CopyAttachmentAsync(string fromRoom, string toRoom, Attachment file, CancellationToken cancellationToken = default)
    {
        RoomMessage.CheckName(fromRoom);
        RoomMessage.CheckName(toRoom);
        var files = Files;
        if (file.IsEncrypted)
            throw new ArgumentException("An encrypted file cannot be copied. Read it, and add it in the other room again.", nameof(file));
        if (!await ExistsAsync(toRoom, cancellationToken).ConfigureAwait(false)) throw RoomList.NotFound(toRoom);
        await files.CopyAsync(fromRoom, toRoom, file, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes an attachment from the host at once, and refuses further uploads of it. Each <see cref="RoomSet{TStore}"/> deletes its copy,
    /// now or when it next connects.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="file">The file.</param>
    /// <param name="cancellationToken">Ends the wait. An erasure that has begun is finished later.</param>
    /// <returns>
    /// <see langword="false"/> if nothing was done, because the file may still be needed: the room refers to it,
    /// <see cref="RoomsBuilder{TState}.KeepAttachments"/> lists it, an update or an effect is waiting, the room is paused, or the host
    /// cannot read everything.
    /// </returns>
    /// <exception cref="InvalidOperationException">The host keeps no attachments.</exception>
    /// <exception cref="KeyNotFoundException">There is no such room, and the file was not kept.</exception>
    public async Task<bool> EraseAsync(string room, Attachment file, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        var files = Files;
        var isLeftOver = IsValidName(room)
            && await Parts.Rooms.FindGenesisAsync(room).ConfigureAwait(false) is null
            && await files.List.FindAsync(room, file).ConfigureAwait(false) == FileState.Reserved;
        if (!isLeftOver && (await Router.FindFilesAsync(room, cancellationToken).ConfigureAwait(false)).Files?.Contains(file) != false)
            return false;
        if ((await Parts.KeptFiles!.FindAsync(room, [file], cancellationToken).ConfigureAwait(false)).Contains(file)) return false;
        await files.List.BeginErasingAsync(room, file).ConfigureAwait(false);
        if (!isLeftOver) await NoteErasedAsync(room).WaitAsync(cancellationToken).ConfigureAwait(false);
        await files.DeleteAsync(room, file, cancellationToken).ConfigureAwait(false);
        return true;
    }
}
